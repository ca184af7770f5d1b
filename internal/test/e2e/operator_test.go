//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	corev1 "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	pollEvery    = time.Second // the real operator polls every 15 seconds
	firstVersion = "v6.6.0"
	hookApp      = "edge-router-edge-crds" // it has no pods, so it can be Healthy here
)

// operator stands in for apl-operator (linode/apl-core v6.6.0 and v7, src/cmd/apply-as-apps.ts). It stops while its
// Deployment is scaled to 0. In place of helmfile, it takes the recorded Applications, and merges the settings into their
// values.
type operator struct {
	client kubernetes.Interface
	apps   dynamic.ResourceInterface
	repo   string // the bare values repo
	url    string // where Argo CD reads it

	sync.Mutex // held during a poll and its round
	releases   []*unstructured.Unstructured
	optional   []string      // the Applications that are disabled unless the settings enable them
	roundEvery time.Duration // five minutes for the real operator
	helmfile   time.Duration // how long a round takes before it writes an Application; about 15 seconds in reality
	seen       string        // the last commit that was polled
	applied    string        // the commit of the last round
	lastRound  time.Time
	// postHook runs once, in the next round, as the post hook of hookApp does in an upgrade. It can be nil.
	postHook func(context.Context) error
	// globalHook runs once, in the next round, right after the Applications are written. It waits for nothing, and can be nil.
	globalHook func(context.Context) error
	// switchedOff holds the Applications that a setting disables which is not their own flag.
	switchedOff []string
	// derive returns the values that a release gets from the settings of a commit, besides its recorded ones. It can be nil.
	derive func(ctx context.Context, commit, name string) (map[string]any, error)
	// slowFor names an Application that the operator writes only once it exists: the controller wins the race for it.
	slowFor string
	// beforeFolders stands for the minute between the operator's apps and its root app in a first round. It can be nil.
	beforeFolders func(context.Context) error
}

func (o *operator) run(ctx context.Context, failed func(error)) {
	for ctx.Err() == nil {
		if err := o.poll(ctx); err != nil && ctx.Err() == nil {
			failed(err)
			return
		}
		_ = cluster.Sleep(ctx, pollEvery) // the loop ends with ctx
	}
}

// change edits the operator between two rounds. Clearing lastRound starts a round.
func (o *operator) change(edit func()) {
	o.Lock()
	defer o.Unlock()
	edit()
}

func (o *operator) release(name string) *unstructured.Unstructured {
	return o.releases[slices.IndexFunc(o.releases, func(app *unstructured.Unstructured) bool { return app.GetName() == name })]
}

func (o *operator) poll(ctx context.Context) error {
	o.Lock()
	defer o.Unlock()
	own, err := o.client.AppsV1().Deployments("apl-operator").Get(ctx, "apl-operator", metav1.GetOptions{})
	if err == nil && *own.Spec.Replicas == 0 {
		return nil
	}
	head, err := o.git(ctx, "rev-parse", "main")
	if err != nil {
		return err
	}
	due := time.Since(o.lastRound) >= o.roundEvery
	if !due && head != o.seen {
		unskipped, err := o.git(ctx, "rev-list", "--fixed-strings", "--invert-grep", "--grep=[ci skip]", o.seen+".."+head)
		if err != nil {
			return err
		}
		due = unskipped != ""
	}
	if o.seen = head; !due {
		return nil
	}
	if err := o.reportState(ctx, "in-progress"); err != nil {
		return err
	}
	if err := o.round(ctx, head); err != nil {
		return err
	}
	err = o.reportState(ctx, "succeeded")
	o.applied, o.lastRound = head, time.Now()
	return err
}

// reportState writes the ConfigMap apl-operator-state, if its namespace exists.
func (o *operator) reportState(ctx context.Context, status string) error {
	state := phrase.JSON(map[string]any{"status": status, "timestamp": time.Now().Format(time.RFC3339Nano)})
	object := corev1.ConfigMap(liveapps.StateConfigMap, liveapps.Namespace).WithData(map[string]string{"state": state})
	_, err := o.client.CoreV1().ConfigMaps(liveapps.Namespace).Apply(ctx, object, metav1.ApplyOptions{FieldManager: "apl-operator", Force: true})
	if apierrors.IsNotFound(err) {
		return nil
	}
	return err
}

