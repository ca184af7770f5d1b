// Package objects has the work of the commands that start from a rendered object: set, why, edit KIND/NAME and get --workloads.
// It finds the object and the keys that reach its fields. Package appedit makes the edits.
package objects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// Target is a rendered object of an app.
type Target struct {
	Object manifest.Object
	// isImplied is true if the user has not named the object itself, but only its app.
	isImplied bool
	// isIndirect is true if the user has named something that is made from the object, such as a pod.
	isIndirect bool
	// parts names the Deployments of the object that the user means, such as the activator of a KnativeServing. The name ""
	// stands for the object's own pods.
	parts    []string
	app      *renderedApp
	template string
	// builtName is the KIND/NAME that a kustomization gives the object of its chart, or "".
	builtName string
}

// Name returns the object's KIND/NAME.
func (t Target) Name() string { return cmp.Or(t.builtName, t.app.objectName(t.Object.ID)) }

// part returns the first of the target's parts.
func (t Target) part() string {
	if len(t.parts) == 0 {
		return ""
	}
	return t.parts[0]
}

func (t Target) objectName() appedit.ObjectName {
	return appedit.ObjectName{App: t.app.Name, Object: t.Name()}
}

func (t Target) namespace() string { return cmp.Or(t.Object.ID.Namespace, t.app.input.Namespace) }

// finder finds the objects that a user names among the objects of a repo's apps. It is not safe for concurrent use.
type finder struct {
	repo appedit.Repo
	// namespace limits the objects to one namespace, unless it is "".
	namespace string
	// isImplied reports whether an app's name stands for its objects of a kind. It always stands for its workloads, which can
	// be of unknown kinds.
	isImplied func(manifest.ID) bool
	apps      map[appedit.Ref]*candidate
	// wholeApps holds the apps that the user has named as a whole.
	wholeApps []appedit.Ref
}

// candidate is an app that may have a named object. Its warnings are only printed if it does.
type candidate struct {
	app      appedit.App
	rendered *renderedApp
	err      error
	warnings []string
}

func newFinder(repo appedit.Repo, namespace string) *finder {
	repo.ChartOptional = false
	return &finder{repo: repo, namespace: namespace, isImplied: workload.Is, apps: map[appedit.Ref]*candidate{}}
}

// findObjects returns the object of a KIND/NAME, or the workload of a pod, in each app that the user means. The namespace can be "".
func findObjects(ctx context.Context, repo appedit.Repo, namespace, name string) ([]Target, error) {
	f := newFinder(repo, namespace)
	return f.inEachApp(ctx, name)
}

// isInNamespace reports whether the search covers a namespace.
func (f *finder) isInNamespace(namespace string) bool {
	return f.namespace == "" || f.namespace == namespace
}

// read loads an app on the first call, and caches the result. The app's warnings are collected in the candidate, not
// printed.
func (f *finder) read(ctx context.Context, ref appedit.Ref) *candidate {
	if f.apps[ref] != nil {
		return f.apps[ref]
	}
	c := &candidate{}
	f.apps[ref] = c
	quiet := f.repo
	quiet.Deps.Warn = func(format string, args ...any) { c.warnings = append(c.warnings, fmt.Sprintf(format, args...)) }
	c.app, c.err = f.repo.Load(ctx, quiet, ref)
	return c
}

// render renders, in parallel, each app in refs that is not rendered yet. An app's error is stored in its candidate. When it
// renders more than a few apps, it frees their parsed templates to save memory.
func (f *finder) render(ctx context.Context, refs []appedit.Ref) error {
	const few = 3
	var unrendered []*candidate
	for _, ref := range refs {
		if c := f.read(ctx, ref); c.err == nil && c.rendered == nil {
			unrendered = append(unrendered, c)
		}
	}
	return concurrent.Each(ctx, unrendered, func(_ int, c *candidate) {
		rendered, err := renderApp(ctx, f.repo, c.app)
		if err != nil {
			c.err = fmt.Errorf("%s: %w", c.app.Name, err)
			return
		}
		if len(unrendered) > few {
			rendered.input.Engine.Parsed.Clear()
		}
		c.rendered = rendered
	})
}

