package secrets

import (
	"io/fs"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// maxHolders limits the apps that are rendered for one word. A word that more files have is a setting, like "debug".
const maxHolders = 10

// scan looks through the files of the apps that were not rendered, for the texts that the report would show.
type scan struct {
	shown *marker.Shown
	// matches holds the result for each text, and folders the files of each chart, which many apps can share.
	matches map[string]fileMatch
	folders map[sidePath][]fileMatch
	// holders holds the charts and files for which an app has been chosen, by word.
	holders map[string][]string
	// data holds the entries of the Secrets that are plain manifests.
	data []string
}

type sidePath struct {
	side *graph.Side
	path string
}

// fileMatch is what a file has of the shown texts.
type fileMatch struct {
	name     string
	hasToken bool
	words    []string
}

// findSuspects returns the entries of the plain Secrets of apps that were not rendered, and a probe for each of their
// charts whose inputs have a text that the report would show. Only those can make that text a secret.
func findSuspects(pairs []*graph.Pair, shown *marker.Shown) (data []string, probes []*probe) {
	if shown.Empty() {
		return nil, nil
	}
	s := &scan{shown: shown, matches: map[string]fileMatch{}, folders: map[sidePath][]fileMatch{}, holders: map[string][]string{}}
	for _, p := range pairs {
		all := newProbes(p.After, p.Before)
		unselected := !p.SameInput()
		if unselected {
			all = append(all, newProbes(p.Before, p.After)...)
		}
		for _, candidate := range all {
			getsValuesFromOwner := unselected && p.Owner != nil && shown.HasPart(candidate.in.Options)
			isChosen := s.chooses(candidate) || getsValuesFromOwner
			if isChosen && !candidate.in.LacksSecrets() && !s.readsWithoutBuild(candidate) {
				probes = append(probes, candidate)
			}
		}
	}
	return s.data, probes
}

// readsWithoutBuild adds the entries of a kustomization's Secrets, and reports true, if its files show all that a build would. A build
// that fails would also make the inputs of the app count as secrets, so it reports false if one of those has a token.
func (s *scan) readsWithoutBuild(p *probe) bool {
	files, hasAll := p.in.PlainSecrets()
	if !hasAll || len(inputsWithTokens(p.of)) > 0 {
		return false
	}
	for _, file := range files {
		s.match(file)
	}
	return true
}

// chooses reports whether a source must be rendered. It must for each token. For a word, one app is enough for all that
// read it from the same file with the same chart, or a default of a shared chart would have them all rendered.
func (s *scan) chooses(p *probe) (chosen bool) {
	in := p.in
	if len(in.Folders) > 0 && len(in.Manifests) > 0 && !in.HasJsonnet {
		for _, file := range in.Manifests {
			s.match(file)
		}
		return false
	}
	matches := []fileMatch{s.match(render.File{Name: p.of.ID(), Text: []byte(in.Options)})}
	for _, file := range in.ValueFiles {
		matches = append(matches, s.match(file))
	}
	for _, path := range otherPaths(in) {
		matches = append(matches, s.matchBelow(sidePath{p.of.Side, path})...)
	}
	for _, m := range matches {
		chosen = chosen || m.hasToken
		holder := in.RepoURL + " " + in.Chart + in.Path + " " + m.name
		for _, word := range m.words {
			key := word
			if p.of.Side == p.of.Side.Graph.Base {
				key = "base " + word
			}
			if len(s.holders[key]) < maxHolders && !slices.Contains(s.holders[key], holder) {
				s.holders[key] = append(s.holders[key], holder)
				chosen = true
			}
		}
	}
	return chosen
}

func (s *scan) match(file render.File) fileMatch {
	m, known := s.matches[string(file.Text)]
	if !known {
		text := string(file.Text)
		m.hasToken, m.words = s.shown.In(text)
		s.matches[text] = m
		s.data = append(s.data, secretsIn(file)...)
	}
	m.name = file.Name
	return m
}

func (s *scan) matchBelow(at sidePath) []fileMatch {
	matches, known := s.folders[at]
	if known {
		return matches
	}
	for _, file := range filesBelow(at.side, at.path) {
		if m := s.match(file); m.hasToken || len(m.words) > 0 {
			matches = append(matches, m)
		}
	}
	s.folders[at] = matches
	return matches
}

// otherPaths returns what a source has read of this repo apart from its value files, such as the folder of its chart.
func otherPaths(in *graph.Input) []string {
	return slices.DeleteFunc(slices.Clone(in.Reads.Paths), func(path string) bool {
		return slices.ContainsFunc(in.ValueFiles, func(file render.File) bool { return file.Name == path })
	})
}

// filesOf returns the files of this repo that a source has read, apart from its value files.
func filesOf(s *graph.Side, in *graph.Input) (files []render.File) {
	for _, path := range otherPaths(in) {
		files = append(files, filesBelow(s, path)...)
	}
	return files
}

// filesBelow returns a file, or the files below a folder. It leaves out unreadable ones, as no app shows them.
func filesBelow(s *graph.Side, path string) (files []render.File) {
	_ = fs.WalkDir(s.Tree, path, func(name string, _ fs.DirEntry, _ error) error { // It never fails.
		if text, err := s.Tree.ReadFile(name); err == nil {
			files = append(files, render.File{Name: name, Text: text})
		}
		return nil
	})
	return files
}
