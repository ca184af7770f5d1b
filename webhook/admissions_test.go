//go:build apiserver

package webhook

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// admissionCase is a request to the API server, and what comes of it.
type admissionCase struct {
	reason string
	as     string // who asks; "" is an administrator
	do     asking
	// denied and warned are parts of what is said, with " + " between them; "" is for nothing.
	denied, warned string
}

// asking sends a request; dry is for its options.
type asking func(ctx context.Context, client dynamic.Interface, dry []string) error

// TestAdmissions asks a real API server, with the manifests as they ship and one webhook, and demands what it says to each request: first to a dry
// run, and the same when it is meant. The policy of config/policy stands beside it, and warns of what breaks the order of value files wherever the
// webhook refuses that.
//
//test:race
func TestAdmissions(t *testing.T) {
	cluster := testcluster.Start(t)
	ofApplications := applicationCases(t, cluster)
	ofSubmissions := submissionCases(t, cluster)
	cases := slices.Concat(ofApplications, ofSubmissions)
	policy, err := config.Manifests(config.Options{Policy: true, Mode: "warn"})
	if err != nil {
		t.Fatal(err)
	}
	cluster.Install(t, manifests(t))
	cluster.Install(t, policy)
	r := start(t, cluster, nil)
	eventually(t, "ready", r.ready)
	configure(t, cluster, r.options.Port)

	clients := map[string]*askingClient{}
	for _, c := range cases {
		t.Run(c.reason, func(t *testing.T) {
			client := clients[c.as]
			if client == nil {
				client = newAskingClient(t, cluster, c.as)
				clients[c.as] = client
			}
			for _, dry := range [][]string{{metav1.DryRunAll}, nil} {
				err := c.do(t.Context(), client, dry)
				client.expect(t, c, err)
			}
		})
	}
	if len(cases) < 60 {
		t.Errorf("only %d requests", len(cases))
	}
	for _, mode := range []Mode{ModeWarn, ModeAudit} {
		t.Run(string(mode), func(t *testing.T) { testMode(t, cluster, mode, ofApplications, ofSubmissions) })
	}
}

// testMode sends all that was refused to a webhook in another mode, as dry runs. The Applications are allowed, and told or not. The
// submissions are still denied.
func testMode(t *testing.T, cluster *testcluster.Cluster, mode Mode, ofApplications, ofSubmissions []admissionCase) {
	r := start(t, cluster, func(o *Options) { o.Mode = mode })
	eventually(t, "ready", r.ready)
	configure(t, cluster, r.options.Port)
	for _, c := range ofSubmissions {
		if c.denied == "" {
			continue
		}
		client := newAskingClient(t, cluster, c.as)
		client.expect(t, c, c.do(t.Context(), client, []string{metav1.DryRunAll}))
	}
	for _, c := range ofApplications {
		if c.denied == "" {
			continue
		}
		client := newAskingClient(t, cluster, c.as)
		if err := c.do(t.Context(), client, []string{metav1.DryRunAll}); err != nil {
			t.Errorf("%s: refused: %v", c.reason, err)
		}
		if warned, _ := client.heard(); (warned != "") != (mode == ModeWarn) {
			t.Errorf("%s: warned %q", c.reason, warned)
		}
	}
}

// askingClient is somebody who asks, and hears warnings.
type askingClient struct {
	dynamic.Interface

	mu   sync.Mutex
	said []string
}

func newAskingClient(t *testing.T, cluster *testcluster.Cluster, user string) *askingClient {
	t.Helper()
	c := &askingClient{}
	config := rest.CopyConfig(cluster.Config)
	config.WarningHandler = c
	if user != "" {
		config.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: []string{"system:authenticated"}}
	}
	var err error
	if c.Interface, err = dynamic.NewForConfig(config); err != nil {
		t.Fatal(err)
	}
	return c
}

// HandleWarningHeader takes a warning of the API server.
func (c *askingClient) HandleWarningHeader(_ int, _ string, text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.said = append(c.said, text)
}

// heard returns what the webhook has warned of since the last time, and whether the policy did.
func (c *askingClient) heard() (warned string, policy bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var ours []string
	for _, text := range c.said {
		if strings.Contains(text, "ValidatingAdmissionPolicy 'apl-value-files-order'") {
			policy = true
			continue
		}
		ours = append(ours, text)
	}
	c.said = nil
	return strings.Join(ours, "\n"), policy
}

// expect compares what the API server has said.
func (c *askingClient) expect(t *testing.T, want admissionCase, err error) {
	t.Helper()
	warned, policy := c.heard()
	if all := fmt.Sprint(warned, err); strings.Contains(all, planted) || strings.Contains(all, "warm-kettle-19") {
		t.Errorf("a value is in the answer: %s", all)
	}
	switch {
	case want.denied == "" && err != nil:
		t.Errorf("refused: %v", err)
	case want.denied != "" && refused(err, strings.Split(want.denied, " + ")...) != nil:
		t.Error(refused(err, strings.Split(want.denied, " + ")...))
	case err != nil && len(err.Error()) > maxMessage+len(`admission webhook "applications.apl.io" denied the request: `):
		t.Errorf("the answer has %d bytes", len(err.Error()))
	case (want.warned == "") != (warned == "") || !strings.Contains(warned, want.warned):
		t.Errorf("warned %q, want %q", warned, want.warned)
	}
	if order := err != nil && strings.Contains(err.Error(), "("+check.RuleOrder+")"); order != policy {
		t.Errorf("the policy warns: %t, and the webhook says %v", policy, err)
	}
}
