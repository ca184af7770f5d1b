//go:build e2e && unix

// Package demo starts the servers of make demo-cluster. It is a test because internal/test/testcluster needs one.
package demo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

const testdata = "../../testdata/"

// TestCluster runs cluster.sh on an API server that has the demo platform and the webhook.
func TestCluster(t *testing.T) {
	if os.Getenv("KUBECTL") == "" {
		t.Fatal("KUBECTL is not set; run make demo-cluster")
	}
	// The API server and etcd have process groups of their own, so only the test's cleanup stops them. No signal may skip it.
	ctx, stop := signal.NotifyContext(t.Context(), syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGPIPE)
	t.Cleanup(stop)

	fmt.Println("Starting an API server and apl-webhook.")
	cluster := testcluster.Start(t)
	cluster.Load(t, "", testdata+"demo/installation.yaml", testdata+"platform/live/applications-other.yaml")
	cluster.Apply(t, "apl-operator", nil, testdata+"platform/live/applications.yaml")
	kubeconfig := cluster.Kubeconfig(t)
	startWebhook(ctx, t, cluster, kubeconfig)

	script := exec.CommandContext(ctx, "./cluster.sh")
	script.Env = append(os.Environ(), "DEMO_KUBECONFIG="+kubeconfig, "TMPDIR="+t.TempDir())
	script.Stdin, script.Stdout, script.Stderr = os.Stdin, os.Stdout, os.Stderr
	script.Cancel = func() error { return script.Process.Signal(syscall.SIGTERM) }
	err := script.Run()
	if isInterrupted(ctx, err) {
		fmt.Println("Interrupted. Stopping the servers.")
		return
	}
	fixture.Check(t, err)
}

// isInterrupted reports whether a signal has ended the demo. The script gets Ctrl-C too, and can end before this process has
// noticed it, so its error counts as well.
func isInterrupted(ctx context.Context, scriptErr error) bool {
	const afterInterrupt = 128 + int(syscall.SIGINT)
	exit, hasExited := errors.AsType[*exec.ExitError](scriptErr)
	return ctx.Err() != nil || (hasExited && exit.ExitCode() == afterInterrupt)
}

// startWebhook runs the built apl-webhook until the test ends, and waits until the API server gets its answers.
// After a signal it returns early.
func startWebhook(ctx context.Context, t *testing.T, cluster *testcluster.Cluster, kubeconfig string) {
	t.Helper()
	freePort := func() string { return strconv.Itoa(testcluster.FreePort(t)) }
	port := freePort()
	manifests := fixture.Must(config.Manifests(config.Options{}))
	cluster.Install(t, manifests)
	cluster.Webhooks(t, manifests, "https://127.0.0.1:"+port, nil)

	webhook := exec.CommandContext(ctx, "../../bin/apl-webhook", "--host", "127.0.0.1", "--trust-delay", "1s",
		"--webhook-bind-address", "127.0.0.1", "--webhook-port", port,
		"--health-address", "127.0.0.1:"+freePort(), "--metrics-address", "127.0.0.1:"+freePort())
	webhook.Env = []string{"KUBECONFIG=" + kubeconfig}
	err := webhook.Start()
	if errors.Is(err, context.Canceled) {
		return
	}
	fixture.Check(t, err)
	t.Cleanup(func() { _ = webhook.Wait() }) // The end of the test kills it.

	home := t.TempDir()
	await.NoError(t, "apl-webhook", func() error {
		probe := exec.CommandContext(ctx, os.Getenv("KUBECTL"), "apply", "--server-side", "--dry-run=server", "-f", testdata+"demo/apply/swapped-files.yaml")
		probe.Env = []string{"KUBECONFIG=" + kubeconfig, "HOME=" + home}
		answer, _ := probe.CombinedOutput() // The wanted answer is a failure.
		if ctx.Err() == nil && !strings.Contains(string(answer), "denied the request") {
			return fmt.Errorf("kubectl printed: %s", answer)
		}
		return nil
	})
}
