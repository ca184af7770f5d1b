package relations

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// loss is something that an app no longer provides once it has synced.
type loss struct {
	references.Offer
	of *graph.Pair
	// condition is what the deletion of the object waits for, or "".
	condition string
}

// findLosses returns what the compared apps stop providing.
func (x *index) findLosses() (losses []loss) {
	for _, c := range x.Compared {
		for _, e := range x.edits(c.Pair) {
			condition, isGone := x.whenGone(c.Pair, e)
			if e.Before.Tree == nil || !isGone {
				continue
			}
			var after []references.Offer
			if e.Change == manifest.Changed {
				after = references.Offers(e.Placed())
			}
			for _, offer := range references.Offers(e.PlacedBefore()) {
				if !slices.ContainsFunc(after, func(other references.Offer) bool { return other.Covers(offer) }) {
					losses = append(losses, loss{offer, c.Pair, condition})
				}
			}
		}
	}
	return losses
}

// whenGone reports whether the old version of an edited object leaves the cluster, and under which condition.
func (x *index) whenGone(p *graph.Pair, e syncrisk.Edit) (condition string, isGone bool) {
	if e.Change != manifest.Removed {
		return "", true
	}
	for _, o := range x.synced[p].Objects {
		if o.ID == e.ID && o.Change == manifest.Removed && len(o.Risks) > 0 {
			return o.Risks[0].Condition, true
		}
	}
	return "", false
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
	if r.Name == "" && r.Selector == nil { // No word tells which resource makes a grant.
		return false
	}
	words := []string{r.Name}
	for _, value := range r.Selector {
		words = append(words, fmt.Sprint(value))
	}
	makes := func(added addedResource) bool {
		isNamedAfterIt := added.id.Namespace == r.Namespace && strings.HasPrefix(r.Name, added.id.Name+"-")
		return isNamedAfterIt || !slices.ContainsFunc(words, func(word string) bool { return word != "" && !strings.Contains(added.json, `"`+word+`"`) })
	}
	return slices.ContainsFunc(append(x.neighbours(p), p), func(other *graph.Pair) bool { return slices.ContainsFunc(x.addedResources(other), makes) })
}

// addedResource is a new custom resource of a kind whose controller is not known.
type addedResource struct {
	id   manifest.ID
	json string
}

func (x *index) addedResources(p *graph.Pair) []addedResource {
	return x.addedCustom.Get(p, func() (added []addedResource) {
		for _, e := range x.edits(p) {
			isCustom := strings.Contains(e.ID.Group, ".") && !strings.HasSuffix(e.ID.Group, ".k8s.io") && e.ID.Kind != argocd.Kind
			if e.Change == manifest.Added && isCustom && !references.IsKnown(e.ID) {
				added = append(added, addedResource{e.ID, phrase.JSON(e.After.Tree)})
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
