package argoapps

import (
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
)

// This file tells from their paths which value files are for one app. docs/reference/own-repository.md has the rule.

// markedPath is a value file, or the folder of a source.
type markedPath struct {
	path string
	// marks holds the words of the path that name an environment, or that the Application's name has. It is sorted.
	marks []string
	// isCandidate is true if the path has a mark, and names each environment that the Application's name has.
	isCandidate bool
	// isPlain is false for an encrypted or a generated file.
	isPlain bool
}

func newMarkedPath(application, name string, isPlain bool) markedPath {
	inName := environment.Words(application)
	marks := environment.In(name)
	for _, word := range environment.Words(strings.TrimSuffix(strings.TrimSuffix(name, ".yaml"), ".yml")) {
		if slices.Contains(inName, word) {
			marks = append(marks, word)
		}
	}
	slices.Sort(marks)
	isCandidate := len(marks) > 0 && environment.NamesAll(name, application)
	return markedPath{path: name, marks: slices.Compact(marks), isCandidate: isCandidate, isPlain: isPlain}
}

func (p markedPath) namesEnvironment() bool { return slices.ContainsFunc(p.marks, environment.Is) }

// hasMarksOf reports whether a path has each mark of some others.
func (p markedPath) hasMarksOf(others ...markedPath) bool {
	for _, other := range others {
		if slices.ContainsFunc(other.marks, func(mark string) bool { return !slices.Contains(p.marks, mark) }) {
			return false
		}
	}
	return true
}

// ownValueFiles returns the own ones among the value files of a chart, which are in the order of the Application.
func ownValueFiles(files []markedPath) (own []string) {
	var chosen markedPath
	for _, file := range slices.Backward(files) {
		isNarrower := file.namesEnvironment() && file.hasMarksOf(chosen) && len(file.marks) > len(chosen.marks)
		if file.isCandidate && (!chosen.isCandidate || isNarrower) {
			chosen = file
		}
	}
	if !chosen.namesEnvironment() {
		plain := group.Where(files, func(file markedPath) bool { return file.isPlain })
		if last := len(plain) - 1; last >= 0 && plain[last].isCandidate && plain[last].hasMarksOf(files...) {
			return []string{plain[last].path}
		}
		return nil
	}
	for _, file := range files {
		if path.Dir(file.path) == path.Dir(chosen.path) && slices.Equal(file.marks, chosen.marks) {
			own = append(own, file.path)
		}
	}
	return own
}

// isOwnSource reports whether the folder of one source among several is the app's own. The other paths are the folders and the
// value files of all its sources.
func isOwnSource(folder markedPath, all []markedPath) bool {
	return folder.isCandidate && (folder.namesEnvironment() || folder.hasMarksOf(all...))
}
