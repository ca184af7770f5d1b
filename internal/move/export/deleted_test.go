package export_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/export"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// folder holds files by their paths.
type folder map[string][]byte

func (f folder) ReadFile(path string) ([]byte, bool, error) {
	data, found := f[path]
	return data, found, nil
}

// TestGone holds that the file of an object which the cluster no longer has is told of, where an export wrote it and nobody has edited it.
func TestGone(t *testing.T) {
	const projects = "env/manifests/namespaces/argocd/appproject/"
	items := func(names ...string) string {
		var list []string
		for _, name := range names {
			list = append(list, "{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: "+name+", namespace: argocd}, spec: {}}")
		}
		return "{items: [" + strings.Join(list, ", ") + "]}"
	}
	files := folder{}
	exported := func(objects string, wanted export.Selection) *export.Plan {
		t.Helper()
		var paths []string
		for path := range files {
			paths = append(paths, path)
		}
		in := export.Input{Cluster: holding(t, objects, "AppProject.argoproj.io", "Application.argoproj.io", "ApplicationSet.argoproj.io"), ArgoCD: "argocd", Detector: secret.New(), Files: files, Paths: paths}
		plan, err := export.New(t.Context(), in, wanted)
		if err != nil {
			t.Fatal(err)
		}
		for _, change := range plan.Changes() {
			files[change.Path] = change.Data
		}
		return plan
	}
	all := kinds(t, export.Platform)
	exported(items("kept", "left", "edited"), all)
	files[projects+"edited.yaml"] = append(files[projects+"edited.yaml"], "# ours\n"...)
	files[projects+"own.yaml"] = []byte("apiVersion: argoproj.io/v1alpha1\nkind: AppProject\nmetadata: {name: own, namespace: argocd}\n")

	var told []string
	for _, f := range exported(items("kept"), all).Findings {
		told = append(told, f.Rule+" "+f.File)
	}
	if diff := cmp.Diff([]string{export.RuleGone + " " + projects + "left.yaml"}, told); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	if found := exported(items("kept"), kinds(t, export.Platform, "ApplicationSet")).Findings; len(found) > 0 {
		t.Errorf("nobody asked for projects: %v", found)
	}
}

func TestMachineThatIsNoLongerApproved(t *testing.T) {
	files := folder{}
	for _, step := range []struct {
		state string
		warns bool
	}{{"pending", false}, {"approved", false}, {"approved", false}, {"rejected", true}} {
		c := holding(t, `{items: [
		 {apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosCluster, metadata: {name: prod, namespace: ichor}, spec: {}},
		 {apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosMachine, metadata: {name: a, namespace: ichor},
		  spec: {clusterRef: {name: prod}, approvalState: `+step.state+`}}]}`)
		in := export.Input{Cluster: c, ArgoCD: "argocd", Detector: secret.New(), Files: files, Paths: slices.Sorted(maps.Keys(files))}
		plan, err := export.New(t.Context(), in, kinds(t, export.Ichor))
		fixture.Check(t, err)
		for _, change := range plan.Changes() {
			files[change.Path] = change.Data
		}
		if warns := strings.Contains(fmt.Sprint(plan.Findings), "would approve it again"); warns != step.warns {
			t.Errorf("%s: got %v", step.state, plan.Findings)
		}
	}
}
