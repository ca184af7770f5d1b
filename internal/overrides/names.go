package overrides

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/appname"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// AppsOf returns names, with each name of an object or a pod replaced by the name of its app. The namespace can be "". Any
// other unknown name is returned unchanged: it is usually a typo, which the caller reports.
func AppsOf(ctx context.Context, repo Repo, namespace string, names []string) ([]string, error) {
	f, err := newFinder(ctx, repo, namespace)
	if err != nil {
		return nil, err
	}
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

// appOf is AppsOf for one name. It renders all apps only for a name that begins with a kind of Kubernetes.
func (f *finder) appOf(ctx context.Context, name string) (string, error) {
	if f.isApp(name) {
		return name, nil
	}
	typed := workload.ParseName(name)
	find := f.inLikelyApps
	if typed.HasBuiltInKind() {
		find = f.object
	}
	target, err := find(ctx, name)
	if err == nil {
		return target.app.Name, nil
	}
	// A pod's name has a generated suffix, which Stem cuts off. A name that resembles an app is rather a typo.
	looksLikePod := typed.Stem() != typed.Name && appname.Similar(name, f.files.Apps()) == ""
	meansObject := typed.HasBuiltInKind() || looksLikePod
	if errors.Is(err, errNoObject) && !meansObject {
		return name, nil
	}
	return "", err
}

// CompleteObjects returns the names of the objects that begin with a typed KIND/. It renders apps until the context ends,
// starting with the apps that are named like the object.
func CompleteObjects(ctx context.Context, repo Repo, namespace, typed string) (names []string) {
	f, err := newFinder(ctx, repo, namespace)
	if err != nil {
		return nil
	}
	name := workload.ParseName(typed)
	var likely, others []app.ID
	for _, id := range f.deployed() {
		if strings.HasPrefix(name.Name, id.Release) || strings.HasPrefix(id.Release, name.Name) {
			likely = append(likely, id)
		} else {
			others = append(others, id)
		}
	}
	ids := slices.Concat(likely, others)
	// Render two apps at a time, in order. An error means that the context has ended, so use what is rendered by then.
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
