package handoff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// New reads the component's object and plans the change to its field. It writes nothing. The error wraps ErrUnknown for
// an unknown component, and cluster.ErrNotFound if the object does not exist.
func New(ctx context.Context, in Cluster, options Options) (*Plan, error) {
	row, rest, err := find(options.Component)
	if err != nil {
		return nil, err
	}
	p := &Plan{APIVersion: APIVersion, Kind: Kind, Component: options.Component, in: in, options: options,
		Patch: []cluster.Operation{}, Managers: []preflight.Writer{}, Findings: []finding.Finding{}}
	if p.Object, err = row.object(ctx, p, rest); err != nil {
		return nil, err
	}
	if err := p.read(ctx); err != nil {
		return nil, err
	}
	var done string
	p.change, done = row.change(p)
	p.Field = p.change.field()
	if done != "" {
		p.Action, p.Reason = Done, done
		return p, nil
	}
	if err := p.plan(); err != nil {
		return nil, err
	}
	p.managers()
	if err := row.check(ctx, p); err != nil {
		return nil, err
	}
	p.Action = Patch
	if i := slices.IndexFunc(p.Findings, func(f finding.Finding) bool { return f.Severity == finding.Error }); i >= 0 {
		p.Action, p.Reason = Refused, p.Findings[i].Message
		p.Patch, p.Inverse = []cluster.Operation{}, Inverse{}
	}
	return p, nil
}

// read fetches the live object. For common errors, it appends advice for the user.
func (p *Plan) read(ctx context.Context) (err error) {
	p.live, err = p.in.Live(ctx, p.Object.tree())
	switch {
	case errors.Is(err, cluster.ErrNotFound) && p.Object.Kind == argocd.Kind:
		if name, ok := strings.CutPrefix(p.Component, "app/"); ok {
			return finding.Errorf("%w%s", err, cmp.Or(finding.Prose(liveapps.Suggest(ctx, p.in, p.options.Namespace, name)), "; "+
				finding.Command("kubectl apl status")+" lists all apps"))
		}
		return finding.Errorf("%w; check --root-app, or run %s", err, finding.Command("kubectl apl bootstrap"))
	case errors.Is(err, cluster.ErrUnserved):
		return fmt.Errorf("%w; check --context", err)
	}
	return err
}

func (o Object) tree() map[string]any {
	return map[string]any{"apiVersion": o.apiVersion, "kind": o.Kind, "metadata": map[string]any{"namespace": o.Namespace, "name": o.Name}}
}

// plan computes the patch and its inverse from the live object.
func (p *Plan) plan() (err error) {
	patch, inverse := p.change.patches(p.live)
	if p.Inverse, err = p.invert(inverse); err != nil {
		return err
	}
	p.Patch = patch
	p.Reason = "set " + p.Field
	if p.change.value == nil {
		p.Reason = "drop " + p.Field
	}
	return nil
}

// managers fills p.Managers, and warns about each manager that would undo the change. It does not warn of apl-operator.
func (p *Plan) managers() {
	owners := argocd.FieldManagers(p.live, p.change.keys...)
	if a, err := argocd.New(p.live); err == nil && p.Field == sourceField {
		owners = a.SourceOwners() // also covers the last-applied annotation
	}
	for _, m := range owners {
		w := preflight.WriterOf(m)
		p.Managers = append(p.Managers, w)
		if w.Again && m.Name != preflight.OperatorManager {
			p.add(finding.Warning, RuleManager, fmt.Sprintf("field manager %s would revert it: %s", m.Name, w.Means), w.Next)
		}
	}
}

func noCheck(context.Context, *Plan) error { return nil }
