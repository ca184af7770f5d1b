package overrides

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/appname"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
)

// maxChoices limits the objects that an error names.
const maxChoices = 8

// ErrNoObject is wrapped if no app renders an object of a name.
var ErrNoObject = errors.New("no app renders")

// Target is a rendered object of an app.
type Target struct {
	Object manifest.Object
	// isOfApp is true if the user has named only its app.
	isOfApp  bool
	app      *renderedApp
	template string
}

// App returns the app that renders the object.
func (t Target) App() app.ID { return t.app.App.ID }

// Name returns the object's KIND/NAME.
func (t Target) Name() string { return t.app.objectName(t.Object.ID) }

func (r *renderedApp) objectName(id manifest.ID) string {
	return r.detector.Texts(r.input.Values).Hide(workload.NameOf(id))
}

func (t Target) namespace() string { return cmp.Or(t.Object.ID.Namespace, t.app.input.Namespace) }

// Finder finds the objects that a user names among those of the repo's apps. It is not safe for concurrent use.
type Finder struct {
	// Namespace limits the objects to one namespace, unless it is "".
	Namespace string

	deps    workflow.Deps
	request ValuesRequest
	repo    inventory.Repo
	apps    map[app.ID]*candidate
}

// candidate is an app that may have an object. Its warnings wait until it does.
type candidate struct {
	values   *AppValues
	rendered *renderedApp
	err      error
	warnings []string
}

// NewFinder returns a Finder that reads each app as the request says.
func NewFinder(ctx context.Context, deps workflow.Deps, request ValuesRequest) (*Finder, error) {
	repo, err := request.Tree.Repo(ctx)
	return &Finder{deps: deps, request: request, repo: repo, apps: map[app.ID]*candidate{}}, err
}

// IsApp reports whether a name is that of an app, which wins over an object's.
func (f *Finder) IsApp(name string) bool { return len(appname.Matches(name, f.repo.Apps())) > 0 }

// deployed returns the apps that have an Application.
func (f *Finder) deployed() []app.ID {
	return slices.DeleteFunc(f.repo.Apps(), func(id app.ID) bool {
		if slices.Contains(f.repo.Files, layout.ApplicationFile(id)) {
			return false
		}
		application, err := applist.Application(f.repo, id)
		return application == nil && err == nil
	})
}

func (f *Finder) read(ctx context.Context, id app.ID) *candidate {
	if f.apps[id] != nil {
		return f.apps[id]
	}
	c := &candidate{}
	f.apps[id] = c
	deps, request := f.deps, f.request
	deps.Warn = func(format string, args ...any) { c.warnings = append(c.warnings, fmt.Sprintf(format, args...)) }
	request.App = id.String()
	c.values, c.err = ReadValues(ctx, deps, request)
	return c
}

// render renders those of some apps that are not rendered yet. It keeps their parsed templates only if they are few.
func (f *Finder) render(ctx context.Context, ids []app.ID) error {
	const few = 3
	var open []*candidate
	for _, id := range ids {
		if c := f.read(ctx, id); c.err == nil && c.rendered == nil {
			open = append(open, c)
		}
	}
	return concurrent.Each(ctx, open, func(_ int, c *candidate) {
		c.rendered, c.err = c.values.render(ctx)
		if c.err != nil {
			c.err = fmt.Errorf("%s: %w", c.values.App.ID, c.err)
		} else if len(open) > few {
			c.rendered.input.Engine.Parsed.Clear()
		}
	})
}

// objects returns the objects of some rendered apps that are in the namespace, and whose kind passes a test.
func (f *Finder) objects(ids []app.ID, isWanted func(manifest.ID) bool) (targets []Target) {
	for _, id := range ids {
		if c := f.apps[id]; c != nil && c.err == nil && c.rendered != nil {
			targets = append(targets, c.rendered.objects(isWanted)...)
		}
	}
	return slices.DeleteFunc(targets, func(t Target) bool { return f.Namespace != "" && t.namespace() != f.Namespace })
}

// use prints the warnings of an app that the command goes on with.
func (f *Finder) use(id app.ID) {
	c := f.apps[id]
	for _, text := range c.warnings {
		f.deps.Warn("%s", text)
	}
	c.warnings = nil
	c.values.deps = f.deps
}

