//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic/dynamicinformer"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/judge"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// The entries of a change's folder.
const (
	recordFile   = "record.json"
	rootFile     = "root.yaml"
	clustersFile = "clusters.yaml"
	cloneDir     = "clone"
)

// recorder is an Argo CD that runs many changes at once. It never polls git, so a change that is done costs nothing, and
// the test decides which Application sees a commit first.
type recorder struct {
	*fleet
	watches map[string]cache.Indexer // the Applications and the sets, by kind
	// failedDiffs holds the uids of the Applications whose server-side diff has failed. Argo CD soon shows an older result.
	failedDiffs sync.Map
}

func startRecorder(t *testing.T) *recorder {
	t.Helper()
	t.Setenv("GOGC", "400") // for the API server
	r := &recorder{fleet: startSets(t,
		"ARGOCD_RECONCILIATION_TIMEOUT=24h", "ARGOCD_APPLICATIONSET_CONTROLLER_REQUEUE_AFTER=24h",
		"ARGOCD_REPO_ERROR_GRACE_PERIOD_SECONDS=0",
		// The rest only saves time.
		"ARGOCD_SYNC_WAVE_DELAY=1", "ARGOCD_K8S_CLIENT_QPS=500", "ARGOCD_ENABLE_K8S_EVENT=none",
		"ARGOCD_APPLICATIONSET_CONTROLLER_CONCURRENT_RECONCILIATIONS=10",
		"ARGOCD_APPLICATION_CONTROLLER_LOGLEVEL=warn", "ARGOCD_REPO_SERVER_LOGLEVEL=warn", "ARGOCD_APPLICATIONSET_CONTROLLER_LOGLEVEL=warn",
		"GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=maintenance.auto", "GIT_CONFIG_VALUE_0=false",
	)}
	r.Install(t, r.read("testdata/healthy.yaml"))
	r.serve(`kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0` +
		" --controllers statefulset-controller,persistentvolumeclaim-protection-controller")

	byChange := cache.Indexers{judge.Label: func(o any) ([]string, error) {
		return []string{o.(*unstructured.Unstructured).GetLabels()[judge.Label]}, nil
	}}
	r.watches = map[string]cache.Indexer{}
	for kind, resource := range map[string]string{"Application": "applications", "ApplicationSet": "applicationsets"} {
		gvr := testcluster.Applications().GroupVersion().WithResource(resource)
		informer := dynamicinformer.NewFilteredDynamicInformer(r.Dynamic, gvr, "argocd", 0, byChange, nil).Informer()
		_, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{UpdateFunc: func(_, updated any) {
			if o := updated.(*unstructured.Unstructured); strings.Contains(judge.Status(o), "serverSideDiff error") {
				r.failedDiffs.Store(o.GetUID(), true)
			}
		}})
		fixture.Check(t, err)
		go informer.RunWithContext(t.Context())
		r.watches[kind] = informer.GetIndexer()
	}
	return r
}

// record deploys the base of a change, merges the change, and leaves a clone and what happened in dir.
func (r *recorder) record(t *testing.T, name, dir string) {
	origin := filepath.Join(r.dir, name+".git")
	change, err := judge.New(name, "file://"+origin)
	fixture.Check(t, err)
	run := &trial{recorder: r, t: t, change: change}
	fixture.Check(t, os.RemoveAll(dir))
	fixture.Check(t, os.MkdirAll(dir, 0o755))
	fixture.Check(t, os.WriteFile(filepath.Join(dir, rootFile), []byte(change.Root), 0o644))
	fixture.Check(t, os.WriteFile(filepath.Join(dir, clustersFile), []byte(change.Clusters), 0o644))
	run.git("", "init", "--quiet", "--bare", "--template=", "--initial-branch=main", origin)
	run.git(history(change), "-C", origin, "fast-import", "--quiet")
	run.git("", "clone", "--quiet", "--template=", "--branch=change", change.URL, filepath.Join(dir, cloneDir))
	fixture.Check(t, os.Symlink(origin, origin+judge.ForeignSuffix))

	for _, namespace := range change.Namespaces() {
		meta := metav1.ObjectMeta{Name: namespace, Labels: map[string]string{judge.Label: name}}
		_, err := r.Client.CoreV1().Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: meta}, metav1.CreateOptions{})
		fixture.Check(t, err)
	}
	if change.Registry != "" {
		run.applyRoot(change.Registry)
		run.awaitSynced()
	}
	run.applyRoot(change.Root)
	run.awaitSynced()
	record := judge.Record{Change: change, ArgoCD: r.version, Before: run.settle()}

	run.git("", "-C", origin, "update-ref", "refs/heads/main", "refs/heads/change")
	run.refreshInOrder()
	record.After = run.settle()
	// One confirmation can lead to another, further down the tree of owners.
	for i := 0; i < 4 && run.confirm(); i++ {
		record.Confirmed = run.settle()
	}

	data, err := json.MarshalIndent(record, "", "  ")
	fixture.Check(t, err)
	fixture.Check(t, os.WriteFile(filepath.Join(dir, recordFile), data, 0o644))
}

// history returns the input of git fast-import for three commits, each on a branch: the other branch, main and the change.
func history(c *judge.Change) string {
	var stream strings.Builder
	from := ""
	for i, files := range []judge.Files{c.Other, c.Before, c.After} {
		branch := []string{judge.OtherBranch, "main", "change"}[i]
		fmt.Fprintf(&stream, "commit refs/heads/%s\ncommitter e2e <e2e@example.test> 1700000000 +0000\ndata 5\nEdit\n%sdeleteall\n", branch, from)
		for path, content := range files {
			fmt.Fprintf(&stream, "M 100644 inline %s\ndata %d\n%s\n", path, len(content), content)
		}
		from = "from refs/heads/" + branch + "\n"
	}
	return stream.String()
}

func (r *trial) git(input string, args ...string) {
	cmd := exec.CommandContext(r.t.Context(), "git", args...)
	cmd.Env = r.env
	cmd.Stdin = strings.NewReader(input)
	if out, err := cmd.CombinedOutput(); err != nil {
		r.t.Fatalf("git %s: %v\n%s", strings.Join(args, " "), err, out)
	}
}

// applyRoot creates a root as kubectl apply does, so that a root that manages itself can later drop a field.
func (r *trial) applyRoot(text string) {
	manifest, err := yaml.YAMLToJSON([]byte(text))
	fixture.Check(r.t, err)
	root := &unstructured.Unstructured{}
	fixture.Check(r.t, root.UnmarshalJSON(manifest))
	root.SetAnnotations(map[string]string{corev1.LastAppliedConfigAnnotation: string(manifest)})
	root, err = r.apps.Create(r.t.Context(), root, metav1.CreateOptions{})
	fixture.Check(r.t, err)
	r.awaitWatch(root)
}
