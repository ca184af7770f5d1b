package handoff

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxTries limits the attempts to patch an object. Argo CD updates status every few seconds, which causes conflicts.
const maxTries = 10

// Carry applies the patch. If the plan is refused, it changes nothing and returns ErrRefused. It retries after a
// concurrent update of the object's status. If the spec, labels or annotations changed, or the object was replaced, it
// returns an error that wraps cluster.ErrChanged.
func (p *Plan) Carry(ctx context.Context, dryRun cluster.DryRun) error {
	if dryRun != cluster.DryRunNone {
		p.DryRun = dryRun
	}
	switch {
	case p.Action == Refused:
		return ErrRefused
	case p.Action == Done, dryRun == cluster.DryRunClient:
		return nil
	}
	for range maxTries {
		live, err := p.in.PatchObject(ctx, p.Object.tree(), p.Patch, cluster.WriteOptions{Manager: Manager, DryRun: dryRun == cluster.DryRunServer})
		switch {
		case err == nil:
			return p.verify(live)
		case !errors.Is(err, cluster.ErrChanged):
			return err
		}
		was := p.live
		if err := p.read(ctx); err != nil {
			return err
		}
		if !values.Equal(declared(was), declared(p.live)) {
			return fmt.Errorf("%s %s: %w; run it again", p.Object.Kind, p.Object.Name, cluster.ErrChanged)
		}
		p.Patch, _ = p.change.patches(p.live)
	}
	return fmt.Errorf("%s %s: %w %d times; try again later", p.Object.Kind, p.Object.Name, cluster.ErrChanged, maxTries)
}

// verify checks that the patch took effect. The API server silently drops fields that the kind does not define.
func (p *Plan) verify(live map[string]any) error {
	_, depth := lookup(live, p.change.keys)
	if has := depth == len(p.change.keys); has != (p.change.value != nil) {
		return fmt.Errorf("%s of %s %s: %w", p.Field, p.Object.Kind, p.Object.Name, ErrNoField)
	}
	p.Written = p.DryRun == ""
	return nil
}

// declared returns the fields that the plan depends on. It omits status and counters such as resourceVersion.
func declared(object map[string]any) map[string]any {
	metadata, _ := object["metadata"].(map[string]any)
	return map[string]any{"spec": object["spec"], "uid": metadata["uid"], "deletionTimestamp": metadata["deletionTimestamp"],
		"labels": metadata["labels"], "annotations": metadata["annotations"]}
}