// drop takes a release out of helmfile's list. The caller holds the lock.
func (o *operator) drop(name string) {
	o.releases = slices.DeleteFunc(o.releases, func(app *unstructured.Unstructured) bool { return app.GetName() == name })
}

func (o *operator) round(ctx context.Context, commit string) error {
	settings, err := o.settings(ctx, commit, layout.SettingsFile)
	if err != nil {
		return err
	}
	tag := kubefields.NestedString(settings, "version")
	version := strings.TrimPrefix(tag, "v")
	status := map[string]string{"status": "deploying", "deployingTag": tag, "deployingVersion": version}
	if err := o.report(ctx, "apl-operator-begin", status); err != nil {
		return err
	}
	if err := cluster.Sleep(ctx, o.helmfile); err != nil {
		return err
	}
	for _, release := range o.releases {
		if err := o.applyRelease(ctx, commit, tag, release.DeepCopy()); err != nil {
			return err
		}
	}
	if hook := o.globalHook; hook != nil {
		o.globalHook = nil
		if err := hook(ctx); err != nil {
			return err
		}
	}
	if err := o.runPostHook(ctx); err != nil {
		return err
	}
	if o.beforeFolders != nil {
		if err := o.beforeFolders(ctx); err != nil {
			return err
		}
	}
	if err := o.applyFolders(ctx, commit); err != nil {
		return err
	}
	return o.report(ctx, "apl-operator-end", map[string]string{"status": "deployed", "version": version})
}

// runPostHook waits for Synced and then for Healthy, as src/common/runtime-upgrade.ts does, but asks more often.
func (o *operator) runPostHook(ctx context.Context) error {
	hook := o.postHook
	if hook == nil {
		return nil
	}
	o.postHook = nil
	for _, wanted := range [][2]string{{"sync", "Synced"}, {"health", "Healthy"}} {
		done, err := cluster.Wait(ctx, 3*time.Minute, func() (bool, error) {
			app, err := o.apps.Get(ctx, hookApp, metav1.GetOptions{})
			return err == nil && field(app, "status", wanted[0], "status") == wanted[1], err
		})
		if !done {
			return errors.Join(fmt.Errorf("the hook has waited in vain for %s to be %s", hookApp, wanted[1]), err)
		}
	}
	return hook(ctx)
}

func (o *operator) waitForApplication(ctx context.Context, name string) error {
	exists, err := cluster.Wait(ctx, 3*time.Minute, func() (bool, error) {
		_, err := o.apps.Get(ctx, name, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			return false, nil
		}
		return err == nil, err
	})
	if !exists {
		return errors.Join(fmt.Errorf("the operator has waited in vain for the Application %s", name), err)
	}
	return nil
}

// report merges keys into the ConfigMap otomi-status. Each manager keeps the keys that the other does not write.
func (o *operator) report(ctx context.Context, manager string, data map[string]string) error {
	_, err := o.client.CoreV1().ConfigMaps("otomi").Apply(ctx, corev1.ConfigMap("otomi-status", "otomi").WithData(data),
		metav1.ApplyOptions{FieldManager: manager, Force: true})
	return err
}

func (o *operator) applyRelease(ctx context.Context, commit, tag string, app *unstructured.Unstructured) error {
	source := kubefields.NestedMap(app.Object, "spec", "source")
	helm := kubefields.NestedMap(source, "helm")
	owner, isArtifacts := strings.CutSuffix(kubefields.NestedString(helm, "releaseName"), "-artifacts")
	settings, err := o.settings(ctx, commit, layout.AppsDir+"/"+owner+".yaml")
	if err != nil {
		return err
	}
	isOffByDefault := settings["enabled"] == nil && slices.Contains(o.optional, app.GetName())
	if settings["enabled"] == false || isOffByDefault || slices.Contains(o.switchedOff, app.GetName()) {
		return o.delete(ctx, app.GetName())
	}
	if app.GetName() == o.slowFor {
		if err := o.waitForApplication(ctx, o.slowFor); err != nil {
			return err
		}
	}
	recorded, err := values.DecodeObject("helm.values", []byte(cmp.Or(kubefields.NestedString(helm, "values"), "{}")))
	if err != nil {
		return err
	}
	if isArtifacts {
		settings = artifactsSettings(recorded, settings)
	}
	computed := compute(recorded, settings, tag)
	if o.derive != nil {
		derived, err := o.derive(ctx, commit, app.GetName())
		if err != nil {
			return err
		}
		computed = values.Merge(computed, derived)
	}
	if !values.Equal(computed, recorded) {
		text, err := values.Marshal(computed)
		if err != nil {
			return err
		}
		helm["values"] = string(text)
	}
	source["targetRevision"] = "refs/tags/" + tag
	return o.apply(ctx, app)
}

