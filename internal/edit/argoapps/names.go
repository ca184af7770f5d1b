package argoapps

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxNamed limits the apps that a message names.
const maxNamed = 8

// Matching returns the apps that a name or a pattern fits. The name of an Application fits all its sources, and its short
// form all Applications that have it. The name of a set fits all its apps, unless a known app has that name.
func Matching(apps []*App, name string) []*App {
	fits := inventory.Matcher(path.Clean(name))
	fitsItself := func(a *App) bool {
		return fits(a.Name) || fits(a.Pair.ListedNames()...) || slices.Contains(Names(a.Kustomized), name)
	}
	matching := group.Where(apps, fitsItself)
	if inventory.IsPattern(name) || slices.ContainsFunc(matching, func(a *App) bool { return a.set() != a.Pair && !a.IsAssumed() }) {
		return matching
	}
	return group.Where(apps, func(a *App) bool { return fitsItself(a) || a.isOfSet(name) })
}

// set returns the set that the app comes from or that it is, or nil.
func (a *App) set() *graph.Pair {
	switch {
	case a.Pair.IsSet():
		return a.Pair
	case a.Pair.HasSetAsOwner():
		return a.Pair.Owner
	}
	return a.Pair.StandsFor
}

func (a *App) isOfSet(name string) bool {
	return a.set() != nil && slices.Contains(a.set().ListedNames(), name)
}

// lacksApps reports whether the app is a set of which no app is known.
func (a *App) lacksApps() bool { return a.Pair.After.LacksApps() }

// AppsFor returns the apps among which a name or a pattern chooses. These are the known ones, with the unknown apps of each set
// that it names. Only if it fits none of those, it also chooses among all other apps of the map.
func (x *Index) AppsFor(name string) []*App {
	known := meantBy(x.Apps, name)
	if len(known) == 0 {
		return slices.Concat(x.Apps, x.load(x.found.Map.Named(name)))
	}
	isNamedSet := map[*graph.Pair]bool{}
	for _, a := range known {
		if a.lacksApps() || (a.isOfSet(name) && a.Name != name) {
			isNamedSet[a.set()] = true
		}
	}
	if len(isNamedSet) == 0 {
		return x.Apps
	}
	unknown := group.Where(x.found.Map.Others(), func(p *graph.Pair) bool { return isNamedSet[p.StandsFor] })
	return slices.Concat(group.Where(x.Apps, func(a *App) bool { return !a.lacksApps() || !isNamedSet[a.Pair] }), x.load(unknown))
}

// meantBy is like Matching. If no app matches, it tries the other names that the preview takes, such as that of a release.
func meantBy(apps []*App, name string) []*App {
	if matching := Matching(apps, name); len(matching) > 0 || len(apps) == 0 {
		return matching
	}
	named := graph.Named(apps[0].index.found.Pairs, name)
	return group.Where(apps, func(a *App) bool { return slices.Contains(named, a.Pair) })
}

// ErrNoApp begins the error for a name that fits no app.
var ErrNoApp = errors.New("no app is named")

// Named returns the apps that a name or a pattern fits, or an error if there is none.
func Named(apps []*App, name string) ([]*App, error) {
	if matching := meantBy(apps, name); len(matching) > 0 {
		return matching, nil
	}
	if err := namedLikeUnknown(apps, name); err != nil {
		return nil, err
	}
	hint := finding.Prose(cmp.Or(phrase.Suggest(name, ApplicationNames(apps)), firstUnparsed(apps)))
	return nil, finding.Errorf("%w %q%s", ErrNoApp, name, cmp.Or(hint, "; list the apps with "+finding.Command("kubectl apl get")))
}

// namedLikeUnknown returns an error if a set may give a name to an app for a cluster or a pull request that git does not show.
func namedLikeUnknown(apps []*App, name string) error {
	if len(apps) == 0 {
		return nil
	}
	var fitting []*graph.Pair
	for _, p := range apps[0].index.found.Map.Others() {
		pattern := appset.UnknownPart.ReplaceAllString(kubefields.NestedString(p.After.Tree, "metadata", "name"), "*")
		if p.StandsFor != nil && strings.Trim(pattern, "*-.") != "" && inventory.Matcher(pattern)(name) {
			fitting = append(fitting, p)
		}
	}
	if fitting == nil {
		return nil
	}
	var names []string
	for _, p := range fitting {
		names = append(names, finding.ShellQuote(p.Name()))
	}
	const format = "no app %q was found in git, but the ApplicationSet %s may generate it; pass %s, or select all of its apps as %s"
	return fmt.Errorf(format, name, fitting[0].After.Name, fitting[0].After.Assumptions[0].Flag, strings.Join(names[:min(len(names), maxNamed)], " or "))
}

