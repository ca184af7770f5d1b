package preview

import (
	"context"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// loadSet generates the Applications of a set.
func (n *node) loadSet(ctx context.Context) {
	g := n.side.graph
	n.reads = n.side.Reader()
	set := values.Merge(n.tree, object{"metadata": object{"namespace": n.namespace}})
	apps, err := appset.GenerateForClusters(ctx, set, func(ctx context.Context, url, revision string) (fs.FS, error) {
		n.side.trust(url)
		checkout, err := n.reads.Repo(ctx, url, revision)
		return checkout.Files, err
	}, n.readClusters)
	if (len(apps) > 0 || err != nil) && n.missesMetadata() {
		err = clustersError("it uses the labels or annotations of its clusters, and the repo has no cluster Secret")
	}
	if err == nil && n.side.count.Load()+int64(len(apps)) > maxNodes {
		err = errTooMany
	}
	if err != nil {
		n.broken = err
		n.findScope(ctx)
		return
	}
	for _, a := range apps {
		n.children = append(n.children, n.side.node(g.generate(a.Object(), n.declared), n))
	}
}

// templateSources returns the sources of a set's template, which can have placeholders.
func templateSources(set object) []any {
	spec := kube.NestedMap(set, "spec", "template", "spec")
	if sources := kube.Nested[[]any](spec, "sources"); len(sources) > 0 || spec["source"] == nil {
		return sources
	}
	return []any{spec["source"]}
}

// findScope finds the paths that a set and its Applications can read, whatever its generators yield.
func (n *node) findScope(ctx context.Context) {
	sources := templateSources(n.tree)
	generators := kube.Nested[[]any](n.tree, "spec", "generators")
	elsewhere := phrase.JSON(generators) + kube.NestedString(n.tree, "spec", "templatePatch")
	setsSource := strings.Contains(elsewhere, `"source`) || strings.Contains(elsewhere, "source:") || strings.Contains(elsewhere, "sources:")
	if len(sources) == 0 || setsSource {
		n.scope = append(n.scope, ".")
	}
	n.scopePatterns(generators)
	for _, s := range sources {
		url, dir := kube.NestedString(s, "repoURL"), kube.NestedString(s, "path")
		inThisRepo := dir != "" && (strings.Contains(url, "{{") || n.side.graph.repo.Branch(url, "") != "")
		if inThisRepo {
			n.scope = append(n.scope, fixedPart(dir))
			n.readFolders(ctx, url, dir)
		}
		for _, item := range kube.Nested[[]any](s, "helm", "valueFiles") {
			entry, _ := item.(string)
			_, inRef, _ := strings.Cut(entry, "/")
			switch {
			case strings.HasPrefix(entry, "$"), inThisRepo && strings.HasPrefix(entry, "/"):
				n.scope = append(n.scope, fixedPart(inRef))
			case strings.HasPrefix(entry, "{{"), strings.Contains(dir, "{{") && strings.Contains(entry, ".."):
				n.scope = append(n.scope, ".")
			case inThisRepo:
				n.scope = append(n.scope, fixedPart(path.Join(dir, entry)))
			}
		}
	}
}

// scopePatterns adds the patterns of the git generators below a value to the scope.
func (n *node) scopePatterns(value any) {
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			n.scopePatterns(item)
		}
	case object:
		for _, pattern := range slices.Concat(kube.Nested[[]any](v, "git", "files"), kube.Nested[[]any](v, "git", "directories")) {
			n.scope = append(n.scope, fixedPart(kube.NestedString(pattern, "path")))
		}
		for _, key := range slices.Sorted(maps.Keys(v)) {
			n.scopePatterns(v[key])
		}
	}
}

// placeholder matches an action in the template of a set.
var placeholder = regexp.MustCompile(`\{\{.*?\}\}`)

// readFolders reads what the Applications of a path read beyond it, such as a base or a library chart.
func (n *node) readFolders(ctx context.Context, url, pattern string) {
	startsWithPlaceholder := fixedPart(pattern) == "." && pattern != "."
	if strings.Contains(url, "{{") || startsWithPlaceholder {
		return
	}
	dirs, _ := fs.Glob(n.side.Tree, path.Clean(placeholder.ReplaceAllString(pattern, "*"))) // An invalid pattern matches nothing.
	for _, dir := range dirs {
		spec := object{"source": object{"repoURL": url, "path": dir}}
		a, err := argocd.New(object{"apiVersion": argocd.APIVersion, "kind": argocd.Kind, "metadata": object{"name": n.name}, "spec": spec})
		if err != nil {
			return
		}
		sources, _, _ := a.Sources() // Its fields are strings.
		n.side.graph.loader.Load(ctx, n.reads, a, "", sources[0])
	}
}

// fixedPart returns a path, or the folder before its first placeholder, variable or wildcard.
func fixedPart(pattern string) string {
	if i := strings.IndexAny(pattern, "{$*?["); i >= 0 {
		pattern = pattern[:strings.LastIndex(pattern[:i], "/")+1]
	}
	return path.Join(".", pattern)
}

// setMay reports whether the applicationsSync policy of a set allows an action: update or delete.
func setMay(set *node, action string) bool {
	policy := kube.NestedString(set.tree, "spec", "syncPolicy", "applicationsSync")
	return !strings.HasPrefix(policy, "create-") || strings.HasSuffix(policy, action)
}

// mayReachOtherClusters reports whether the change touches a file that the apps of a set can read, for any cluster.
func (n *node) mayReachOtherClusters(ctx context.Context) bool {
	changed := n.side.graph.changes
	if !changed.anyDeployable() {
		return false
	}
	scoped := &node{declared: n.declared, side: n.side, reads: n.side.Reader()}
	scoped.findScope(ctx)
	return slices.ContainsFunc(slices.Concat(scoped.scope, scoped.reads.Paths), changed.touch)
}
