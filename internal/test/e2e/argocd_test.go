//go:build e2e

// Package e2e runs the built programs against a real Argo CD: plain processes beside the API server of
// internal/test/testcluster. There is no kubelet, so no pod starts. Run it with `make test-argocd`, or all of it with
// `make test-e2e`.
package e2e

import (
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// The platform's Argo CD polls git this often (values/argocd/argocd.gotmpl of linode/apl-core).
const (
	argoCDPoll   = 15 * time.Second
	argoCDJitter = 2 * time.Second
)

// sharedSlots limits the tests that run beside TestController. That one takes longest, so it must not wait for a slot.
var sharedSlots = make(chan struct{}, 2)

// inParallel is like t.Parallel, but also waits for one of sharedSlots. The judge and the browser run alone instead.
func inParallel(t *testing.T) {
	t.Parallel()
	sharedSlots <- struct{}{}
	t.Cleanup(func() { <-sharedSlots })
}

// argoCD is a cluster with a running Argo CD, and a scratch folder in which commands run.
type argoCD struct {
	*testcluster.Cluster
	t   *testing.T
	dir string
	env []string
	// version is the version of the programs in ARGOCD_ASSETS, such as v3.6.3.
	version string

	patience time.Duration // how long eventually waits

	repoServer, redis string      // their addresses
	collector         *os.Process // the garbage collector
}

// startArgoCD starts Argo CD. The variables in env replace those that its programs get by default.
func startArgoCD(t *testing.T, env ...string) *argoCD {
	t.Helper()
	assets := os.Getenv("ARGOCD_ASSETS")
	if assets == "" {
		t.Fatal("ARGOCD_ASSETS is not set; run make test-e2e")
	}
	a := &argoCD{Cluster: testcluster.Start(t), t: t, dir: t.TempDir(), patience: 3 * time.Minute}
	printed, err := exec.CommandContext(t.Context(), filepath.Join(assets, "argocd"), "version", "--client", "--short").Output()
	a.check(err)
	a.version, _, _ = strings.Cut(strings.TrimPrefix(strings.TrimSpace(string(printed)), "argocd: "), "+")
	for _, kind := range []string{"application", "applicationset", "appproject"} {
		a.Install(t, a.read(filepath.Join(assets, "crds", kind+"-crd.yaml")))
	}
	a.Install(t, a.read("testdata/argocd.yaml"))

	kubeconfig := a.inArgoCDNamespace(a.Kubeconfig(t))
	home := t.TempDir()
	a.env = []string{
		"PATH=" + assets + string(os.PathListSeparator) + os.Getenv("PATH"),
		"HOME=" + home, "TMPDIR=" + home, "KUBECONFIG=" + kubeconfig, "GIT_CONFIG_NOSYSTEM=1", "KUBECTL_APL_REGISTRIES=none",
		"GIT_AUTHOR_NAME=e2e", "GIT_AUTHOR_EMAIL=e2e@example.test", "GIT_COMMITTER_NAME=e2e", "GIT_COMMITTER_EMAIL=e2e@example.test",
		"GOGC=400",                    // It saves CPU time.
		"ARGOCD_FAKE_IN_CLUSTER=true", // the in-cluster address then means KUBECONFIG
		// Argo CD's chart passes these from argocd-cm. The first is also how long the repo server caches a branch's head.
		"ARGOCD_RECONCILIATION_TIMEOUT=" + argoCDPoll.String(), "ARGOCD_RECONCILIATION_JITTER=" + argoCDJitter.String(),
		"ARGOCD_GPG_ENABLED=false", "ARGOCD_TLS_DATA_PATH=" + home, "ARGOCD_SSH_DATA_PATH=" + home,
		// By default, all repo servers of a machine share this socket. Only the newest can then log in to a git server.
		"ARGOCD_ASK_PASS_SOCK=" + socketPath(t),
	}
	a.env = append(a.env, env...)

	redis, repoServer := a.freePort(), a.freePort()
	a.serve("redis-server --bind 127.0.0.1 --save '' --appendonly no --port " + redis)
	a.waitForPort(redis)
	withoutTLS := "--disable-tls"
	if argoversion.IsKnownToHave(a.version, argoversion.HelmVersion4) { // From 3.5 on, it asks clients for a certificate.
		withoutTLS += " --client-ca-path="
	}
	a.serve("env ARGOCD_BINARY_NAME=argocd-repo-server argocd " + withoutTLS + " --address 127.0.0.1 --port " + repoServer +
		" --metrics-address 127.0.0.1 --metrics-port " + a.freePort() + " --redis 127.0.0.1:" + redis)
	// Without the garbage collector a cascading delete never ends, and a lost object would go unnoticed.
	a.collector = a.serve(`kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0` +
		" --controllers garbage-collector-controller,namespace-controller")
	a.waitForPort(repoServer)
	a.repoServer = "127.0.0.1:" + repoServer
	a.redis = "127.0.0.1:" + redis
	// The policy that keeps an instance's objects knows Argo CD by its user name.
	a.serve("env KUBECONFIG='" + a.inArgoCDNamespace(a.ArgoCDKubeconfig(t)) + "'" +
		" ARGOCD_BINARY_NAME=argocd-application-controller argocd --namespace argocd --self-heal-timeout-seconds 2" +
		" --repo-server-plaintext --repo-server 127.0.0.1:" + repoServer + " --redis 127.0.0.1:" + redis + " --metrics-port " + a.freePort())
	return a
}

// inArgoCDNamespace returns the path of a copy of a kubeconfig, whose context has the namespace argocd.
func (a *argoCD) inArgoCDNamespace(kubeconfig string) string {
	config, err := clientcmd.LoadFromFile(kubeconfig)
	a.check(err)
	config.Contexts[config.CurrentContext].Namespace = "argocd"
	path := filepath.Join(a.t.TempDir(), "admin.kubeconfig")
	a.check(clientcmd.WriteToFile(*config, path))
	return path
}

// socketPath returns a path for a Unix socket. One in t.TempDir has the test's name, and can exceed the limit of 104 bytes.
func socketPath(t *testing.T) string {
	t.Helper()
	path := filepath.Join(os.TempDir(), "argocd-"+rand.Text()[:8]+".sock")
	t.Cleanup(func() { _ = os.Remove(path) })
	return path
}

func (a *argoCD) command(line string) *exec.Cmd {
	cmd := exec.CommandContext(a.t.Context(), "sh", "-ec", line)
	cmd.Dir, cmd.Env = a.dir, a.env
	return cmd
}

// serve runs a server until the test ends, and shows the end of its log if the test has failed.
func (a *argoCD) serve(line string) *os.Process {
	log, err := os.CreateTemp(a.dir, "log")
	a.check(err)
	cmd := a.command("exec " + line)
	cmd.Stdout, cmd.Stderr = log, log
	a.check(cmd.Start())
	a.t.Cleanup(func() {
		ended := errors.Join(cmd.Wait(), log.Close())
		if text := a.read(log.Name()); a.t.Failed() {
			a.t.Logf("%s: %v\n%s", line, ended, text[max(len(text)-1500, 0):])
		}
	})
	return cmd.Process
}

// run runs shell commands that must exit 0, and returns what they print.
func (a *argoCD) run(line string) string {
	a.t.Helper()
	out, err := a.command(line).CombinedOutput()
	a.t.Logf("$ %s\n%s", line, out)
	a.check(err)
	return string(out)
}

// eventually waits until a condition returns nil.
func (a *argoCD) eventually(condition func() error) {
	a.t.Helper()
	deadline := time.Now().Add(a.patience)
	for err := condition(); err != nil; err = condition() {
		if time.Now().After(deadline) {
			a.t.Fatalf("timed out: %v", err)
		}
		time.Sleep(500 * time.Millisecond)
	}
}

func (a *argoCD) freePort() string { return strconv.Itoa(testcluster.FreePort(a.t)) }

func (a *argoCD) waitForPort(port string) {
	a.t.Helper()
	a.eventually(func() error {
		conn, err := new(net.Dialer).DialContext(a.t.Context(), "tcp", "127.0.0.1:"+port)
		if err != nil {
			return err
		}
		return conn.Close()
	})
}

func (a *argoCD) read(file string) []byte {
	a.t.Helper()
	data, err := os.ReadFile(file)
	a.check(err)
	return data
}

func (a *argoCD) check(err error) {
	a.t.Helper()
	if err != nil {
		a.t.Fatal(err)
	}
}

func contains(text, want string) error {
	if !strings.Contains(text, want) {
		return fmt.Errorf("want %q in: %s", want, text)
	}
	return nil
}
