//go:build e2e

package e2e

import (
	"errors"
	"maps"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

const (
	routerArtifacts = "edge-router-edge-router-artifacts"
	secretArtifacts = "docs-wiki-artifacts"
)

// installArtifacts adds -artifacts releases for the app that is disabled later and for the one that is enabled later, and
// one that holds a Secret.
func (u *unattended) installArtifacts() {
	u.operator.change(func() {
		for _, r := range []struct{ namespace, release, object string }{
			{"mail", "mailer-cache-artifacts", "{apiVersion: v1, kind: ConfigMap, metadata: {name: cache-rules}}"},
			{"build", "pipelines-artifacts", "{apiVersion: v1, kind: ConfigMap, metadata: {name: pipeline-rules}}"},
			{"docs", "wiki-artifacts", "{apiVersion: v1, kind: Secret, metadata: {name: wiki-motto}, stringData: {motto: " + appPassword + "}}"},
		} {
			app := u.operator.release(routerArtifacts).DeepCopy()
			app.SetName(r.namespace + "-" + r.release)
			u.set(app, r.namespace, "spec", "destination", "namespace")
			u.set(app, map[string]any{"releaseName": r.release, "values": "resources: [" + r.object + "]\n"}, "spec", "source", "helm")
			u.operator.releases = append(u.operator.releases, app)
		}
		u.operator.lastRound = time.Time{}
	})
	u.waitForRound(time.Now())
	u.waitUntilSynced()
}

// changeArtifacts has the console add an object to a moved release, and then change it.
func (u *unattended) changeArtifacts() {
	u.check(contains(field(u.app(disabledApp+"-artifacts"), "spec", "sources"), "values.custom.yaml"))
	if field(u.app(secretArtifacts), "spec", "sources") != "" {
		u.t.Error("the release with a Secret has moved")
	}
	settings := u.setApp("mailer-cache", "notice: first")
	u.noticeIs("mail", "first")
	u.onlyCommit(settings, "Update mailer-cache-artifacts: ConfigMap notice (added)")
	settings = u.setApp("mailer-cache", "notice: second")
	u.noticeIs("mail", "second")
	u.onlyCommit(settings, "Update mailer-cache-artifacts: ConfigMap notice: data.text")
}

func (u *unattended) noticeIs(namespace, want string) {
	u.t.Helper()
	u.eventually(func() error {
		notice, err := u.Client.CoreV1().ConfigMaps(namespace).Get(u.t.Context(), "notice", metav1.GetOptions{})
		if err != nil {
			return err
		}
		return contains(notice.Data["text"], want)
	})
}

// rollBackArtifacts takes the -artifacts releases back beside the running controller. Since before the move, only the
// objects of the disabled app may have lost their uid.
func (u *unattended) rollBackArtifacts() {
	u.run("cd values; git pull -q; kubectl-apl status; kubectl-apl rollback --artifacts --push --yes")
	settings := u.setApp("pipelines", "enabled: true, notice: inline")
	u.noticeIs("build", "inline")
	u.waitUntilSynced()
	for _, app := range u.list() {
		if strings.HasSuffix(app.GetName(), "-artifacts") && field(&app, "spec", "sources") != "" {
			u.t.Errorf("%s is not rolled back", app.GetName())
		}
	}
	u.check(errors.Join(contains(field(u.app("docs-wiki"), "spec", "sources"), "values.custom.yaml"), contains(u.git.Head(u.t), settings)))
	if files := u.git.Git(u.t, "ls-tree", "-r", "--name-only", "main"); strings.Contains(files, "-artifacts") {
		u.t.Errorf("git still has files of artifacts:\n%s", files)
	}
	maps.DeleteFunc(u.beforeMove, func(_ string, object *unstructured.Unstructured) bool {
		return strings.HasPrefix(object.GetName(), disabledApp) || strings.HasPrefix(object.GetAnnotations()[argocd.TrackingID], disabledApp)
	})
	u.t.Logf("%d objects have kept their uid", len(u.survivors(u.beforeMove)))
}

// handOverArtifacts goes on from their rollback to one file for each object, as docs/guide/artifacts.md does.
func (u *unattended) handOverArtifacts() {
	u.write("exclude.yaml", "exclude: [{app: mail/mailer, reason: a password}, {app: docs/wiki-artifacts, reason: a Secret}]\n")
	u.run(`cd values; git pull -q; cp ../exclude.yaml .apl.yaml
		echo 'config: {worker-processes: six}' >env/values/edge-router/edge-router/values.custom.yaml # --all moves the settings too.
		git commit -qam 'Exclude a release, and keep a raw value'`)
	before := u.objects()
	u.run("kubectl-apl migrate --all --charts platform --repo values")
	u.pauseOperator()
	u.run(handOver + " --hold; git -C values push -q; kubectl-apl bootstrap --repo values; " + handOver)
	u.waitUntilSynced()
	maps.DeleteFunc(before, func(name string, _ *unstructured.Unstructured) bool { return strings.HasSuffix(name, "-artifacts") })
	now := u.survivors(before)
	u.check(contains(now["Route edge-router/console"].GetAnnotations()[argocd.TrackingID], "gitops-ns-edge-router:"))
}
