package appedit

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

func refsOfIDs(ids []app.ID) (refs []Ref) {
	for _, id := range ids {
		refs = append(refs, refOfID(id))
	}
	return refs
}

func refOfID(id app.ID) Ref {
	return Ref{Name: id.String(), Application: id.Name(), Namespace: id.Namespace}
}

// Deployed implements Source. It includes an app whose Application cannot be read, so that the error is reported later.
func (s platformSource) Deployed() []Ref { return refsOfIDs(s.deployed()) }

func (s platformSource) deployed() []app.ID {
	return group.Where(s.apps, func(id app.ID) bool {
		if slices.Contains(s.files.Files, layout.ApplicationFile(id)) {
			return true
		}
		application, err := applist.Application(s.files, id)
		return application != nil || err != nil
	})
}

// Others implements Source. A values repo has all its Applications.
func (platformSource) Others(string) []Ref { return nil }

// Readers implements Source. No command chooses an app of the platform by a file.
func (platformSource) Readers(string) []Ref { return nil }

// IsApp implements Source.
func (s platformSource) IsApp(name string) bool { return len(inventory.AppsMatching(name, s.apps)) > 0 }

// Named implements Source.
func (s platformSource) Named(name, namespace string) ([]Ref, error) {
	fitting := inventory.AppsMatching(name, s.apps)
	inNamespace := group.Where(fitting, func(id app.ID) bool { return id.Namespace == namespace })
	switch {
	case len(fitting) == 0:
		return nil, fmt.Errorf("%w: %s%s", inventory.ErrNoApp, name, inventory.NameHint(name, s.apps))
	case len(inNamespace) > 0:
		return refsOfIDs(inNamespace), nil
	case inventory.IsPattern(name):
		return refsOfIDs(fitting), nil
	}
	id, _, err := inventory.FindApp(name, fitting)
	return []Ref{refOfID(id)}, err
}

// List implements Source.
func (s platformSource) List(names []string, namespace string) ([]Ref, error) {
	ids, err := applist.Select(s.files, names, namespace)
	return refsOfIDs(ids), err
}

func (s platformSource) charts(name string) ([]Ref, error) { return s.Named(name, "") }

func (s platformSource) only(refs []Ref) Source { return s.narrowed(refs) }

func (s platformSource) narrowed(refs []Ref) platformSource {
	s.apps = group.Where(s.apps, func(id app.ID) bool { return slices.Contains(refs, refOfID(id)) })
	return s
}

// Similar implements Source.
func (s platformSource) Similar(name string) string { return inventory.SimilarNames(name, s.apps) }

// Likeliest implements Source.
func (s platformSource) Likeliest(name, namespace string) [][]Ref {
	named := refsOfIDs(s.namedLike(name, namespace))
	isInNamespace := func(ref Ref) bool { return ref.Namespace == namespace }
	return [][]Ref{group.Where(named, isInNamespace), group.Where(s.Deployed(), isInNamespace), named}
}

// namedLike returns the apps that are likely to have an object with the given name.
// For example, the release "loki" is likely to have "loki-gateway".
func (s platformSource) namedLike(name, namespace string) []app.ID {
	// The dashes make "loki" match "loki" and "loki-gateway", but not "lokistack".
	isPrefixOfName := func(prefix string) bool { return strings.HasPrefix(name+"-", prefix+"-") }
	isUnlikely := func(id app.ID) bool { return !slices.ContainsFunc(s.namePrefixes(id), isPrefixOfName) }
	named := slices.DeleteFunc(s.deployed(), isUnlikely)
	if len(named) == 0 || namespace != "" {
		return named
	}
	// Another app with the same chart can have an object of the same name, which makes the name ambiguous.
	return s.sharingCharts(named)
}

// nameOverride matches the keys that, by Helm's convention, replace the release in the names of objects.
var nameOverride = regexp.MustCompile(`ameOverride: ["']?([a-z0-9.-]+)`)

// namePrefixes returns what the names of an app's objects mostly begin with: its release, or a fullnameOverride of its value files.
func (s platformSource) namePrefixes(id app.ID) []string {
	prefixes := []string{id.Release}
	for _, file := range []string{layout.ManagedFile(id), layout.CustomFile(id)} {
		text, _ := s.files.Read(file) // Reading the app reports this error.
		for _, match := range nameOverride.FindAllSubmatch(text, -1) {
			prefixes = append(prefixes, string(match[1]))
		}
	}
	return prefixes
}

// sharingCharts returns all apps that use the chart of one of the given apps.
func (s platformSource) sharingCharts(ids []app.ID) []app.ID {
	charts := map[app.ID]string{}
	for _, id := range s.deployed() {
		if application, _ := applist.Application(s.files, id); application != nil {
			source, _ := application.ChartSource()
			charts[id] = live.ChartSource(source).String()
		}
	}
	return slices.DeleteFunc(s.deployed(), func(other app.ID) bool {
		sharesChart := slices.ContainsFunc(ids, func(id app.ID) bool { return charts[id] == charts[other] })
		return !sharesChart
	})
}
