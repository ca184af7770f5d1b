package render

import (
	"bytes"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Likelihood is the chance that a source renders Applications or ApplicationSets, judged by the text of its files.
type Likelihood int

// The likelihoods, in ascending order.
const (
	Never    Likelihood = iota // so rendering it to find them can be skipped
	Possible                   // its files have the words, or some cannot be searched
	Likely                     // a file has the kind, or the chart is Argo's chart for Applications
)

// words records what a text, or several texts together, have of a declaration.
type words struct{ group, kind, declaration, unsearched bool }

var declaration = regexp.MustCompile(`kind["']?\s*:\s*["']?Application(Set)?\b`)

// HasKindField reports whether a text gives the kind of an Application or an ApplicationSet. It need not be valid YAML.
func HasKindField(text []byte) bool { return declaration.Match(text) }

// appsChart is Argo's chart for Applications.
const appsChart = "argocd-apps"

func wordsOf(text []byte) words {
	w := words{group: hasGroup(text), kind: bytes.Contains(text, []byte(argocd.Kind))}
	w.declaration = w.group && w.kind && declaration.Match(text)
	return w
}

// hasGroup reports whether a text has Argo's API group. The prefix of an annotation such as a sync wave does not count.
func hasGroup(text []byte) bool {
	for {
		before, after, found := bytes.Cut(text, []byte("argoproj.io"))
		if !found || !bytes.HasSuffix(before, []byte(".")) {
			return found
		}
		text = after
	}
}

func (w words) with(other words) words {
	return words{w.group || other.group, w.kind || other.kind, w.declaration || other.declaration, w.unsearched || other.unsearched}
}

func (w words) likelihood() Likelihood {
	switch {
	case w.declaration:
		return Likely
	case w.unsearched, w.group && w.kind:
		return Possible
	}
	return Never
}

var (
	// topKind matches the kind of a whole document. An indented one refers to another object.
	topKind      = regexp.MustCompile(`(?m)^(?:\x{feff}|- )?["']?` + declaration.String())
	libraryChart = regexp.MustCompile(`type:\s*["']?library`)
)

// DeclaresApps reports whether the chart in a folder is installable, and is known to be written for Applications.
func DeclaresApps(files fs.FS, dir string) (found bool) {
	metadata := File{Name: path.Join(dir, ChartFile)}
	metadata.Text, _ = fs.ReadFile(files, metadata.Name) // A file that cannot be read declares nothing.
	if libraryChart.Match(metadata.Text) {
		return false
	}
	found = dependencyWords(files, metadata).declaration
	_ = fs.WalkDir(files, dir, func(name string, _ fs.DirEntry, _ error) error { // It never fails.
		if !found && strings.Contains("/"+name, "/templates/") {
			text, _ := fs.ReadFile(files, name)
			found = hasGroup(text) && topKind.Match(text)
		}
		return nil
	})
	return found
}

// chartWords returns the words of a chart. It searches each chart once, however many apps use it.
func (l *Loader) chartWords(c Chart) words {
	return l.scanned.Get(c.Key, func() words { return scanChart(c, func([]byte) {}) })
}

// scanChart also passes the text of each file to a function.
func scanChart(c Chart, visit func(text []byte)) (w words) {
	for _, folder := range c.Folders {
		_ = fs.WalkDir(c.Files, folder, func(name string, entry fs.DirEntry, err error) error { // It never fails.
			if err == nil && (entry.IsDir() || path.Ext(name) == ".md") {
				return nil
			}
			text, err := fs.ReadFile(c.Files, name)
			visit(text)
			w = w.with(wordsOf(text))
			w.unsearched = w.unsearched || err != nil || path.Ext(name) == ".tgz"
			if name == path.Join(folder, ChartFile) || name == path.Join(folder, "requirements.yaml") {
				w = w.with(dependencyWords(c.Files, File{name, text}))
			}
			return nil
		})
	}
	return w
}

// dependencyWords accounts for the dependencies of a chart that are not among its files.
func dependencyWords(files fs.FS, metadata File) (w words) {
	if !bytes.Contains(metadata.Text, []byte("dependencies")) {
		return w
	}
	tree, _ := values.DecodeObject(metadata.Name, metadata.Text) // Helm reports an invalid file.
	for _, dependency := range kube.Nested[[]any](tree, "dependencies") {
		name := kube.NestedString(dependency, "name")
		_, err := fs.Stat(files, path.Join(path.Dir(metadata.Name), "charts", name))
		w = w.with(words{declaration: name == appsChart, unsearched: err != nil})
	}
	return w
}
