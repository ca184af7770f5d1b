//go:build apiserver

package main

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const (
	gitUser, gitPassword = "otomi-admin", "quiet-otter-41"
	nextGitPassword      = "brisk-heron-77"
	appPassword          = "warm-kettle-19"
	submitted            = "host: shop.example.test\n"
)

var web = app.ID{Namespace: "shop", Release: "web"}

func wantNoSecret(t *testing.T, where, text string) {
	t.Helper()
	for _, secret := range []string{gitPassword, nextGitPassword, appPassword} {
		if strings.Contains(text, secret) || strings.Contains(text, base64.StdEncoding.EncodeToString([]byte(gitUser+":"+secret))) {
			t.Errorf("%s holds the secret %s", where, secret)
		}
	}
}

// platform is an API server and a values repo. The test plays apl-operator, and Argo CD's root app.
type platform struct {
	t           *testing.T
	cluster     *testcluster.Cluster
	git, charts *gitserver.Server
	clock       clock
	start       string // the commit at which each scenario begins
}

// newPlatform returns a platform on which the apps web, cache and vault have been moved to git.
func newPlatform(t *testing.T) platform {
	p := platform{t: t, cluster: testcluster.Start(t), clock: newClock(t),
		git: gitserver.Start(t, gitserver.Options{User: gitUser, Password: gitPassword}), charts: gitserver.Start(t, gitserver.Options{})}
	p.charts.Commit(t, "Add the chart", map[string]string{
		"chart/Chart.yaml": "{apiVersion: v2, name: chart, version: 1.0.0}\n", "chart/values.yaml": "replicas: 1\nhost: ''\n",
	})
	p.charts.Git(t, "tag", "v1.0.0", "main")
	p.git.Commit(t, "Add the settings", map[string]string{layout.SettingsFile: "spec: {version: v1.0.0}\n"})
	for _, name := range []string{controllerstatus.Namespace, catalog.Namespace, submission.Namespace, "apl-secrets", "apl-operator", "otomi"} {
		p.cluster.Namespace(t, name)
	}
	p.apply("helm", schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}, "apl-operator", "apl-operator",
		`{apiVersion: apps/v1, kind: Deployment, spec: {selector: {matchLabels: {a: b}},
		  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: operator, image: operator}]}}}}`)
	p.setSecret()
	p.installApps()
	controller := p.run(nil)
	p.awaitSuccess(controller)
	controller.stop()
	p.adoptMoved()
	p.start = p.git.Head(t)
	return p
}

// adoptMoved applies the Application files of the three apps.
func (p platform) adoptMoved() {
	t := p.t
	for _, name := range movedApps() {
		file := p.git.File(t, layout.ApplicationFile(app.ID{Namespace: "shop", Release: name}))
		if file == "" {
			t.Fatalf("%s was not moved", name)
		}
		p.apply("argocd-controller", testcluster.Applications(), argocd.Namespace, "shop-"+name, file)
	}
}

// reset gives a subtest the platform as newPlatform has left it, but without what the controller keeps in the cluster.
func (p platform) reset(t *testing.T) platform {
	p.t = t
	p.git.Git(t, "update-ref", "refs/heads/main", p.start)
	p.git.SetPassword(gitPassword)
	p.setSecret()
	none, all := metav1.DeleteOptions{}, metav1.ListOptions{}
	for _, namespace := range []string{controllerstatus.Namespace, catalog.Namespace, submission.Namespace} {
		check(t, p.cluster.Client.CoreV1().ConfigMaps(namespace).DeleteCollection(t.Context(), none, all))
	}
	check(t, p.cluster.Client.CoreV1().Events(argocd.Namespace).DeleteCollection(t.Context(), none, all))
	check(t, p.cluster.Client.CoordinationV1().Leases(controllerstatus.Namespace).DeleteCollection(t.Context(), none, all))
	p.cluster.DeleteAll(t, testcluster.Applications())
	p.installApps()
	p.adoptMoved()
	return p
}

// installApps applies the root app and the three apps, as the operator first does.
func (p platform) installApps() {
	p.setRootApp(p.git.URL)
	for _, name := range movedApps() {
		p.operate(name, "replicas: 1")
	}
}

