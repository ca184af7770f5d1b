package assume

import (
	"bytes"
	"maps"
	"path"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file records which files the apps of a map reach.

// record adds some loaded pairs as the readers of their files.
func (m *Map) record(pairs []*graph.Pair) {
	for _, p := range pairs {
		read := p.ReadPaths()
		maps.Copy(m.read, read)
		switch {
		case !p.IsCurrent():
		case p.IsSet():
			maps.Copy(m.opaque, read)
		case p.After.Broken != nil:
			m.addReader(Reader{Pair: p}, m.reachedOnceMended(p.After))
		default:
			m.recordApp(p)
		}
	}
}

func (m *Map) recordApp(p *graph.Pair) {
	n := p.After
	if !n.Guessed {
		m.madeFrom[n.File] = append(m.madeFrom[n.File], p)
	}
	m.elsewhere.Add(n.FoldersOnOtherBranches()...)
	hasOtherURL := n.OtherURL() != nil
	for _, in := range n.Inputs {
		files := reached(in.Source, in.Reads)
		if in.Tool == render.ToolKustomize && in.Err != nil && n.Side.Own(in.RepoURL, in.TargetRevision) { // Loading stops at an invalid kustomization.
			files = append(files, n.Side.Kustomizations().ReferredFrom(path.Clean(in.Path))...)
		}
		m.addReader(Reader{Pair: p, Input: in}, files)
		m.naming[path.Clean(in.Path)] = append(m.naming[path.Clean(in.Path)], p)
		for _, file := range in.ValueFiles {
			m.naming[file.Name] = append(m.naming[file.Name], p)
		}
		switch {
		case in.Tool == render.ToolPlugin:
			m.opaque.Add(in.Reads.Paths...)
		case in.Tool == render.ToolDirectory && n.Side.Own(in.RepoURL, in.TargetRevision):
			m.listed.Add(in.Folders...)
		}
		if hasOtherURL {
			m.recordElsewhere(p, in.Reads.Elsewhere)
		}
	}
}

// recordElsewhere records what an app reads under another URL that is most likely this repo's, such as that of a mirror.
func (m *Map) recordElsewhere(p *graph.Pair, places []source.Place) {
	for _, place := range places {
		m.elsewhere.Add(place.Path)
		files := m.Work.Kustomizations().ReferredFrom(place.Path)
		m.addReader(Reader{Pair: p}, append(files, path.Join(place.Path, render.DefaultsFile)))
	}
}

// recordUnpaired adds a guess as the reader of the files that none of its pairs has. The apps that it owns have no pairs if a
// known cluster has equal ones.
func (m *Map) recordUnpaired(g *guess) {
	files := slices.Clone(g.alsoReads)
	for _, n := range graph.WithOwned(g.after.Children...) {
		isPaired := slices.ContainsFunc(g.pairs, func(p *graph.Pair) bool { return p.After == n })
		if isPaired || g.set == nil {
			continue
		}
		m.madeFrom[n.File] = append(m.madeFrom[n.File], g.pair)
		files = append(files, reachedBy(n)...)
	}
	m.addReader(Reader{Pair: g.pair}, files)
}

func (m *Map) addReader(reader Reader, files []string) {
	for _, file := range files {
		isReader := func(other Reader) bool { return other == reader || (reader.Input == nil && other.Pair == reader.Pair) }
		if known := m.readers[file]; len(known) == 0 || !isReader(known[len(known)-1]) {
			m.readers[file] = append(known, reader)
		}
	}
}

// reachedBy returns what reached does for all sources of a node.
func reachedBy(n *graph.Node) (files []string) {
	for _, in := range n.Inputs {
		files = append(files, reached(in.Source, in.Reads)...)
	}
	return files
}

// reached returns the files from which a source takes objects or values, also those that do not exist yet.
func reached(s *render.Source, reads *source.Reader) (files []string) {
	if s.Tool == render.ToolDirectory && !s.HasJsonnet { // It opens each file of its folder, and passes over values.
		isPassedOver := changeset.Paths{}
		for _, file := range s.Manifests {
			isPassedOver[file.Name] = !changeset.IsManifest(file.Text)
		}
		return group.Where(reads.Paths, func(file string) bool { return !isPassedOver[file] })
	}
	for _, name := range slices.Concat(reads.Paths, reads.Missing) {
		// A chart's folder counts as read whole, but of the value files in it Helm takes only values.yaml by itself.
		files = append(files, name, path.Join(name, render.DefaultsFile))
	}
	return files
}

// reachedOnceMended returns the files that the sources of an invalid Application name.
func (m *Map) reachedOnceMended(n *graph.Node) (files []string) {
	app, err := argocd.New(n.Tree)
	if err != nil {
		return pathsIn(n.Side, n.File)
	}
	sources, _ := render.AllSources(app) // The Application is reported as invalid.
	for _, s := range group.Where(sources, argocd.Source.Renders) {
		reads := n.Side.ReaderOf(source.CacheOnly)
		loaded := m.Loader.Load(m.ctx, reads, app, "", s)
		files = append(files, reached(loaded, reads)...)
	}
	return files
}

// pathField matches the value of a field path, and listedFile an entry of valueFiles without its ref.
var (
	pathField  = regexp.MustCompile(`\bpath["']?: *["']?([\w./-]+)`)
	listedFile = regexp.MustCompile(`(?:\$[\w-]+)?([\w./-]+\.ya?ml)\b`)
)

// pathsIn returns the files that the Applications in a file probably name, if that cannot be parsed.
func pathsIn(side *graph.Side, file string) (files []string) {
	text, _ := side.Tree.ReadFile(file) // A generated manifest has no file.
	folders := []string{"."}
	for _, match := range pathField.FindAllSubmatch(text, maxBrokenPaths) {
		folders = append(folders, string(match[1]))
		files = append(files, filesOfSource(side, path.Clean(string(match[1])), bytes.Contains(text, []byte("recurse")))...)
	}
	for _, match := range listedFile.FindAllSubmatch(text, maxBrokenPaths) {
		for _, dir := range folders {
			files = append(files, argocd.ValueFilePath(dir, string(match[1])))
		}
	}
	return files
}

// filesOfSource returns what a source with a path reads by itself: the values.yaml of a chart, all that a kustomization refers to,
// or the manifests of a folder.
func filesOfSource(side *graph.Side, folder string, isRecursive bool) []string {
	folder = side.Tree.RealPath(folder)
	if changeset.Has(side.Tree, path.Join(folder, "Chart.yaml")) {
		return []string{path.Join(folder, render.DefaultsFile)}
	}
	if _, isKustomization := side.Kustomizations().ByFolder[folder]; isKustomization {
		return side.Kustomizations().ReferredFrom(folder)
	}
	return group.Where(side.Tree.Paths(), func(file string) bool {
		return path.Dir(file) == folder || (isRecursive && changeset.Paths{folder: true}.Covers(file))
	})
}

// maxBrokenPaths limits the folders and the value files that are taken from a file that cannot be parsed.
const maxBrokenPaths = 100
