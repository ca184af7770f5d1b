package check

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// judge reports why the API server would refuse an object of a manifest.
func (l *documentReader) judge(ctx context.Context, item stream.Item) {
	if l.silent {
		return
	}
	var counts syncrisk.Counts
	switch {
	case l.checker.Server == nil, !syncrules.Applied(item.Object):
		l.types(item)
	case item.Object["kind"] == dryrun.DefinitionKind:
		l.types(item)
		counts.Count(syncrisk.IsDefinition)
	case syncrules.Partial(item.Object):
		l.types(item)
		counts.Count("Validate=false")
	default:
		counts.Count(l.dryRun(ctx, item))
	}
	l.count(counts)
}

// types checks only the names and types of an object of a built-in kind.
func (l *documentReader) types(item stream.Item) {
	for _, p := range apitypes.Object(item.Object) {
		l.fault(ruleInvalid, finding.Error, l.at(slices.Concat(item.At, p.At), item.Line), "the manifest has an invalid field: "+p.Message, p.Next)
	}
}

// dryRun checks an object in full, or returns why it cannot. The Applications of the folders use server-side apply,
// which refuses an unknown field. For a custom resource that is only a note, because the cluster's CRD can be another
// than the repo's.
func (l *documentReader) dryRun(ctx context.Context, item stream.Item) (unchecked string) {
	change := dryrun.Change{Object: item.Object, Sync: &syncrules.Options{ServerSideApply: true}, KubeVersion: l.checker.KubeVersion, Definitions: l.checker.Definitions}
	result := dryrun.Judge(ctx, l.checker.Server, change)
	builtIn := len(result.Problems) > 0 && len(apitypes.Object(item.Object)) > 0
	for _, p := range result.Problems {
		at := l.at(slices.Concat(item.At, p.At), item.Line)
		if _, present := values.Lookup(item.Object, p.At); !present { // The position is then that of a parent.
			p.Message = l.safePath(p.At) + ": " + p.Message
		}
		if p.Type == dryrun.Suspect || p.Type == dryrun.Conditional {
			l.fault(dryrun.RuleSuspect, finding.Warning, at, phrase.Join(", ", p.Message, p.Condition), p.Next)
			continue
		}
		if p.Type == dryrun.Dropped && !builtIn {
			l.fault(ruleUnknownField, finding.Info, at, l.safePath(p.At)+" is not a field of this kind, according to its CRD in this repo", p.Next)
			continue
		}
		l.fault(ruleInvalid, finding.Error, at, "the manifest has an invalid field: "+p.Message, p.Next)
	}
	return result.Unchecked
}