// sourcesOf renders the sources of one Application, and returns an error if one does not render.
func (f *finder) sourcesOf(ctx context.Context, refs []appedit.Ref) (sources []*renderedApp, _ error) {
	if err := f.render(ctx, refs); err != nil {
		return nil, err
	}
	for _, ref := range refs {
		if err := f.apps[ref].err; err != nil {
			return nil, err
		}
		f.printWarnings(ref)
		sources = append(sources, f.apps[ref].rendered)
	}
	return sources, nil
}

// objects returns the objects of some rendered apps that are in the namespace, and whose kind passes a test.
func (f *finder) objects(refs []appedit.Ref, isWanted func(manifest.ID) bool) (targets []Target) {
	for _, ref := range refs {
		if c := f.apps[ref]; c != nil && c.rendered != nil {
			targets = append(targets, c.rendered.objects(isWanted)...)
		}
	}
	return slices.DeleteFunc(targets, func(t Target) bool { return !f.isInNamespace(t.namespace()) })
}

// printWarnings prints the warnings that were collected while the app was read, and clears them so that they are printed
// once.
func (f *finder) printWarnings(ref appedit.Ref) {
	for _, text := range f.apps[ref].warnings {
		f.repo.Deps.Warn("%s", text)
	}
	f.apps[ref].warnings = nil
}

// printWarningsOf is like printWarnings for an app that has rendered.
func (f *finder) printWarningsOf(rendered *renderedApp) {
	for ref, c := range f.apps {
		if c.rendered == rendered {
			f.printWarnings(ref)
		}
	}
}

// inEachApp is like object. But if --app has selected Applications, it returns the object of each one that has it, and an
// error if one cannot be searched.
func (f *finder) inEachApp(ctx context.Context, text string) (targets []Target, err error) {
	if !f.repo.IsNarrowed {
		target, err := f.object(ctx, text)
		if _, isPlatform := f.repo.PlatformFiles(); err == nil && !isPlatform {
			f.warnOfFailures(target)
		}
		return []Target{target}, err
	}
	if err := f.render(ctx, f.repo.Deployed()); err != nil {
		return nil, err
	}
	for _, refs := range group.By(f.repo.Deployed(), func(ref appedit.Ref) string { return ref.Application }) {
		target, err := f.among(ctx, refs, text)
		failed := slices.IndexFunc(refs, func(ref appedit.Ref) bool { return f.apps[ref].err != nil })
		switch {
		case err == nil:
			targets = append(targets, target)
		case !errors.Is(err, errNoObject):
			return nil, err
		case failed >= 0:
			return nil, f.apps[refs[failed]].failure(text)
		}
	}
	if targets == nil {
		_, err = f.among(ctx, f.repo.Deployed(), text) // It suggests the similar objects of all the apps.
	}
	return targets, err
}

// object returns the object that text names as KIND/NAME, or the workload of the pod that text names. It searches the readers of
// --file first, then the likely apps, then all known ones, and last those that are only assumed.
func (f *finder) object(ctx context.Context, text string) (Target, error) {
	if f.repo.File != "" && !f.repo.IsNarrowed {
		if target, err := f.among(ctx, f.repo.Readers(f.repo.File), text); !errors.Is(err, errNoObject) {
			return target, err
		}
	}
	target, err := f.inLikelyApps(ctx, text)
	if !errors.Is(err, errNoObject) {
		return target, err
	}
	target, err = f.among(ctx, f.repo.Deployed(), text)
	stem := workload.ParseName(text).Stem()
	if !errors.Is(err, errNoObject) || slices.ContainsFunc(f.unsearched(), func(u unsearchedApp) bool { return u.isLikely(stem) }) {
		return target, err
	}
	return f.among(ctx, slices.Concat(f.repo.Deployed(), f.repo.Others(stem)), text)
}

