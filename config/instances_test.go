//go:build apiserver

package config_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// testInstances holds that the server takes the manifests, and that no mode lets an instance or an Operation pass unchecked.
func testInstances(t *testing.T, c *testcluster.Cluster) {
	down := httptest.NewServer(http.NotFoundHandler()) // it speaks no TLS
	defer down.Close()
	for _, o := range []config.Options{{}, {Mode: "warn"}, {Mode: "audit"}, {CertManager: true}, {CertManager: true, Mode: "audit"}} {
		o.Instances = true
		all := without(t, without(t, manifests(t, o), "Certificate"), "Issuer") // cert-manager is not here
		c.Install(t, all)
		c.Webhooks(t, all, "https://"+down.Listener.Addr().String(), nil)
		for _, row := range []struct{ group, kind, spec string }{
			{"apps", "ApplicationInstance", `{mode: placeholder, appRef: {catalogId: a}}`},
			{"ops", "Operation", `{type: RunCommand, engine: job, targetRef: {apiVersion: apps.vworkspace.io/v1alpha1, kind: ApplicationInstance, name: a}}`},
		} {
			version, resource := row.group+".vworkspace.io/v1alpha1", strings.ToLower(row.kind)+"s"
			body := fmt.Appendf(nil, "apiVersion: %s\nkind: %s\nmetadata: {name: a}\nspec: %s", version, row.kind, row.spec)
			for _, namespace := range []string{"default", "apl-webhook"} {
				err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
					err := c.Client.Discovery().RESTClient().Post().AbsPath("apis", version, "namespaces", namespace, resource).
						SetHeader("Content-Type", "application/yaml").Body(body).Do(ctx).Error()
					if apierrors.IsNotFound(err) { // a new definition takes a moment
						return false, nil
					}
					return true, err
				})
				if !strings.Contains(fmt.Sprint(err), `failed calling webhook "`+resource+`.apl.io"`) {
					t.Errorf("%+v: %s in %s: %v", o, row.kind, namespace, err)
				}
			}
		}
		if err := dryRun(c, application("a-a", "a")); (err == nil) != (o.Mode != "") {
			t.Errorf("%+v: Applications do not follow the mode: %v", o, err)
		}
	}
	testEmergencyPatch(t, c)
}

// testEmergencyPatch holds that the guide's patch leaves the webhooks that check rights, and only those.
func testEmergencyPatch(t *testing.T, c *testcluster.Cluster) {
	page, err := os.ReadFile("../docs/guide/recover.md")
	patch := regexp.MustCompile(`\{"webhooks".*\}`).Find(page)
	if patch == nil {
		t.Fatalf("the guide has no patch: %v", err)
	}
	patched, err := c.Client.AdmissionregistrationV1().ValidatingWebhookConfigurations().
		Patch(t.Context(), "apl-webhook", types.StrategicMergePatchType, patch, metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}})
	if err != nil {
		t.Fatal(err)
	}
	var left []string
	for _, hook := range patched.Webhooks {
		left = append(left, hook.Name)
	}
	if strings.Join(left, " ") != "applicationinstances.apl.io operations.apl.io values.apl.io" {
		t.Errorf("left %v", left)
	}
}
