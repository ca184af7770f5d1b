package argoapps

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/appname"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// maxNamed limits the apps that a message names.
const maxNamed = 8

// Matching returns the apps that a name or a pattern fits. The name of an Application fits all its sources, and its short
// form all Applications that have it.
func Matching(apps []*App, name string) []*App {
	fits := appname.Matcher(name)
	return group.Where(apps, func(a *App) bool {
		return fits(a.Name) || fits(a.Pair.ListedNames()...) || slices.Contains(Names(a.Kustomized), name)
	})
}

// meantBy is like Matching. If no app matches, it tries the other names that the preview takes, such as that of a release.
func meantBy(apps []*App, name string) []*App {
	if matching := Matching(apps, name); len(matching) > 0 || len(apps) == 0 {
		return matching
	}
	named := graph.Named(apps[0].index.found.Pairs, name)
	return group.Where(apps, func(a *App) bool { return slices.Contains(named, a.Pair) })
}

// Named returns the apps that some names and patterns fit, in their order. Without names, it returns all. It returns an
// error for a name that fits no app.
func Named(apps []*App, names []string) ([]*App, error) {
	isNamed := map[*App]bool{}
	for _, name := range names {
		matching := meantBy(apps, name)
		if len(matching) == 0 {
			hint := phrase.Suggest(name, ApplicationNames(apps))
			return nil, fmt.Errorf("no app is named %q%s", name, cmp.Or(hint, firstUnparsed(apps), "; list the apps with kubectl apl get"))
		}
		for _, a := range matching {
			isNamed[a] = true
		}
	}
	return group.Where(apps, func(a *App) bool { return isNamed[a] || len(names) == 0 }), nil
}

// firstUnparsed returns the end of a message that names the first manifest which cannot be parsed, or "".
func firstUnparsed(apps []*App) string {
	for _, a := range apps {
		if n := a.Pair.After; n.Tree == nil && !graph.IsSkipped(n.Err) {
			return fmt.Sprintf(", unless a file that cannot be parsed has it: %v; correct that file", n.Err)
		}
	}
	return ""
}

// Select is like Named, but also returns an error for a name that several Applications have. Only a pattern means several.
func Select(apps []*App, names []string) ([]*App, error) {
	for _, name := range names {
		if applications := ApplicationNames(meantBy(apps, name)); len(applications) > 1 && !appname.IsPattern(name) {
			return nil, errSeveral(name, applications)
		}
	}
	return Named(apps, names)
}

// Charts is like Select for one name, but returns only the apps that Helm renders. It returns an error if there is none, and
// if a name that is no pattern fits several.
func Charts(apps []*App, name string) ([]*App, error) {
	selected, err := Select(apps, []string{name})
	if err != nil {
		return nil, err
	}
	charts := ChartsAmong(selected...)
	if exact := group.Where(charts, func(a *App) bool { return a.Name == name }); len(exact) == 1 {
		return exact, nil
	}
	switch {
	case len(charts) == 0 && selected[0].Input == nil:
		return nil, fmt.Errorf("%s: %w", selected[0].Name, selected[0].Err())
	case len(charts) == 0:
		return nil, errors.New(selected[0].WithoutValues())
	case len(charts) > 1 && !appname.IsPattern(name):
		return nil, errSeveral(name, Names(charts))
	}
	return charts, nil
}

func errSeveral(name string, choices []string) error {
	return fmt.Errorf("%q names %d apps; use one of %s", name, len(choices), phrase.List(choices, maxNamed))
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
func (a *App) WithoutValues() string {
	return fmt.Sprintf("%s has no Helm values, because its source is %s; use kubectl apl set, or kubectl apl edit KIND/NAME", a.Name, a.Source())
}

// Source describes the source of an app that has one, as in "the Kustomize folder overlays/prod".
func (a *App) Source() string {
	in := a.Input
	what := "the folder "
	switch {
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