func (p platform) apply(manager string, resource schema.GroupVersionResource, namespace, name, text string) {
	p.t.Helper()
	object := &unstructured.Unstructured{}
	check(p.t, yaml.Unmarshal([]byte(strings.ReplaceAll(text, "\t", " ")), &object.Object))
	object.SetName(name)
	options := metav1.ApplyOptions{FieldManager: manager, Force: true}
	_, err := p.cluster.Dynamic.Resource(resource).Namespace(namespace).Apply(p.t.Context(), name, object, options)
	check(p.t, err)
}

func (p platform) setRootApp(url string) {
	p.t.Helper()
	p.apply("apl-operator", testcluster.Applications(), argocd.Namespace, argocd.RootApp, fmt.Sprintf(
		`{apiVersion: argoproj.io/v1alpha1, kind: Application, spec: {project: default,
		  destination: {server: "https://kubernetes.default.svc", namespace: argocd}, syncPolicy: {automated: {selfHeal: true}},
		  source: {repoURL: %q, path: %s, targetRevision: main, directory: {recurse: true}}}}`, url, layout.NamespacesDir+"/argocd"))
}

// operate applies an app's Application as apl-operator does.
func (p platform) operate(release, values string) {
	p.t.Helper()
	p.operateAt(release, "v1.0.0", values)
}

func (p platform) operateAt(release, revision, values string) {
	p.t.Helper()
	p.apply("apl-operator", testcluster.Applications(), argocd.Namespace, "shop-"+release, fmt.Sprintf(
		`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {labels: {otomi.io/app: managed}},
		  spec: {project: default, destination: {server: "https://kubernetes.default.svc", namespace: shop},
		  source: {repoURL: %q, path: chart, targetRevision: %s, helm: {releaseName: %s, values: %q}}}}`,
		p.charts.URL, revision, release, values+"\n"))
}

// operatorRound changes two apps, gives a third a password, and installs a fourth. comment changes only the text.
func (p platform) operatorRound(comment string) {
	p.t.Helper()
	p.operate("web", "replicas: 2"+comment)
	p.operate("cache", "replicas: 3"+comment)
	p.operate("vault", "auth: {password: "+appPassword+"}"+comment)
	p.operate("queue", "replicas: 4"+comment)
}

// setSecret makes the git Secret match the git server.
func (p platform) setSecret() {
	p.t.Helper()
	secrets := p.cluster.Client.CoreV1().Secrets("apl-secrets")
	secret := &corev1.Secret{Name: "apl-git-config", Data: p.git.Secret()}
	if _, err := secrets.Update(p.t.Context(), secret, metav1.UpdateOptions{}); err != nil {
		_, err = secrets.Create(p.t.Context(), secret, metav1.CreateOptions{})
		check(p.t, err)
	}
}

// scenario undoes what a controller did, and leaves it three commits to make: an update, a move and a submission.
func (p platform) scenario(t *testing.T) platform {
	p = p.reset(t)
	p.operatorRound("")
	s := submission.Submission{App: web, Text: submitted, Base: submission.Digest(p.git.File(t, layout.CustomFile(web)))}
	_, err := p.cluster.Client.CoreV1().ConfigMaps(submission.Namespace).Create(t.Context(), s.ConfigMap(), metav1.CreateOptions{})
	check(t, err)
	p.git.Requests()
	return p
}

// run starts a controller without leader election. Its pushes count as the writes "push 1", "push 2" and so on.
func (p platform) run(h hook, args ...string) *process {
	p.t.Helper()
	var push atomic.Value
	controller := startProcess(p.t, p.cluster.Config, p.clock, h, append([]string{"--move-new", "--leader-elect=false"}, args...)...)
	p.git.BeforePush(func() {
		push.Store(fmt.Sprint("push ", len(p.commits())+1))
		if !controller.before(push.Load().(string), nil) {
			panic(http.ErrAbortHandler)
		}
	})
	p.git.AfterPush(func() { controller.after(push.Load().(string)) })
	return controller
}

// commits returns the controller's commits since the start of the scenario, oldest first.
func (p platform) commits() []gitserver.Commit {
	log := p.git.Log(p.t)
	if start := slices.IndexFunc(log, func(c gitserver.Commit) bool { return c.ID == p.start }); start >= 0 {
		log = log[:start]
	}
	slices.Reverse(log)
	return slices.DeleteFunc(log, func(c gitserver.Commit) bool { return c.Author != controllerstatus.Name })
}

