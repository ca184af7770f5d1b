package cluster_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/client-go/util/flowcontrol"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

func connect(t *testing.T, config *rest.Config, options ...cluster.Option) *cluster.Client {
	t.Helper()
	client, err := cluster.New(config, options...)
	if err != nil {
		t.Fatal(err)
	}
	return client
}

func names(apps []*argocd.Application) []string {
	var out []string
	for _, a := range apps {
		out = append(out, a.Name())
	}
	slices.Sort(out)
	return out
}

// TestUnreachable holds what is said of servers that do not answer, or not as they should.
func TestUnreachable(t *testing.T) {
	hang := make(chan struct{})
	defer close(hang)
	for _, test := range []struct {
		reason string
		config *rest.Config
		want   error
		text   string
	}{
		{"nothing listens", &rest.Config{Host: "https://127.0.0.1:1"}, cluster.ErrUnreachable, "127.0.0.1:1"},
		{"no such host", &rest.Config{Host: "https://no-such-host.invalid"}, cluster.ErrUnreachable, "no-such-host.invalid"},
		{"it never answers", &rest.Config{Host: serve(t, func(http.ResponseWriter, *http.Request) { <-hang }), Timeout: 50 * time.Millisecond}, cluster.ErrUnreachable, "--request-timeout"},
		{"an unknown certificate", &rest.Config{Host: serveTLS(t)}, nil, "certificate-authority in the kubeconfig"},
		{"no Argo CD", &rest.Config{Host: serve(t, http.NotFound)}, cluster.ErrNoKind, "--context"},
		{"no TLS where it is expected", &rest.Config{Host: strings.Replace(serve(t, http.NotFound), "http:", "https:", 1)}, cluster.ErrUnreachable, "HTTP"},
		{"a token that is no longer accepted", &rest.Config{BearerToken: "hunter2", Host: serve(t, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) })}, nil, "log in again"},
		{"a credential plugin that is not installed", &rest.Config{Host: "https://127.0.0.1:1", ExecProvider: &clientcmdapi.ExecConfig{
			Command: "no-such-credential-plugin", APIVersion: "client.authentication.k8s.io/v1", InteractiveMode: clientcmdapi.NeverExecInteractiveMode, InstallHint: "get it\nsomewhere",
		}}, nil, "no-such-credential-plugin"},
		{"a credential plugin that waits", &rest.Config{Host: "https://127.0.0.1:1", Timeout: 50 * time.Millisecond, ExecProvider: &clientcmdapi.ExecConfig{
			Command: "sh", Args: []string{"-c", `while test -d "$0"; do sleep 0.1; done`, t.TempDir()}, APIVersion: "client.authentication.k8s.io/v1", InteractiveMode: clientcmdapi.NeverExecInteractiveMode,
		}}, cluster.ErrUnreachable, "credential plugin is not waiting"},
		{"a password in its address", &rest.Config{Host: "https://user:hunter2@127.0.0.1:1"}, cluster.ErrUnreachable, "https://***@127.0.0.1:1"},
		{"another server", &rest.Config{Host: serve(t, func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "<html>") })}, nil, "check that http://127.0.0.1:"},
	} {
		t.Run(test.reason, func(t *testing.T) {
			_, err := connect(t, test.config).Applications(t.Context(), cluster.ListOptions{Namespace: "argocd"})
			if err == nil || test.want != nil && !errors.Is(err, test.want) || !strings.Contains(err.Error(), test.text) {
				t.Errorf("the error is %v", err)
			}
			if err != nil && strings.ContainsAny(err.Error(), "\n") || err != nil && strings.Contains(err.Error(), "hunter2") {
				t.Errorf("the error has several lines, or shows a token: %v", err)
			}
		})
	}
}

// The rate limiter fails before the context ends if it would have to wait past the deadline.
func TestThrottledRequestTimesOut(t *testing.T) {
	limiter := flowcontrol.NewTokenBucketRateLimiter(0.001, 1)
	limiter.Accept()
	client := connect(t, &rest.Config{Host: serve(t, http.NotFound), RateLimiter: limiter})
	_, err := client.Applications(t.Context(), cluster.ListOptions{Namespace: "argocd"})
	if !errors.Is(err, cluster.ErrUnreachable) || !strings.Contains(err.Error(), "--request-timeout") {
		t.Errorf("the error is %v", err)
	}
}

// TestTooSlow holds that every read says so when no answer comes in time, and is not taken for one that its caller ended.
func TestTooSlow(t *testing.T) {
	hang := make(chan struct{})
	defer close(hang)
	client := connect(t, &rest.Config{Host: serve(t, func(http.ResponseWriter, *http.Request) { <-hang }), Timeout: 50 * time.Millisecond})
	for name, read := range map[string]func(context.Context) error{
		"Application":  func(ctx context.Context) error { _, err := client.Application(ctx, "argocd", "web"); return err },
		"ArgoCD":       func(ctx context.Context) error { _, err := client.ArgoCD(ctx, "argocd"); return err },
		"Capabilities": func(ctx context.Context) error { _, err := client.Capabilities(ctx); return err },
		"HelmRelease": func(ctx context.Context) error {
			_, err := client.HelmRelease(ctx, app.ID{Namespace: "web", Release: "web"})
			return err
		},
		"InstanceLabel": func(ctx context.Context) error { _, err := client.InstanceLabel(ctx, "argocd"); return err },
		"Namespaces":    func(ctx context.Context) error { _, err := client.Namespaces(ctx); return err },
		"Operator":      func(ctx context.Context) error { _, err := client.Operator(ctx); return err },
		"Projects":      func(ctx context.Context) error { _, err := client.Projects(ctx, "argocd"); return err },
	} {
		t.Run(name, func(t *testing.T) {
			if err := read(t.Context()); !errors.Is(err, cluster.ErrUnreachable) || !strings.Contains(err.Error(), "--request-timeout") {
				t.Errorf("the error is %v", err)
			}
		})
	}
}
