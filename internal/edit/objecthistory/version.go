package objecthistory

import (
	"cmp"
	"context"
	"maps"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
)

// maxMissing limits the commits that are searched for an app before it was added. It may only have been removed by mistake.
const maxMissing = 3

// version is an app in one commit.
type version struct {
	// app is the app in this commit, or in the latest one for which all apps were found.
	app    preview.NamedApp
	commit string
	pair   *graph.Pair
	// rendered is the node of the pair, or that of a later version with the same inputs. It is nil if the commit lacks the app, and
	// the pair is then that of a later version.
	rendered *graph.Node
	// missing counts the versions in a row that lack the app, up to this one.
	missing int
	// clusterPaths holds the files with the clusters of the app's owners.
	clusterPaths []string
}

func newVersion(app preview.NamedApp, commit string) *version {
	return &version{app: app, commit: commit, pair: app.Pair, rendered: app.After, clusterPaths: app.ClusterPaths()}
}

// paths returns the files and folders in which a commit can change the app.
func (v *version) paths() []string {
	return outermost(slices.Concat(v.clusterPaths, v.pair.ManifestPaths(), v.pair.After.SourcePaths()))
}

// outermost returns the paths that are in no folder of the list, sorted.
func outermost(paths []string) []string {
	all := coverOf(paths)
	return group.Where(slices.Sorted(maps.Keys(all)), func(name string) bool { return name == "." || !all.Covers(path.Dir(name)) })
}

// before returns the version before a commit that has made this one, or nil if the history ends there.
func (v *version) before(ctx context.Context, step gitlog.Commit) (*version, error) {
	if step.Parent() == "" {
		return nil, nil
	}
	return v.at(ctx, step.Parent(), func(paths []string) bool { return touches(step, paths) })
}

// touches reports whether a commit changes a file at or below one of some paths.
func touches(step gitlog.Commit, paths []string) bool {
	covered := coverOf(paths)
	return slices.ContainsFunc(step.Files, func(file gitlog.ChangedFile) bool { return covered.Covers(file.Path) })
}

func coverOf(paths []string) changeset.Paths {
	covered := changeset.Paths{}
	covered.Add(paths...)
	return covered
}

// mayDiffer is the argument of version.at for a commit whose files have not been compared.
func mayDiffer(paths []string) bool { return len(paths) > 0 }

// at returns the app in another commit. differ reports whether that commit can have other files below some paths. Finding all apps
// of a commit costs as much as the repository has, so that is the last resort, as when the app's files have moved.
func (v *version) at(ctx context.Context, commit string, differ func(paths []string) bool) (*version, error) {
	var pair *graph.Pair
	var err error
	switch {
	case !v.exists(), differ(v.clusterPaths):
	case differ(v.pair.ManifestPaths()):
		pair, err = v.pair.DeclaredAt(ctx, commit)
	default:
		pair, err = v.pair.WithFilesAt(ctx, commit)
	}
	if err != nil {
		return nil, err
	}
	if pair != nil && isLoaded(pair.After) {
		earlier := &version{app: v.app, commit: commit, pair: pair, rendered: pair.After, clusterPaths: v.clusterPaths}
		return earlier.reusing(v), nil
	}
	app, exists, err := v.app.At(ctx, commit)
	switch {
	case err != nil:
		return nil, err
	case exists:
		return newVersion(app, commit).reusing(v), nil
	case v.missing == maxMissing:
		return nil, nil
	}
	return &version{app: v.app, commit: commit, pair: v.pair, clusterPaths: v.clusterPaths, missing: v.missing + 1}, nil
}

// isLoaded reports whether the files of all sources of an Application were found. Those of an assumed app are all that shows
// whether it exists.
func isLoaded(n *graph.Node) bool {
	lacksFiles := func(in *graph.Input) bool { return in.Err != nil || (n.Guessed && len(in.Reads.Paths) == 0) }
	return n.Broken == nil && !slices.ContainsFunc(n.Inputs, lacksFiles)
}

// reusing gives the version the objects of a later one, if both have the same inputs. It returns the version.
func (v *version) reusing(later *version) *version {
	if later.exists() && v.rendered.HasInputsOf(later.rendered) {
		v.rendered = later.rendered
	}
	return v
}

// exists reports whether the commit has the app. The version may be nil.
func (v *version) exists() bool { return v != nil && v.rendered != nil }

// objects renders the app once. A version that does not exist has none.
func (v *version) objects(ctx context.Context) ([]manifest.Text, error) {
	if !v.exists() {
		return nil, nil
	}
	return v.rendered.Objects(ctx)
}

// parsed is like objects, but parses them, and leaves out the CRDs.
func (v *version) parsed(ctx context.Context) ([]manifest.Object, error) {
	texts, err := v.objects(ctx)
	if err != nil {
		return nil, err
	}
	return manifest.Objects(withoutCRDs(texts))
}

func (v *version) containers(ctx context.Context) ([]promotion.Container, error) {
	objects, err := v.parsed(ctx)
	return containersOf(objects), err
}

// movesObjectsOf reports whether the version has another cluster than an earlier one, or another namespace for an object that names
// none itself.
func (v *version) movesObjectsOf(ctx context.Context, earlier *version) bool {
	if !v.exists() || !earlier.exists() {
		return false
	}
	was, is := earlier.pair.After, v.pair.After
	if was.Cluster() != is.Cluster() {
		return true
	}
	if kubefields.NestedString(was.Destination(), "namespace") == kubefields.NestedString(is.Destination(), "namespace") {
		return false
	}
	objects, _ := v.parsed(ctx) // The entry reports the error.
	return slices.ContainsFunc(objects, func(o manifest.Object) bool { return o.ID.Namespace == "" })
}

// named returns the version as the preview exports it.
func (v *version) named() preview.NamedApp {
	app := v.app
	app.Pair = &graph.Pair{After: v.rendered, Owner: v.pair.Owner}
	return app
}

// problem returns why the app does not render, without its secrets.
func (v *version) problem(ctx context.Context) string {
	apps, err := preview.Export(ctx, output.Images, v.named())
	if err != nil {
		return err.Error()
	}
	return cmp.Or(apps[0].Problem, "a document is not a Kubernetes object")
}

// containersOf returns the containers of the workloads and the custom resources among some objects.
func containersOf(objects []manifest.Object) (containers []promotion.Container) {
	for _, o := range objects {
		if promotion.MayHaveContainers(o.ID) {
			containers = append(containers, promotion.ContainersOf(o)...)
		}
	}
	return containers
}
