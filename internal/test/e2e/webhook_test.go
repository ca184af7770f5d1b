//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// webhookPod stands for the pods of apl-webhook. They are not ready until start is called.
type webhookPod struct {
	*platform
	port    string
	process *os.Process
}

func (p *platform) newWebhookPod() *webhookPod { return &webhookPod{platform: p, port: p.freePort()} }

// copyChart puts our chart into a folder of the scratch folder, at the path that it has in this project. No Service works
// here, so the copy gives the API server the pod's address on loopback.
func (w *webhookPod) copyChart(folder string) {
	chart := filepath.Join(w.dir, folder, "config/charts/apl")
	w.check(os.CopyFS(chart, os.DirFS("../../../config/charts/apl")))
	file := filepath.Join(chart, "generated/base/webhooks.yaml")
	service := regexp.MustCompile(`(?s)service:\n.*?path: (\S+)\s+port: 443`)
	w.check(os.WriteFile(file, service.ReplaceAll(w.read(file), []byte("url: https://127.0.0.1:"+w.port+"$1")), 0o600))
}

// chartApplication returns the Application with which the manual installs our chart from the values repo.
func (p *platform) chartApplication(repoURL string) string {
	_, text, _ := strings.Cut(string(p.read("../../../docs/guide/deploy.md")), "```yaml\n")
	text, _, _ = strings.Cut(text, "```")
	return strings.ReplaceAll(text, "https://git.example.com/platform/kubectl-apl.git", repoURL)
}

// awaitChart waits until Argo CD has installed our chart.
func (p *platform) awaitChart() {
	p.t.Helper()
	p.eventually(func() error {
		app, err := p.apps.Get(p.t.Context(), "apl", metav1.GetOptions{})
		if err != nil {
			return err
		}
		return errors.Join(contains(field(app, "status", "sync", "status"), "Synced"), contains(field(app, "status", "operationState", "phase"), "Succeeded"))
	})
	p.AwaitWebhooks(p.t)
}

// start runs the webhook, and waits until it denies swapped value files.
func (w *webhookPod) start() {
	w.t.Helper()
	var words []string
	for _, word := range w.WebhookCommand(w.t, w.port) {
		words = append(words, finding.ShellQuote(word))
	}
	w.process = w.serve(strings.Join(words, " "))
	w.rejectsSwappedFiles("the custom file is listed first")
}

func (w *webhookPod) stop() {
	w.t.Helper()
	w.check(w.process.Kill())
	w.wantDown()
}

// wantDown checks that the webhook is not ready, and that the API server admits no swapped value files without it.
func (w *webhookPod) wantDown() {
	w.t.Helper()
	w.rejectsSwappedFiles(`failed calling webhook "applications.apl.io"`)
}

func (w *webhookPod) rejectsSwappedFiles(message string) {
	w.t.Helper()
	const swap = `[{"op":"move","from":"/spec/sources/0/helm/valueFiles/1","path":"/spec/sources/0/helm/valueFiles/0"}]`
	w.eventually(func() error {
		apps := w.list()
		moved := slices.IndexFunc(apps, func(app unstructured.Unstructured) bool {
			return strings.Contains(field(&app, "spec", "sources"), "values.custom.yaml")
		})
		if moved < 0 {
			return errors.New("no app has moved")
		}
		_, err := w.apps.Patch(w.t.Context(), apps[moved].GetName(), types.JSONPatchType, []byte(swap), metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}})
		return contains(fmt.Sprint(err), message)
	})
}
