//go:build apiserver

package plugin_test

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	admissionv1 "k8s.io/api/admission/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// chartsNamespace has the charts that scripts publish. The webhook's own namespace is made by the script that installs it.
const chartsNamespace = "apl-charts"

// submitters are kubeconfigs of users who may do what docs/reference/permissions.md says that submit and collect need, and no more. ADA and BOB submit values of some
// apps, EVE may create ConfigMaps alone, COLLECTOR collects but cannot publish custom files. OWNER has Role apl-submitter, and CONTROLLER is
// the service account of apl-controller. ADMIN is KUBECONFIG.
func submitters(t *testing.T, c *testcluster.Cluster) map[string]string {
	rule := func(group, resource string, verbs ...string) rbacv1.PolicyRule {
		return rbacv1.PolicyRule{APIGroups: []string{group}, Resources: []string{resource}, Verbs: verbs}
	}
	own := rule("argoproj.io", "applications", "patch")
	own.ResourceNames = []string{"docs-wiki", "docs-blog", "docs-new"}
	users := map[string]string{"ADMIN": c.Kubeconfig(t)}
	for variable, name := range map[string]string{"ADA": "ada", "BOB": "bob", "EVE": "eve"} {
		users[variable] = c.MemberKubeconfig(t, submission.Namespace, name, rule("", "configmaps", "get", "create", "patch"))
		if name != "eve" {
			c.MemberKubeconfig(t, argocd.Namespace, name, own)
		}
	}
	c.MemberKubeconfig(t, submission.Namespace, "collector", rule("", "configmaps", "get", "list", "patch"))
	c.MemberKubeconfig(t, chartsNamespace, "collector", rule("", "configmaps", "list"))
	users["COLLECTOR"] = c.MemberKubeconfig(t, argocd.Namespace, "collector", rule("argoproj.io", "applications", "get", "patch"))

	manifest, err := os.ReadFile(filepath.Join("..", "config", "base", "submitter.yaml"))
	var submitter rbacv1.Role
	if err = errors.Join(err, yaml.Unmarshal(manifest, &submitter)); err != nil {
		t.Fatal(err)
	}
	c.MemberKubeconfig(t, submission.Namespace, "olga", submitter.Rules...)
	users["OWNER"] = c.MemberKubeconfig(t, argocd.Namespace, "olga", own)

	const account = "system:serviceaccount:apl-controller:apl-controller"
	c.MemberKubeconfig(t, submission.Namespace, account, rule("", "configmaps", "get", "list", "create", "patch", "delete"))
	c.MemberKubeconfig(t, chartsNamespace, account, rule("", "configmaps", "list"))
	users["CONTROLLER"] = c.MemberKubeconfig(t, argocd.Namespace, account, rule("argoproj.io", "applications", "get", "list", "patch"))
	return users
}

