package render

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// This file finds the YAML files in a chart's folder that rendering the chart does not use, such as the values-prod.yaml of another
// environment. Helm reads such a file only if the Application lists it, or if a template loads it through .Files.

var (
	templateAction = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
	// pathLiteral matches a string of a template that can be a part of the path of a value file, or a pattern for one.
	pathLiteral = regexp.MustCompile("[\"`]([^\"`\\s]*(?:values|\\.ya?ml|\\*)[^\"`\\s]*)[\"`]")
	formatVerb  = regexp.MustCompile(`%[a-z]`)
	// pathValue matches a value that is the path of a value file, or a pattern, outside a comment.
	pathValue = regexp.MustCompile(`(?m)^[^#\n]*?([\w./*-]*(?:values|\*)[\w./*-]*\.ya?ml)`)
	usesFiles = regexp.MustCompile(`\.Files\b`)
)

// chartFiles says which YAML files of a chart its own templates and default values do not load.
type chartFiles struct {
	unused map[string]bool
	// loadsFiles is true if one of the chart's own templates uses .Files.
	loadsFiles bool
}

// unusedFiles returns the YAML files of a chart that a source uses only if it lists them. Many sources share the result, so the caller
// must not modify it. The result is nil if the source's own values can make the chart load one of the files.
func (s *loading) unusedFiles(c Chart) map[string]bool {
	found := s.loader.chartFiles.Get(c.Key, func() chartFiles { return findUnusedFiles(c) })
	if len(found.unused) == 0 {
		return nil
	}
	options := s.options.Helm
	texts := [][]byte{fmt.Appendf(nil, "%s\n%s\n%v", options.Values, options.ValuesObject, options.Parameters)}
	for _, file := range s.ValueFiles {
		texts = append(texts, file.Text)
	}
	for _, file := range s.parameterFiles {
		texts = append(texts, file.Text)
	}
	for _, text := range texts {
		if usesFiles.Match(text) || (found.loadsFiles && pathValue.Match(text)) {
			return nil
		}
	}
	return found.unused
}

// findUnusedFiles searches the templates and the default values of a chart. A template can compute any path, and the templates of a
// dependency are not searched. So if the chart uses .Files or has a dependency, a file counts as unused only if its path has the word
// values, and no string of the chart matches it.
func findUnusedFiles(c Chart) chartFiles {
	candidates, texts, hasDependencies := listChartFiles(c)
	found := chartFiles{unused: map[string]bool{}, loadsFiles: slices.ContainsFunc(texts, usesFiles.Match)}
	var patterns []string
	if found.loadsFiles {
		patterns = pathPatternsIn(texts)
	}
	for name, inChart := range candidates {
		matches := func(pattern string) bool { return matchesPartOf(pattern, inChart) }
		mayBeLoaded := !strings.Contains(inChart, "values") || slices.ContainsFunc(patterns, matches)
		canLoadFiles := found.loadsFiles || hasDependencies
		if !canLoadFiles || !mayBeLoaded {
			found.unused[name] = true
		}
	}
	return found
}

// listChartFiles returns the YAML files that Helm does not read by itself, each with its path from the chart's folder. It also returns
// the texts of the templates and default values. The folder of a file:// dependency counts as a chart of its own.
func listChartFiles(c Chart) (candidates map[string]string, texts [][]byte, hasDependencies bool) {
	candidates = map[string]string{}
	var sources []string
	for _, folder := range c.Folders {
		_ = fs.WalkDir(c.Files, folder, func(name string, entry fs.DirEntry, err error) error { // Loading the chart reports an error.
			if err != nil || entry.IsDir() {
				return nil //nolint:nilerr // See above.
			}
			inChart := strings.TrimPrefix(name, folder+"/")
			top, _, _ := strings.Cut(inChart, "/")
			isInOtherChart := slices.ContainsFunc(c.Folders, func(other string) bool { return len(other) > len(folder) && strings.HasPrefix(name, other+"/") })
			switch {
			case top == "templates", top == DefaultsFile:
				sources = append(sources, name)
				hasDependencies = hasDependencies || (entry.Type() == fs.ModeSymlink && path.Ext(name) == "") // The walk does not enter it.
			case top == "charts":
				hasDependencies = true
			case top == "crds", top == ChartFile, top == "requirements.yaml", isInOtherChart, !entry.Type().IsRegular():
			case path.Ext(name) == ".yaml", path.Ext(name) == ".yml":
				candidates[name] = inChart
			}
			return nil
		})
	}
	if len(candidates) == 0 {
		return nil, nil, false
	}
	for _, name := range sources {
		text, _ := fs.ReadFile(c.Files, name) // Loading the chart reports this error.
		texts = append(texts, text)
	}
	return candidates, texts, hasDependencies || dependenciesOf(c.Files, c.Folders[0], ChartFile, "requirements.yaml") != nil
}

// pathPatternsIn returns the strings of templates and values from which a chart can make a path, with * for each verb of printf.
func pathPatternsIn(texts [][]byte) (patterns []string) {
	for _, text := range texts {
		actions := bytes.Join(templateAction.FindAll(text, -1), []byte("\n"))
		for _, match := range slices.Concat(pathLiteral.FindAllSubmatch(actions, -1), pathValue.FindAllSubmatch(text, -1)) {
			patterns = append(patterns, formatVerb.ReplaceAllLiteralString(string(match[1]), "*"))
		}
	}
	slices.Sort(patterns)
	return slices.Compact(patterns)
}

// matchesPartOf reports whether a pattern matches a path or its last element, or the start of either, as values- does in
// print "values-" .Values.stage ".yaml".
func matchesPartOf(pattern, name string) bool {
	pattern = strings.TrimPrefix(pattern, "./") + "*"
	// Without separators, each wildcard can stand for several folders.
	flat := strings.NewReplacer("/", "\n")
	return doublestar.MatchUnvalidated(flat.Replace(pattern), flat.Replace(name)) || doublestar.MatchUnvalidated(pattern, path.Base(name))
}