// Object returns the object of a KIND/NAME, or the workload of a pod.
func (f *Finder) Object(ctx context.Context, text string) (Target, error) {
	target, err := f.Likely(ctx, text)
	if !errors.Is(err, ErrNoObject) {
		return target, err
	}
	return f.among(ctx, f.deployed(), text)
}

// Likely is like Object, but leaves out the apps whose files lack a word of the name.
func (f *Finder) Likely(ctx context.Context, text string) (Target, error) {
	stem := workload.ParseName(text).Stem()
	named := f.namedLike(stem)
	inNamespace := slices.DeleteFunc(f.deployed(), func(id app.ID) bool { return id.Namespace != f.Namespace })
	namedThere := slices.DeleteFunc(slices.Clone(inNamespace), func(id app.ID) bool { return !slices.Contains(named, id) })
	for _, ids := range [][]app.ID{namedThere, inNamespace, named} {
		if target, err := f.among(ctx, ids, text); !errors.Is(err, ErrNoObject) {
			return target, err
		}
	}
	return f.among(ctx, slices.DeleteFunc(f.deployed(), func(id app.ID) bool { return !f.hasWords(ctx, id, stem) }), text)
}

// nameOverride matches the keys that, by Helm's convention, replace the release in the names of objects.
var nameOverride = regexp.MustCompile(`ameOverride: ["']?([a-z0-9.-]+)`)

// namedLike returns the apps whose release or fullnameOverride begins a name, and the other apps of their charts.
func (f *Finder) namedLike(stem string) (ids []app.ID) {
	for _, id := range f.deployed() {
		managed, _ := f.repo.Read(layout.ManagedFile(id)) // Reading the app reports these errors.
		custom, _ := f.repo.Read(layout.CustomFile(id))
		names := []string{id.Release}
		for _, match := range nameOverride.FindAllSubmatch(slices.Concat(managed, custom), -1) {
			names = append(names, string(match[1]))
		}
		if slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(stem+"-", name+"-") }) {
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 || f.Namespace != "" {
		return ids
	}
	charts := map[app.ID]string{}
	for _, id := range f.deployed() {
		if application, _ := applist.Application(f.repo, id); application != nil {
			source, _ := application.ChartSource()
			charts[id] = live.ChartSource(source).String()
		}
	}
	return slices.DeleteFunc(f.deployed(), func(other app.ID) bool {
		return !slices.ContainsFunc(ids, func(id app.ID) bool { return charts[id] == charts[other] })
	})
}

// hasWords reports whether an app's name, values or chart have each word of a name.
func (f *Finder) hasWords(ctx context.Context, id app.ID, name string) bool {
	c := f.read(ctx, id)
	if c.err != nil {
		return false
	}
	effective, _ := c.values.Effective() // The render reports this error.
	own := id.Name() + c.values.chart.Title() + phrase.JSON(effective)
	return !slices.ContainsFunc(strings.Split(name, "-"), func(word string) bool {
		return !strings.Contains(own, word) && c.values.chart.FilesWith(word) == nil
	})
}

// among returns the object of some apps that fits a name best.
func (f *Finder) among(ctx context.Context, ids []app.ID, text string) (Target, error) {
	if err := f.render(ctx, ids); err != nil {
		return Target{}, err
	}
	name := workload.ParseName(text)
	all := f.objects(ids, func(id manifest.ID) bool { return workload.Is(id) || name.HasKind(id.Kind) })
	best := 1
	for _, t := range all {
		best = max(best, name.Match(t.Object))
	}
	found := slices.DeleteFunc(slices.Clone(all), func(t Target) bool { return name.Match(t.Object) < best })
	switch len(found) {
	case 0:
		return Target{}, f.errNoObject(text, all)
	case 1:
		f.use(found[0].App())
		return found[0], nil
	}
	var choices []string
	for _, t := range found {
		choices = append(choices, fmt.Sprintf("%s -n %s (%s)", t.Name(), t.namespace(), t.App()))
	}
	return Target{}, fmt.Errorf("%s names %d objects; use one of %s", text, len(found), phrase.List(choices, maxChoices))
}

