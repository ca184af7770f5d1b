package syncrisk

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// optionsOf returns how Argo CD sends the objects of an Application, which may be nil.
func (j Judge) optionsOf(app *argocd.Application) syncrules.Options {
	version := j.ArgoCD.Peek() // These options decide only about refusals, so ask says when they matter.
	impliesDiff := syncrules.OptionsOf(app).ServerSideApply && version.Has(argoversion.ApplyImpliesServerSideDiff)
	options := syncrules.OptionsWith(app, j.Cluster.ServerSideDiff || impliesDiff)
	options.DiffIsAssumed = options.ServerSideDiff && !version.IsKnown() && !syncrules.OptionsWith(app, j.Cluster.ServerSideDiff).ServerSideDiff
	options.ServerSideRBAC = version.Has(argoversion.ServerSideRBAC)
	options.RefusesForce = !version.Has(argoversion.ServerSideIgnoresForce)
	return options
}

// judgeEdits finds the edits of an app, and asks about each object that a sync would apply.
func (s *syncing) judgeEdits(ctx context.Context) []Edit {
	edits := s.findEdits()
	largeBefore, largeAfter := largeObjects(s.Before.Texts), largeObjects(s.After.Texts)
	reseeded := sync.OnceValue(func() map[manifest.ID]*parsed { return s.reseeded(ctx) })
	for i, e := range edits {
		switch {
		case ctx.Err() != nil, !e.IsSent(), e.ID.Kind == "":
		case s.Skips != nil && s.Skips(e):
		case e.After.Tree == nil, e.Change == manifest.Changed && e.Before.Tree == nil:
			edits[i].Answer = answerFromList(e.differences)
			if s.options.ClientSide(nil) && largeAfter()[e.ID].Tree != nil {
				edits[i].Answer.Invalid = s.askAsNew(ctx, largeAfter()[e.ID], largeBefore()[e.ID].Tree).Invalid
			}
		default:
			edits[i].Answer = s.Cache.answer(e, func() dryrun.Answer { return s.ask(ctx, e) })
			if len(edits[i].Answer.Immutable) > 0 && s.After.Reseeded != nil && reseeded()[e.ID] == nil {
				edits[i].Answer = s.askAsNew(ctx, e.Placed(), e.Before.Tree) // A random name makes a new object in each sync.
			}
			s.addPlacement(ctx, &edits[i])
			s.addPodSecurity(&edits[i])
			addKeptClaims(&edits[i])
			s.addExcluded(&edits[i])
		}
	}
	return s.addRepeated(edits)
}

// reseeded returns the objects that the app has with other random parts. After an error, no name counts as fixed.
func (s *syncing) reseeded(ctx context.Context) map[manifest.ID]*parsed {
	other := s.After
	other.Texts, _ = other.Reseeded(ctx)
	return s.index(other, func(manifest.Text) bool { return true }, false).objects
}

// largeObjects parses, on first use, the documents that may be too large for client-side apply. Many CRDs are.
func largeObjects(texts []manifest.Text) func() map[manifest.ID]manifest.Object {
	return sync.OnceValue(func() map[manifest.ID]manifest.Object {
		isSmall := func(t manifest.Text) bool { return len(t.Content) < dryrun.MaxAnnotations/2 }
		return IndexObjects(slices.DeleteFunc(slices.Clone(texts), isSmall), nil, true)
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
	if len(answer.Invalid)+len(answer.Inherited) < problems {
		answer.Unchecked = "encrypted values"
	}
	return answer
}

// answerFromList is for a CRD that was not parsed. It is large, and a dry run does not check its spec.
func answerFromList(differences []manifest.Difference) dryrun.Answer {
	answer := dryrun.Answer{Unchecked: IsDefinition}
	for _, d := range differences {
		if d.Immutable {
			answer.Immutable = append(answer.Immutable, dryrun.ImmutableField(d.Path))
		}
	}
	return answer
}

// AskAsNew judges an object of a change's later side as a new one, and sets apart the problems of the earlier manifest,
// which may be nil. The ID of the object must have the namespace that it gets in the cluster.
func (j Judge) AskAsNew(ctx context.Context, c Change, o manifest.Object, earlier object) dryrun.Answer {
	return j.start(c).askAsNew(ctx, o, earlier)
}

func (s *syncing) askAsNew(ctx context.Context, o manifest.Object, earlier object) dryrun.Answer {
	return dryrun.Ask(ctx, s.server(), s.creationOf(o), earlier)
}

func (s *syncing) server() dryrun.Server {
	if s.After.Cluster != "" {
		return s.Remote
	}
	return s.Server
}

func (s *syncing) creationOf(o manifest.Object) dryrun.Change {
	change := dryrun.Change{
		ID: o.ID, Object: o.In(o.ID.Namespace).Tree, Sync: new(s.options), KubeVersion: s.Cluster.KubeVersion,
		Definitions: s.Definitions, EarlierDefinitions: s.EarlierDefinitions,
	}
	if s.Before.destination() != nil {
		change.EarlierSync = &s.earlierOptions
	}
	return change
}

// dependsOnVersion reports whether an Argo CD before 3.6 can answer differently. That one has no server-side diff by default, gives a
// binding another role by creating it again, and fails a server-side apply for Force=true.
func (s *syncing) dependsOnVersion(change dryrun.Change, answer dryrun.Answer) bool {
	usesServerSide := s.options.ServerSideApply || change.Sync.ServerSide(change.Object)
	isBindingRefused := change.Object["roleRef"] != nil && answer.Refused()
	return (usesServerSide && (len(answer.Invalid) > 0 || isBindingRefused)) || change.Sync.ForcesServerSide(change.Object)
}

func (s *syncing) ask(ctx context.Context, e Edit) dryrun.Answer {
	change := s.creationOf(e.Placed())
	var earlier object
	if e.Before.Tree != nil {
		earlier = e.Before.In(e.ID.Namespace).Tree
	}
	if e.Change == manifest.Changed {
		change.Before = earlier
		*change.Sync = s.options.WithLive(earlier, change.Object, s.ArgoCD)
	}
	replacesBinding := change.Before != nil && change.Object["roleRef"] != nil && change.Sync.Replaces(change.Object)
	change.Sync.ReconcilesReplace = replacesBinding && !s.ArgoCD.Has(argoversion.PlainReplaceOfRBAC)
	if s.ignored.respected {
		change.Kept = s.ignoringOf(e).rules
	}
	answer := dryrun.Ask(ctx, s.server(), change, earlier)
	if s.dependsOnVersion(change, answer) {
		s.ArgoCD.Matter()
	}
	if slices.ContainsFunc(slices.Concat(answer.Invalid, answer.Inherited), isAboutVersion) && s.After.asksForAPI(e.ID.Kind) {
		return dryrun.Answer{Unchecked: "the cluster's APIs are not known"}
	}
	if s.After.Encrypted {
		return withoutStandIns(answer, e.After.Tree)
	}
	return answer
}

func isAboutVersion(p dryrun.Problem) bool { return p.At.String() == "apiVersion" }

// asksForAPI reports whether a chart of the app asks which versions of a kind the cluster serves, and gets no answer.
// It then falls back to an old version here, but not in the cluster.
func (s State) asksForAPI(kind string) bool {
	isOfKind := func(api string) bool { return strings.HasSuffix(api, "/"+kind) }
	return slices.ContainsFunc(s.Releases, func(r helmtemplate.Input) bool {
		return !slices.ContainsFunc(r.APIVersions, isOfKind) && slices.ContainsFunc(r.Chart.APIVersions(), isOfKind)
	})
}