// testNoSubmissions holds what is said where the webhook was never installed. No namespace that was made can go here again: it runs first.
func testNoSubmissions(t *testing.T, c *testcluster.Cluster) {
	file := filepath.Join(t.TempDir(), "values.yaml")
	if err := os.WriteFile(file, []byte("a: 1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	var out, errOut bytes.Buffer
	code := runInProcess(t.Context(), []string{"submit", "docs/wiki", "-f", file, "--kubeconfig", c.Kubeconfig(t)},
		cli.Streams{In: strings.NewReader(""), Out: &out, ErrOut: &errOut}, cli.Env{Lookup: func(string) (string, bool) { return "", false }, Now: time.Now})
	if want := "error: namespace apl-submissions not found; install apl-webhook"; code != plugin.ExitFailed || !strings.HasPrefix(errOut.String(), want) {
		t.Errorf("got %d: %s%s", code, out.String(), errOut.String())
	}
}

// valuesWebhook is as much of the webhook's configuration as submissions need: no Application of another script goes through it.
const valuesWebhook = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: script}
webhooks:
  - name: ` + submission.Webhook + `
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig: {service: {name: none, namespace: none, path: /submissions}}
    rules: [{apiGroups: [""], apiVersions: [v1], resources: [configmaps], operations: [CREATE, UPDATE]}]
    objectSelector: {matchLabels: {` + submission.Label + `: ` + submission.LabelCustom + `}}
    matchConditions:
      - name: is-a-submission
        expression: object.metadata.?labels[?'apl.io/values'].orValue('') == 'custom'
`

// judge is a command of scripts that has submissions judged, by the rules of apl-webhook and in its words, until the script ends. With --down nobody
// answers.
//
//	judge [--down]
func judge(t *testing.T, c *testcluster.Cluster) func(ts *testscript.TestScript, neg bool, args []string) {
	return func(ts *testscript.TestScript, neg bool, args []string) {
		usage(ts, neg, len(args) <= 1, "judge [--down]")
		server := httptest.NewTLSServer(reviewer(ts, c))
		ts.Defer(server.Close)
		ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
		c.Webhooks(t, []byte(valuesWebhook), server.URL, ca)
		if len(args) == 1 && args[0] == "--down" {
			server.Close()
		}
		ts.Defer(func() { unjudge(ts, c) })
	}
}

// unjudge takes the webhook away, and returns when the API server has heard of it.
func unjudge(ts *testscript.TestScript, c *testcluster.Cluster) {
	hooks := c.Client.AdmissionregistrationV1().ValidatingWebhookConfigurations()
	_ = hooks.Delete(context.Background(), "script", metav1.DeleteOptions{}) // it is gone where a script has called judge twice
	object := &corev1.ConfigMap{GenerateName: "any-", Labels: map[string]string{submission.Label: submission.LabelCustom}}
	const patience, pause = time.Minute, 20 * time.Millisecond
	for end := time.Now().Add(patience); ; time.Sleep(pause) {
		_, err := c.Client.CoreV1().ConfigMaps("default").Create(context.Background(), object, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		if err == nil {
			return
		}
		if time.Now().After(end) {
			ts.Fatalf("the webhook is still asked: %v", err)
		}
	}
}

// reviewer answers admission requests as apl-webhook does, with what the cluster has at that moment.
func reviewer(ts *testscript.TestScript, c *testcluster.Cluster) http.Handler {
	client, err := cluster.New(c.Config)
	ts.Check(err)
	rules := &admission.Judge{Detector: secret.New(), Schemas: schema.NewCache(nil), Budget: time.Minute}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		review := &admissionv1.AdmissionReview{}
		body, err := io.ReadAll(r.Body)
		if err == nil {
			err = json.Unmarshal(body, review)
		}
		if err != nil {
			http.Error(w, "no review", http.StatusBadRequest)
			return
		}
		request := review.Request
		asked := admission.Submission{User: request.UserInfo.Username, New: &corev1.ConfigMap{}, Catalog: published(r.Context(), client),
			Application: func(ctx context.Context, name string) (*argocd.Application, error) {
				a, err := client.Application(ctx, argocd.Namespace, name)
				if errors.Is(err, cluster.ErrNotFound) {
					return nil, nil
				}
				return a, err
			},
			MayPatch: func(ctx context.Context, name string) (bool, error) {
				return mayPatch(ctx, c, request.UserInfo, name)
			},
		}
		_ = json.Unmarshal(request.Object.Raw, asked.New) // the API server sends ConfigMaps
		if len(request.OldObject.Raw) > 0 {
			asked.Old = &corev1.ConfigMap{}
			_ = json.Unmarshal(request.OldObject.Raw, asked.Old) // as above
		}
		verdict, err := rules.Submission(r.Context(), asked)
		response := &admissionv1.AdmissionResponse{UID: request.UID, Allowed: err == nil && len(verdict.Denied) == 0}
		for _, f := range verdict.Warnings {
			response.Warnings = append(response.Warnings, admission.Line(f))
		}
		if !response.Allowed {
			response.Result = &metav1.Status{Code: http.StatusForbidden, Reason: metav1.StatusReasonForbidden, Message: verdict.Message(4096)}
		}
		review.Request, review.Response = nil, response
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(review) // who does not get it, fails
	})
}

func published(ctx context.Context, client *cluster.Client) *catalog.Catalog {
	store := &catalog.Store{}
	list, _ := client.ConfigMaps(ctx, chartsNamespace, catalog.Label) // none, where they cannot be read
	for i := range list {
		store.Put(&list[i])
	}
	return store.Catalog()
}

func mayPatch(ctx context.Context, c *testcluster.Cluster, user authenticationv1.UserInfo, name string) (bool, error) {
	review, err := c.Client.AuthorizationV1().SubjectAccessReviews().Create(ctx, &authorizationv1.SubjectAccessReview{
		Spec: authorizationv1.SubjectAccessReviewSpec{User: user.Username, Groups: user.Groups, ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: argocd.Namespace, Verb: "patch", Group: "argoproj.io", Resource: "applications", Name: name,
		}},
	}, metav1.CreateOptions{})
	if err != nil {
		return false, err
	}
	return review.Status.Allowed, nil
}
