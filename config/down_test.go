//go:build apiserver

package config_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

const (
	managed = "$values/env/values/harbor/harbor/values.managed.yaml"
	custom  = "$values/env/values/harbor/harbor/values.custom.yaml"
)

// application is one with the label of the platform's apps, as Argo CD has it: with finalizer, status and operation.
func application(name, namespace string, files ...any) map[string]any {
	return map[string]any{
		"apiVersion": argocd.APIVersion, "kind": argocd.Kind,
		"metadata": map[string]any{"name": name, "namespace": argocd.Namespace, "labels": map[string]any{"otomi.io/app": "managed"},
			"finalizers": []any{"resources-finalizer.argocd.argoproj.io"}},
		"spec": map[string]any{
			"project": "default", "destination": map[string]any{"server": argocd.InCluster, "namespace": namespace},
			"sources": []any{map[string]any{"repoURL": "https://git.example.test/apl-core.git", "path": "charts/" + namespace, "targetRevision": "v1",
				"helm": map[string]any{"releaseName": strings.TrimPrefix(name, namespace+"-"), "valueFiles": files}}},
		},
		"status": map[string]any{"sync": map[string]any{"status": "OutOfSync"}},
	}
}

// manyFiles are more value files than anybody has.
func manyFiles() []any {
	var out []any
	for i := range 1000 {
		out = append(out, fmt.Sprintf("$values/env/teams/a/workloads/%d/values.custom.yaml", i))
	}
	return out
}

