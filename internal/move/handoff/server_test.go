//go:build apiserver

package handoff_test

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/move/handoff"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// world is an API server, and who writes to it.
type world struct {
	server *testcluster.Cluster
	client *cluster.Client
}

func (w *world) apply(t *testing.T, manager, object string) {
	t.Helper()
	if _, err := w.client.ServerSideApply(t.Context(), tree(t, object), cluster.WriteOptions{Manager: manager}, true); err != nil {
		t.Fatal(err)
	}
}

// live returns an object as the server sends it, less what counts its versions, and who owns which of its fields.
func (w *world) live(t *testing.T, object string) (rest string, owned map[string]any) {
	t.Helper()
	live, err := w.client.Live(t.Context(), tree(t, object))
	if err != nil {
		t.Fatal(err)
	}
	owned = map[string]any{}
	metadata, _ := live["metadata"].(map[string]any)
	entries, _ := metadata["managedFields"].([]any)
	for _, e := range entries {
		entry, _ := e.(map[string]any)
		owned[entry["manager"].(string)+" "+entry["operation"].(string)] = entry["fieldsV1"]
	}
	for _, key := range []string{"managedFields", "resourceVersion", "generation"} {
		delete(metadata, key)
	}
	text, err := json.Marshal(live)
	if err != nil {
		t.Fatal(err)
	}
	return string(text), owned
}

