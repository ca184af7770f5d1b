package export_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/export"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// TestLeft holds what is left out of an export of kinds that are on the list, and that each is listed.
func TestLeft(t *testing.T) {
	c := holding(t, `{items: [
	 {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: going, namespace: argocd, deletionTimestamp: "2026-01-01T00:00:00Z"}, spec: {}},
	 {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: made, namespace: argocd, ownerReferences: [{kind: Tenant, name: a, controller: true}]}, spec: {}},
	 {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: owned, namespace: argocd, ownerReferences: [{kind: Tenant, name: a}]}, spec: {}},
	 {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: team-red, namespace: argocd}, spec: {}},
	 {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: token, namespace: argocd, annotations: {note: "https://me:x7Ghkk2Zp@git.example.test/a.git"}}, spec: {}},
	 {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: elsewhere, namespace: other}, spec: {}}]}`)
	plan, err := run(t, c, kinds(t, export.Platform, "AppProject"))
	if err != nil {
		t.Fatal(err)
	}
	want := []string{
		"skipped AppProject.argoproj.io/argocd/going: being deleted",
		"skipped AppProject.argoproj.io/argocd/made: created by Tenant a",
		"written AppProject.argoproj.io/argocd/owned",
		"skipped AppProject.argoproj.io/argocd/team-red: team project",
	}
	if diff := cmp.Diff(want, outcome(plan)[:4]); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	if got := fmt.Sprint(outcome(plan)[4:]); !strings.HasPrefix(got, "[refused AppProject.argoproj.io/argocd/token: ") || strings.Contains(got, "x7Gh") {
		t.Errorf("a secret can stand in an annotation: %s", got)
	}
}

// TestTrackingUnknown holds that an argocd-cm which cannot be read is told, and that what can be seen all the same counts.
func TestTrackingUnknown(t *testing.T) {
	const project = `{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: a, namespace: argocd, labels: {app.kubernetes.io/instance: web}}, spec: {}}`
	const application = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web, namespace: argocd}, spec: {}}`
	for name, tc := range map[string]struct {
		reason string
		items  string
		said   error
		rules  []string
	}{
		"Forbidden": {"the label names an Application that is there", project + ", " + application, cluster.ErrForbidden, []string{export.RuleUnknown, export.RuleTracked}},
		"NoSuch":    {"the label names none", project, cluster.ErrForbidden, []string{export.RuleUnknown}},
		"Known":     {"argocd-cm names no method", project + ", " + application, nil, []string{export.RuleTracked}},
		"NoArgoCD":  {"nothing is tracked where there is no Argo CD", project + ", " + application, cluster.ErrNotFound, nil},
	} {
		c := holding(t, "{items: ["+tc.items+"]}", "Application.argoproj.io")
		c.said, c.unsaid = argocd.Tracking{LabelKey: argocd.DefaultInstanceLabel}, tc.said
		plan, err := run(t, c, kinds(t, export.Platform, "AppProject"))
		if err != nil {
			t.Fatal(err)
		}
		var rules []string
		for _, f := range append(plan.Findings, plan.Objects[0].Findings...) {
			rules = append(rules, f.Rule)
		}
		if diff := cmp.Diff(tc.rules, rules); diff != "" {
			t.Errorf("%s: %s (-want +got)\n%s", name, tc.reason, diff)
		}
	}
}

func TestSuggestsApp(t *testing.T) {
	c := holding(t, `{items: [{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: docs-wiki, namespace: argocd},
	 spec: {destination: {namespace: docs}, source: {path: charts/wiki, helm: {releaseName: wiki}}}}]}`)
	for typed, want := range map[string]string{"docs/wikki": "did you mean docs/wiki?", "mail/relay": "the known apps are docs/wiki"} {
		wanted := kinds(t, export.Platform, "Application")
		wanted.Apps = []string{typed}
		if _, err := run(t, c, wanted); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", typed, err, want)
		}
	}
}

// inOneNamespace is a cluster whose user may list nothing in all namespaces.
type inOneNamespace struct{ memory }

func (c inOneNamespace) Objects(ctx context.Context, group, kind string, options cluster.ListOptions) ([]map[string]any, error) {
	if options.Namespace == "" {
		return nil, cluster.ErrForbidden
	}
	return c.memory.Objects(ctx, group, kind, options)
}

func TestOtherNamespaces(t *testing.T) {
	c := holding(t, `{items: [
	 {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web, namespace: shop}, spec: {}},
	 {apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: all, namespace: shop}, spec: {}}]}`)
	wanted := kinds(t, export.Platform, "Application", "ApplicationSet")
	plan, err := run(t, c, wanted)
	fixture.Check(t, err)
	want := []string{
		"skipped Application.argoproj.io/shop/web: outside Argo CD's namespace",
		"skipped ApplicationSet.argoproj.io/shop/all: outside Argo CD's namespace",
	}
	if diff := cmp.Diff(want, outcome(plan)); diff != "" || plan.Summary.Skipped != len(want) {
		t.Errorf("%d are counted (-want +got)\n%s", plan.Summary.Skipped, diff)
	}

	plan, err = run(t, inOneNamespace{c}, wanted)
	fixture.Check(t, err)
	if len(plan.Findings) != 1 || !strings.HasPrefix(plan.Findings[0].Message, "only the namespace argocd was read") {
		t.Errorf("without the permission, got %v", plan.Findings)
	}
}
