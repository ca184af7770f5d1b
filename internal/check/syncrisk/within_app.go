package syncrisk

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/limitrange"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// This file finds what a change breaks between the objects of an app that is judged by itself, as in apl-controller. The preview
// asks the same questions across all apps.

// addRisksWithinApp adds those risks to an assessment that has an edit for each object.
func (s *syncing) addRisksWithinApp(out *Assessment) {
	applied := group.Where(out.Edits, func(e Edit) bool {
		return e.Change != manifest.Removed && e.After.Tree != nil && syncrules.Applied(e.After.Tree)
	})
	s.addBrokenDefinitions(out)
	s.addBrokenReferences(out, applied)
	s.addLimitedPods(out, applied)
}

// addBrokenDefinitions compares the CRDs whose texts differ, since the edits leave all CRDs unparsed.
func (s *syncing) addBrokenDefinitions(out *Assessment) {
	before, after := definitionsIn(s.Before.Texts), definitionsIn(s.After.Texts)
	earlier := IndexObjects(marker.Without(before, after), nil, true)
	if len(earlier) == 0 {
		return
	}
	later := IndexObjects(marker.Without(after, before), nil, true)
	for _, id := range slices.SortedFunc(maps.Keys(later), CompareIDs) {
		if earlier[id].Tree == nil {
			continue
		}
		if cause := manifest.Breaking(id, earlier[id].Tree, later[id].Tree); cause != "" {
			out.AddRisk(later[id], newRisk(BreakingCRD, cause, ""))
		}
	}
}

// definitionsIn returns the documents that the edits leave unparsed, each by itself.
func definitionsIn(texts []manifest.Text) (definitions []manifest.Text) {
	for _, text := range texts {
		for _, text.Content = range yamltext.Split(text.Content) {
			if onlyCurrentCRDs(text.Content) {
				definitions = append(definitions, text)
			}
		}
	}
	return definitions
}

// addBrokenReferences finds the references whose targets the change takes away, and the new ones that the app does not serve.
func (s *syncing) addBrokenReferences(out *Assessment, applied []Edit) {
	offers := sync.OnceValue(func() []references.Offer { return offersOf(applied) })
	earlierOffers := sync.OnceValue(func() []references.Offer { return earlierOffersOf(out.Edits) })
	hasWorked := func(old references.Reference) bool { return old.IsServedBy(earlierOffers()) }
	for _, e := range applied {
		if e.Change == "" && len(out.Losses) == 0 {
			continue
		}
		earlier, later := references.From(e.PlacedBefore()), references.From(e.Placed())
		var reasons []string
		for _, r := range later {
			lost := slices.IndexFunc(out.Losses, func(l Loss) bool { return l.Serves(r) })
			isLost := lost >= 0 && !r.OnlyIfEdited
			isBroken := isLost
			if !slices.ContainsFunc(earlier, r.Same) {
				replacesWorking := slices.ContainsFunc(r.Replaces(earlier, later), hasWorked)
				isBroken = isLost || r.LacksKey(e.ID, offers()) || (replacesWorking && s.pointsIntoApp(r, offers()))
			}
			if !isBroken || r.IsServedBy(offers()) || s.mayBeServedElsewhere(r, applied) {
				continue
			}
			risk := Risk{Kind: BrokenReference, Reason: r.Lack(offers()), Paths: []values.Path{r.FieldAtFault(offers())}}
			if isLost {
				risk.Condition = out.Losses[lost].Condition
			}
			if !slices.Contains(reasons, risk.Reason) {
				reasons = append(reasons, risk.Reason)
				out.AddRisk(e.Placed(), risk)
			}
		}
	}
}

