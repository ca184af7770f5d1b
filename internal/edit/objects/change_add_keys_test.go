package objects

import (
	"fmt"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestKeysForObjects(t *testing.T) {
	t.Parallel()
	const (
		object      = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"
		withoutKeys = "extraObjects extraManifests extraDeploy]"
	)
	for name, tc := range map[string]struct{ values, want string }{
		"a usual name":                  {"{extraManifests: {}, replicas: 1}", "[extraManifests]"},
		"the list of a raw chart":       {"{resources: []}", "[resources]"},
		"the resources of a container":  {"{resources: {limits: {cpu: 1}}}", "[" + withoutKeys},
		"any list that has objects":     {"{policies: [" + object + "], hosts: [a]}", "[policies]"},
		"any map that has objects":      {"{policies: {a: " + object + "}}", "[policies]"},
		"a list of references":          {"{targets: [{apiVersion: v1, kind: Service, name: a}]}", "[" + withoutKeys},
		"the chart before its subchart": {"{cache: {extraDeploy: []}, extraObjects: []}", "[extraObjects cache.extraDeploy]"},
		"a raw chart as a subchart":     {"{raw: {resources: []}}", "[raw.resources " + withoutKeys},
	} {
		fixture.Same(t, name, fmt.Sprint(keysForObjects(fixture.Tree(t, tc.values))), tc.want)
	}
}
