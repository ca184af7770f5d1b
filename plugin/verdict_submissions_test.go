//go:build apiserver

package plugin_test

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/move/collect"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// testVerdictsOfSubmissions submits the changes of TestOneVerdict, and holds collect to what the controller does with an update. It
// leaves out those that rest on the recording, since collect asks the cluster.
func testVerdictsOfSubmissions(t *testing.T, c *testcluster.Cluster) {
	recorded := []string{
		"recorded-crd", "against-a-recorded-crd", "recorded-namespace", "permitted-kind", "forbidden-kind", "forbidden-pods", "excluded-kind",
		"operated-pods", "invalid-operated-pods", "claims-that-stay-small",
	}
	changes := group.Where(objectChanges(), func(one objectChange) bool { return !slices.Contains(recorded, one.name) })
	site := newVerdictSite(t, changes, true)
	kubeconfig := "--kubeconfig=" + c.Kubeconfig(t)
	c.DeleteAll(t, testcluster.Applications())
	for _, one := range changes {
		c.Load(t, "apl-operator", filepath.Join(site.Dir, layout.ApplicationFile(app.ID{Namespace: one.name, Release: "web"})))
		site.Write(t, "submitted.yaml", "next: ["+one.after+"]\n")
		if code, stdout, stderr := site.apl(t, "submit", one.app(), "-f", filepath.Join(site.Dir, "submitted.yaml"), kubeconfig); code != 0 {
			t.Fatalf("%s: %s%s", one.name, stdout, stderr)
		}
	}
	var plan struct{ Submissions []collect.Submission }
	_, stdout, stderr := site.apl(t, "collect", "--dry-run", "--charts", site.charts, "--offline", "-o", "json", kubeconfig)
	if err := json.Unmarshal(stdout, &plan); err != nil {
		t.Fatalf("%v: %s", err, stderr)
	}
	for _, one := range changes {
		at := slices.IndexFunc(plan.Submissions, func(s collect.Submission) bool { return s.App == one.app() })
		if at < 0 {
			t.Fatalf("%s was not collected", one.name)
		}
		fixture.Same(t, one.name+" is refused: "+plan.Submissions[at].Reason, plan.Submissions[at].Action != collect.Take, policies[one.want].update == blocks)
	}
}
