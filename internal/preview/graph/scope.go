package graph

import (
	"context"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file finds the paths that a declaration can read, without loading its sources.

// plainParameter matches an action of a template that only prints a parameter.
var plainParameter = regexp.MustCompile(`\{\{-?\s*\.?[\w.]+\s*-?\}\}`)

// sourcesOfUnknownApps returns the sources of a set that cannot be generated, with the parameters that git does show, such as the
// list in a matrix with pull requests. Each other parameter stays an action. So do all if a path is computed from them.
func (n *Node) sourcesOfUnknownApps(ctx context.Context) (sources []object) {
	written := argocd.SourcesIn(n.Tree)
	for _, s := range written {
		paths := phrase.JSON([]any{s["path"], s["repoURL"], s["ref"], kubefields.Nested[any](s, "helm", "valueFiles")})
		if strings.Contains(plainParameter.ReplaceAllString(paths, ""), "{{") {
			return written
		}
	}
	apps, _ := n.UnknownApps(ctx)
	if len(apps) == 0 || !IsSkipped(n.Broken) {
		return written
	}
	for _, app := range apps {
		withActions := values.Rewrite(app, func(_ values.Path, value any) (any, bool) {
			if text, isText := value.(string); isText {
				return appset.UnknownPart.ReplaceAllString(text, "{{}}"), true
			}
			return value, true
		})
		sources = append(sources, argocd.SourcesIn(kubefields.NestedMap(withActions))...)
	}
	return sources
}

// findScope finds the paths that a set and the sources of its Applications can read, whatever its generators yield.
func (n *Node) findScope(sources []object) {
	generators := kubefields.Nested[[]any](n.Tree, "spec", "generators")
	elsewhere := phrase.JSON(generators) + kubefields.NestedString(n.Tree, "spec", "templatePatch")
	setsSource := strings.Contains(elsewhere, `"source`) || strings.Contains(elsewhere, "source:") || strings.Contains(elsewhere, "sources:")
	if len(sources) == 0 || setsSource {
		n.scope = append(n.scope, ".")
	}
	n.scopePatterns(generators)
	for _, s := range sources {
		url, dir := kubefields.NestedString(s, "repoURL"), kubefields.NestedString(s, "path")
		inThisRepo := dir != "" && n.mayBeThisRepo(url)
		if inThisRepo {
			n.scope = append(n.scope, fixedPart(dir))
		}
		for _, item := range kubefields.Nested[[]any](s, "helm", "valueFiles") {
			entry, _ := item.(string)
			ref, inRef, _ := strings.Cut(entry, "/")
			switch {
			case strings.HasPrefix(entry, "$"):
				n.addScope(urlOfRef(sources, ref[1:]), fixedPart(inRef))
			case inThisRepo && strings.HasPrefix(entry, "/"):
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
func (n *Node) scopePatterns(value any) {
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			n.scopePatterns(item)
		}
	case object:
		for _, pattern := range slices.Concat(kubefields.Nested[[]any](v, "git", "files"), kubefields.Nested[[]any](v, "git", "directories")) {
			n.scopePattern(kubefields.NestedString(v, "git", "repoURL"), kubefields.NestedString(pattern, "path"))
		}
		for _, key := range slices.Sorted(maps.Keys(v)) {
			n.scopePatterns(v[key])
		}
	}
}

// scopePattern adds one pattern. Another repo may be this one after all, so the changed files that match count for it.
func (n *Node) scopePattern(url, pattern string) {
	if strings.Contains(pattern, "{{") || n.mayBeThisRepo(url) {
		n.addScope(url, fixedPart(pattern))
		return
	}
	for _, name := range n.Side.Graph.Changes.Paths {
		if doublestar.MatchUnvalidated(pattern, name) || doublestar.MatchUnvalidated(pattern+"/**", name) {
			n.addScope(url, name)
		}
	}
}

// addScope records that a set may read a path of a repo.
func (n *Node) addScope(url, name string) {
	if n.mayBeThisRepo(url) {
		n.scope = append(n.scope, name)
		return
	}
	if name != "." || n.Side.Resembles(url) { // Every repo has a top folder, so that is no sign of this one.
		n.scopeElsewhere = append(n.scopeElsewhere, source.Place{URL: url, Path: name})
	}
}

// mayBeThisRepo reports whether a URL in a set is that of this repo, or is not known before its generators have run.
func (n *Node) mayBeThisRepo(url string) bool {
	return url == "" || strings.Contains(url, "{{") || n.Side.Graph.Repo.Branch(url, "") != ""
}

// urlOfRef returns the repo of the source with a ref, or "".
func urlOfRef(sources []object, ref string) string {
	for _, s := range sources {
		if kubefields.NestedString(s, "ref") == ref {
			return kubefields.NestedString(s, "repoURL")
		}
	}
	return ""
}

// fixedPart returns a path, or the folder before its first placeholder, variable or wildcard.
func fixedPart(pattern string) string {
	if i := strings.IndexAny(pattern, "{$*?["); i >= 0 {
		pattern = pattern[:strings.LastIndex(pattern[:i], "/")+1]
	}
	return path.Join(".", pattern)
}

// MayReachOtherClusters reports whether the change touches a path that the apps of a set can have, for any cluster.
func (n *Node) MayReachOtherClusters() bool {
	scoped := &Node{Declaration: n.Declaration, Side: n.Side}
	scoped.findScope(argocd.SourcesIn(n.Tree))
	return n.Side.Graph.Changes.AnyDeployable() && scoped.HasChangeInScope()
}

// namedPaths returns the folders and the value files of this repo that the manifest of an Application or a set names.
func (s *Side) namedPaths(d *Declaration) []string {
	scoped := &Node{Declaration: d, Side: s}
	scoped.findScope(argocd.SourcesIn(d.Tree))
	return slices.DeleteFunc(scoped.scope, func(name string) bool { return name == "." })
}
