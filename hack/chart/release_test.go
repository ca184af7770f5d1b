//go:build e2e

package chart

import (
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// release runs the helm program against an API server. No namespace controller runs there, so a deleted namespace stays
// in the phase Terminating.
type release struct {
	*testcluster.Cluster
	t          *testing.T
	kubeconfig string
}

// newRelease starts a cluster that has the given namespaces, and no release yet.
func newRelease(t *testing.T, namespaces ...string) release {
	cluster := testcluster.Start(t)
	for _, name := range namespaces {
		cluster.Namespace(t, name)
	}
	return release{Cluster: cluster, t: t, kubeconfig: cluster.Kubeconfig(t)}
}

func (r release) try(args ...string) (string, error) {
	args = append([]string{"--namespace", "argocd", "--kubeconfig", r.kubeconfig}, args...)
	out, err := exec.CommandContext(r.t.Context(), "helm", args...).CombinedOutput()
	return string(out), err
}

func (r release) helm(args ...string) {
	r.t.Helper()
	if out, err := r.try(args...); err != nil {
		r.t.Fatalf("helm %q: %v\n%s", args, err, out)
	}
}

func (r release) createSecret(namespace, name string) {
	r.t.Helper()
	secret := &corev1.Secret{Name: name}
	if _, err := r.Client.CoreV1().Secrets(namespace).Create(r.t.Context(), secret, metav1.CreateOptions{}); err != nil {
		r.t.Fatal(err)
	}
}

func (r release) wantPhase(namespace string, want corev1.NamespacePhase) {
	r.t.Helper()
	live, err := r.Client.CoreV1().Namespaces().Get(r.t.Context(), namespace, metav1.GetOptions{})
	if err != nil {
		r.t.Fatal(err)
	}
	if live.Status.Phase != want {
		r.t.Fatalf("namespace %s is %s, want %s", namespace, live.Status.Phase, want)
	}
}

// releasedChart returns the folder of the chart as a released commit has it.
func releasedChart(t *testing.T, commit string) string {
	dir := t.TempDir()
	archive := filepath.Join(dir, "chart.tar")
	run(t, "git", "-C", "../..", "archive", "--output", archive, commit, "config/charts/apl")
	run(t, "tar", "-xf", archive, "-C", dir)
	return filepath.Join(dir, "config/charts/apl")
}

// A Helm release goes through each released chart to today's, with the values of its install.
func TestUpgradeThroughTheReleases(t *testing.T) {
	r := newPlatform(t)
	r.helm(install(releasedChart(t, releases[0]), "controller.enabled=true")...)
	for _, commit := range releases[1:] {
		r.helm("upgrade", "apl", releasedChart(t, commit), "--reset-then-reuse-values")
	}
	uids := func() map[string]types.UID {
		list, err := r.Client.AppsV1().Deployments("").List(t.Context(), metav1.ListOptions{})
		check(t, err)
		found := map[string]types.UID{}
		for _, deployment := range list.Items {
			found[deployment.Name] = deployment.UID
		}
		return found
	}
	before := uids()
	r.helm("upgrade", "apl", chartDir, "--reuse-values")
	if after := uids(); len(before) != 2 || !maps.Equal(before, after) {
		t.Errorf("want both Deployments kept, got %v before and %v after", before, after)
	}
	for _, namespace := range []string{"apl-controller", "apl-submissions", "apl-webhook"} {
		r.wantPhase(namespace, corev1.NamespaceActive)
	}

	t.Log("--reuse-values keeps the old default mode, the manual's flag takes the new one, and a mode that was set stays")
	r.wantMode("audit")
	r.helm("upgrade", "apl", chartDir, "--reset-then-reuse-values")
	r.wantMode("enforce")
	r.helm(upgrade("mode=audit")...)
	r.helm("upgrade", "apl", chartDir, "--reset-then-reuse-values")
	r.wantMode("audit")
}

func (r release) wantMode(want string) {
	r.t.Helper()
	deployment, err := r.Client.AppsV1().Deployments("apl-webhook").Get(r.t.Context(), "apl-webhook", metav1.GetOptions{})
	check(r.t, err)
	if env := deployment.Spec.Template.Spec.Containers[0].Env; !slices.Contains(env, corev1.EnvVar{Name: "MODE", Value: want}) {
		r.t.Errorf("want the mode %s, got %v", want, env)
	}
}

func TestUsersSecretsOutlastTheirProgram(t *testing.T) {
	const withKey = setImage + ",controller.enabled=true,controller.gitSecret=apl-controller/git"
	platform := []string{"otomi", "apl-operator", "apl-secrets"}

	t.Run("the controller of the released chart is turned off, on, and uninstalled", func(t *testing.T) {
		t.Parallel()
		r := newRelease(t, platform...)
		r.helm("install", "apl", releasedChart(t, "6490506a"), "--set", withKey)
		r.createSecret("apl-controller", "git")
		r.helm("upgrade", "apl", chartDir, "--reuse-values", "--set", "controller.enabled=false")
		r.wantPhase("apl-controller", corev1.NamespaceActive)
		r.helm("upgrade", "apl", chartDir, "--reuse-values", "--set", "controller.enabled=true")
		r.helm("uninstall", "apl")
		r.wantPhase("apl-controller", corev1.NamespaceActive)
		r.wantPhase("apl-webhook", corev1.NamespaceTerminating)
	})

	t.Run("no value names the Secrets", func(t *testing.T) {
		t.Parallel()
		r := newRelease(t, platform...)
		r.helm("install", "apl", releasedChart(t, "6490506a"), "--set", withKey)
		r.createSecret("apl-controller", "git")
		r.createSecret("apl-webhook", "pull")
		r.helm("upgrade", "apl", chartDir, "--set", setImage)
		r.wantPhase("apl-controller", corev1.NamespaceActive)
		r.helm("upgrade", "apl", chartDir, "--set", setImage+",controller.enabled=true,webhook.enabled=false")
		r.wantPhase("apl-webhook", corev1.NamespaceActive)
	})

	t.Run("a namespace that the release did not create is left alone", func(t *testing.T) {
		t.Parallel()
		r := newRelease(t, "apl-controller")
		r.createSecret("apl-controller", "git")
		r.helm("install", "apl", chartDir, "--set", setImage+",controller.gitSecret=apl-controller/git")
		r.helm("uninstall", "apl")
		r.wantPhase("apl-controller", corev1.NamespaceActive)
	})
}

func TestPlatformBeforeV6(t *testing.T) {
	t.Parallel()
	r := newRelease(t, "otomi", "apl-operator")
	out, err := r.try("install", "apl", chartDir, "--set", setImage+",controller.enabled=true")
	if err == nil || !strings.Contains(out, "from v6 on") {
		t.Errorf("the install must name what is missing: %v\n%s", err, out)
	}
	if out, err := r.try("status", "apl"); err == nil {
		t.Errorf("the refusal has left a release:\n%s", out)
	}
	r.helm("install", "apl", chartDir, "--set", setImage+",controller.enabled=true,controller.gitSecret=apl-controller/git")
}

func TestControllerStaysWhileAnAppIsPaused(t *testing.T) {
	t.Parallel()
	r := newRelease(t, "otomi", "apl-operator", "apl-secrets")
	r.helm("install", "apl", chartDir, "--set", setImage+",controller.enabled=true")
	r.Install(t, []byte(`{apiVersion: argoproj.io/v1alpha1, kind: Application, spec: {project: default, destination: {}},
metadata: {name: shop-web, namespace: argocd, annotations: {apl.io/paused: "{}"}}}`))
	turnOff := []string{"upgrade", "apl", chartDir, "--reuse-values", "--set", "controller.enabled=false"}
	out, err := r.try(turnOff...)
	if err == nil || !strings.Contains(out, "shop-web is paused") {
		t.Errorf("the upgrade must be refused: %v\n%s", err, out)
	}
	applications := r.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	if err := applications.Delete(t.Context(), "shop-web", metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	r.helm(turnOff...)
	r.wantPhase("apl-controller", corev1.NamespaceTerminating)
}

func run(t *testing.T, program string, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", cmd, err, out, &stderr)
	}
	return string(out)
}
