//go:build apiserver

package livefields_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// helms holds the programs of Helm 3 and Helm 4, which make test-apiserver puts on the PATH.
var helms = []string{"older-helm", "helm"}

// installer is an API server on which tests install releases.
type installer struct {
	*testcluster.Cluster
	client     *cluster.Client
	kubeconfig string
	home       string
	releases   int
}

func newInstaller(t *testing.T) *installer {
	t.Helper()
	server := testcluster.Start(t)
	client, err := cluster.New(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	return &installer{Cluster: server, client: client, kubeconfig: server.Kubeconfig(t), home: t.TempDir()}
}

// release is the release web in a namespace of its own. Its Application has the name of that namespace.
type release struct {
	*installer
	t         *testing.T
	namespace string
}

// install has a Helm program install some manifests, and creates their Application.
func (i *installer) install(t *testing.T, helm string, manifests ...string) release {
	t.Helper()
	i.releases++
	r := release{installer: i, t: t, namespace: fmt.Sprint("release", i.releases)}
	chart := t.TempDir()
	text := strings.ReplaceAll("# The objects\n"+strings.Join(manifests, "\n---\n# The next object\n"), "NAMESPACE", r.namespace)
	r.check(os.Mkdir(filepath.Join(chart, "templates"), 0o700))
	r.check(os.WriteFile(filepath.Join(chart, "Chart.yaml"), []byte("{apiVersion: v2, name: web, version: 1.0.0}"), 0o600))
	r.check(os.WriteFile(filepath.Join(chart, "objects.yaml"), []byte(text), 0o600))
	r.check(os.WriteFile(filepath.Join(chart, "templates/objects.yaml"), []byte(`{{ .Files.Get "objects.yaml" }}`), 0o600))
	command := exec.CommandContext(t.Context(), helm, "install", "web", chart, "-n", r.namespace, "--create-namespace", "--disable-openapi-validation")
	command.Env = []string{"HOME=" + i.home, "KUBECONFIG=" + i.kubeconfig}
	if out, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", helm, err, out)
	}
	r.declare(r.namespace, "{}")
	return r
}

// declare applies an Application with the platform's sync policy. The fields of a YAML text replace its own.
func (r release) declare(name, changes string) {
	r.t.Helper()
	application := r.object(`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: ` + name + `, namespace: argocd},
  spec: {project: default, destination: {name: in-cluster, namespace: NAMESPACE}, source: {repoURL: r, path: p, helm: {releaseName: web}},
    syncPolicy: {automated: {prune: true, selfHeal: true}, syncOptions: [ServerSideApply=true]}}}`).Tree
	changed, err := values.DecodeObject("changes", []byte(strings.ReplaceAll(changes, "NAMESPACE", r.namespace)))
	r.check(err)
	_, err = r.client.ServerSideApply(r.t.Context(), values.Merge(application, changed), cluster.WriteOptions{Manager: "test"}, true)
	r.check(err)
}

func (r release) check(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

// object parses a manifest. It returns the zero object for an empty text.
func (r release) object(text string) manifest.Object {
	if text == "" {
		return manifest.Object{}
	}
	return objectOf(r.t, r.namespace, text)
}

func (r release) removal(before, after string) livefields.Removal {
	return livefields.Removal{Before: r.object(before), After: r.object(after)}
}

// sync applies a manifest as Argo CD does.
func (r release) sync(text string, isDryRun bool) map[string]any {
	r.t.Helper()
	object := r.object(text).Tree
	r.check(unstructured.SetNestedField(object, r.namespace+":tracked", "metadata", "annotations", argocd.TrackingID))
	applied, err := r.client.ServerSideApply(r.t.Context(), object, cluster.WriteOptions{Manager: "argocd-controller", DryRun: isDryRun}, true)
	r.check(err)
	return applied
}

func (r release) live(text string) map[string]any {
	r.t.Helper()
	live, err := r.client.Live(r.t.Context(), r.object(text).Tree)
	r.check(err)
	return live
}

// handOver hands some removals over twice. The second time must change nothing.
func (r release) handOver(removals ...livefields.Removal) {
	r.t.Helper()
	byApp := map[string]livefields.Removals{r.namespace: {Objects: removals}}
	_, err := livefields.HandOver(r.t.Context(), r.client, "argocd", byApp)
	r.check(err)
	again, err := livefields.HandOver(r.t.Context(), r.client, "argocd", byApp)
	r.check(err)
	if len(again) > 0 {
		r.t.Errorf("a second hand-over has changed %v", again)
	}
}

func (r release) remaining(removals ...livefields.Removal) livefields.Remaining {
	r.t.Helper()
	applications, err := r.client.Applications(r.t.Context(), cluster.ListOptions{Namespace: "argocd"})
	r.check(err)
	checker, err := livefields.NewChecker(r.t.Context(), r.client, "argocd")
	r.check(err)
	remaining, err := checker.FindRemaining(r.t.Context(), applications, map[string]livefields.Removals{r.namespace: {Objects: removals}})
	r.check(err)
	return remaining
}

// content returns an object as text, without what the API server, Helm and Argo CD add to it.
func content(object map[string]any) string {
	plain := &unstructured.Unstructured{Object: manifest.Plain(object)}
	labels, annotations := plain.GetLabels(), plain.GetAnnotations()
	delete(labels, "app.kubernetes.io/managed-by")
	delete(annotations, "meta.helm.sh/release-name")
	delete(annotations, "meta.helm.sh/release-namespace")
	delete(plain.Object, "metadata")
	return fmt.Sprint(labels, annotations, phrase.JSON(plain.Object))
}

// created returns the content that a manifest has if it is created anew.
func (r release) created(text string) string {
	r.t.Helper()
	object := r.object(text).Tree
	r.check(unstructured.SetNestedField(object, "anew", "metadata", "name"))
	created, err := r.client.ServerSideApply(r.t.Context(), object, cluster.WriteOptions{Manager: "test", DryRun: true}, true)
	r.check(err)
	return content(created)
}
