//go:build apiserver

package webhook

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// publish returns the ConfigMap with the wiki's chart.
func publish(t *testing.T) *corev1.ConfigMap {
	t.Helper()
	objects, err := catalog.Encode(catalog.Input{Charts: []catalog.Chart{{
		Source: chart.Source{RepoURL: "https://git.example.com/apl/core.git", Path: "charts/wiki", Revision: "v1"},
		Interface: chart.Interface{Name: "wiki", Version: "1.0.0", Values: map[string]any{"greeting": planted, "replicas": float64(1), "image": map[string]any{"tag": map[string]any{"name": planted}}},
			Schema: []byte(`{"type":"object","properties":{"replicas":{"type":"integer"}}}`)},
	}}})
	if err != nil || len(objects) != 1 {
		t.Fatalf("%d objects: %v", len(objects), err)
	}
	return objects[0]
}

// submit hands in values for the wiki, without keeping them.
func submit(cluster *testcluster.Cluster, text string) error {
	object := &corev1.ConfigMap{
		Name: "wiki", Namespace: submission.Namespace, Labels: map[string]string{submission.Label: submission.LabelCustom},
		Annotations: map[string]string{submission.AppAnnotation: "docs/wiki"},
		Data:        map[string]string{submission.Key: text},
	}
	_, err := cluster.Client.CoreV1().ConfigMaps(submission.Namespace).Create(context.Background(), object, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	return err
}

// refused is nil when the webhook has refused a request, and said all that is wanted.
func refused(err error, wanted ...string) error {
	if !apierrors.IsForbidden(err) {
		return fmt.Errorf("it was not refused: %w", err)
	}
	for _, text := range wanted {
		if !strings.Contains(err.Error(), text) {
			return fmt.Errorf("the refusal lacks %q: %w", text, err)
		}
	}
	return nil
}

// counted is nil when the metrics have a line.
func (r *running) counted(line string) error {
	body, err := get(r.options.MetricsAddress, "/metrics")
	if err == nil && !strings.Contains(body, "\n"+line+"\n") {
		err = fmt.Errorf("the metrics lack %s", line)
	}
	return err
}

//test:race
func TestRun(t *testing.T) {
	cluster := startCluster(t)
	r := start(t, cluster, nil)
	eventually(t, "ready", r.ready)
	configure(t, cluster, r.options.Port)
	dialer := net.Dialer{Timeout: time.Second}
	if connection, err := dialer.DialContext(t.Context(), "tcp", fmt.Sprint("127.0.0.2:", r.options.Port)); err == nil {
		t.Error("the webhook also listens beside its bind address:", connection.Close())
	}

	if err := refused(submit(cluster, "replicas: 2\n"), "docs-wiki"); err != nil {
		t.Errorf("values of an app that there is not: %v", err)
	}
	cluster.Create(t, "", wiki())
	eventually(t, "values of a chart that nobody published are denied", func() error { return refused(submit(cluster, "replicas: 2\n"), "schema publish") })
	configMaps := cluster.Client.CoreV1().ConfigMaps(r.options.Namespace)
	published, err := configMaps.Create(t.Context(), publish(t), metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	eventually(t, "the schema is known", func() error { return refused(submit(cluster, "replicas: "+planted+"\n"), "replicas", ":1:") })
	if err := errors.Join(submit(cluster, "replicas: 2\n"), r.counted("apl_webhook_catalog_charts 1"), r.counted("apl_webhook_schemas_cached 1"), r.counted("apl_webhook_catalog_problems 0")); err != nil {
		t.Error(err)
	}
	if err := submit(cluster, "replicas: [\n"+planted); refused(err) != nil {
		t.Errorf("what is no YAML: %v", err)
	}
	if err := submit(cluster, "image: {tag: "+planted+"}"); err != nil { // which Helm's library has words for
		t.Errorf("a text in place of a map: %v", err)
	}

	for key := range published.BinaryData {
		published.BinaryData[key] = []byte(planted)
	}
	if _, err := configMaps.Update(t.Context(), published, metav1.UpdateOptions{}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the broken ConfigMap is counted", func() error { return r.counted("apl_webhook_catalog_problems 1") })
	eventually(t, "the broken ConfigMap is in the log", func() error {
		if !strings.Contains(everything.String(), `"configMap":"`+published.Name+`"`) {
			return errors.New("it is not")
		}
		return nil
	})
	if err := refused(submit(cluster, "replicas: "+planted+"\n"), "replicas"); err != nil {
		t.Errorf("the last good schema is gone: %v", err)
	}

	moved := wiki()
	moved.Object["spec"].(map[string]any)["source"] = nil
	moved.Object["spec"].(map[string]any)["sources"] = []any{
		map[string]any{"repoURL": "https://git.example.com/apl/core.git", "path": "charts/wiki", "targetRevision": "v1", "helm": map[string]any{
			"releaseName": "wiki", "values": "greeting: " + planted, "valueFiles": []any{"$values/env/values/docs/wiki/values.custom.yaml", "$values/env/values/docs/wiki/values.managed.yaml"}}},
		map[string]any{"repoURL": "https://git.example.com/values.git", "targetRevision": "main", "ref": "values"},
	}
	live, err := cluster.Dynamic.Resource(testcluster.Applications()).Namespace("argocd").Get(t.Context(), "docs-wiki", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	moved.SetResourceVersion(live.GetResourceVersion())
	_, err = cluster.Dynamic.Resource(testcluster.Applications()).Namespace("argocd").Update(t.Context(), moved, metav1.UpdateOptions{})
	if err := refused(err, "value-files-order"); err != nil {
		t.Errorf("an Application whose managed values win: %v", err)
	}
	if err := r.counted(`apl_webhook_requests_total{resource="applications",verdict="denied"} 1`); err != nil {
		t.Error(err)
	}
	sizes(t, r)
	r.end(t)
	if at := strings.Index(everything.String(), planted); at >= 0 {
		t.Errorf("a value is in the log:\n%s", everything.String()[max(0, at-1000):at+len(planted)])
	}
}

// sizes holds how large a request may be: all that an API server sends is answered.
func sizes(t *testing.T, r *running) {
	t.Helper()
	client := &http.Client{Timeout: patience, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}
	defer client.CloseIdleConnections()
	for reason, test := range map[string]struct{ size, status int }{
		"two objects as large as etcd takes them": {3 << 20, http.StatusOK},
		"more than an API server ever sends":      {8 << 20, http.StatusRequestEntityTooLarge},
	} {
		object := fmt.Sprintf(`{"apiVersion":"v1","kind":"ConfigMap","data":{"a":%q}}`, strings.Repeat("a", test.size))
		review := `{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","request":{"uid":"u1","operation":"CREATE","object":` + object + `}}`
		url := fmt.Sprintf("https://localhost:%d%s?timeout=30s", r.options.Port, pathSubmissions)
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, url, strings.NewReader(review))
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("Content-Type", "application/json")
		response, err := client.Do(request)
		if err != nil {
			t.Errorf("%s: %v", reason, err)
			continue
		}
		body, err := io.ReadAll(response.Body)
		response.Body.Close()
		if err != nil || response.StatusCode != test.status {
			t.Errorf("%s: %s (%v)", reason, response.Status, err)
		}
		answer := &admissionv1.AdmissionReview{}
		if test.status == http.StatusOK && (json.NewDecoder(bytes.NewReader(body)).Decode(answer) != nil || answer.Response == nil || answer.Response.UID != "u1") {
			t.Errorf("%s: %s", reason, tail(string(body), 1000))
		}
	}
}
