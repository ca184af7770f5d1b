package compare

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ruleKept means that git lacks a field which a sync does not remove, because another field manager owns it.
const ruleKept = "field-kept"

// served compares a live object with the result of a dry run. A field that only another manager keeps counts as removed.
func (o *objectComparer) served(ctx context.Context, run livefields.DryRun) (*Object, error) {
	kept, err := livefields.KeptIn(ctx, o.Cluster, run)
	if err != nil {
		return nil, err
	}
	before, after := run.Left.Served(kept.Without(run.Applied), run.Live)
	object := o.object(run.Left.ID, before, after, o.masker)
	if object != nil {
		object.kept = kept
	}
	return object, nil
}

// reportKept warns about the fields of an object that a sync does not remove.
func (o *objectComparer) reportKept(r *appReader, object *Object) {
	var fields []string
	for _, path := range object.kept.Fields() {
		fields = append(fields, itempath.String(itempath.Mask(path, o.masker().Path)))
	}
	if fields == nil {
		return
	}
	managers := strings.Join(object.kept.Managers(), " and ")
	message := object.ID.String() + ": git lacks " + phrase.List(fields, maxProblems) + ", but a sync keeps the fields that the field manager " + managers + " owns"
	r.add(finding.Finding{Rule: ruleKept, Severity: finding.Warning, Message: o.masker().Name(message), Next: object.kept.Command().Map(o.masker().Name)})
}
