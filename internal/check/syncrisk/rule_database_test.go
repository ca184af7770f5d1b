package syncrisk

import (
	"fmt"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestOlderDatabase(t *testing.T) {
	const (
		pods        = "{apiVersion: apps/v1, metadata: {name: db}, kind: "
		statefulSet = pods + "StatefulSet, spec: {template: {spec: {containers: [{name: db, image: '%s'}]}}}}"
		waiting     = pods + "StatefulSet, spec: {template: {spec: {initContainers: [{name: wait, image: '%s'}]}}}}"
		cache       = pods + "Deployment, spec: {template: {spec: {containers: [{name: db, image: '%s'}]}}}}"
		claiming    = pods + "Deployment, spec: {template: {spec: {containers: [{name: db, image: '%s'}], volumes: [{persistentVolumeClaim: {claimName: a}}]}}}}"
		cluster     = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {imageName: '%s'}}"
		catalog     = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {imageCatalogRef: {major: %s}}}"
	)
	for name, tc := range map[string]struct{ object, before, after, want string }{
		"a major version":          {statefulSet, "postgres:18.1-alpine", "postgres:17.6-alpine", "PostgreSQL goes from 18 back to 17"},
		"a minor version":          {statefulSet, "postgres:17.7", "postgres:17.6", ""},
		"an upgrade":               {statefulSet, "postgres:9.6", "postgres:17", ""},
		"two numbers":              {statefulSet, "mirror/mysql:8.4.2", "mysql:8.0.39", "MySQL goes from 8.4 back to 8.0"},
		"a tag that follows":       {statefulSet, "mysql:8.4", "mysql:8", ""},
		"a commit":                 {statefulSet, "postgres:9f3a2c1", "postgres:1b7d4e0", ""},
		"an exporter":              {statefulSet, "postgres-exporter:2.0", "postgres-exporter:1.0", ""},
		"a client":                 {waiting, "postgres:18", "postgres:17", ""},
		"no lasting data":          {cache, "redis:8", "redis:7", ""},
		"a claim":                  {claiming, "redis:8", "redis:7", "Redis goes from 8 back to 7"},
		"an operator's own image":  {cluster, "team/db:18.1", "team/db:17.6", "PostgreSQL goes from 18 back to 17"},
		"an operator's own number": {catalog, "18", "17", "PostgreSQL goes from 18 back to 17"},
	} {
		before := []manifest.Text{{Content: fmt.Sprintf(tc.object, tc.before)}}
		after := []manifest.Text{{Content: fmt.Sprintf(tc.object, tc.after)}}
		differences, err := manifest.Compare(before, after)
		if err != nil {
			t.Fatal(err)
		}
		id := differences[0].Object
		got := ""
		for _, risk := range olderDatabase(change{id: id, before: IndexObjects(before, nil, true)[id], after: IndexObjects(after, nil, true)[id], differences: differences}) {
			got += risk.Detail
		}
		fixture.Same(t, name, got, tc.want)
	}
}
