package assume

import (
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// fitter finds the folders and value files that fit the paths of a set's Application, where those have an unknown part.
type fitter struct {
	side *graph.Side
	app  object
}

// fit is a folder or a value file that fits such a path. The zero value stands for none.
type fit struct {
	pattern, path string
	// word is what the path has in place of the unknown parts.
	word string
}

func (f fit) hasClusterName() bool { return strings.Contains(f.pattern, appset.UnknownCluster) }

func isUnknown(text string) bool { return appset.UnknownPart.MatchString(text) }

// mayBeHere reports whether a source is in this repo, or in one whose URL is unknown.
func (f fitter) mayBeHere(s object) bool {
	url := kubefields.NestedString(s, "repoURL")
	return s["chart"] == nil && (isUnknown(url) || f.side.Graph.Repo.Branch(url, "") != "")
}

func (f fitter) ignoresMissing() bool {
	return slices.ContainsFunc(argocd.SourcesIn(f.app), func(s object) bool { return kubefields.Nested[bool](s, "helm", "ignoreMissingValueFiles") })
}

// valueFile splits an entry of a source's valueFiles into a prefix and a path from the top of this repo. The path is "" for a file
// of another repo.
func (f fitter) valueFile(s object, entry string) (prefix, name string) {
	ref, rest, _ := strings.Cut(entry, "/")
	for _, other := range argocd.SourcesIn(f.app) {
		if "$"+kubefields.NestedString(other, "ref") == ref && f.mayBeHere(other) {
			return ref + "/", path.Clean(rest)
		}
	}
	if strings.HasPrefix(entry, "$") || !f.mayBeHere(s) {
		return "", ""
	}
	return "/", argocd.ValueFilePath(kubefields.NestedString(s, "path"), entry)
}

// fits returns all that fits the folders of the sources, and then all that fits the names of their value files.
func (f fitter) fits() (found []fit) {
	var files []fit
	isNamed := changeset.Paths{}
	for _, s := range argocd.SourcesIn(f.app) {
		if f.mayBeHere(s) {
			found = append(found, f.matches(kubefields.NestedString(s, "path"), true)...)
		}
		for _, entry := range kubefields.NestedStrings(s, "helm", "valueFiles") {
			_, name := f.valueFile(s, entry)
			isNamed.Add(name)
			if isUnknown(entry) {
				files = append(files, f.matches(name, false)...)
			}
		}
	}
	return append(found, group.Where(files, func(file fit) bool { return !isNamed[file.path] })...)
}

// glob returns the paths that fit a pattern. A path without an unknown part has none, and so has one without a known part, which
// says nothing.
func (f fitter) glob(pattern string) []string {
	fixed := appset.UnknownPart.Split(pattern, -1)
	if len(fixed) == 1 || strings.Trim(strings.Join(fixed, ""), "/") == "" {
		return nil
	}
	names, _ := fs.Glob(f.side.Tree, strings.Join(fixed, "*")) // An invalid pattern matches nothing.
	return names
}

// matches returns the folders or the files that fit a path.
func (f fitter) matches(pattern string, wantsFolders bool) (found []fit) {
	pattern = path.Clean(pattern)
	fixed := appset.UnknownPart.Split(pattern, -1)
	for _, name := range f.glob(pattern) {
		info, err := f.side.Tree.Stat(name)
		isLeftOut := f.side.Graph.Ignores(name) || strings.HasPrefix(path.Base(name), ".")
		if err != nil || info.IsDir() != wantsFolders || isLeftOut {
			continue
		}
		word := strings.TrimSuffix(strings.TrimPrefix(name, fixed[0]), fixed[len(fixed)-1])
		found = append(found, fit{pattern: pattern, path: name, word: word})
	}
	return found
}

// guess returns the guess for the Application with a fitting path, or nil if no folder fits a source. Its other paths get the
// same word, and a value file that is missing then is left out.
func (f fitter) guess(set *graph.Pair, chosen fit) *guess {
	g := &guess{set: set, fit: chosen, manifest: values.Copy(f.app)}
	spec := kubefields.NestedMap(g.manifest, "spec")
	if spec != nil && spec["destination"] == nil { // A generator can bring its own template.
		spec["destination"] = object{"name": appset.UnknownCluster}
	}
	if len(kubefields.Nested[[]any](spec, "sources")) > 0 { // Argo CD then passes over the single source, so no folder has to fit it.
		delete(spec, "source")
	}
	sources := argocd.SourcesIn(g.manifest)
	for _, s := range sources {
		if helm := kubefields.NestedMap(s, "helm"); helm["valueFiles"] != nil {
			helm["valueFiles"] = f.valueFilesWith(s, chosen)
		}
		dir := kubefields.NestedString(s, "path")
		if !f.mayBeHere(s) {
			continue
		}
		if isUnknown(dir) {
			dir = f.folderWith(dir, chosen)
			if dir == "" {
				return nil
			}
			s["path"] = dir
		}
		hasFolder := path.Clean(dir) != "." && changeset.Has(f.side.Tree, path.Clean(dir))
		mayBeOtherRepo := isUnknown(kubefields.NestedString(s, "repoURL")) && !hasFolder && s["ref"] == nil
		if isUnknown(kubefields.NestedString(s, "repoURL")+kubefields.NestedString(s, "targetRevision")) && !mayBeOtherRepo {
			s["repoURL"] = source.Here
		}
		if hasFolder {
			g.dir = path.Clean(dir)
		}
	}
	isOneFolder := len(sources) == 1 && sources[0]["helm"] == nil && g.dir != ""
	g.isKustomization = isOneFolder && changeset.HasKustomization(f.side.Tree, g.dir)
	return g
}

// folderWith returns the folder that fits a path and goes best with the chosen fit, or "".
func (f fitter) folderWith(pattern string, chosen fit) string {
	if path.Clean(pattern) == chosen.pattern {
		return chosen.path
	}
	folders := f.matches(pattern, true)
	if len(folders) == 0 || chosen.path == "" {
		return ""
	}
	goesWithIt := func(folder fit) bool {
		return folder.word == chosen.word || strings.HasPrefix(chosen.path, folder.path+"/")
	}
	return folders[max(slices.IndexFunc(folders, goesWithIt), 0)].path
}

func (f fitter) valueFilesWith(s object, chosen fit) (entries []any) {
	for _, entry := range kubefields.NestedStrings(s, "helm", "valueFiles") {
		prefix, pattern := f.valueFile(s, entry)
		sameWord := appset.UnknownPart.ReplaceAllLiteralString(pattern, chosen.word)
		switch {
		case !isUnknown(entry):
			entries = append(entries, entry)
		case chosen.path == "":
		case pattern == chosen.pattern:
			entries = append(entries, prefix+chosen.path)
		case changeset.Has(f.side.Tree, sameWord):
			entries = append(entries, prefix+sameWord)
		}
	}
	return entries
}
