package appedit

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Deployed implements Source.
func (s sourceWithAddOns) Deployed() []Ref {
	return slices.Concat(s.platform.Deployed(), s.addOns.Deployed())
}

// Others implements Source. A values repo has all its Applications.
func (sourceWithAddOns) Others(string) []Ref { return nil }

// Readers implements Source.
func (s sourceWithAddOns) Readers(file string) []Ref {
	return group.Where(s.addOns.Readers(file), func(ref Ref) bool { return ref.argo.IsAddOn() })
}

// IsApp implements Source.
func (s sourceWithAddOns) IsApp(name string) bool { return s.platform.IsApp(name) || s.fitsAddOn(name) }

func (s sourceWithAddOns) fitsAddOn(name string) bool {
	return len(argoapps.Matching(s.addOns.chosen, name)) > 0
}

// Named implements Source.
func (s sourceWithAddOns) Named(name, namespace string) ([]Ref, error) {
	return s.find(name, func(among Source) ([]Ref, error) { return among.Named(name, namespace) })
}

func (s sourceWithAddOns) charts(name string) ([]Ref, error) {
	return s.find(name, func(among Source) ([]Ref, error) { return among.charts(name) })
}

// find asks the source that has the apps of a name, or both for a pattern. The name of an add-on is a whole name, so it wins
// over that of a release, as namespace/release does.
func (s sourceWithAddOns) find(name string, ask func(Source) ([]Ref, error)) ([]Ref, error) {
	if err := s.mistypedAddOn(name); err != nil {
		return nil, err
	}
	if !s.fitsAddOn(name) {
		return ask(s.platform)
	}
	if i := slices.IndexFunc(s.platform.apps, func(id app.ID) bool { return id.Name() == name }); i >= 0 {
		return nil, fmt.Errorf("%q names an add-on and the Application of %s; use %[2]s, or rename the add-on", name, s.platform.apps[i])
	}
	addOns, errAddOns := ask(s.addOns)
	if !inventory.IsPattern(name) {
		return addOns, errAddOns
	}
	own, _ := ask(s.platform) // It is enough that the pattern fits apps of one kind.
	if len(own) == 0 {
		return addOns, errAddOns
	}
	return slices.Concat(own, addOns), nil
}

// mistypedAddOn returns an error if a name fits no app, and resembles only that of an add-on.
func (s sourceWithAddOns) mistypedAddOn(name string) error {
	if s.IsApp(name) || s.platform.Similar(name) != "" {
		return nil
	}
	if hint := s.addOns.Similar(name); hint != "" {
		return fmt.Errorf("%w: %s%s", inventory.ErrNoApp, name, hint)
	}
	return nil
}

// List implements Source. The add-ons come last.
func (s sourceWithAddOns) List(names []string, namespace string) ([]Ref, error) {
	if len(names) == 0 {
		addOns := inNamespace(s.addOns.chosen, namespace)
		own, err := s.platform.List(nil, namespace)
		if len(addOns) > 0 { // The namespace need not have an app of the platform.
			err = nil
		}
		return slices.Concat(own, refsOfApps(addOns)), err
	}
	var ofPlatform []string
	var addOns []*argoapps.App
	for _, name := range names {
		if err := s.mistypedAddOn(name); err != nil {
			return nil, err
		}
		named := inNamespace(argoapps.Matching(s.addOns.chosen, name), namespace)
		addOns = append(addOns, named...)
		own, _ := s.platform.List([]string{name}, namespace) // It is enough that a pattern fits apps of one kind.
		if len(named) == 0 || (inventory.IsPattern(name) && len(own) > 0) {
			ofPlatform = append(ofPlatform, name)
		}
	}
	if ofPlatform == nil {
		return refsOfApps(byName(addOns)), nil
	}
	own, err := s.platform.List(ofPlatform, namespace)
	return slices.Concat(own, refsOfApps(byName(addOns))), err
}

// Similar implements Source.
func (s sourceWithAddOns) Similar(name string) string {
	return cmp.Or(s.platform.Similar(name), s.addOns.Similar(name))
}

// Likeliest implements Source. The add-ons join each group, so that an object which one of them has too is seen as ambiguous.
func (s sourceWithAddOns) Likeliest(name, namespace string) (groups [][]Ref) {
	for _, refs := range s.platform.Likeliest(name, namespace) {
		if len(refs) > 0 {
			groups = append(groups, slices.Concat(refs, s.addOns.Deployed()))
		}
	}
	return groups
}

func (s sourceWithAddOns) only(refs []Ref) Source {
	s.platform = s.platform.narrowed(refs)
	s.addOns = onlyAmong(s.addOns.index, byName(AddOnsAmong(refs)))
	return s
}

// AddOnsAmong returns the add-ons among some apps.
func AddOnsAmong(refs []Ref) (addOns []*argoapps.App) {
	for _, ref := range refs {
		if ref.argo != nil && ref.argo.IsAddOn() {
			addOns = append(addOns, ref.argo)
		}
	}
	return addOns
}

// PlatformIDs returns the platform's own apps among some apps.
func PlatformIDs(refs []Ref) (ids []app.ID) {
	for _, ref := range refs {
		if id, err := app.Parse(ref.Name); ref.argo == nil && err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}
