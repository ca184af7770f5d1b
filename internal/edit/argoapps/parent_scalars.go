package argoapps

import (
	"bytes"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file finds the scalars of a parent chart's files from which a value of a child may come.

// maxRenders limits how often one search renders a parent chart. A large one takes far longer than the generators of a set.
const maxRenders = 8

// scalarCandidatesInParent is generatorCandidates for the child of a parent chart. The key of the value can be nil.
func (a *App) scalarCandidatesInParent(application *graph.Node, edited linesearch.Texts, key values.Path, before, after any) (candidates []generatorCandidate) {
	parent := a.parent()
	search := scalarSearch{
		key: key, before: fmt.Sprint(before), after: fmt.Sprint(after), application: application.Name,
		allFields: strings.Join(textsIn(application.Tree), "\n"), allOptions: strings.Join(a.optionsIn(application), "\n"),
	}
	if search.allOptions == "" {
		return nil
	}
	entries := a.entriesIn(parent.entries())
	named := a.dataFilesWithName()
	for _, file := range parent.files {
		text := edited[file]
		if text == nil {
			text, _ = parent.stack.Text(file) // A file that cannot be read has no candidates.
		}
		switch {
		case parent.stack.App.isApplicationFile(file):
			candidates = append(candidates, search.inApplication(file, text)...)
		case slices.Contains(parent.dataFiles, file):
			candidates = append(candidates, search.inDataFile(file, text, slices.Contains(named, file))...)
		case edited[file] != nil:
			candidates = append(candidates, search.inValueFile(file, text, linesearch.ScalarsIn(file, text), entries)...)
		default:
			scalars := parent.scalars.Get(file, func() []linesearch.Scalar { return linesearch.ScalarsIn(file, text) })
			candidates = append(candidates, search.inValueFile(file, text, scalars, entries)...)
		}
	}
	return likeliestFirst(candidates)[:min(len(candidates), maxRenders)]
}

// scalarSearch looks for the scalars that may turn one text of an Application into another.
type scalarSearch struct {
	key           values.Path
	before, after string
	// application is the name of the Application. allFields has its scalars, and allOptions those for Helm and Kustomize.
	application, allFields, allOptions string
}

func (s scalarSearch) inValueFile(file string, text []byte, scalars []linesearch.Scalar, entries []entry) (candidates []generatorCandidate) {
	for _, scalar := range scalars {
		for _, c := range s.candidatesFor(scalar, scalar.Value, file, text) {
			where := nearness(entries, scalar.At)
			if where == inEntryOfSibling && !c.isWhole {
				continue
			}
			c.change.Key = scalar.At
			c.rank += 2*where + s.likenessOfKey(scalar.At)
			candidates = append(candidates, c)
		}
	}
	return candidates
}

// inApplication returns the candidates in the Helm options of the parent's own Application.
func (s scalarSearch) inApplication(file string, text []byte) (candidates []generatorCandidate) {
	for _, scalar := range linesearch.ScalarsIn(file, text) {
		if slices.Contains(scalar.At, values.Step{Key: "helm"}) {
			candidates = append(candidates, s.candidatesFor(scalar, scalar.Value, file, text)...)
		}
	}
	return candidates
}

// inDataFile returns the candidates in a file that a template may read. A file without YAML keys is one scalar.
func (s scalarSearch) inDataFile(file string, text []byte, hasNameOfApp bool) (candidates []generatorCandidate) {
	const largest = 16 << 10 // A larger file is rather the value file of another environment.
	if len(text) > largest && !hasNameOfApp {
		return nil
	}
	if content, isText := contentOf(file, text).(string); isText {
		candidates = s.candidatesFor(wholeFile{file: file, content: content}, content, file, text)
	} else {
		for _, scalar := range linesearch.ScalarsIn(file, text) {
			candidates = append(candidates, s.candidatesFor(scalar, scalar.Value, file, text)...)
		}
	}
	if hasNameOfApp {
		for i := range candidates {
			candidates[i].rank += 2 * inEntry
		}
	}
	return candidates
}

// candidatesFor returns the candidates for one scalar. One that is the whole old value ranks before all others.
func (s scalarSearch) candidatesFor(target valueInFile, scalar any, file string, text []byte) (candidates []generatorCandidate) {
	const rankOfWhole = 4
	old := printed(scalar)
	holdsValues := strings.Contains(old, "\n") || strings.Contains(old, "=")
	if old == "" || (!holdsValues && !strings.Contains(s.allOptions, old)) {
		return nil
	}
	for _, value := range newValues(scalar, s.before, s.after) {
		c := generatorCandidate{target: target, change: Change{Value: value}, text: text, isWhole: old == s.before}
		c.likeness = likeness(strings.FieldsFunc(file, isPathSeparator), s.application, s.allFields)
		if c.isWhole {
			c.rank = rankOfWhole
		}
		candidates = append(candidates, c)
	}
	return candidates
}

// likenessOfKey returns 1 if a path ends as the searched key does, and otherwise 0.
func (s scalarSearch) likenessOfKey(at values.Path) int {
	if len(s.key) > 0 && at[len(at)-1] == s.key[len(s.key)-1] {
		return 1
	}
	return 0
}

// contentOf returns the values of a YAML or JSON file, and the text of any other without the space around it.
func contentOf(file string, text []byte) any {
	if slices.Contains([]string{"", ".yaml", ".yml", ".json"}, path.Ext(file)) {
		if fields, err := values.DecodeObject(file, text); err == nil && len(fields) > 0 {
			return fields
		}
	}
	return string(bytes.TrimSpace(text))
}

// wholeFile is a file that is one value, such as a tag.
type wholeFile struct{ file, content string }

// Place implements valueInFile.
func (f wholeFile) Place() linesearch.Place { return linesearch.Place{File: f.file, Value: f.content} }

// Write implements valueInFile.
func (f wholeFile) Write(text []byte, value any) ([]byte, error) {
	return bytes.Replace(text, []byte(f.content), fmt.Append(nil, value), 1), nil
}