// compute returns the values of a release. A later version of the platform adds a value to every release.
func compute(recorded, settings map[string]any, tag string) map[string]any {
	out := recorded
	if settings["resources"] != nil && recorded["resources"] != nil {
		out = values.Merge(out, map[string]any{"resources": settings["resources"]})
	}
	if tag != firstVersion {
		out = values.Merge(out, map[string]any{"global": map[string]any{"platformVersion": tag}})
	}
	return values.Merge(out, kubefields.NestedMap(settings, "_rawValues"))
}

// artifactsSettings turns an app's settings into those of its -artifacts release. Only the setting notice reaches that
// release, as one more ConfigMap at the front of its list.
func artifactsSettings(recorded, settings map[string]any) map[string]any {
	if settings["notice"] == nil {
		return nil
	}
	notice := map[string]any{
		"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": "notice"}, "data": map[string]any{"text": settings["notice"]},
	}
	return map[string]any{"resources": append([]any{notice}, kubefields.Nested[[]any](recorded, "resources")...)}
}

// applyFolders applies an Application for each folder of manifests, and deletes those whose folder is gone.
func (o *operator) applyFolders(ctx context.Context, commit string) error {
	folders, err := o.git(ctx, "ls-tree", "-d", "--name-only", commit, path.Join(layout.ManifestsDir, "global"), layout.NamespacesDir+"/")
	if err != nil {
		return err
	}
	var wanted []string
	for folder := range strings.FieldsSeq(folders) {
		name, namespace := argocd.FolderAppOf(folder + "/file.yaml")
		app := argocd.FolderApp{Name: name, Namespace: "argocd", Destination: namespace,
			RepoURL: o.url, Revision: "refs/heads/main", Path: folder, Automated: true}.Object()
		policy := kubefields.NestedMap(app, "spec", "syncPolicy")
		policy["syncOptions"] = slices.Insert(kubefields.Nested[[]any](policy, "syncOptions"), 1, any(argocd.StallOption))
		if err := o.apply(ctx, &unstructured.Unstructured{Object: app}); err != nil {
			return err
		}
		wanted = append(wanted, name)
	}
	live, err := o.apps.List(ctx, metav1.ListOptions{LabelSelector: "otomi.io/app=generic-gitops"})
	if err != nil {
		return err
	}
	for _, app := range live.Items {
		if name := app.GetName(); strings.HasPrefix(name, "gitops-ns-") && !slices.Contains(wanted, name) {
			err = errors.Join(err, o.delete(ctx, name))
		}
	}
	return err
}

func (o *operator) apply(ctx context.Context, app *unstructured.Unstructured) error {
	_, err := o.apps.Apply(ctx, app.GetName(), app, metav1.ApplyOptions{FieldManager: "apl-operator", Force: true})
	return err
}

// delete also deletes the Application's resources, by its finalizer.
func (o *operator) delete(ctx context.Context, name string) error {
	if err := o.apps.Delete(ctx, name, metav1.DeleteOptions{}); !apierrors.IsNotFound(err) {
		return err
	}
	return nil
}

// settings returns the spec of a file of the values repo, or nil if there is no such file.
func (o *operator) settings(ctx context.Context, commit, file string) (map[string]any, error) {
	text, err := o.git(ctx, "show", commit+":"+file)
	if err != nil {
		return nil, ctx.Err()
	}
	object, err := values.DecodeObject(file, []byte(text))
	return kubefields.NestedMap(object, "spec"), err
}

func (o *operator) git(ctx context.Context, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, "git", append([]string{"--git-dir", o.repo}, args...)...).Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w", args[0], err)
	}
	return strings.TrimSpace(string(out)), nil
}
