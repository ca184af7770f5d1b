package export_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/export"
)

// memory is a cluster that holds its objects by kind. A kind that it has no entry for is not served.
type memory struct {
	objects map[string][]map[string]any
	// fails are kinds whose list cannot be had.
	fails map[string]error
	// said is what argocd-cm says, or why it cannot be read.
	said   argocd.Tracking
	unsaid error
}

func (m memory) Objects(_ context.Context, group, kind string, options cluster.ListOptions) ([]map[string]any, error) {
	name := kind + "." + group
	list, served := m.objects[name]
	if err := m.fails[name]; err != nil {
		return nil, err
	}
	if !served {
		return nil, fmt.Errorf("find kind %s: %w", name, cluster.ErrUnserved)
	}
	return slices.DeleteFunc(slices.Clone(list), func(o map[string]any) bool {
		metadata, _ := o["metadata"].(map[string]any)
		return options.Namespace != "" && metadata["namespace"] != options.Namespace
	}), nil
}

func (m memory) DeclaredTracking(context.Context, string) (argocd.Tracking, error) {
	return m.said, m.unsaid
}

// holding returns a cluster without Argo CD's settings that holds the objects of a list, and serves their kinds and those named.
func holding(t testing.TB, text string, kinds ...string) memory {
	t.Helper()
	m := memory{objects: map[string][]map[string]any{}, unsaid: cluster.ErrNotFound}
	for _, kind := range kinds {
		m.objects[kind] = nil
	}
	items, _ := tree(t, text)["items"].([]any)
	for _, item := range items {
		o, _ := item.(map[string]any)
		group, _, _ := strings.Cut(fmt.Sprint(o["apiVersion"]), "/")
		kind := fmt.Sprint(o["kind"]) + "." + group
		m.objects[kind] = append(m.objects[kind], o)
	}
	return m
}

func run(t testing.TB, c export.Cluster, wanted export.Selection) (*export.Plan, error) {
	t.Helper()
	return export.New(t.Context(), export.Input{Cluster: c, ArgoCD: "argocd", Detector: secret.New()}, wanted)
}

func kinds(t testing.TB, profile export.Profile, names ...string) export.Selection {
	t.Helper()
	list, err := export.ParseKinds(profile, names)
	if err != nil {
		t.Fatal(err)
	}
	return export.Selection{Kinds: list, Named: len(names) > 0}
}

// outcome lists what becomes of each object.
func outcome(plan *export.Plan) []string {
	var out []string
	for _, o := range plan.Objects {
		text := string(o.Action) + " " + o.Object
		if o.Reason != "" {
			text += ": " + o.Reason
		}
		out = append(out, text)
	}
	return out
}

const talos = `{items: [
 {apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosCluster, metadata: {name: prod, namespace: ichor}, spec: {}},
 {apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosMachine, metadata: {name: b, namespace: ichor}, spec: {clusterRef: {name: prod}, approvalState: approved}},
 {apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosMachine, metadata: {name: a, namespace: ichor}, spec: {clusterRef: {name: prod}, approvalState: approved}},
 {apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosMachine, metadata: {name: found, namespace: ichor, managedFields: [{manager: flux-client-side-apply}]}, spec: {clusterRef: {name: prod}, approvalState: pending}},
 {apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosMachine, metadata: {name: c, namespace: ichor}, spec: {clusterRef: {name: dev}, approvalState: approved}},
 {apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosMachine, metadata: {name: d, namespace: other}, spec: {clusterRef: {name: prod}, approvalState: approved}},
 {apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosStorage, metadata: {name: disks, namespace: ichor}, spec: {clusterRef: {name: prod}}},
 {apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosOperation, metadata: {name: upgrade, namespace: ichor}, spec: {clusterRef: {name: prod}}}]}`

