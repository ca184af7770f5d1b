package preview

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// judge asks the API server's code about the objects of apps.
type judge struct {
	server dryrun.Server
	// kubeVersion is the version of the cluster if the user gave it, or else "".
	kubeVersion string
	definitions dryrun.Definitions
}

// judgeEdits finds the edits of an app, and asks about each object that a sync would apply.
func (j judge) judgeEdits(ctx context.Context, c *comparison) []edit {
	edits := findEdits(c)
	for i, e := range edits {
		switch {
		case ctx.Err() != nil, e.change == manifest.Removed, e.after.Hook && !runsInSync(e.after.Tree):
		case e.after.Tree == nil, e.change == manifest.Changed && e.before.Tree == nil:
			edits[i].answer = answerFromList(e.differences)
		case encryptedFiles(c.pair.after) != nil:
			edits[i].answer = withoutStandIns(j.ask(ctx, c, e), e.after.Tree)
		default:
			edits[i].answer = j.ask(ctx, c, e)
		}
	}
	return edits
}

// withoutStandIns leaves an object unchecked where the API server refuses the placeholder of an encrypted value, as it
// does for .dockerconfigjson.
func withoutStandIns(answer dryrun.Answer, tree object) dryrun.Answer {
	isAboutStandIn := func(p dryrun.Problem) bool {
		value, _ := values.Lookup(tree, p.At)
		inData := tree["kind"] == "Secret" && strings.HasPrefix(p.At.String(), "data")
		return inData || render.HasStandIn(phrase.JSON(value))
	}
	problems := len(answer.Invalid) + len(answer.Inherited)
	answer.Invalid = slices.DeleteFunc(answer.Invalid, isAboutStandIn)
	answer.Inherited = slices.DeleteFunc(answer.Inherited, isAboutStandIn)
	answer.Unchecked = answer.Unchecked || len(answer.Invalid)+len(answer.Inherited) < problems
	return answer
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

func (j judge) ask(ctx context.Context, c *comparison, e edit) dryrun.Answer {
	options := syncrules.OptionsOf(c.after.app)
	change := dryrun.Change{ID: e.id, Object: e.after.In(e.id.Namespace).Tree, Sync: &options, KubeVersion: j.kubeVersion, Definitions: j.definitions}
	if e.before.Tree != nil {
		change.Before = e.before.In(e.id.Namespace).Tree
	}
	answer := dryrun.Ask(ctx, j.server, change, change.Before)
	if slices.ContainsFunc(slices.Concat(answer.Invalid, answer.Inherited), isAboutVersion) && asksForAPI(c, e.id.Kind) {
		return dryrun.Answer{Unchecked: true}
	}
	return answer
}

func isAboutVersion(p dryrun.Problem) bool { return p.At.String() == "apiVersion" }

// asksForAPI reports whether a chart of the app asks which versions of a kind the cluster serves, and gets no answer. It
// then falls back to an old version here, but not in the cluster.
func asksForAPI(c *comparison, kind string) bool {
	isOfKind := func(api string) bool { return strings.HasSuffix(api, "/"+kind) }
	return slices.ContainsFunc(c.after.releases, func(r *release) bool {
		return !slices.ContainsFunc(r.Rendering.APIVersions, isOfKind) && slices.ContainsFunc(r.Chart.APIVersions(), isOfKind)
	})
}

// declarationAnswers holds what the API server has against the new manifests of Applications and sets.
type declarationAnswers map[*pair]dryrun.Answer

// askAboutDeclarations dry-runs the Applications and sets that the change edits or adds. They need not be among the objects
// of any app, since a root has no owner and the apps of a set are generated.
func askAboutDeclarations(ctx context.Context, server dryrun.Server, pairs []*pair) declarationAnswers {
	edited := slices.DeleteFunc(slices.Clone(pairs), func(p *pair) bool { return p.interest == none || !hasNewManifest(p) })
	found := make([]dryrun.Answer, len(edited))
	_ = concurrent.Each(ctx, edited, func(i int, p *pair) { found[i] = askAboutDeclaration(ctx, server, p) })
	answers := declarationAnswers{}
	for i, p := range edited {
		answers[p] = found[i]
	}
	return answers
}

func hasNewManifest(p *pair) bool {
	n := p.after
	if n == nil || n.tree == nil || skipped(n.err) {
		return false
	}
	mayBePatch := p.owner == nil && n.broken != nil && isInKustomization(n.side.Tree, n.file)
	return !p.sameSpec() && !mayBePatch
}

func askAboutDeclaration(ctx context.Context, server dryrun.Server, p *pair) dryrun.Answer {
	change := dryrun.Change{Object: p.after.tree}
	var earlier object
	if p.before != nil {
		earlier = p.before.tree
	}
	if p.owner != nil && p.owner.after.destination() != nil {
		change.Sync = new(syncrules.OptionsOf(p.owner.after.app))
	}
	answer := dryrun.Ask(ctx, server, change, earlier)
	if p.hasSetAsOwner() { // The set's controller writes a required field that its template lacks, as an empty one.
		answer.Invalid = slices.DeleteFunc(answer.Invalid, func(problem dryrun.Problem) bool {
			_, isThere := values.Lookup(p.after.tree, problem.At)
			return !isThere
		})
	}
	return answer
}
