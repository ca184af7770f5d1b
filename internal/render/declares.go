package render

import (
	"bytes"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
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
type words struct{ Group, Kind, Declaration, Unsearched bool }

var declaration = regexp.MustCompile(`kind["']?\s*:\s*["']?Application(Set)?\b`)

// HasKindField reports whether a text gives the kind of an Application or an ApplicationSet. It need not be valid YAML.
func HasKindField(text []byte) bool { return declaration.Match(text) }

// appsChart is Argo's chart for Applications.
const appsChart = "argocd-apps"

func wordsOf(text []byte) words {
	w := words{Group: hasGroup(text), Kind: bytes.Contains(text, []byte(argocd.Kind))}
	w.Declaration = w.Group && w.Kind && declaration.Match(text)
	return w
}

// hasGroup reports whether a text has Argo's API group. The prefix of an annotation such as a sync wave does not count, and
// neither does argoproj.io/Application, by which the settings of Argo CD name a kind.
func hasGroup(text []byte) bool {
	for {
		before, after, found := bytes.Cut(text, []byte("argoproj.io"))
		isOtherName := bytes.HasSuffix(before, []byte(".")) || bytes.HasPrefix(after, []byte("/App"))
		if !found || !isOtherName {
			return found
		}
		text = after
	}
}

// literalKind matches the kind of a whole document, and captures it unless a template computes it.
var literalKind = regexp.MustCompile(`^kind:(?: +["']?(\w+)["']?\s*$)?`)

// wordsOfChartFile is like wordsOf, but leaves out the lines that cannot become part of a declaration: comments, and the fixed
// text of other objects. So the CRDs and the roles in Argo CD's own chart do not count.
func wordsOfChartFile(name string, text []byte) words {
	if wordsOf(text) == (words{}) {
		return words{}
	}
	hasObjects := strings.Contains("/"+name, "/templates/") || strings.Contains("/"+name, "/crds/")
	var kept []byte
	for _, document := range yamltext.Split(string(text)) {
		isOther := hasObjects && isOtherObject(document)
		for line := range strings.Lines(document) {
			isComment := strings.HasPrefix(strings.TrimSpace(line), "#")
			isInert := (isOther || isComment) && !strings.Contains(line, "{{")
			if !isInert {
				kept = append(kept, line...)
			}
		}
	}
	return wordsOf(kept)
}

// defineAction matches the start of a named template, whose text can end up in any document.
var defineAction = regexp.MustCompile(`\{\{-?\s*define\b`)

// isOtherObject reports whether a document of a template has a fixed kind that is no Application, set or list.
func isOtherObject(document string) (hasKind bool) {
	for line := range strings.Lines(document) {
		if !strings.HasPrefix(line, "kind:") {
			continue
		}
		kind := literalKind.FindStringSubmatch(line)[1]
		if kind == "" || strings.HasPrefix(kind, argocd.Kind) || strings.HasSuffix(kind, "List") {
			return false
		}
		hasKind = true
	}
	return hasKind && !defineAction.MatchString(document)
}

func (w words) with(other words) words {
	return words{w.Group || other.Group, w.Kind || other.Kind, w.Declaration || other.Declaration, w.Unsearched || other.Unsearched}
}

func (w words) likelihood() Likelihood {
	switch {
	case w.Declaration:
		return Likely
	case w.Unsearched, w.Group && w.Kind:
		return Possible
	}
	return Never
}

var (
	// topKind matches the kind of a whole document. An indented one refers to another object.
	topKind      = regexp.MustCompile(`(?m)^(?:\x{feff}|- )?["']?` + declaration.String())
	libraryChart = regexp.MustCompile(`type:\s*["']?library`)
)

// IsLibrary reports whether the chart in a folder cannot be installed.
func IsLibrary(files fs.FS, dir string) bool {
	metadata, _ := fs.ReadFile(files, path.Join(dir, ChartFile)) // Loading the chart reports this error.
	return libraryChart.Match(metadata)
}

// DeclaresApps reports whether the chart in a folder is installable, and is known to be written for Applications.
func DeclaresApps(files fs.FS, dir string) (found bool) {
	metadata := File{Name: path.Join(dir, ChartFile)}
	metadata.Text, _ = fs.ReadFile(files, metadata.Name) // A file that cannot be read declares nothing.
	if IsLibrary(files, dir) {
		return false
	}
	found = slices.ContainsFunc(dependenciesIn(metadata), isAppsChart)
	_ = fs.WalkDir(files, dir, func(name string, _ fs.DirEntry, _ error) error { // It never fails.
		if !found && strings.Contains("/"+name, "/templates/") {
			text, _ := fs.ReadFile(files, name)
			found = hasGroup(text) && topKind.Match(text)
		}
		return nil
	})
	return found
}