// among renders the apps in refs, and returns their object that best matches the name in text. It returns an error if no
// object matches, or if several match equally well.
func (f *finder) among(ctx context.Context, refs []appedit.Ref, text string) (Target, error) {
	if err := f.render(ctx, refs); err != nil {
		return Target{}, err
	}
	name := workload.ParseName(text)
	all := f.objects(refs, func(id manifest.ID) bool { return workload.CanOwnPods(id) || name.HasKind(id.Kind) })
	bestMatch := 1 // An object that does not fit at all has 0.
	for _, t := range all {
		bestMatch = max(bestMatch, name.Match(t.Object))
	}
	found := slices.DeleteFunc(slices.Clone(all), func(t Target) bool { return name.Match(t.Object) < bestMatch })
	for i, t := range found {
		found[i].parts = []string{name.Part(t.Object)}
		found[i].isIndirect = !name.HasKindOf(t.Object.ID) && name.Name != t.Object.ID.Name
	}
	switch len(found) {
	case 0:
		return Target{}, f.notFound(text, all)
	case 1:
		f.printWarningsOf(found[0].app)
		return found[0], nil
	}
	return Target{}, ambiguous(text, found)
}

// targets returns the named objects, and the workloads of the named apps.
func (f *finder) targets(ctx context.Context, names []string) (targets []Target, err error) {
	names, areObjects, err := f.withKind(ctx, names)
	if err != nil {
		return nil, err
	}
	var apps []appedit.Ref
	for _, name := range names {
		if !areObjects && f.repo.IsApp(name) {
			refs, err := f.repo.Named(name, f.namespace)
			if err != nil {
				return nil, err
			}
			apps = append(apps, refs...)
			continue
		}
		found, err := f.inEachApp(ctx, name)
		if err != nil {
			return nil, err
		}
		targets = append(targets, found...)
	}
	if err := f.render(ctx, apps); err != nil {
		return nil, err
	}
	for _, ref := range apps {
		if err := f.apps[ref].err; err != nil {
			return nil, err
		}
		f.printWarnings(ref)
	}
	return distinct(append(targets, f.workloadsOf(apps)...)), nil
}

// allWorkloads returns the workloads of all deployed apps, and a MissedField for each app in the namespace that does not
// render.
func (f *finder) allWorkloads(ctx context.Context) (targets []Target, missed []appedit.MissedField, err error) {
	apps := f.repo.Deployed()
	if err := f.render(ctx, apps); err != nil {
		return nil, nil, err
	}
	for _, ref := range apps {
		failure := f.apps[ref].err
		switch {
		case failure == nil:
			f.printWarnings(ref)
		case f.isInNamespace(ref.Namespace):
			missed = append(missed, appedit.MissedField{App: ref.Name, Reason: failure.Error()})
		}
	}
	return f.workloadsOf(apps), missed, nil
}

// workloadsOf returns the workloads of some rendered apps, as targets that the user has not named one by one.
func (f *finder) workloadsOf(apps []appedit.Ref) []Target {
	f.wholeApps = apps
	targets := f.objects(apps, func(id manifest.ID) bool { return f.isImplied(id) || workload.IsCustom(id) })
	targets = group.Where(targets, func(t Target) bool { return f.isImplied(t.Object.ID) || workload.CanEdit(t.Object) })
	for i := range targets {
		targets[i].isImplied = true
		targets[i].parts = []string{""}
	}
	return targets
}

// distinct keeps the first target of each object, with the parts of all its targets.
func distinct(targets []Target) (kept []Target) {
	for _, t := range targets {
		first := slices.IndexFunc(kept, func(other Target) bool { return other.app == t.app && other.Object.ID == t.Object.ID })
		switch {
		case first < 0:
			kept = append(kept, t)
		case !slices.Contains(kept[first].parts, t.part()):
			kept[first].parts = append(kept[first].parts, t.part())
		}
	}
	return kept
}
