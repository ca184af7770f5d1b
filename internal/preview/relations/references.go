package relations

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// brokenByLosses finds the references of an app that the change leaves as they are, but whose targets it takes away.
func (x *index) brokenByLosses(ctx context.Context, p *graph.Pair) (problems []Problem) {
	losses := group.Where(x.losses(), func(l loss) bool { return x.mayNeed(p, l) })
	if len(losses) == 0 {
		return nil
	}
	objects := x.objectsOf(ctx, p, x.Apps.Work)
	for _, o := range objects {
		earlier, isEdited := x.earlierVersion(p, o)
		for _, r := range slices.Concat(x.referencesOf(ctx, p, x.Apps.Work, o), addresses(o, losses)) {
			i := slices.IndexFunc(losses, func(l loss) bool { return l.Serves(r) })
			if i < 0 || r.OnlyIfEdited {
				continue
			}
			isNew := isEdited && !slices.ContainsFunc(slices.Concat(x.referencesOf(ctx, p, x.Apps.Base, earlier), addresses(earlier, losses)), r.Same)
			if isNew {
				continue
			}
			if alike, ok := x.resolves(ctx, p, x.Apps.Work, r); !ok && !x.mayBeMade(p, r) {
				problems = append(problems, x.broken(p, o, r, alike, losses[i].Condition))
			}
		}
	}
	return onePerReason(problems)
}

// mayNeed reports whether an app is worth rendering in search of references to something that the change takes away.
func (x *index) mayNeed(p *graph.Pair, l loss) bool {
	isNear := l.of == p || (l.of.Before.Cluster() == p.After.Cluster() && x.groups.mayShareArgoCD(p, l.of))
	switch {
	case !isNear:
		return false
	case l.IsRehashed:
		return x.mentions(p, l.Name)
	case l.Kind == references.Service && x.mentions(p, l.Name+"."+l.Namespace):
		return true
	case l.Kind == "Secret" && x.mentions(p, references.ProxySecretField):
		return true
	}
	return x.mayHave(p, l.Namespace, l.Name)
}

// addresses returns a reference for each lost Service whose address an object has.
func addresses(o manifest.Object, losses []loss) (found []references.Reference) {
	for _, l := range losses {
		if l.Kind != references.Service {
			continue
		}
		if at := references.AddressOf(o, l.Target); at != nil {
			found = append(found, references.Reference{Target: l.Target, At: at})
		}
	}
	return found
}

// earlierVersion returns an object as the base has it, which is without a tree if it is new. It reports false if the
// change leaves the object alone.
func (x *index) earlierVersion(p *graph.Pair, o manifest.Object) (manifest.Object, bool) {
	for _, e := range x.edits(p) {
		if e.ID == o.ID && e.Change != manifest.Removed {
			return e.PlacedBefore(), true
		}
	}
	return o, false
}

// newReferences judges the references that the change adds to the objects of an app.
func (x *index) newReferences(ctx context.Context, p *graph.Pair) (problems []Problem) {
	var unknown []string
	for _, e := range x.edits(p) {
		if e.Change == manifest.Removed || e.After.Tree == nil || !syncrules.Applied(e.After.Tree) {
			continue
		}
		o, earlier := e.Placed(), e.PlacedBefore()
		before, after := x.referencesOf(ctx, p, x.Apps.Base, earlier), x.referencesOf(ctx, p, x.Apps.Work, o)
		problems = append(problems, misspeltVariables(p, earlier, o)...)
		for _, r := range after {
			if slices.ContainsFunc(before, r.Same) {
				continue
			}
			alike, ok := x.resolves(ctx, p, x.Apps.Work, r)
			if ok || (r.Holder(alike) == nil && x.hasUnknownProvider(ctx, p, r)) {
				continue
			}
			if r.NeedsPermit() && !knowsPermits(p, o, r, alike) {
				continue
			}
			if x.namesOtherKind(ctx, p, r, alike) {
				continue
			}
			replacesWorking := slices.ContainsFunc(r.Replaces(before, after), func(old references.Reference) bool {
				_, worked := x.resolves(ctx, p, x.Apps.Base, old)
				return worked
			})
			hint := x.hint(p, r, alike)
			switch {
			case hint == "" && x.mayBeMade(p, r):
			case replacesWorking && (hint != "" || !r.OnlyIfEdited), !x.IsValidation && r.LacksKey(o.ID, alike):
				problems = append(problems, x.broken(p, o, r, alike, doubtOfOutside(r, alike)))
			case hint != "":
				note := newNote(p, RuleMisspelt, finding.Warning, nameOf(o.ID)+": "+r.Lack(alike), finding.Prose(hint))
				note.Note.At = r.FieldAtFault(alike)
				note.Note.Tree = o.Tree
				problems = append(problems, note)
			case r.Name != "" && !r.OnlyIfEdited && !slices.Contains(unknown, r.String()):
				unknown = append(unknown, r.String())
			}
		}
	}
	if unknown != nil {
		const few = 5
		message := "the app refers to " + phrase.List(unknown, few) + ", which no rendered app creates"
		next := "create them before this syncs"
		if len(unknown) == 1 {
			next = "create the " + unknown[0] + " before this syncs"
		}
		problems = append(problems, newNote(p, RuleUnknownReference, finding.Info, message, finding.Prose(next)))
	}
	return onePerReason(problems)
}

