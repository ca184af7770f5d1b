package releases

import (
	"cmp"
	"context"
	"maps"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
)

// version is an app in one commit.
type version struct {
	// app is the app in this commit, or in a later one that has the same manifest of its Application.
	app    preview.NamedApp
	commit string
	node   *graph.Node
	// manifestPaths holds what that manifest is made from.
	manifestPaths []string
}

func newVersion(app preview.NamedApp, commit string) *version {
	return &version{app: app, commit: commit, node: app.After, manifestPaths: outermost(app.ManifestPaths())}
}

// paths returns the files and folders in which a commit can change the app.
func (v *version) paths() []string {
	return outermost(slices.Concat(v.manifestPaths, v.node.SourcePaths()))
}

// outermost returns the paths that are in no folder of the list, sorted.
func outermost(paths []string) []string {
	all := changeset.Paths{}
	all.Add(paths...)
	return group.Where(slices.Sorted(maps.Keys(all)), func(name string) bool { return name == "." || !all.Covers(path.Dir(name)) })
}

// before returns the version before a commit that has made this one, or nil if the app starts there. Finding the apps of a commit
// costs as much as the repository has, so it does that only if the Application may differ, or if the same one does not load.
func (v *version) before(ctx context.Context, log *filelog.Log, commit filelog.Commit) (*version, error) {
	if len(commit.Parents) == 0 {
		return nil, nil
	}
	parent := commit.Parents[0]
	if !slices.ContainsFunc(v.manifestPaths, func(name string) bool { return !log.SameAt(commit.ID, parent, name) }) {
		node, err := v.node.At(ctx, parent)
		if err != nil {
			return nil, err
		}
		if isLoaded(node) {
			earlier := &version{app: v.app, commit: parent, node: node, manifestPaths: v.manifestPaths}
			return earlier.reusing(v), nil
		}
	}
	app, exists, err := v.app.At(ctx, parent)
	if err != nil || !exists {
		return nil, err
	}
	return newVersion(app, parent).reusing(v), nil
}

// isLoaded reports whether the files of all sources of an Application were found. Those of an assumed app are all that shows
// whether it exists.
func isLoaded(n *graph.Node) bool {
	lacksFiles := func(in *graph.Input) bool { return in.Err != nil || (n.Guessed && len(in.Reads.Paths) == 0) }
	return n.Broken == nil && !slices.ContainsFunc(n.Inputs, lacksFiles)
}

// reusing gives the version the objects of a later one, if both have the same inputs. It returns the version.
func (v *version) reusing(later *version) *version {
	if v.node.HasInputsOf(later.node) {
		v.node = later.node
	}
	return v
}

// objects renders the app once. The version may be nil, and then has none.
func (v *version) objects(ctx context.Context) ([]manifest.Text, error) {
	if v == nil {
		return nil, nil
	}
	return v.node.Objects(ctx)
}

// problem returns why the app does not render, without its secrets.
func (v *version) problem(ctx context.Context) string {
	app := v.app
	app.Pair = &graph.Pair{After: v.node, Owner: v.app.Owner}
	apps, err := preview.Export(ctx, output.Images, app)
	if err != nil {
		return err.Error()
	}
	return cmp.Or(apps[0].Problem, "a document is no Kubernetes object")
}

// masker masks what the Secrets of some versions hold, and the secrets that the scan finds in their Applications and values.
type masker struct {
	detected  secret.Texts
	inSecrets mask.Contents
}

// newMasker returns the masker of some versions, of which any may be nil.
func newMasker(ctx context.Context, detector *secret.Detector, versions ...*version) masker {
	var trees []map[string]any
	var data []string
	for _, v := range group.Where(versions, func(v *version) bool { return v != nil }) {
		texts, _ := v.objects(ctx) // The sources that render still have their Secrets.
		data = append(data, marker.Data(texts)...)
		trees = append(trees, v.node.Tree)
		for _, in := range v.node.Inputs {
			if release := rendered.NewRelease(v.node, in); release != nil {
				trees = append(trees, release.Listed())
			}
		}
	}
	m := masker{inSecrets: mask.NewContents(data)}
	for _, tree := range trees {
		m.detected = append(m.detected, detector.Texts(tree)...)
	}
	return m
}

// name masks a name or an image, in which a plain word stays.
func (m masker) name(text string) string {
	return m.inSecrets.HideTokens(mask.HideInName(m.detected, text))
}

func (m masker) sentence(text string) string {
	return m.inSecrets.HideInMessage(mask.HideInSentence(m.detected, text))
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
