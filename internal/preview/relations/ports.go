package relations

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// movedPorts finds the Services whose numeric targetPort a selected container has declared before the change, and none does after it.
// A container can listen on a port that it does not declare, so git proves no failure.
func (x *index) movedPorts(ctx context.Context, p *graph.Pair) (problems []Problem) {
	changesPorts := func(e syncrisk.Edit) bool {
		return e.Change == manifest.Changed && !slices.Equal(references.PortNumbers(e.PlacedBefore()), references.PortNumbers(e.Placed()))
	}
	if !slices.ContainsFunc(x.edits(p), changesPorts) {
		return nil
	}
	before, after := x.objectsOf(ctx, p, x.Apps.Base), x.objectsOf(ctx, p, x.Apps.Work)
	for _, service := range after {
		earlier, _ := x.earlierVersion(p, service)
		worked := references.TargetPorts(earlier, before)
		for _, port := range references.TargetPorts(service, after) {
			hasWorked := func(old references.TargetPort) bool { return old.Port == port.Port && old.IsDeclared }
			if port.IsDeclared || !slices.ContainsFunc(worked, hasWorked) {
				continue
			}
			message := nameOf(service.ID) + ": it targets port " + port.Target + ", which its pods do not declare after the change"
			note := newNote(p, RuleTargetPort, finding.Warning, message, "give the Service and the container the same port, or name the port").about(service)
			note.Note.At = port.At
			problems = append(problems, note)
		}
	}
	return problems
}