func (w *world) plan(t *testing.T, options handoff.Options) *handoff.Plan {
	t.Helper()
	options.Namespace, options.RootApp = "argocd", "gitops-ns-argocd"
	plan, err := handoff.New(t.Context(), w.client, options)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// TestOneField holds that a hand-off changes one field, which managedFields prove, and that the inverse patch restores the object to the byte.
func TestOneField(t *testing.T) {
	server := testcluster.Start(t)
	client, err := cluster.New(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	w := &world{server, client}
	server.Namespace(t, "apl-operator")
	installIchor(t, w, true)
	fields := func(text string) map[string]any { return tree(t, text) }
	off := strings.Replace(rootApp, `"syncPolicy":{`, `"syncPolicy":{"automated":{"enabled":false,"selfHeal":true},`, 1)
	for _, test := range []struct {
		name, reason string
		objects      [][2]string // who applies what
		options      handoff.Options
		gained, lost map[string]any // by manager
	}{
		{
			name: "Apps", reason: "a root app that is synced by hand",
			objects: [][2]string{{"kubectl-apl", rootApp}}, options: handoff.Options{Component: "apps"},
			gained: map[string]any{"kubectl-apl-handoff Update": fields(`{"f:spec":{"f:syncPolicy":{"f:automated":{".":{},"f:prune":{},"f:selfHeal":{}}}}}`)},
		},
		{
			name: "AppsNoPolicy", reason: "a parent that is missing comes with the field, and goes with it",
			objects: [][2]string{{"kubectl-apl", strings.Replace(rootApp, `"syncPolicy":{"syncOptions":["ServerSideApply=true"]},`, "", 1)}}, options: handoff.Options{Component: "apps"},
			gained: map[string]any{"kubectl-apl-handoff Update": fields(`{"f:spec":{"f:syncPolicy":{".":{},"f:automated":{".":{},"f:prune":{},"f:selfHeal":{}}}}}`)},
		},
		{
			name: "AppsOff", reason: "an automation that is switched off is switched on, as it stands",
			objects: [][2]string{{"kubectl-apl", off}}, options: handoff.Options{Component: "apps"},
			gained: map[string]any{"kubectl-apl-handoff Update": fields(`{"f:spec":{"f:syncPolicy":{"f:automated":{"f:enabled":{}}}}}`)},
			lost:   map[string]any{"kubectl-apl Apply": "f:enabled"},
		},
		{
			name: "App", reason: "the source that git has superseded; what was only removed has no owner",
			objects: [][2]string{{"apl-operator", inline}, {"argocd-controller", moved}}, options: handoff.Options{Component: "app/docs/wiki"},
			lost: map[string]any{"apl-operator Apply": "f:source"},
		},
		{
			name: "CNI", reason: "a controller of another tool waits for the field",
			objects: [][2]string{{"ichor", talosCluster}}, options: handoff.Options{Component: "cni", TalosCluster: "prod"},
			gained: map[string]any{"kubectl-apl-handoff Update": fields(`{"f:spec":{"f:cni":{"f:handover":{}}}}`)},
			lost:   map[string]any{"ichor Apply": "f:handover"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			server.DeleteAll(t, testcluster.Applications())
			for _, o := range test.objects {
				w.apply(t, o[0], o[1])
			}
			object := test.objects[0][1]
			before, owned := w.live(t, object)

			plan := w.plan(t, test.options)
			if err := plan.Carry(t.Context(), cluster.DryRunServer); err != nil {
				t.Fatal(test.reason, err)
			}
			if same, _ := w.live(t, object); same != before || plan.Written {
				t.Fatalf("%s: a dry run wrote: %s", test.reason, cmp.Diff(before, same))
			}
			plan = w.plan(t, test.options)
			if err := plan.Carry(t.Context(), cluster.DryRunNone); err != nil || !plan.Written {
				t.Fatal(test.reason, err)
			}
			after, owns := w.live(t, object)
			if diff := cmp.Diff(changed(owned, owns), changes{test.gained, test.lost}.text(t)); diff != "" {
				t.Errorf("%s: managedFields (-got +want)\n%s", test.reason, diff)
			}
			if after == before {
				t.Errorf("%s: nothing changed", test.reason)
			}
			if again := w.plan(t, test.options); again.Action != handoff.Done {
				t.Errorf("%s: the next plan is to %s", test.reason, again.Action)
			}

			w.paste(t, plan)
			if back, _ := w.live(t, object); back != before {
				t.Errorf("%s: the inverse patch does not restore it (-before +back)\n%s", test.reason, cmp.Diff(before, back))
			}
		})
	}
	t.Run("Refused", func(t *testing.T) { testRefused(t, w) })
	t.Run("Meanwhile", func(t *testing.T) { testMeanwhile(t, w) })
	t.Run("NoField", func(t *testing.T) { testNoField(t, w) })
}

// changes are what managers have gained and lost.
type changes struct{ gained, lost map[string]any }

func (c changes) text(t *testing.T) map[string]string {
	t.Helper()
	out := map[string]string{}
	for manager, fields := range c.gained {
		text, err := json.Marshal(fields)
		if err != nil {
			t.Fatal(err)
		}
		out["+ "+manager] = string(text)
	}
	for manager, field := range c.lost {
		out["- "+manager] = field.(string)
	}
	return out
}

// changed tells which managers are new, with what they own, and which field each of the others has lost.
func changed(before, after map[string]any) map[string]string {
	out := map[string]string{}
	for manager, fields := range after {
		if _, was := before[manager]; !was {
			text, _ := json.Marshal(fields)
			out["+ "+manager] = string(text)
		}
	}
	for manager, fields := range before {
		if lost := slices.Collect(missing(fields, after[manager])); len(lost) > 0 {
			out["- "+manager] = strings.Join(lost, " ")
		}
		if more := slices.Collect(missing(after[manager], fields)); len(more) > 0 {
			out["* "+manager] = strings.Join(more, " ")
		}
	}
	return out
}

// missing yields the highest fields of a tree that another one lacks.
func missing(tree, other any) func(yield func(string) bool) {
	return func(yield func(string) bool) {
		fields, _ := tree.(map[string]any)
		has, _ := other.(map[string]any)
		for _, key := range slices.Sorted(maps.Keys(fields)) {
			if _, ok := has[key]; !ok {
				if !yield(key) {
					return
				}
				continue
			}
			missing(fields[key], has[key])(yield)
		}
	}
}

// paste applies the inverse patch of a plan, from the command or from what a file would keep, as kubectl patch does.
func (w *world) paste(t *testing.T, plan *handoff.Plan) {
	t.Helper()
	patch := plan.Hidden()
	if patch == nil {
		_, text, ok := strings.Cut(plan.Inverse.Command.String(), " -p '")
		text, _, closed := strings.Cut(text, "'")
		if !ok || !closed {
			t.Fatalf("no patch in %s", plan.Inverse.Command)
		}
		patch = []byte(text)
	}
	resource := testcluster.Applications()
	if plan.Object.Kind == "TalosCluster" {
		resource = talosClusters()
	}
	_, err := w.server.Dynamic.Resource(resource).Namespace(plan.Object.Namespace).
		Patch(context.Background(), plan.Object.Name, types.JSONPatchType, patch, metav1.PatchOptions{FieldManager: "kubectl-patch"})
	if err != nil {
		t.Fatal(err)
	}
}

func rules(plan *handoff.Plan) (out []string) {
	for _, f := range plan.Findings {
		out = append(out, string(f.Severity)+" "+f.Rule)
	}
	return out
}

// testRefused holds that nothing is handed off which would come back, or be lost.
func testRefused(t *testing.T, w *world) {
	gone := strings.TrimSuffix(rootApp, "}") + `,"status":{"sync":{"status":"OutOfSync","comparedTo":{"destination":{}}},"resources":[
		{"kind":"Secret","version":"v1","namespace":"argocd","name":"repo","requiresPruning":true}]}}`
	for _, test := range []struct {
		reason  string
		objects [][2]string
		options handoff.Options
		rules   []string
	}{
		{"the operator would put it back within minutes", [][2]string{{"apl-operator", inline}, {"argocd-controller", moved}, {"x", operator}}, handoff.Options{Component: "app/docs/wiki"}, []string{"error handoff-operator"}},
		{"somebody wants it all the same", [][2]string{{"apl-operator", inline}, {"argocd-controller", moved}, {"x", operator}}, handoff.Options{Component: "app/docs/wiki", AcceptOperator: true}, []string{"warning handoff-operator"}},
		{"the operator is paused", [][2]string{{"apl-operator", inline}, {"argocd-controller", moved}, {"x", strings.Replace(operator, `"replicas":1`, `"replicas":0`, 1)}}, handoff.Options{Component: "app/docs/wiki"}, []string{"warning handoff-operator"}},
		{"somebody's pipeline owns it", [][2]string{{"helm", inline}, {"argocd-controller", moved}}, handoff.Options{Component: "app/docs/wiki"}, []string{"warning handoff-manager"}},
		{"without its source it would have no values", [][2]string{{"x", inline}}, handoff.Options{Component: "app/docs/wiki"}, []string{"warning handoff-manager", "error handoff-not-moved"}},
		{"it applies something else", [][2]string{{"x", strings.Replace(rootApp, "namespaces/argocd", "namespaces/docs", 1)}}, handoff.Options{Component: "apps"}, []string{"error handoff-not-root", "warning handoff-not-compared"}},
		{"a Secret that git no longer has would go", [][2]string{{"x", gone}, {"x", operator}}, handoff.Options{Component: "apps"}, []string{"error handoff-prunes", "info handoff-operator"}},
	} {
		w.server.DeleteAll(t, testcluster.Applications())
		for _, o := range test.objects {
			w.apply(t, o[0], o[1])
		}
		plan := w.plan(t, test.options)
		if diff := cmp.Diff(test.rules, rules(plan)); diff != "" {
			t.Errorf("%s (-want +got)\n%s", test.reason, diff)
		}
		err := plan.Carry(t.Context(), cluster.DryRunServer)
		if refused := strings.Contains(strings.Join(test.rules, " "), "error"); errors.Is(err, handoff.ErrRefused) != refused || !refused && err != nil {
			t.Errorf("%s: %v", test.reason, err)
		}
	}
}

// busy is a cluster on which others write each time before a patch arrives.
type busy struct {
	*cluster.Client
	write func()
}

func (b *busy) PatchObject(ctx context.Context, object map[string]any, patch []cluster.Operation, options cluster.WriteOptions) (map[string]any, error) {
	b.write()
	return b.Client.PatchObject(ctx, object, patch, options)
}

// testMeanwhile holds that the version is tested: a write to the status is passed over, and another one ends it.
func testMeanwhile(t *testing.T, w *world) {
	for _, test := range []struct {
		reason, patch string
		err           error
	}{
		{"Argo CD writes the status all the time", `{"status":{"reconciledAt":"2026-10-05T09:00:00Z"}}`, nil},
		{"somebody has changed the source", `{"spec":{"source":{"targetRevision":"v2"}}}`, cluster.ErrChanged},
	} {
		w.server.DeleteAll(t, testcluster.Applications())
		w.apply(t, "helm", inline)
		w.apply(t, "argocd-controller", moved)
		wrote := false
		b := &busy{Client: w.client, write: func() {
			if wrote {
				return
			}
			wrote = true
			if _, err := w.server.Dynamic.Resource(testcluster.Applications()).Namespace("argocd").
				Patch(t.Context(), "docs-wiki", types.MergePatchType, []byte(test.patch), metav1.PatchOptions{}); err != nil {
				t.Fatal(err)
			}
		}}
		plan, err := handoff.New(t.Context(), b, handoff.Options{Component: "app/docs/wiki", Namespace: "argocd"})
		if err != nil {
			t.Fatal(err)
		}
		if err := plan.Carry(t.Context(), cluster.DryRunNone); !errors.Is(err, test.err) || plan.Written != (test.err == nil) {
			t.Errorf("%s: written %t, %v", test.reason, plan.Written, err)
		}
	}
}