func (p platform) state() controllerstatus.State {
	client, err := cluster.New(p.cluster.Config)
	check(p.t, err)
	s, _ := controllerstatus.Load(p.t.Context(), client, controllerstatus.Namespace) // empty before the first round
	return s
}

func (p platform) submission() *submission.Submission {
	object, err := p.cluster.Client.CoreV1().ConfigMaps(submission.Namespace).Get(p.t.Context(), submission.NameFor(web), metav1.GetOptions{})
	check(p.t, err)
	s, _ := submission.Read(object)
	return s
}

// succeeded reports whether a controller has made a round without an error, and the work that can come later is done too:
// the refresh of the root app, and the schemas of the chart and of the managed values.
func (p platform) succeeded(controller *process) bool {
	if controller.lastSuccess() == 0 {
		return false
	}
	root, err := p.cluster.Dynamic.Resource(testcluster.Applications()).Namespace(argocd.Namespace).Get(p.t.Context(), argocd.RootApp, metav1.GetOptions{})
	check(p.t, err)
	schemas, err := p.cluster.Client.CoreV1().ConfigMaps(catalog.Namespace).List(p.t.Context(), metav1.ListOptions{})
	check(p.t, err)
	if root.GetAnnotations()["argocd.argoproj.io/refresh"] == "" || len(schemas.Items) < 2 {
		return false
	}
	s, commits := p.state(), p.commits()
	return s.Error == "" && len(commits) > 0 && s.Commit == commits[len(commits)-1].ID
}

func (p platform) awaitSuccess(controller *process) {
	p.t.Helper()
	await.Until(p.t, "a successful round", func() bool { return p.succeeded(controller) })
}

func (p platform) awaitError(text string) {
	p.t.Helper()
	await.Until(p.t, "the error "+text, func() bool { return strings.Contains(p.state().Error, text) })
}

// outcome is what a scenario leaves in git and in the cluster, without commit IDs and times.
type outcome struct {
	Files, ConfigMaps map[string]string
	Messages, Events  []string
}

var volatile = regexp.MustCompile(`\b[0-9a-f]{7,40}\b|\d{4}-\d\d-\d\dT[\d:]+Z`)

func (p platform) outcome() outcome {
	p.t.Helper()
	o := outcome{Files: p.git.Files(p.t), ConfigMaps: map[string]string{}}
	wantNoSecret(p.t, "git", p.git.Git(p.t, "log", "--patch", "main"))
	for _, c := range p.commits() {
		o.Messages = append(o.Messages, volatile.ReplaceAllString(c.Subject+"\n"+c.Body, "…"))
	}
	for _, namespace := range []string{controllerstatus.Namespace, catalog.Namespace, submission.Namespace} {
		list, err := p.cluster.Client.CoreV1().ConfigMaps(namespace).List(p.t.Context(), metav1.ListOptions{})
		check(p.t, err)
		for _, object := range list.Items {
			o.ConfigMaps[namespace+"/"+object.Name] = volatile.ReplaceAllString(fmt.Sprint(object.Annotations, object.Data), "…")
		}
	}
	events, err := p.cluster.Client.CoreV1().Events(argocd.Namespace).List(p.t.Context(), metav1.ListOptions{})
	check(p.t, err)
	for _, e := range events.Items {
		if e.Reason != "NotMoved" { // only a round that fails before the move reports it
			o.Events = append(o.Events, e.Reason+" "+e.InvolvedObject.Name)
		}
	}
	o.Events = slices.Compact(slices.Sorted(slices.Values(o.Events))) // a restart repeats them
	return o
}

// finish waits for a successful round, stops the controller, and compares the outcome.
func (p platform) finish(controller *process, want outcome) {
	p.t.Helper()
	p.awaitSuccess(controller)
	controller.stop()
	if diff := cmp.Diff(want, p.outcome()); diff != "" {
		p.t.Errorf("the outcome differs from that without the fault (-want +got):\n%s", diff)
	}
	if commit := p.submission().Collected; commit == "" || p.git.Git(p.t, "show", commit+":"+layout.CustomFile(web))+"\n" != submitted {
		p.t.Errorf("the submission is marked with commit %q, which lacks it", commit)
	}
}
