//go:build apiserver

package rollback_test

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/rollback"
)

// judged is a cluster on which each write is judged as apl-webhook judges it.
type judged struct {
	*cluster.Client
	t       *testing.T
	reasons int // how many writes gave a reason for inline values
}

func (j *judged) judge(name string, write func() (*argocd.Application, error)) (*argocd.Application, error) {
	j.t.Helper()
	before, err := j.Application(j.t.Context(), "argocd", name)
	if err != nil {
		return nil, err
	}
	after, err := write()
	if err != nil {
		return nil, err
	}
	if denied := admission.Application(before, after).Denied; len(denied) > 0 {
		j.t.Errorf("the webhook would refuse it: %v", denied)
	}
	if after.AllowsInline() {
		j.reasons++
	}
	return after, nil
}

func (j *judged) Patch(ctx context.Context, namespace, name string, patch []cluster.Operation, options cluster.WriteOptions) (*argocd.Application, error) {
	return j.judge(name, func() (*argocd.Application, error) { return j.Client.Patch(ctx, namespace, name, patch, options) })
}

func (j *judged) Apply(ctx context.Context, object map[string]any, options cluster.WriteOptions) (*argocd.Application, error) {
	name := object["metadata"].(map[string]any)["name"].(string)
	return j.judge(name, func() (*argocd.Application, error) { return j.Client.Apply(ctx, object, options) })
}

// testAdmission holds that an enforcing webhook lets the way back through, a dry run of it too, and that nothing of the reason stays: it would
// let the Application go back once more.
func testAdmission(t *testing.T, p *platform) {
	for name, dropped := range map[string]bool{"Left": false, "Dropped": true} {
		t.Run(name, func(t *testing.T) {
			before, entry := p.migrated(t, inline)
			if dropped {
				p.dropSource(t)
			}
			c := &judged{Client: p.client, t: t}
			for _, mode := range []cluster.DryRun{cluster.DryRunServer, cluster.DryRunNone} {
				c.reasons = 0
				if err := p.plan(t, c, rollback.Options{}, entry).Carry(t.Context(), mode, func(*rollback.App, rollback.Step) {}); err != nil {
					t.Fatal(err)
				}
				if c.reasons == 0 {
					t.Errorf("%s: no write gave a reason, so that this test shows nothing", mode)
				}
			}
			after := p.get(t, "web-web")
			same(t, before, after)
			if diff := cmp.Diff("", after.Annotation(argocd.AllowInlineAnnotation)); diff != "" {
				t.Error(diff)
			}
		})
	}
}
