package render

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmsdk"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// summary is what the text of a chart shows of its objects, so that a question about another app need not render it. Those of
// packages are stored: raise summaryVersion when a field or its meaning changes.
type summary struct {
	Words words
	// Definitions holds the kinds whose CRDs the chart may have.
	Definitions dryrun.Kinds
	// Fetched holds the dependencies that Helm has to download for the chart.
	Fetched []chart.Source
}

func (s *summary) add(other summary) {
	s.Words = s.Words.with(other.Words)
	s.Definitions.Merge(other.Definitions)
}

// isProse reports whether a file of a chart is written for people, as its README is.
func isProse(name string) bool { return path.Ext(name) == ".md" }

// addFile adds any file but a package.
func (s *summary) addFile(name string, text []byte) {
	if isProse(name) {
		return
	}
	s.Words = s.Words.with(wordsOfChartFile(name, text))
	if hasDefinitionKind(text) {
		s.Definitions.Add(string(text))
	}
}

// summaryOf returns the summary of a chart and of its dependencies. It searches each chart once, however many apps use it.
func (l *Loader) summaryOf(c Chart) summary {
	return l.summaries.Get(c.Key, func() (all summary) {
		own := l.summaryOfFiles(c)
		all.add(own)
		if c.Dependency == nil {
			all.Words.Unsearched = all.Words.Unsearched || own.Fetched != nil
			return all
		}
		for _, source := range own.Fetched {
			dependency, err := c.Dependency(source)
			if err != nil { // Loading the chart reports it.
				all.Words.Unsearched = true
				continue
			}
			all.add(l.summaryOfFiles(dependency)) // Helm does not fetch the dependencies of a dependency.
		}
		return all
	})
}

func (l *Loader) summaryOfFiles(c Chart) summary {
	return l.stored(c.Digest, func() (s summary) {
		for _, folder := range c.Folders {
			_ = fs.WalkDir(c.Files, folder, func(name string, entry fs.DirEntry, err error) error { // It never fails.
				if err != nil || !entry.IsDir() {
					l.summarizeFile(&s, c.Files, name)
				}
				return nil
			})
		}
		declared := dependenciesOf(c.Files, c.Folders[0], ChartFile, "requirements.yaml")
		s.Words.Declaration = s.Words.Declaration || slices.ContainsFunc(declared, isAppsChart)
		s.Fetched = fetchedAmong(declared, c.Files, c.Folders[0])
		return s
	})
}

func (l *Loader) summarizeFile(s *summary, files fs.FS, name string) {
	if isProse(name) {
		return
	}
	switch text, err := peekFile(files, name); {
	case err != nil:
		s.Words.Unsearched = true
	case path.Ext(name) == ".tgz":
		s.add(l.stored(fmt.Sprintf("archive-%x", sha256.Sum256(text)), func() summary { return summaryOfArchive(text) }))
	default:
		s.addFile(name, text)
	}
}

// summaryOfArchive searches a package, but not the packages in it: each level could be a thousand times as large.
func summaryOfArchive(data []byte) (s summary) {
	files, err := helmsdk.FilesInPackage(data)
	s.Words.Unsearched = err != nil
	for _, file := range files {
		s.Words.Unsearched = s.Words.Unsearched || path.Ext(file.Name) == ".tgz"
		s.addFile(file.Name, file.Data)
	}
	return s
}

func isAppsChart(dependency chart.Source) bool { return dependency.Chart == appsChart }

// dependenciesIn returns the dependencies in a Chart.yaml, a requirements.yaml or the lock file of either.
func dependenciesIn(metadata File) (sources []chart.Source) {
	if !bytes.Contains(metadata.Text, []byte("dependencies")) {
		return nil
	}
	tree, _ := values.DecodeObject(metadata.Name, metadata.Text) // Helm reports an invalid file.
	for _, item := range kubefields.Nested[[]any](tree, "dependencies") {
		sources = append(sources, chart.Source{
			RepoURL: kubefields.NestedString(item, "repository"), Chart: kubefields.NestedString(item, "name"), Revision: kubefields.NestedString(item, "version"),
		})
	}
	return sources
}

// dependenciesOf returns the dependencies in the last of some files of a folder that has any, as Helm reads them.
func dependenciesOf(files fs.FS, dir string, names ...string) []chart.Source {
	for _, name := range slices.Backward(names) {
		text, _ := fs.ReadFile(files, path.Join(dir, name)) // A missing file has none.
		if sources := dependenciesIn(File{name, text}); sources != nil {
			return sources
		}
	}
	return nil
}

// fetchedAmong returns the dependencies that are downloaded for the chart in a folder: all remote ones if charts/ lacks any, at
// the versions of the lock file.
func fetchedAmong(declared []chart.Source, files fs.FS, dir string) []chart.Source {
	vendored, _ := fs.ReadDir(files, path.Join(dir, "charts")) // The folder need not exist.
	isMissing := func(d chart.Source) bool {
		return !slices.ContainsFunc(vendored, func(entry fs.DirEntry) bool { return holdsChart(entry.Name(), d.Chart) })
	}
	if !slices.ContainsFunc(declared, isMissing) {
		return nil
	}
	if locked := dependenciesOf(files, dir, "Chart.lock", "requirements.lock"); len(locked) == len(declared) {
		for i := range declared {
			declared[i].Revision = locked[i].Revision
		}
	}
	return slices.DeleteFunc(declared, func(d chart.Source) bool { return strings.HasPrefix(d.RepoURL, "file://") || d.RepoURL == "" })
}

// holdsChart reports whether an entry of charts/ is named as the folder or the package of a chart.
func holdsChart(entry, name string) bool {
	version, hasName := strings.CutPrefix(strings.TrimSuffix(entry, ".tgz"), name+"-")
	return entry == name || (hasName && fetch.IsExactVersion(version))
}
