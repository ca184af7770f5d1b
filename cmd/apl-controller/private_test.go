//go:build apiserver

package main

import (
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

// The values repo and a chart are behind a private CA, and the chart's password is wrong at first. When the process ends,
// its log and all its writes to the cluster are searched for both passwords.
func TestPrivateChartAndCA(t *testing.T) {
	t.Parallel()
	p := newPlatform(t)
	values := httptest.NewTLSServer(p.git)
	defer values.Close()
	p.charts = gitserver.Start(t, gitserver.Options{TLS: true, User: gitUser, Password: nextGitPassword})
	p.charts.Git(t, "tag", "v1.0.0", p.charts.Commit(t, "Add the chart", map[string]string{"chart/Chart.yaml": "{apiVersion: v2, name: queue, version: 1.0.0}\n"}))

	caDir := t.TempDir()
	check(t, os.WriteFile(filepath.Join(caDir, "ca.crt"), p.charts.CA, 0o600)) // All test servers have the same certificate.
	loginsDir := t.TempDir()
	setPassword := func(password string) {
		login := strings.Replace(p.charts.URL, "://", "://"+gitUser+":"+password+"@", 1)
		check(t, os.WriteFile(filepath.Join(loginsDir, ".git-credentials"), []byte(login), 0o600))
	}
	setPassword(appPassword)
	p.operate("queue", "replicas: 1")
	controller := p.run(nil, "--git-url", values.URL+"/values.git", "--ca-dir", caDir, "--chart-logins", loginsDir)
	await.Until(t, "the warning", func() bool { return strings.Contains(controller.log(), "not published: shop/queue") })
	if !strings.Contains(controller.log(), "controller.chartSecret") {
		t.Error("the warning does not say where the login goes")
	}
	if requests := p.charts.Requests(); !slices.Contains(requests, "denied") || slices.Contains(requests, "fetch") {
		t.Errorf("with the wrong password, the chart's server got %q", requests)
	}

	setPassword(nextGitPassword)
	p.operate("queue", "replicas: 2")
	await.Until(t, "the schemas of both charts", func() bool {
		charts := metav1.ListOptions{LabelSelector: catalog.Label + "=" + catalog.LabelChart}
		published, err := p.cluster.Client.CoreV1().ConfigMaps(catalog.Namespace).List(t.Context(), charts)
		check(t, err)
		return len(published.Items) == 2
	})
}
