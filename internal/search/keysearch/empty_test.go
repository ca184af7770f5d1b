package keysearch_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestFieldsOfAnExactObject(t *testing.T) {
	const (
		budget = "{apiVersion: policy/v1, kind: PodDisruptionBudget, spec: "
		pod    = "{apiVersion: v1, kind: Pod, spec: "
		custom = "{apiVersion: example.test/v1, kind: Broker, spec: "
	)
	for name, tc := range map[string]struct{ kind, before, after, want string }{
		"a selector of all":                {budget, "{selector: {matchLabels: {a: b}}}", "{selector: {}}", "spec.selector"},
		"its only content is empty":        {budget, "{selector: {matchLabels: {a: b}}}", "{selector: {matchLabels: {}}}", "spec.selector.matchLabels"},
		"its only list goes":               {budget, "{selector: {matchExpressions: [{key: a}]}}", "{selector: {}}", "spec.selector"},
		"the server stores both alike":     {pod, "{hostname: a, nodeSelector: {a: b}}", "{hostname: a, nodeSelector: {}}", "spec.nodeSelector.a"},
		"a custom resource's list":         {custom, "{size: 1, zones: [a, b]}", "{size: 1, zones: []}", "spec.zones"},
		"that list goes with its items":    {custom, "{size: 1, zones: [a, b]}", "{size: 1}", "spec.zones"},
		"an emptied list is a missing one": {pod, "{hostname: a, volumes: []}", "{hostname: a}", ""},
		"a missing list is an emptied one": {pod, "{hostname: a}", "{hostname: a, volumes: []}", ""},
		"an empty selector is added":       {budget, "{minAvailable: 1}", "{minAvailable: 1, selector: {}}", "spec.selector"},
		"a custom resource's empty list":   {custom, "{size: 1, zones: []}", "{size: 1}", "spec.zones"},
		"an entry stays":                   {custom, "{limits: {a: 1, b: 2}}", "{limits: {a: 1}}", "spec.limits.b"},
	} {
		want := keysearch.Want{Before: fixture.Tree(t, tc.kind+tc.before+"}"), After: fixture.Tree(t, tc.kind+tc.after+"}"), IsExact: true}
		var fields []string
		for _, change := range want.Fields() {
			fields = append(fields, itempath.String(change.Path))
		}
		fixture.Same(t, name, strings.Join(fields, " "), tc.want)
	}
}