// firstUnparsed returns the end of a message that names the first manifest which cannot be parsed, or "".
func firstUnparsed(apps []*App) string {
	for _, a := range apps {
		if n := a.Pair.After; n.Tree == nil && !graph.IsSkipped(n.Err) {
			return fmt.Sprintf(", unless it is in a file that cannot be parsed: %v; correct that file", n.Err)
		}
	}
	return ""
}

// Select is like Named, but also returns an error for a name that several Applications have. Only a pattern and a set mean several.
func Select(apps []*App, name string) ([]*App, error) {
	named, err := Named(apps, name)
	if err != nil || inventory.IsPattern(name) {
		return named, err
	}
	var choices []string
	for _, a := range named {
		if a.isOfSet(name) {
			choices = append(choices, a.set().Name())
		} else {
			choices = append(choices, a.Pair.Name())
		}
	}
	slices.Sort(choices)
	choices = slices.Compact(choices)
	if len(choices) > 1 {
		return nil, errSeveral(name, choices)
	}
	return named, nil
}

// Charts is like Select, but returns only the apps that Helm renders. It returns an error if there is none, and
// if a name that is no pattern and no set's fits several.
func Charts(apps []*App, name string) ([]*App, error) {
	selected, err := Select(apps, name)
	if err != nil {
		return nil, err
	}
	charts := ChartsAmong(selected...)
	if exact := group.Where(charts, func(a *App) bool { return a.Name == name }); len(exact) == 1 {
		return exact, nil
	}
	switch {
	case len(charts) == 0 && (selected[0].Input == nil || selected[0].Input.IsToolUnknown):
		return nil, fmt.Errorf("%s: %w", selected[0].Name, selected[0].Err())
	case len(charts) == 0:
		return nil, finding.Errorf("%s", selected[0].WithoutValues())
	case len(charts) > 1 && !inventory.IsPattern(name) && !charts[0].isOfSet(name):
		return nil, errSeveral(name, Names(charts))
	}
	return charts, nil
}

func errSeveral(name string, choices []string) error {
	return fmt.Errorf("%q matches %d apps; use one of %s", name, len(choices), phrase.List(choices, maxNamed))
}

// Names returns the names of some apps.
func Names(apps []*App) (names []string) {
	for _, a := range apps {
		names = append(names, a.Name)
	}
	return names
}

// ApplicationNames returns the names of the Applications of some apps, sorted and each once.
func ApplicationNames(apps []*App) (names []string) {
	for _, a := range apps {
		names = append(names, a.Pair.Name())
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// WithoutValues says that an app is no chart, and where its objects come from instead.
func (a *App) WithoutValues() finding.Advice {
	return finding.Advicef("%s has no Helm values, because its source is %s; use %s, or %s",
		a.Name, a.Source(), finding.Command("kubectl apl set"), finding.Command("kubectl apl edit KIND/NAME"))
}

// Source describes the source of an app that has one, as in "the Kustomize folder overlays/prod".
func (a *App) Source() string {
	in := a.Input
	what := "the folder "
	switch {
	case in.IsToolUnknown:
	case in.Tool == render.ToolHelm:
		what = "the chart "
	case in.Tool == render.ToolKustomize:
		what = "the Kustomize folder "
	case in.Tool == render.ToolPlugin:
		what = "a plugin in the folder "
	case in.HasJsonnet:
		what = "the Jsonnet folder "
	}
	what += cmp.Or(in.Chart, in.Path)
	if a.isInThisRepo() {
		return what
	}
	return what + " of " + argocd.RedactURL(in.RepoURL)
}

// isInThisRepo reports whether the folder of the app's source is read from the work tree.
func (a *App) isInThisRepo() bool {
	return a.Input.Chart == "" && a.Pair.After.Side.Own(a.Input.RepoURL, a.Input.TargetRevision)
}