func TestIchor(t *testing.T) {
	c := holding(t, talos, "TalosEtcdBackup.ichor.maesh.dev")
	plan, err := run(t, c, kinds(t, export.Ichor))
	if err != nil {
		t.Fatal(err)
	}
	want := []string{
		"written TalosCluster.ichor.maesh.dev/ichor/prod",
		"written TalosMachine.ichor.maesh.dev/ichor/a",
		"written TalosMachine.ichor.maesh.dev/ichor/b",
		"skipped TalosMachine.ichor.maesh.dev/ichor/found: not approved",
		"written TalosStorage.ichor.maesh.dev/ichor/disks",
	}
	if diff := cmp.Diff(want, outcome(plan)); diff != "" {
		t.Errorf("the one cluster, its approved machines, sorted, and nothing that the list lacks (-want +got)\n%s", diff)
	}
	if diff := cmp.Diff([]string{"TalosConfigPatch.ichor.maesh.dev"}, plan.NotServed); diff != "" {
		t.Errorf("a kind that the cluster does not have is a note (-want +got)\n%s", diff)
	}
	if found := plan.Objects[3].Findings; len(found) != 1 || found[0].Rule != export.RuleTracked || !strings.Contains(found[0].Message, "but Flux manages it") {
		t.Errorf("what is skipped and tracked has one warning: %v", found)
	}

	more := `{apiVersion: ichor.maesh.dev/v1alpha1, kind: TalosCluster, metadata: {name: dev, namespace: ichor}, spec: {}}, `
	two := holding(t, strings.Replace(talos, "{items: [", "{items: ["+more, 1))
	for name, tc := range map[string]struct {
		cluster export.Cluster
		choose  func(*export.Selection)
		says    string
	}{
		"Several":   {two, func(*export.Selection) {}, "multiple TalosClusters: ichor/dev, ichor/prod; choose one with --talos-cluster"},
		"None":      {holding(t, talos), func(s *export.Selection) { s.TalosCluster = "test" }, "no TalosCluster named test; available: ichor/prod"},
		"NotServed": {holding(t, "{items: []}"), func(s *export.Selection) { s.TalosCluster = "test" }, "the API server does not serve the kind"},
		"NamedKind": {c, func(s *export.Selection) { s.Named = true }, "omit it from --kinds"},
	} {
		wanted := kinds(t, export.Ichor)
		tc.choose(&wanted)
		if _, err := run(t, tc.cluster, wanted); err == nil || !strings.Contains(err.Error(), tc.says) {
			t.Errorf("%s: %v", name, err)
		}
	}
	wanted := kinds(t, export.Ichor)
	wanted.TalosCluster = "dev"
	if plan, err = run(t, two, wanted); err != nil || plan.Summary.Exported != 2 {
		t.Errorf("the cluster that is named, and its machine: %v, %v", outcome(plan), err)
	}
}

// TestAllOrNothing is case F5's end: where a list cannot be had in full there is no plan that could be carried out.
func TestAllOrNothing(t *testing.T) {
	c := holding(t, `{items: [{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: a, namespace: argocd}, spec: {}}]}`)
	c.fails = map[string]error{"ApplicationSet.argoproj.io": errors.New("410")}
	c.objects["Application.argoproj.io"] = nil
	if plan, err := run(t, c, kinds(t, export.Platform)); err == nil || plan != nil {
		t.Errorf("%v, %v", plan, err)
	}
	c = holding(t, `{items: []}`)
	c.objects["AppProject.argoproj.io"] = []map[string]any{tree(t, `{apiVersion: v1, kind: Secret, metadata: {name: a, namespace: argocd}, data: {}}`)}
	if _, err := run(t, c, kinds(t, export.Platform, "AppProject")); err == nil || !strings.Contains(err.Error(), "the list of AppProject.argoproj.io contains unexpected Secret") {
		t.Errorf("a server that answers with another kind: %v", err)
	}
	if _, err := run(t, holding(t, "{items: []}"), kinds(t, export.Platform)); !errors.Is(err, cluster.ErrUnserved) {
		t.Errorf("a cluster that has none of the kinds: %v", err)
	}
	const twice = `{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: a, namespace: argocd}, spec: {}}`
	if _, err := run(t, holding(t, "{items: ["+twice+", "+twice+"]}"), kinds(t, export.Platform, "AppProject")); err == nil || !strings.Contains(err.Error(), "argocd/a twice") {
		t.Errorf("an object that is listed twice: %v", err)
	}
}

func TestParseKinds(t *testing.T) {
	for _, k := range export.Kinds() {
		if strings.Contains(strings.ToLower(k.Kind), "secret") {
			t.Errorf("%s is on the list", k)
		}
	}
	for text, want := range map[string]string{
		"application": "Application.argoproj.io", "Applications.argoproj.io": "Application.argoproj.io", "AppProject": "AppProject.argoproj.io", "applicationsets": "ApplicationSet.argoproj.io",
	} {
		if got, err := export.ParseKinds(export.Platform, []string{text}); err != nil || len(got) != 1 || got[0].String() != want {
			t.Errorf("%s: %v, %v", text, got, err)
		}
	}
	for text, says := range map[string]string{
		"secrets":                 `kind "secrets" is not in profile platform; use one of AppProject, Application, ApplicationSet, ApplicationInstance`,
		"applications.app.k8s.io": "is not in profile",
		"talosmachines":           "TalosMachine is in profile ichor",
	} {
		if _, err := export.ParseKinds(export.Platform, []string{text}); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%s: %v", text, err)
		}
	}
}
