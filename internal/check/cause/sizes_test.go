package cause_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestDatabaseSizes is case RI5: a reinstall restores a database before any override applies.
func TestDatabaseSizes(t *testing.T) {
	loaded := load(t, map[string]string{"templates/db.yaml": `apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db}
spec:
  storage: {size: {{ .Values.size }} }
  walStorage: {size: {{ .Values.wal }} }
  resources: {limits: {memory: {{ .Values.memory }} } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: cache}
spec: {resources: {requests: {storage: {{ .Values.cache }} } } }
`})
	const (
		restored = ": a reinstall restores the database db with 5Gi, before this override applies; "
		advice   = "set the size in the platform's settings too, as "
	)
	for name, tc := range map[string]struct{ custom, want string }{
		"a larger volume":             {"size: 20Gi", "size" + restored + advice + "spec.size of env/databases/gitea.yaml"},
		"the volume of the WAL":       {"wal: 1Ti", "wal" + restored + advice + "spec.walStorageSize of env/databases/gitea.yaml"},
		"the settings have it too":    {"size: 5120Mi", ""},
		"memory is no volume":         {"memory: 2Gi", ""},
		"a plain claim can grow late": {"cache: 20Gi", ""},
	} {
		a := newApp(t, loaded, "{size: 5Gi, wal: 5Gi, memory: 1Gi, cache: 1Gi}", tc.custom)
		a.Release = "gitea-otomi-db"
		var got string
		for _, f := range a.DatabaseSizes(t.Context(), values.Leaves(a.Custom.Values, nil), secret.New()) {
			got += f.Path + ": " + f.Message + "; " + f.Next.String()
		}
		fixture.Same(t, name, got, tc.want)
	}
}