// testDown is case G3: what the configuration as it ships stops, and what it never does, while no webhook answers.
func testDown(t *testing.T, c *testcluster.Cluster) {
	c.Namespace(t, catalog.Namespace)
	c.Namespace(t, submission.Namespace)
	large := application("large-large", "large", custom, managed)
	large["spec"].(map[string]any)["sources"].([]any)[0].(map[string]any)["helm"].(map[string]any)["values"] = strings.Repeat("a", 900_000)
	for _, object := range []map[string]any{
		application("harbor-harbor", "harbor", custom, managed), application("gone-gone", "gone", custom, managed), large,
		application("team-a-web", "team-a", manyFiles()...), application("apl-webhook-apl-webhook", catalog.Namespace),
	} {
		c.Create(t, "apl-operator", &unstructured.Unstructured{Object: object})
	}
	applications := c.Dynamic.Resource(testcluster.Applications()).Namespace(argocd.Namespace)
	patch := func(name, text string) func(context.Context) error {
		return func(ctx context.Context) error {
			_, err := applications.Patch(ctx, name, types.MergePatchType, []byte(text), metav1.PatchOptions{FieldManager: "argocd-controller"})
			return err
		}
	}
	secret := &corev1.Secret{Name: "apl-webhook-cert"}
	configMap := func(namespace, name, label string) func(context.Context) error {
		return func(ctx context.Context) error {
			object := &corev1.ConfigMap{Name: name, Labels: map[string]string{submission.Label: label}}
			_, err := c.Client.CoreV1().ConfigMaps(namespace).Create(ctx, object, metav1.CreateOptions{})
			return err
		}
	}
	onSubmission := func(text string) func(context.Context) error {
		return func(ctx context.Context) error {
			_, err := c.Client.CoreV1().ConfigMaps(submission.Namespace).Patch(ctx, "old", types.MergePatchType, []byte(text), metav1.PatchOptions{})
			return err
		}
	}
	if err := configMap(submission.Namespace, "old", submission.LabelCustom)(t.Context()); err != nil {
		t.Fatal(err)
	}
	c.Webhooks(t, manifests(t, config.Options{}), nowhere, nil)
	const (
		project  = `{"spec":{"project":"other"}}`
		noAnswer = `failed calling webhook "applications.apl.io"`
	)
	for _, row := range []struct {
		name, refused string
		do            func(context.Context) error
	}{
		{"Argo CD writes status", "", patch("harbor-harbor", `{"status":{"sync":{"status":"Synced"}}}`)},
		{"and of one that is as large as can be", "", patch("large-large", `{"status":{"sync":{"status":"Synced"}}}`)},
		{"a sync is asked for", "", patch("harbor-harbor", `{"operation":{"sync":{}}}`)},
		{"a refresh is asked for", "", patch("harbor-harbor", `{"metadata":{"annotations":{"argocd.argoproj.io/refresh":"hard"}}}`)},
		{"the operator applies what is there", "", func(ctx context.Context) error {
			object := &unstructured.Unstructured{Object: application("harbor-harbor", "harbor", custom, managed)}
			_, err := applications.Apply(ctx, "harbor-harbor", object, metav1.ApplyOptions{FieldManager: "apl-operator", Force: true})
			return err
		}},
		{"automatic syncs are switched on", "", patch("harbor-harbor", `{"spec":{"syncPolicy":{"automated":{"selfHeal":true}}}}`)},
		{"and stopped", "", patch("harbor-harbor", `{"spec":{"syncPolicy":{"automated":null}}}`)},
		{"the spec of a platform app", noAnswer, patch("harbor-harbor", project)},
		{"that of a large one", noAnswer, patch("large-large", project)},
		{"a new platform app", noAnswer, func(context.Context) error { return dryRun(c, application("a-a", "a")) }},
		{"a platform app goes", "", func(ctx context.Context) error { return applications.Delete(ctx, "gone-gone", metav1.DeleteOptions{}) }},
		{"and may be changed on its way", "", patch("gone-gone", project)},
		{"its finalizer is removed", "", patch("gone-gone", `{"metadata":{"finalizers":null}}`)},
		{"a team's app is changed", "", patch("team-a-web", project)},
		{"a team's app is made", "", func(context.Context) error { return dryRun(c, application("team-a-api", "team-a", manyFiles()...)) }},
		{"a platform app becomes a team's", `failed calling webhook "applications.apl.io"`, patch("harbor-harbor", `{"spec":{"destination":{"namespace":"team-a"},"sources":null}}`)},
		{"the Application of the webhook", "", patch("apl-webhook-apl-webhook", project)},
		{"a submission", `failed calling webhook "values.apl.io"`, configMap(submission.Namespace, "new", submission.LabelCustom)},
		{"a submission elsewhere", `failed calling webhook "values.apl.io"`, configMap("default", "new", submission.LabelCustom)},
		{"a submission gets an owner, or a label", "", onSubmission(`{"metadata":{"labels":{"team":"a"}}}`)},
		{"a submission is changed", `failed calling webhook "values.apl.io"`, onSubmission(`{"data":{"a":"b"}}`)},
		{"a submission is no longer one", "", onSubmission(`{"metadata":{"labels":null},"data":{"a":"b"}}`)},
		{"a submission is taken back", "", func(ctx context.Context) error {
			return c.Client.CoreV1().ConfigMaps(submission.Namespace).Delete(ctx, "old", metav1.DeleteOptions{})
		}},
		{"any other ConfigMap", "", configMap(submission.Namespace, "other", "other")},
		{"ConfigMaps of the webhook's namespace", "", configMap(catalog.Namespace, "new", submission.LabelCustom)},
		{"all that the webhook is made of", "", func(context.Context) error {
			c.Install(t, without(t, manifests(t, config.Options{}), "ValidatingWebhookConfiguration"))
			return nil
		}},
		{"a Secret of its namespace", "", func(ctx context.Context) error {
			_, err := c.Client.CoreV1().Secrets(catalog.Namespace).Create(ctx, secret, metav1.CreateOptions{})
			return err
		}},
	} {
		err := row.do(t.Context())
		if row.refused == "" && err != nil || row.refused != "" && (err == nil || !strings.Contains(err.Error(), row.refused)) {
			t.Errorf("%s: %v, want %q", row.name, err, row.refused)
		}
	}
	for _, mode := range []string{"warn", "audit"} {
		c.Webhooks(t, manifests(t, config.Options{Mode: mode}), nowhere, nil)
		if err := patch("large-large", `{"spec":{"project":"`+mode+`"}}`)(t.Context()); err != nil {
			t.Errorf("mode %s stops an Application while the webhook is down: %v", mode, err)
		}
	}
	c.DeleteAll(t, testcluster.Applications())
}
