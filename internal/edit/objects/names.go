package objects

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
)

// AppsOf returns names, with each name of an object or a pod replaced by the name of its app. The namespace can be "". Any
// other name is returned unchanged: it is an app's, a pattern, or a typo that the caller reports.
func AppsOf(ctx context.Context, repo appedit.Repo, namespace string, names []string) ([]string, error) {
	f := newFinder(repo, namespace)
	var apps []string
	for _, name := range names {
		found, err := f.appOf(ctx, name)
		if err != nil {
			return nil, err
		}
		apps = append(apps, found)
	}
	return apps, nil
}

// appOf is AppsOf for one name. It renders all apps only for a name that begins with a kind of Kubernetes, or
// that looks like a pod's.
func (f *finder) appOf(ctx context.Context, name string) (string, error) {
	if f.repo.IsApp(name) || inventory.IsPattern(name) {
		return name, nil
	}
	typed := workload.ParseName(name)
	// A pod's name has a generated suffix, which Stem cuts off. A name that resembles an app is rather a typo.
	looksLikePod := typed.Stem() != typed.Name && f.repo.Similar(name) == ""
	meansObject := typed.HasBuiltInKind() || looksLikePod
	find := f.inLikelyApps
	if meansObject {
		find = f.object
	}
	target, err := find(ctx, name)
	if err == nil {
		return target.app.Name, nil
	}
	if errors.Is(err, errNoObject) && !meansObject {
		return name, nil
	}
	if several, isAmbiguous := errors.AsType[SeveralAppsError](err); isAmbiguous {
		several.advice = "this command takes whole apps, so replace that name with" // Not every command has --app.
		return "", several
	}
	return "", err
}

// CompleteObjects returns the names of the objects that begin with a typed KIND/. It returns none if the context ends
// before it has all, because a shell would take a part of them for all that there is. It leaves out an app that does not
// render, whose objects no command takes.
func CompleteObjects(ctx context.Context, repo appedit.Repo, namespace, typed string) (names []string) {
	f := newFinder(repo, namespace)
	name := workload.ParseName(typed)
	var refs []appedit.Ref
	for _, ref := range f.repo.Deployed() {
		if ctx.Err() != nil {
			return nil
		}
		if name.Name == "" || f.hasWords(ctx, ref, name.Name) {
			refs = append(refs, ref)
		}
	}
	if err := f.render(ctx, refs); err != nil || ctx.Err() != nil {
		return nil
	}
	kind, _, _ := strings.Cut(typed, "/")
	for _, t := range f.objects(refs, name.HasKindOf) {
		if lasting := workload.WithoutHash(t.Object.ID); strings.HasPrefix(lasting, name.Name) {
			names = append(names, kind+"/"+lasting)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
