package effect

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Judge asks the API server's code about the objects of apps.
type Judge struct {
	// Server is for the cluster that Argo CD runs in, and Remote for all others.
	Server, Remote dryrun.Server
	// KubeVersion is the version of the cluster if the user gave it, or else "".
	KubeVersion string
	// Definitions holds the CRDs of the work tree, and EarlierDefinitions those of the base.
	Definitions, EarlierDefinitions dryrun.Definitions
	ArgoCD                          argoversion.Version
	// ServerSideDiff is true if Argo CD is known to use that for all apps.
	ServerSideDiff bool
}

func (j Judge) serverOf(p *graph.Pair) dryrun.Server {
	if p.After.Cluster() != "" {
		return j.Remote
	}
	return j.Server
}

// optionsOf returns how Argo CD sends the objects of an Application.
func (j Judge) optionsOf(app *argocd.Application) *syncrules.Options {
	options := syncrules.OptionsWith(app, j.ServerSideDiff)
	options.ServerSideRBAC = j.ArgoCD.Has(argoversion.ServerSideRBAC)
	return &options
}

// judgeEdits finds the edits of an app, and asks about each object that a sync would apply.
func (j Judge) judgeEdits(ctx context.Context, c *rendered.Comparison, ignored ignoring) []Edit {
	edits := findEdits(c)
	largeBefore, largeAfter := largeObjects(c.Before.Texts), largeObjects(c.After.Texts)
	for i, e := range edits {
		switch {
		case ctx.Err() != nil, e.Change == manifest.Removed, e.After.Hook && !graph.RunsInSync(e.After.Tree):
		case e.After.Tree == nil, e.Change == manifest.Changed && e.Before.Tree == nil:
			edits[i].Answer = answerFromList(e.differences)
			if j.optionsOf(c.After.App).ClientSide(nil) && largeAfter()[e.ID].Tree != nil {
				edits[i].Answer.Invalid = j.AskAgain(ctx, c.Pair, largeAfter()[e.ID], largeBefore()[e.ID].Tree).Invalid
			}
		default:
			edits[i].Answer = j.ask(ctx, c, e, ignored)
		}
	}
	return edits
}

// largeObjects parses, on first use, the documents that may be too large for client-side apply. Many CRDs are.
func largeObjects(texts []manifest.Text) func() map[manifest.ID]manifest.Object {
	return sync.OnceValue(func() map[manifest.ID]manifest.Object {
		isSmall := func(t manifest.Text) bool { return len(t.Content) < dryrun.MaxAnnotations/2 }
		return graph.IndexObjects(slices.DeleteFunc(slices.Clone(texts), isSmall), nil, true)
	})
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

// changeOf returns the creation of an object by the work tree's app.
func (j Judge) changeOf(p *graph.Pair, id manifest.ID, o manifest.Object) dryrun.Change {
	change := dryrun.Change{
		ID: id, Object: o.In(id.Namespace).Tree, Sync: j.optionsOf(p.After.App), KubeVersion: j.KubeVersion,
		Definitions: j.Definitions, EarlierDefinitions: j.EarlierDefinitions,
	}
	if p.Before.Destination() != nil {
		change.EarlierSync = j.optionsOf(p.Before.App)
	}
	return change
}

// AskAgain judges an object of the work tree as a new one, and sets apart the problems of the earlier manifest, which may
// be nil. The ID of the object must have the namespace that it gets in the cluster.
func (j Judge) AskAgain(ctx context.Context, p *graph.Pair, o manifest.Object, earlier object) dryrun.Answer {
	return dryrun.Ask(ctx, j.serverOf(p), j.changeOf(p, o.ID, o), earlier)
}

func (j Judge) ask(ctx context.Context, c *rendered.Comparison, e Edit, ignored ignoring) dryrun.Answer {
	change := j.changeOf(c.Pair, e.ID, e.After)
	if e.Before.Tree != nil {
		change.Before = e.Before.In(e.ID.Namespace).Tree
	}
	replacesBinding := change.Before != nil && change.Object["roleRef"] != nil && change.Sync.Replaces(change.Object)
	change.Sync.ReconcilesReplace = replacesBinding && !j.ArgoCD.Has(argoversion.PlainReplaceOfRBAC)
	if ignored.respected {
		change.Kept = ignored.rules
	}
	answer := dryrun.Ask(ctx, j.serverOf(c.Pair), change, change.Before)
	if slices.ContainsFunc(slices.Concat(answer.Invalid, answer.Inherited), isAboutVersion) && asksForAPI(c, e.ID.Kind) {
		return dryrun.Answer{Unchecked: true}
	}
	if graph.EncryptedFiles(c.Pair.After) != nil {
		return withoutStandIns(answer, e.After.Tree)
	}
	return answer
}

func isAboutVersion(p dryrun.Problem) bool { return p.At.String() == "apiVersion" }

// asksForAPI reports whether a chart of the app asks which versions of a kind the cluster serves, and gets no answer.
// It then falls back to an old version here, but not in the cluster.
func asksForAPI(c *rendered.Comparison, kind string) bool {
	isOfKind := func(api string) bool { return strings.HasSuffix(api, "/"+kind) }
	return slices.ContainsFunc(c.After.Releases, func(r *rendered.Release) bool {
		return !slices.ContainsFunc(r.Rendering.APIVersions, isOfKind) && slices.ContainsFunc(r.Chart.APIVersions(), isOfKind)
	})
}

// Answers holds what the API server has against the new manifests of Applications and sets.
type Answers map[*graph.Pair]dryrun.Answer

// AskAboutDeclarations dry-runs the Applications and sets that the change edits or adds. They need not be among the
// objects of any app, since a root has no owner and the apps of a set are generated.
func AskAboutDeclarations(ctx context.Context, server dryrun.Server, pairs []*graph.Pair) Answers {
	edited := slices.DeleteFunc(slices.Clone(pairs), func(p *graph.Pair) bool { return p.Interest == graph.Unselected || !hasNewManifest(p) })
	found := make([]dryrun.Answer, len(edited))
	_ = concurrent.Each(ctx, edited, func(i int, p *graph.Pair) { found[i] = askAboutDeclaration(ctx, server, p) })
	answers := Answers{}
	for i, p := range edited {
		answers[p] = found[i]
	}
	return answers
}

func hasNewManifest(p *graph.Pair) bool {
	n := p.After
	if n == nil || n.Tree == nil || graph.IsSkipped(n.Err) {
		return false
	}
	mayBePatch := p.Owner == nil && n.Broken != nil && changeset.IsInKustomization(n.Side.Tree, n.File)
	return !p.SameSpec() && !mayBePatch
}

func askAboutDeclaration(ctx context.Context, server dryrun.Server, p *graph.Pair) dryrun.Answer {
	change := dryrun.Change{Object: p.After.Tree}
	var earlier object
	if p.Before != nil {
		earlier = p.Before.Tree
	}
	if p.Owner != nil && p.Owner.After.Destination() != nil {
		change.Sync = new(syncrules.OptionsOf(p.Owner.After.App))
		change.Sync.NoNamespace = false // The owner's own objects show that.
	}
	answer := dryrun.Ask(ctx, server, change, earlier)
	if p.HasSetAsOwner() { // The set's controller writes a required field that its template lacks, as an empty one.
		answer.Invalid = slices.DeleteFunc(answer.Invalid, func(problem dryrun.Problem) bool {
			_, isThere := values.Lookup(p.After.Tree, problem.At)
			return !isThere
		})
	}
	return answer
}