// errNoObject names the objects and apps with a similar name, and the apps that could not be searched.
func (f *Finder) errNoObject(text string, known []Target) error {
	name := workload.ParseName(text)
	var names, near []string
	for _, t := range known {
		names = append(names, t.Object.ID.Name)
	}
	nearest := []string{schema.Nearest(name.Name, names), schema.Nearest(name.Stem(), names)}
	for _, t := range known {
		if slices.Contains(nearest, t.Object.ID.Name) {
			near = slices.Insert(near, 0, t.Name())
		} else if name.Name != "" && strings.Contains(t.Object.ID.Name, name.Stem()) {
			near = append(near, t.Name())
		}
	}
	hint := "; kubectl apl render APP prints the objects of an app"
	if similar := appname.Similar(text, f.repo.Apps()); similar != "" {
		hint = similar
	}
	if near != nil {
		hint = "; did you mean " + phrase.List(slices.Compact(near), maxChoices) + "?"
	}
	if f.Namespace != "" {
		text += " in namespace " + f.Namespace
	}
	var failures []error
	for _, id := range f.repo.Apps() {
		if c := f.apps[id]; c != nil && c.err != nil {
			failures = append(failures, c.err)
		}
	}
	if failures != nil {
		hint += fmt.Sprintf(" (%d of the apps could not be searched, as with %v)", len(failures), failures[0])
	}
	return fmt.Errorf("%w %s%s", ErrNoObject, text, hint)
}

// Targets returns the named objects, and the workloads of the named apps. Without names, it returns those of all apps, and
// a miss for each app that does not render.
func (f *Finder) Targets(ctx context.Context, names []string) (targets []Target, missed []MissedField, err error) {
	var apps []app.ID
	if len(names) == 0 {
		apps = f.deployed()
	}
	for _, name := range names {
		if f.IsApp(name) {
			id, err := f.app(name)
			if err != nil {
				return nil, nil, err
			}
			apps = append(apps, id)
			continue
		}
		target, err := f.Object(ctx, name)
		if err != nil {
			return nil, nil, err
		}
		targets = append(targets, target)
	}
	if err := f.render(ctx, apps); err != nil {
		return nil, nil, err
	}
	for _, id := range apps {
		switch err := f.apps[id].err; {
		case err == nil:
			f.use(id)
		case len(names) > 0:
			return nil, nil, err
		case f.Namespace == "" || f.Namespace == id.Namespace:
			missed = append(missed, MissedField{ObjectName: ObjectName{App: id.String()}, Reason: err.Error()})
		}
	}
	for _, t := range f.objects(apps, workload.Is) {
		t.isOfApp = true
		targets = append(targets, t)
	}
	return distinct(targets), missed, nil
}

// app returns the app of a name. The namespace decides between several.
func (f *Finder) app(name string) (app.ID, error) {
	matches := appname.Matches(name, f.repo.Apps())
	if i := slices.IndexFunc(matches, func(id app.ID) bool { return id.Namespace == f.Namespace }); i >= 0 {
		return matches[i], nil
	}
	id, _, err := appname.Find(name, matches)
	return id, err
}

func distinct(targets []Target) (kept []Target) {
	for _, t := range targets {
		if !slices.ContainsFunc(kept, func(other Target) bool { return other.app == t.app && other.Object.ID == t.Object.ID }) {
			kept = append(kept, t)
		}
	}
	return kept
}

// Complete returns the names of objects that begin with a typed KIND/. It stops at the end of the context, and starts with
// the apps that are named like the object.
func (f *Finder) Complete(ctx context.Context, typed string) (names []string) {
	name := workload.ParseName(typed)
	isLikely := func(id app.ID) bool {
		return strings.HasPrefix(name.Name, id.Release) || strings.HasPrefix(id.Release, name.Name)
	}
	ids := slices.DeleteFunc(f.deployed(), func(id app.ID) bool { return !isLikely(id) })
	ids = append(ids, slices.DeleteFunc(f.deployed(), isLikely)...)
	for pair := range slices.Chunk(ids, 2) {
		if f.render(ctx, pair) != nil {
			break
		}
	}
	kind, _, _ := strings.Cut(typed, "/")
	for _, t := range f.objects(ids, func(id manifest.ID) bool { return name.HasKind(id.Kind) }) {
		if strings.HasPrefix(t.Object.ID.Name, name.Name) {
			names = append(names, kind+"/"+t.Object.ID.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
