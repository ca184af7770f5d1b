package check

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// instance applies the webhook's rules to an ApplicationInstance or an Operation. It parses unselected objects too,
// because a selected Operation may target them.
func (l *documentReader) instance(o *object, item stream.Item) {
	var problems instances.Problems
	if o.instance, problems = instances.CheckManifest(item.Object, o.home()); !l.selected.touches(l.path) {
		return
	}
	for _, f := range problems {
		path, _ := values.ParsePath(f.Path) // on error, the finding points at the object
		l.fault(ruleInstance, f.Severity, l.at(slices.Concat(item.At, path), item.Line), f.Path+": "+f.Message, cmp.Or(f.Next, "correct it, or remove it"))
	}
}

// targets checks each Operation against its target instance. If the repo lacks the target, the cluster may have it.
func (p *placer) targets(files []*manifest) {
	known := map[string]*object{}
	var operations []*object
	for _, m := range files {
		for _, o := range m.objects {
			if o.instance.Instance != nil {
				known[o.home()+"/"+o.ID.Name] = o
			} else if o.instance.Operation != nil {
				operations = append(operations, o)
			}
		}
	}
	for _, o := range operations {
		target := known[o.home()+"/"+o.instance.Operation.Spec.TargetRef.Name]
		if target == nil || !p.selected.touches(o.path, target.path) {
			continue
		}
		for _, f := range instances.CheckTarget(o.instance.Operation, target.instance.Instance) {
			f.File, f.Line, f.Column = o.path, o.kind.line, o.kind.column
			p.found = append(p.found, f)
		}
	}
}
