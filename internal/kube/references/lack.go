package references

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file says what a reference finds among some offers, which are those of its kind and namespace, or more.

// IsServedBy reports whether one of the offers has all that the reference needs.
func (r Reference) IsServedBy(alike []Offer) bool {
	return slices.ContainsFunc(alike, func(o Offer) bool { return o.Serves(r) })
}

// LacksKey reports whether the pods of an object cannot start, because git has the ConfigMap or the Secret of their unserved
// reference, and that lacks the key.
func (r Reference) LacksKey(from manifest.ID, alike []Offer) bool {
	return workload.Is(from) && strings.HasPrefix(r.Part, "key ") && r.Holder(alike) != nil
}

// Holder returns the offer that a reference names, which lacks the part that it needs, or nil.
func (r Reference) Holder(alike []Offer) *Offer {
	if i := slices.IndexFunc(alike, func(o Offer) bool { return o.Has(r) }); i >= 0 {
		return &alike[i]
	}
	return nil
}

// HasWrongGroup reports whether git has the object that a reference names, but in another API group.
func (r Reference) HasWrongGroup(alike []Offer) bool {
	offer := r.Holder(alike)
	return offer != nil && !offer.IsInGroupOf(r)
}

// IsDenied reports whether a reference lacks a permission, and not the Gateway that would give it. A grant has no name.
func (r Reference) IsDenied(alike []Offer) bool {
	return r.NeedsPermit() && (r.Name == "" || r.Holder(alike) != nil)
}

// FieldAtFault returns the field of the key or port if git has the object that a reference names, and else that of the name.
func (r Reference) FieldAtFault(alike []Offer) values.Path {
	if r.PartAt != nil && r.Holder(alike) != nil && !r.HasWrongGroup(alike) {
		return r.PartAt
	}
	return r.At
}

// Lack says what a reference does not find.
func (r Reference) Lack(alike []Offer) string {
	switch hasObject := r.Holder(alike) != nil; {
	case r.IsDenied(alike):
		cause, _ := r.Denial()
		return cause
	case r.HasWrongGroup(alike):
		return "the reference to the " + r.String() + " has the wrong API group (" + r.OtherGroup + ")"
	case r.Kind == Pod && hasObject:
		return "the selected pods have no " + partWords(r.Part)
	case r.Kind == Pod:
		return "no pods have the labels that the Service selects"
	case r.Kind == SelectedService && hasObject:
		return "the selected Services have no " + partWords(r.Part)
	case r.Kind == SelectedService:
		return "no Service has the labels that it selects"
	case hasObject:
		return "the " + r.String() + " has no " + partWords(r.Part)
	case r.IsAtProxy && !r.InAnyNamespace():
		return "no app provides the " + r.String() + " in the namespace " + r.Namespace + ", where the Gateway's proxy runs"
	}
	return "no app provides the " + r.String()
}

// partWords returns a part such as "key password" for use in a sentence, as in `key "password"`. A port number gets no quotes.
func partWords(part string) string {
	noun, name, _ := strings.Cut(part, " ")
	if _, err := strconv.Atoi(name); err == nil {
		return part
	}
	return phrase.Named(noun, name)
}

// Choices says which keys or ports there are, as in `available: key "user" and key "pass"`. It names no more than limit parts.
func Choices(parts []string, limit int) string {
	var named []string
	for _, part := range parts {
		named = append(named, partWords(part))
	}
	return "available: " + cmp.Or(phrase.And(named, limit), "none")
}
