package render

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// isPattern reports whether an entry of helm.valueFiles is a glob pattern.
func isPattern(entry string) bool {
	return strings.ContainsAny(entry, "*?[") && !strings.Contains(entry, "://")
}

// expands reports whether Argo CD expands an entry of helm.valueFiles. To older versions a pattern is a missing file, so a
// repo that has one is not meant for them, unless the version is known.
func (s *loading) expands(entry string) bool {
	version := s.loader.ArgoCD
	return isPattern(entry) && (!version.IsKnown() || version.Has(argoversion.ValueFilePatterns))
}

// readMatches returns the files of a pattern, in the order of the library that Argo CD uses: by name, and those of a
// folder before those below it. The error wraps errMissing if there are none.
func (s *loading) readMatches(ctx context.Context, entry string) ([]File, error) {
	checkout, entry, err := s.checkoutOf(ctx, entry)
	if err != nil {
		return nil, err
	}
	if checkout.Files == nil {
		return nil, s.Err
	}
	pattern := argocd.ValueFilePath(checkout.Dir, entry)
	shown := phrase.Printable(pattern)
	if !fs.ValidPath(pattern) {
		return nil, fmt.Errorf("the pattern %s of helm.valueFiles leads out of its repo", shown)
	}
	if _, err := fs.ReadFile(checkout.Files, pattern); err == nil {
		return nil, Unsupported("the value file %s has glob characters in its name, so its use depends on the version of Argo CD", shown)
	}
	names, err := doublestar.Glob(&boundedListings{FS: checkout.Files}, pattern, doublestar.WithFailOnIOErrors())
	if err != nil {
		return nil, fmt.Errorf("cannot expand the pattern %s in helm.valueFiles: %w", shown, err)
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("a value file that matches %s %w", shown, errMissing)
	}
	var files []File
	for _, name := range names {
		file, err := readForHelm(checkout.Files, name)
		s.fail(err) // Argo CD fails at a link to nothing, even if missing files are ignored.
		files = append(files, file)
	}
	return files, nil
}

// withMatches appends the matches of a pattern. A file that an entry names, or an earlier pattern has, keeps its place.
func withMatches(files, matches, named []File) []File {
	for _, match := range matches {
		same := func(f File) bool { return f.Name == match.Name && bytes.Equal(f.Text, match.Text) }
		if !slices.ContainsFunc(named, same) && !slices.ContainsFunc(files, same) {
			files = append(files, match)
		}
	}
	return files
}

// maxListings limits the folders of one pattern. ** follows symbolic links, which can form loops.
const maxListings = 20_000

// boundedListings is a file system that lists at most maxListings folders.
type boundedListings struct {
	fs.FS
	listed int
}

func (b *boundedListings) Stat(name string) (fs.FileInfo, error) { return fs.Stat(b.FS, name) }

func (b *boundedListings) ReadDir(name string) ([]fs.DirEntry, error) {
	b.listed++
	if b.listed > maxListings {
		return nil, limit.Errorf("more than %d folders", maxListings)
	}
	return fs.ReadDir(b.FS, name)
}
