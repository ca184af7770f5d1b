//go:build apiserver

package plugin_test

import (
	"bytes"
	"context"
	"io"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// heard is an output that somebody waits for.
type heard struct {
	mutex sync.Mutex
	text  bytes.Buffer
}

func (h *heard) Write(p []byte) (int, error) {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	return h.text.Write(p)
}

func (h *heard) wait(t *testing.T, line string) {
	t.Helper()
	want := regexp.MustCompile("(?m)" + line)
	var text string
	defer func() { t.Logf("status has printed:\n%s", text) }()
	await.Until(t, "a line like "+line, func() bool {
		h.mutex.Lock()
		defer h.mutex.Unlock()
		text = h.text.String()
		return want.MatchString(text)
	})
}

// testStatusWatch holds that status --watch prints each app that changes, once, and ends well when it is interrupted.
func testStatusWatch(t *testing.T, c *testcluster.Cluster) {
	c.Load(t, "apl-operator", filepath.Join("..", "testdata", "platform", "live", "applications.yaml"))
	defer c.DeleteAll(t, testcluster.Applications())
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	out, ended := &heard{}, make(chan int)
	go func() {
		ended <- runInProcess(ctx, []string{"status", "--watch", "--kubeconfig", c.Kubeconfig(t)}, cli.Streams{In: strings.NewReader(""), Out: out, ErrOut: io.Discard},
			cli.Env{Now: time.Now, Lookup: func(string) (string, bool) { return "", false }})
	}()
	out.wait(t, `^docs/wiki +inline +-/- +- +- +-$`)
	for _, patch := range []string{`{"metadata":{"labels":{"says":"nothing"}}}`, `{"status":{"health":{"status":"Degraded"}}}`} {
		if _, err := c.Dynamic.Resource(testcluster.Applications()).Namespace("argocd").Patch(ctx, "docs-wiki", types.MergePatchType, []byte(patch), metav1.PatchOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	out.wait(t, `^docs/wiki +inline +-/- +- +- +Degraded$`)
	interrupt()
	if code := <-ended; code != plugin.ExitDone {
		t.Errorf("it ended with %d", code)
	}
	if n := strings.Count(out.text.String(), "docs/wiki "); n != 2 {
		t.Errorf("docs/wiki is there %d times, not at first and when it changed:\n%s", n, out.text.String())
	}
}
