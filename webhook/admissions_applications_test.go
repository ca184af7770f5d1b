//go:build apiserver

package webhook

import (
	"context"
	"fmt"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

func helmOf(key string, value any) edit {
	return func(_, spec map[string]any) { sourceOf(spec, 0)["helm"].(map[string]any)[key] = value }
}

func inSource(i int, key string, value any) edit {
	return func(_, spec map[string]any) { sourceOf(spec, i)[key] = value }
}

func annotation(key, value string) edit {
	return func(metadata, _ map[string]any) { metadata["annotations"].(map[string]any)[key] = value }
}

// team is an app of a team: managed last, on purpose.
func team(metadata, spec map[string]any) {
	metadata["name"] = "team-" + metadata["name"].(string)
	spec["destination"].(map[string]any)["namespace"] = "team-a"
	files("$values/env/teams/a/values.custom.yaml", "$values/env/teams/a/web.managed.yaml")(metadata, spec)
}

func deploysTo(namespace string) edit {
	return func(_, spec map[string]any) { spec["destination"].(map[string]any)["namespace"] = namespace }
}

func renamed(name string) edit { return func(metadata, _ map[string]any) { metadata["name"] = name } }

const argoCD = "system:serviceaccount:argocd:argocd-application-controller"

// applicationCases are the requests about Applications, each of its own. What there has to be before is made here: no webhook is there yet.
func applicationCases(t *testing.T, cluster *testcluster.Cluster) []admissionCase {
	t.Helper()
	all := rbacv1.PolicyRule{APIGroups: []string{"argoproj.io"}, Resources: []string{"applications"}, Verbs: []string{"*"}}
	cluster.MemberKubeconfig(t, argocd.Namespace, argoCD, all)
	bad := files("C", "M")
	var out []admissionCase
	add := func(reason, as, denied, warned string, do asking) {
		out = append(out, admissionCase{reason: reason, as: as, do: do, denied: denied, warned: warned})
	}
	n := 0
	next := func() string { n++; return fmt.Sprintf("n%d", n) }
	create := func(reason, denied, warned string, edits ...edit) {
		object := application(next(), edits...)
		add(reason, "", denied, warned, func(ctx context.Context, client dynamic.Interface, dry []string) error {
			_, err := applicationsOf(client).Create(ctx, &unstructured.Unstructured{Object: argocd.Copy(object)}, metav1.CreateOptions{DryRun: dry})
			return err
		})
	}
	// before makes an Application, and returns its name and how it would be with changes.
	before := func(edits ...edit) (string, func(...edit) *unstructured.Unstructured) {
		namespace := next()
		object := &unstructured.Unstructured{Object: application(namespace, edits...)}
		cluster.Create(t, "before", object)
		return object.GetName(), func(more ...edit) *unstructured.Unstructured {
			return &unstructured.Unstructured{Object: application(namespace, more...)}
		}
	}
	update := func(reason, denied, warned string, old, updated []edit) {
		name, with := before(old...)
		add(reason, "", denied, warned, func(ctx context.Context, client dynamic.Interface, dry []string) error {
			live, err := applicationsOf(client).Get(ctx, name, metav1.GetOptions{})
			if err != nil {
				return err
			}
			object := with(updated...)
			object.SetResourceVersion(live.GetResourceVersion())
			_, err = applicationsOf(client).Update(ctx, object, metav1.UpdateOptions{DryRun: dry})
			return err
		})
	}
	apply := func(reason, denied, warned string, old, applied []edit) {
		name, with := before(old...)
		add(reason, "", denied, warned, func(ctx context.Context, client dynamic.Interface, dry []string) error {
			_, err := applicationsOf(client).Apply(ctx, name, with(applied...), metav1.ApplyOptions{DryRun: dry, FieldManager: "apl-operator", Force: true})
			return err
		})
	}
	patch := func(reason, as, denied, warned, text string, old ...edit) {
		name, _ := before(old...)
		add(reason, as, denied, warned, func(ctx context.Context, client dynamic.Interface, dry []string) error {
			_, err := applicationsOf(client).Patch(ctx, name, types.MergePatchType, []byte(text), metav1.PatchOptions{DryRun: dry})
			return err
		})
	}

	create("what migrate writes", "", "")
	create("custom first: managed would win", "the custom file is listed first", "", bad)
	create("a file twice: which of both counts depends on Argo CD", "duplicate of valueFiles[0]", "", files("M", "C", "M"))
	create("a pattern sorts custom first", "the entry is a glob pattern", "", files("$values/env/values/x/web/values.*.yaml"))
	create("a ref that is mistyped", "(value-files-order)", "", files("$value/env/values/x/web/values.managed.yaml", "C"))
	create("no managed file", "the managed file is not listed", "", files("C"))
	create("no custom file", "the custom file is not listed", "", files("M"))
	create("no file", "no value files", "", files())
	create("a file of another app", "belongs to another app", "", files("M", "C", "$values/env/values/other/web/values.custom.yaml"))
	create("a missing file would sync defaults", "ignoreMissingValueFiles", "", helmOf("ignoreMissingValueFiles", true))
	create("values over the files", "helm.values overrides", "", helmOf("values", "a: "+planted))
	create("an object over the files, even an empty one", "helm.valuesObject overrides", "", helmOf("valuesObject", map[string]any{}))
	create("parameters over the files", "helm.parameters overrides", "", helmOf("parameters", []any{map[string]any{"name": "a", "value": planted}}))
	create("files of parameters", "helm.fileParameters overrides", "", helmOf("fileParameters", []any{map[string]any{"name": "a", "path": "b"}}))
	create("all that is wrong in one answer", "(value-files-order) + (inline-values)", "", bad, helmOf("values", planted))
	create("a hydrator wins over the sources", "spec.sourceHydrator overrides", "", inSpec("sourceHydrator", map[string]any{
		"drySource":  map[string]any{"repoURL": "https://git.example.com/a.git", "path": "a", "targetRevision": "main"},
		"syncSource": map[string]any{"path": "a", "targetBranch": "b"},
	}))
	create("another tool than Helm", "uses kustomize instead of Helm", "", inSource(0, "kustomize", map[string]any{"namePrefix": "a"}))
	create("a values repo that deploys", "has a path", "", inSource(1, "path", "env"))
	create("no values repo", "no source has ref: values", "", inSource(1, "ref", "other"))
	create("no sources", "the Application has no sources", "", inSpec("sources", []any{}))
	create("another name", "must be named", "", renamed("other"))
	create("the operator makes one that is not moved", "", "not migrated", inline)
	create("one of 900 kB is answered too (case G7)", "", "not migrated", inline, func(_, spec map[string]any) {
		spec["source"].(map[string]any)["helm"].(map[string]any)["values"] = strings.Repeat("a", 900_000)
	})
	create("a team's app has managed last on purpose", "", "", team)
	create("a gitops app", "", "", inline, label("generic-gitops"))
	create("an app of nobody that we know", "", "", inline, label("x"))
	create("one without the label that reads a custom file", "(value-files-order)", "label", bad, label("x"))
	create("a generated one: its set is to be changed (case G9)", `change ApplicationSet "apps"`, "", bad, generated)
	born := &unstructured.Unstructured{Object: application(next(), bad, func(metadata, _ map[string]any) { metadata["deletionTimestamp"] = "2026-01-01T00:00:00Z" })}
	add("one that is applied as if it were on its way out", "", "(value-files-order)", "", func(ctx context.Context, client dynamic.Interface, dry []string) error {
		_, err := applicationsOf(client).Apply(ctx, born.GetName(), born, metav1.ApplyOptions{DryRun: dry, FieldManager: "x"})
		return err
	})
	create("the Application of the webhook", "", "", helmOf("values", planted), deploysTo(catalog.Namespace))

	apply("the way in", "", "spec.source is ignored", []edit{inline}, nil)
	update("the way in, whole", "", "", []edit{inline}, nil)
	apply("the operator puts spec.source back", "", "", nil, []edit{leftover})
	update("back to inline values", "apl.io/allow-inline", "", nil, []edit{inline})
	update("back, with a reason", "", "allowed by the annotation", nil, []edit{inline, annotation(argocd.AllowInlineAnnotation, "rollback")})
	update("back, with a blank reason", "apl.io/allow-inline", "", nil, []edit{inline, annotation(argocd.AllowInlineAnnotation, " ")})
	update("a bad one that is changed has to be made good", "(value-files-order)", "", []edit{bad}, []edit{bad, helmOf("skipCrds", true)})
	update("a bad one is made good", "", "", []edit{bad}, nil)
	patch("other files", "", "(value-files-order)", "", `{"spec":{"sources":[{"repoURL":"x","path":"x","helm":{"releaseName":"web","valueFiles":["a","b"]}}]}}`)
	patch("status of a bad one, by Argo CD (case G1)", argoCD, "", "", `{"status":{"sync":{"status":"Synced"}}}`, bad)
	patch("operation of a bad one, by Argo CD", argoCD, "", "", `{"operation":{"sync":{}}}`, bad)
	patch("spec of a good one, by Argo CD: who writes plays no part", argoCD, "ignoreMissingValueFiles", "",
		`{"spec":{"sources":[{"repoURL":"x","path":"x","helm":{"ignoreMissingValueFiles":true}}]}}`)
	patch("a refresh", "", "", "", `{"metadata":{"annotations":{"argocd.argoproj.io/refresh":"hard"}}}`, bad)
	patch("finalizers", "", "", "", `{"metadata":{"finalizers":["resources-finalizer.argocd.argoproj.io/background"]}}`, bad)
	patch("the protection alone", "", "", "", `{"metadata":{"annotations":null}}`)
	patch("the protection, and the spec", "", "", "not protected", `{"metadata":{"annotations":null},"spec":{"project":"other"}}`)

	name, _ := before(bad)
	add("a bad one goes", "", "", "", func(ctx context.Context, client dynamic.Interface, dry []string) error {
		return applicationsOf(client).Delete(ctx, name, metav1.DeleteOptions{DryRun: dry})
	})
	leaving, _ := before(bad, func(metadata, _ map[string]any) { metadata["finalizers"] = []any{"example.com/wait"} })
	if err := applicationsOf(cluster.Dynamic).Delete(t.Context(), leaving, metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	add("one that is going may be changed", "", "", "", func(ctx context.Context, client dynamic.Interface, dry []string) error {
		_, err := applicationsOf(client).Patch(ctx, leaving, types.MergePatchType, []byte(`{"spec":{"project":"other"}}`), metav1.PatchOptions{DryRun: dry})
		return err
	})
	return out
}

func applicationsOf(client dynamic.Interface) dynamic.ResourceInterface {
	return client.Resource(testcluster.Applications()).Namespace(argocd.Namespace)
}
