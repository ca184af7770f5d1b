package relations

import (
	"context"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// loss is a loss with the app that has it.
type loss struct {
	syncrisk.Loss
	of *graph.Pair
}

// findLosses returns what the compared apps stop providing.
func (x *index) findLosses() (losses []loss) {
	for i, c := range x.Compared {
		for _, l := range x.Effects[i].Losses {
			losses = append(losses, loss{l, c.Pair})
		}
	}
	return losses
}

func (x *index) offersOf(ctx context.Context, p *graph.Pair, s *graph.Side) []references.Offer {
	return x.offers.Get(x.node(p, s), func() (offers []references.Offer) {
		objects := x.objectsOf(ctx, p, s)
		for _, o := range objects {
			offers = append(offers, references.Offers(o)...)
		}
		return offers
	})
}

// resolves reports whether an app or one of its neighbours provides what a reference needs on one side. If none does, it
// returns all that they provide of that kind in that namespace.
func (x *index) resolves(ctx context.Context, p *graph.Pair, s *graph.Side, r references.Reference) (alike []references.Offer, ok bool) {
	provides := func(provider *graph.Pair) bool {
		for _, offer := range x.offersOf(ctx, provider, s) {
			if offer.Serves(r) {
				return true
			}
			if offer.Kind == r.Kind && (offer.Namespace == r.Namespace || r.InAnyNamespace()) {
				alike = append(alike, offer)
			}
		}
		return false
	}
	if provides(p) {
		return nil, true
	}
	for _, other := range x.neighbours(p) {
		mayProvide := x.mayHave(other, r.Namespace, r.Name) || (r.Kind == "Secret" && x.mentions(other, references.ClusterProvider, r.Name))
		if mayProvide && provides(other) {
			return nil, true
		}
	}
	return alike, false
}

// mayBeMade reports whether the change adds a custom resource that has the name which a reference needs, and
// whose controller may make that object.
func (x *index) mayBeMade(p *graph.Pair, r references.Reference) bool {
	makes := func(added references.Maker) bool { return added.MayMake(r) }
	return slices.ContainsFunc(append(x.neighbours(p), p), func(other *graph.Pair) bool { return slices.ContainsFunc(x.addedResources(other), makes) })
}

func (x *index) addedResources(p *graph.Pair) []references.Maker {
	return x.addedCustom.Get(p, func() (added []references.Maker) {
		for _, e := range x.edits(p) {
			if e.Change != manifest.Added {
				continue
			}
			if maker, isMaker := references.MakerOf(e.Placed()); isMaker {
				added = append(added, maker)
			}
		}
		return added
	})
}

// hasUnknownProvider reports whether an app has an object of an unknown kind such as AcmeSecret, with the name of the
// Secret that a reference needs. Whether that provides it is unknown.
func (x *index) hasUnknownProvider(ctx context.Context, p *graph.Pair, r references.Reference) bool {
	return r.Kind == "Secret" && slices.ContainsFunc(x.objectsOf(ctx, p, x.Apps.Work), func(o manifest.Object) bool {
		isUnknown := o.ID.Group != "" && strings.HasSuffix(o.ID.Kind, r.Kind) && !references.IsKnown(o.ID)
		return isUnknown && strings.Contains(phrase.JSON(o.Tree), phrase.JSON(r.Name))
	})
}

// doubtOfUnrendered returns the condition of a broken reference if a changed app of its namespace did not render, or "".
func (x *index) doubtOfUnrendered(p *graph.Pair, r references.Reference) string {
	for _, c := range x.Compared {
		isThere := r.InAnyNamespace() || kubefields.NestedString(c.Pair.After.Destination(), "namespace") == r.Namespace
		if c.Pair == p && c.LeavesOutSource {
			return "unless a source that was not rendered provides it"
		}
		if c.After.Failed != nil && isThere && x.areNeighbours(p, c.Pair) {
			return "unless " + c.Pair.LongName() + ", which was not rendered, provides it"
		}
	}
	return ""
}

// unlistedFile returns a file beside an app's kustomization that has what a reference needs, and that the app does not read.
func (x *index) unlistedFile(p *graph.Pair, r references.Reference) string {
	if r.Name == "" {
		return ""
	}
	for _, in := range p.After.Inputs {
		if len(in.Parts) == 0 {
			continue
		}
		folders, read := changeset.Paths{}, changeset.Paths{}
		folders.Add(append(slices.Clone(in.Folders), path.Clean(in.Path))...)
		read.Add(in.Reads.Paths...)
		for _, file := range x.filesWith(x.Apps.Work, r.Name) {
			if !folders.Covers(file) || read[file] {
				continue
			}
			for _, o := range objectsInFile(x.Apps.Work, file) {
				o.ID.Namespace = r.Namespace
				if slices.ContainsFunc(references.Offers(o), func(offer references.Offer) bool { return offer.Serves(r) }) {
					return file
				}
			}
		}
	}
	return ""
}
