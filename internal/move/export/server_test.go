//go:build apiserver

package export_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/move/export"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// TestServers holds that what is exported from one API server is taken by a fresh one when it is applied server-side, and that the same bytes
// are exported from there.
func TestServers(t *testing.T) {
	recorded := filepath.Join(shared.Largest(t), "live")
	files, err := filepath.Glob(filepath.Join(recorded, "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	from, to := start(t), start(t)
	from.server.Load(t, "apl-operator", append(files, filepath.Join("testdata", "ichor.yaml"))...)
	for _, profile := range export.Profiles() {
		t.Run(profile, func(t *testing.T) {
			first := from.export(t, export.Profile(profile))
			if first.Summary.Exported < 4 {
				t.Fatalf("%d objects are exported: %v", first.Summary.Exported, outcome(first))
			}
			for _, tree := range first.Trees() {
				if _, err := to.client.ServerSideApply(t.Context(), tree, cluster.WriteOptions{Manager: "someone"}, false); err != nil {
					t.Error(err)
				}
			}
			second := to.export(t, export.Profile(profile))
			if diff := cmp.Diff(text(first), text(second)); diff != "" {
				t.Errorf("(-from one +from the other)\n%s", diff)
			}
			if second.Summary.Skipped+second.Summary.Refused > 0 {
				t.Errorf("only what is exported was applied: %v", outcome(second))
			}
			t.Logf("%d objects, %d bytes; %d skipped, %d refused", first.Summary.Exported, len(text(first)), first.Summary.Skipped, first.Summary.Refused)
		})
	}
}

func text(plan *export.Plan) string { return string(bytes.Join(plan.Bodies(), []byte("---\n"))) }

type server struct {
	server *testcluster.Cluster
	client *cluster.Client
}

// start starts an API server that has the kinds of ichor too.
func start(t *testing.T) server {
	t.Helper()
	s := server{server: testcluster.Start(t)}
	definitions, err := os.ReadFile(filepath.Join("testdata", "ichor-crds.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	s.server.Install(t, definitions)
	s.server.Namespace(t, "ichor-system")
	s.client, err = cluster.New(s.server.Config)
	if err != nil {
		t.Fatal(err)
	}
	for _, k := range export.Kinds() {
		if k.Kind == "ApplicationInstance" { // Most clusters lack it.
			continue
		}
		if _, err := s.client.Objects(t.Context(), k.Group, k.Kind, cluster.ListOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func (s server) export(t *testing.T, profile export.Profile) *export.Plan {
	t.Helper()
	plan, err := run(t, s.client, kinds(t, profile))
	if err != nil {
		t.Fatal(err)
	}
	return plan
}
