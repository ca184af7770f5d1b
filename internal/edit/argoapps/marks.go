package argoapps

import (
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
)

// This file tells from their paths which files are for one app. docs/reference/files.md has the rule.

// appName is the name of an Application, which gives paths their marks.
type appName struct {
	name string
	// teamWords holds the words of the name that the team uses for an environment, such as live.
	teamWords []string
}

// markedPath is a file or a folder that an app reads.
type markedPath struct {
	path  string
	marks []string
	// environments holds those of the marks that name an environment.
	environments []string
	// isCandidate is true if the path has a mark, and names each environment that the Application's name has.
	isCandidate bool
	// isByTool is true for an encrypted or a generated file, and isMissing for an optional one that does not exist.
	isByTool, isMissing bool
}

func (n appName) mark(name string) markedPath {
	marks := environment.Marks(n.name, name)
	isEnvironment := func(mark string) bool { return environment.Is(mark) || slices.Contains(n.teamWords, mark) }
	namesEnvironments := environment.NamesAll(name, n.name) && hasAll(marks, n.teamWords)
	return markedPath{path: name, marks: marks, environments: group.Where(marks, isEnvironment), isCandidate: len(marks) > 0 && namesEnvironments}
}

func hasAll(words, wanted []string) bool {
	return !slices.ContainsFunc(wanted, func(word string) bool { return !slices.Contains(words, word) })
}

// marksOf returns the marks that any of some paths has.
func marksOf(paths []markedPath) (marks []string) {
	for _, p := range paths {
		marks = append(marks, p.marks...)
	}
	return group.Once(marks)
}

func (p markedPath) namesEnvironment() bool { return len(p.environments) > 0 }

// isOwn is the test of every kind of path. It reports whether the path names the app's environment. An app without one needs a path
// with all the marks that its other paths have.
func (p markedPath) isOwn(ofOtherPaths []string) bool {
	return p.isCandidate && (p.namesEnvironment() || hasAll(p.marks, ofOtherPaths))
}

// ownValueFiles returns the own ones among the value files of a chart, which are in the order of the Application. A missing file
// takes the place of the existing ones only if it comes later and has a further mark, as values-prod.yaml has after values.yaml.
func ownValueFiles(files []markedPath) (paths []string) {
	own := narrowest(group.Where(files, func(file markedPath) bool { return !file.isMissing }))
	start := 0
	if len(own) > 0 {
		start = slices.IndexFunc(files, func(file markedPath) bool { return file.path == own[0].path })
	}
	for _, optional := range narrowest(files) {
		comesLater := slices.ContainsFunc(files[start:], func(file markedPath) bool { return file.path == optional.path })
		switch {
		case !optional.isMissing, !comesLater:
		case hasAll(marksOf(own), optional.marks):
			own = append(own, optional)
		default:
			own = []markedPath{optional}
		}
	}
	for _, file := range own {
		paths = append(paths, file.path)
	}
	return paths
}

// narrowest returns those of some value files that are for the fewest apps, or none if their paths do not tell.
func narrowest(files []markedPath) []markedPath {
	var chosen markedPath
	for _, file := range slices.Backward(files) {
		isNarrower := file.namesEnvironment() && hasAll(file.marks, chosen.marks) && len(file.marks) > len(chosen.marks)
		if file.isCandidate && (!chosen.isCandidate || isNarrower) {
			chosen = file
		}
	}
	if chosen.namesEnvironment() {
		return group.Where(files, func(file markedPath) bool {
			return path.Dir(file.path) == path.Dir(chosen.path) && slices.Equal(file.marks, chosen.marks)
		})
	}
	plain := group.Where(files, func(file markedPath) bool { return !file.isByTool })
	if last := len(plain) - 1; last >= 0 && plain[last].isOwn(marksOf(files)) {
		return plain[last:]
	}
	return nil
}

// ownsListed reports whether a folder that a kustomization lists is the app's own, and no base. The source is the app's path.
// The folder has to name the app's environment and no other. A word that follows the environment in the source narrows it:
// overlays/prod is a base of overlays/prod-eu, and envs/prod/base is one of envs/prod/eu.
func (n appName) ownsListed(folder, source string) bool {
	listed := n.mark(folder)
	ofApp := slices.Concat(n.mark(source).environments, n.mark(n.name).environments)
	namesSame := hasAll(listed.environments, ofApp) && hasAll(ofApp, listed.environments)
	if !namesSame || !listed.namesEnvironment() {
		return false
	}
	inSource, inFolder := environment.Words(source), environment.Words(folder)
	end := 1 + slices.IndexFunc(inSource, func(word string) bool { return slices.Contains(ofApp, word) })
	if end == 0 {
		return listed.isOwn(nil)
	}
	isBesideSource := slices.Equal(inFolder[:min(end, len(inFolder))], inSource[:end])
	narrows := func(word string) bool { return isBesideSource || slices.Contains(environment.Words(n.name), word) }
	return listed.isOwn(nil) && hasAll(inFolder, group.Where(inSource[end:], narrows))
}