// knowsPermits reports whether git shows that a new reference lacks its permission. It must have the Gateway, or some
// ReferenceGrant of that namespace, and the namespace of the user must be no guess.
func knowsPermits(p *graph.Pair, user manifest.Object, r references.Reference, alike []references.Offer) bool {
	hasAssumedNamespace := p.After.Guessed && user.ID.Namespace == p.After.App.DestinationNamespace()
	return r.Holder(alike) != nil && !hasAssumedNamespace
}

// namesOtherKind reports whether a reference is taken to name a kind of another project, which is not followed. Its group counts
// as a slip only if git has the object in the usual group, and not in the named one.
func (x *index) namesOtherKind(ctx context.Context, p *graph.Pair, r references.Reference, alike []references.Offer) bool {
	if !r.MayNameOtherKind() {
		return false
	}
	if r.Holder(alike) == nil {
		return true
	}
	isNamed := func(o manifest.Object) bool {
		return o.ID.Group == r.OtherGroup && o.ID.Kind == r.Kind && o.ID.Name == r.Name
	}
	for _, other := range append(x.neighbours(p), p) {
		if x.mayHave(other, r.Namespace, r.Name) && slices.ContainsFunc(x.objectsOf(ctx, other, x.Apps.Work), isNamed) {
			return true
		}
	}
	return false
}

// broken returns the risk of a reference that worked in the base.
func (x *index) broken(p *graph.Pair, o manifest.Object, r references.Reference, alike []references.Offer, condition string) Problem {
	if p.Root().Doubt != "" {
		condition = "" // The condition of a loss is about the assumed Application too, and all risks of its app get one later.
	}
	condition = phrase.Join(", ", condition, x.doubtOfUnrendered(p, r))
	risk := newRisk(syncrisk.BrokenReference, r.FieldAtFault(alike), r.Lack(alike), finding.Prose(x.hint(p, r, alike)), condition)
	return Problem{Pair: p, Object: o, Risk: risk}
}

// doubtOfOutside returns the condition of a risk for a name that git never had.
func doubtOfOutside(r references.Reference, alike []references.Offer) string {
	if r.Holder(alike) != nil && !r.MayNameOtherKind() {
		return ""
	}
	return "unless something outside git provides it"
}

// hint returns what suggests that a reference is a slip, or "".
func (x *index) hint(p *graph.Pair, r references.Reference, alike []references.Offer) string {
	if r.IsDenied(alike) {
		_, next := r.Denial()
		return next
	}
	if r.HasWrongGroup(alike) {
		return r.GroupAdvice()
	}
	if offer := r.Holder(alike); offer != nil {
		const few = 5
		return cmp.Or(question(intended(r.Part, offer.Parts)), references.Choices(offer.Parts, few))
	}
	if file := x.unlistedFile(p, r); file != "" {
		return "add " + file + ", which defines the missing object, to a kustomization of the app"
	}
	var names []string
	for _, offer := range alike {
		names = append(names, offer.Name)
	}
	return question(intended(r.Name, names))
}

// misspeltVariables finds a new $(NAME) that is one letter from a variable of its container.
func misspeltVariables(p *graph.Pair, earlier, o manifest.Object) (problems []Problem) {
	old := references.UndefinedVariables(earlier)
	for _, v := range references.UndefinedVariables(o) {
		meant := intended(v.Name, v.Defined)
		if meant == "" || slices.ContainsFunc(old, func(other references.Variable) bool { return other.Name == v.Name }) {
			continue
		}
		note := newNote(p, RuleMisspelt, finding.Warning, nameOf(o.ID)+": the container does not define the variable "+v.Name, finding.Prose(question(meant)))
		note.Note.At = v.At
		note.Note.Tree = o.Tree
		problems = append(problems, note)
	}
	return problems
}

// onePerReason keeps the first of the problems of an object that have the same cause.
func onePerReason(problems []Problem) []Problem {
	seen := map[string]bool{}
	return slices.DeleteFunc(problems, func(p Problem) bool {
		key := p.Object.ID.String() + p.Risk.Reason + p.Note.Message
		isRepeated := seen[key]
		seen[key] = true
		return isRepeated
	})
}