// pointsIntoApp reports whether the app itself is meant to serve a reference that has replaced one to its own object. That is so
// for a selector, for a port or a key of an object that the app has, and for a workload or a Service that no other file of the
// repo names. Any other name, such as that of a Secret, is often provided from outside git.
func (s *syncing) pointsIntoApp(r references.Reference, offers []references.Offer) bool {
	switch {
	case r.NeedsPermit(), r.MayNameOtherKind():
		return false
	case r.Selector != nil, r.Holder(offers) != nil:
		return true
	case r.Namespace != s.After.Namespace, s.Repo == nil, s.After.App == nil:
		return false
	}
	isWorkload := workload.Is(manifest.ID{Group: "apps", Kind: r.Kind})
	return (isWorkload || r.Kind == references.Service) && !s.Repo.Mentions(r.Name, s.After.App)
}

func earlierOffersOf(edits []Edit) (offers []references.Offer) {
	for _, e := range edits {
		if e.Before.Tree != nil {
			offers = append(offers, references.Offers(e.PlacedBefore())...)
		}
	}
	return offers
}

func offersOf(edits []Edit) (offers []references.Offer) {
	for _, e := range edits {
		offers = append(offers, references.Offers(e.Placed())...)
	}
	return offers
}

// mayBeServedElsewhere reports whether a new resource of the app may make what a reference needs, or the repo has an object for it.
func (s *syncing) mayBeServedElsewhere(r references.Reference, applied []Edit) bool {
	for _, e := range applied {
		if e.Change != manifest.Added {
			continue
		}
		if maker, isMaker := references.MakerOf(e.Placed()); isMaker && maker.MayMake(r) {
			return true
		}
	}
	for _, o := range s.objectsElsewhere(r.Name) {
		maker, isMaker := references.MakerOf(o)
		if r.IsServedBy(references.Offers(o)) || (isMaker && maker.MayMake(r)) {
			return true
		}
	}
	return false
}

// objectsElsewhere returns the objects of the repo's other files that have a word.
func (s *syncing) objectsElsewhere(word string) []manifest.Object {
	if s.Repo == nil || s.After.App == nil {
		return nil
	}
	return s.Repo.Objects(word, s.After.App)
}

// addLimitedPods finds the workloads whose new pods a LimitRange refuses, because their resources change or the LimitRange does.
func (s *syncing) addLimitedPods(out *Assessment, applied []Edit) {
	var before, after []manifest.Object
	changesRange := false
	for _, e := range group.Where(out.Edits, func(e Edit) bool { return limitrange.Is(e.ID) }) {
		changesRange = changesRange || e.Change != ""
		if e.Before.Tree != nil {
			before = append(before, e.PlacedBefore())
		}
		if e.After.Tree != nil {
			after = append(after, e.Placed())
		}
	}
	others := sync.OnceValue(func() []manifest.Object { return s.objectsElsewhere(limitrange.Kind) })
	for _, e := range applied {
		asksForOther := e.Change != "" && limitrange.ChangesResources(e.PlacedBefore(), e.Placed())
		if !workload.Is(e.ID) || (!changesRange && !asksForOther) {
			continue
		}
		applies := func(o manifest.Object) bool { return limitrange.Is(o.ID) && o.ID.Namespace == e.ID.Namespace }
		earlierRanges, ranges := group.Where(slices.Concat(before, others()), applies), group.Where(slices.Concat(after, others()), applies)
		if risk, isLimited := s.LimitedPods(earlierRanges, ranges, e.PlacedBefore(), e.Placed()); isLimited {
			out.AddRisk(e.Placed(), risk)
		}
	}
}

// LimitedPods returns why the LimitRanges of a namespace refuse the later pods of a workload, and reports whether they do so for
// a new reason.
func (j Judge) LimitedPods(earlierRanges, ranges []manifest.Object, earlier, later manifest.Object) (Risk, bool) {
	old := j.Server.LimitViolations(earlierRanges, earlier)
	gained := group.Where(j.Server.LimitViolations(ranges, later), func(reason string) bool { return !slices.Contains(old, reason) })
	if len(gained) == 0 {
		return Risk{}, false
	}
	pod, _ := workload.PodOf(later)
	return Risk{Kind: LimitRange, Reason: strings.Join(gained, ", and "), Next: "change the resources, or the LimitRange", Paths: []values.Path{pod.Spec()}}, true
}
