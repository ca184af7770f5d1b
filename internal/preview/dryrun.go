package preview

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// dryRun finds the edits of an app, and asks the API server's code about each object that a sync would apply.
func (c *comparison) dryRun(ctx context.Context) {
	if c.before.failed != nil || c.after.failed != nil {
		return
	}
	c.edits = c.findEdits()
	for i, e := range c.edits {
		switch {
		case ctx.Err() != nil, e.change == manifest.Removed, e.after.Hook && !runsInSync(e.after.Tree):
		case e.after.Tree == nil, e.change == manifest.Changed && e.before.Tree == nil:
			c.edits[i].answer = answerFromList(e.differences)
		default:
			c.edits[i].answer = c.withoutStandIns(c.ask(ctx, e), e.after.Tree)
		}
	}
}

// answerFromList is for a CRD that was not parsed. It is large, and a dry run does not check its spec.
func answerFromList(differences []manifest.Difference) dryrun.Answer {
	answer := dryrun.Answer{Unchecked: true}
	for _, d := range differences {
		if d.Immutable {
			answer.Immutable = append(answer.Immutable, dryrun.ImmutableField(d.Path))
		}
	}
	return answer
}

func (c *comparison) ask(ctx context.Context, e edit) dryrun.Answer {
	options := syncrules.OptionsOf(c.after.app)
	change := dryrun.Change{ID: e.id, Object: e.after.In(e.id.Namespace).Tree, Sync: &options, KubeVersion: c.ClusterVersion, Definitions: c.definitions}
	if e.before.Tree != nil {
		change.Before = e.before.In(e.id.Namespace).Tree
	}
	answer := dryrun.Ask(ctx, c.Server, change, change.Before)
	if slices.ContainsFunc(slices.Concat(answer.Invalid, answer.Inherited), isAboutVersion) && c.asksForAPI(e.id.Kind) {
		return dryrun.Answer{Unchecked: true}
	}
	return answer
}

func isAboutVersion(p dryrun.Problem) bool { return p.At.String() == "apiVersion" }

// asksForAPI reports whether a chart of the app asks which versions of a kind the cluster serves, without being told. It
// then falls back to an old version here, but not in the cluster.
func (c *comparison) asksForAPI(kind string) bool {
	isOfKind := func(api string) bool { return strings.HasSuffix(api, "/"+kind) }
	return slices.ContainsFunc(c.after.releases, func(r *release) bool {
		return !slices.ContainsFunc(r.Rendering.APIVersions, isOfKind) && slices.ContainsFunc(r.Chart.APIVersions(), isOfKind)
	})
}

// askAboutDeclarations dry-runs the Applications and sets that the change edits or adds. No app need have them among its
// objects: one can be a root, or come from a set.
func (r *run) askAboutDeclarations(ctx context.Context, pairs []*pair) {
	inParallel(ctx, pairs, func(p *pair) {
		n := p.after
		if p.interest == none || n == nil || n.tree == nil || p.sameSpec() || skipped(n.err) {
			return
		}
		if p.owner == nil && n.broken != nil && isInKustomization(n.side.Tree, n.file) { // It may be a patch.
			return
		}
		change := dryrun.Change{Object: n.tree}
		var earlier object
		if p.before != nil {
			earlier = p.before.tree
		}
		if p.owner != nil && p.owner.after.destination() != nil {
			change.Sync = new(syncrules.OptionsOf(p.owner.after.app))
		}
		p.answer = dryrun.Ask(ctx, r.Server, change, earlier)
		if p.hasSetAsOwner() { // The set's controller writes a required field that its template lacks, as an empty one.
			p.answer.Invalid = slices.DeleteFunc(p.answer.Invalid, func(problem dryrun.Problem) bool {
				_, isThere := values.Lookup(n.tree, problem.At)
				return !isThere
			})
		}
	})
}
