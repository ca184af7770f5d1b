package source

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// Reader gives one app the repos of a side, and records what it reads of this repo. It implements render.Repos, and is
// not safe for concurrent use.
type Reader struct {
	// Paths holds the files and links that were read, and the folders that were read whole.
	Paths []string
	// Missing holds the files that were asked for, and that do not exist.
	Missing []string
	// Branches holds the branches of this repo that the change is for, whose files came from the side's tree.
	// OtherBranches holds the branches of this repo whose files came from git, and are equal on both sides.
	Branches, OtherBranches []string
	// Elsewhere holds what was read from repos that are not known to be this one.
	Elsewhere []Place

	side    *Side
	mode    Mode
	content strings.Builder
	// charts holds the charts of the side's tree that were read whole.
	charts []*chartRead
}

// chartRead is the folder of a chart, and those of its files that do not count as read.
type chartRead struct {
	dir        string
	passedOver map[string]bool
}

// Place is a file or folder of a repo.
type Place struct{ URL, Path string }

// Reader returns a reader that has read nothing yet.
func (s *Side) Reader() *Reader { return s.ReaderOf(MayFetch) }

// ReaderOf is like Reader, but takes a mode.
func (s *Side) ReaderOf(mode Mode) *Reader { return &Reader{side: s, mode: mode} }

// Content returns a fingerprint of the names and the content of all files that were read from the side. A missing file
// adds nothing to the fingerprint, so the fingerprint changes when that file is created.
func (r *Reader) Content() string {
	content := r.content.String()
	for _, c := range r.charts {
		content += r.side.Tree.chartKeyWithout(c.dir, c.passedOver)
	}
	return content
}

// Uses reports whether a file or folder of this repo has been read. In a chart's folder, the value files that the app does not list
// have not been read, unless a template may load them.
func (r *Reader) Uses(name string) bool {
	if slices.Contains(r.Paths, name) {
		return true
	}
	isInFolder := func(folder string) bool { return folder == "." || strings.HasPrefix(name, folder+"/") }
	if !slices.ContainsFunc(r.Paths, isInFolder) {
		return false
	}
	_, err := r.side.Tree.Lstat(name)
	passesOver := func(c *chartRead) bool { return c.passedOver[name] }
	return err == nil && !slices.ContainsFunc(r.charts, passesOver)
}

// Source returns the git repo or the chart archive that a source names, with the source's folder in it. A source can read
// files outside that folder, such as ../base.
func (r *Reader) Source(ctx context.Context, src chart.Source) (render.Checkout, error) {
	r.vouchFor(src.RepoURL)
	revision := src.Revision
	isGitSource := src.Chart == ""
	if isGitSource {
		revision = r.follow(src.RepoURL, src.Revision)
		r.noteElsewhere(src.RepoURL, path.Clean(src.Path))
	}
	folder, err := r.side.locate(ctx, r.mode, src)
	if err != nil {
		return render.Checkout{}, err
	}
	checkout := render.Checkout{Files: r.watch(folder.files, src.RepoURL), Dir: folder.dir, Revision: revision}
	checkout.IsSameCommit = func(other string) (bool, bool) { return r.side.isSameCommit(ctx, src.RepoURL, src.Revision, other) }
	checkout.Chart = func() render.Chart {
		var passOver func(map[string]bool)
		isInPreviewedTree := folder.files == r.side.Tree
		if isInPreviewedTree { // Record the chart's files as read, so that a change to them counts for the app.
			read := &chartRead{dir: folder.dir}
			r.charts = append(r.charts, read)
			r.Paths = append(r.Paths, folder.files.reached(folder.dir)...)
			r.content.WriteString(string(r.mode))
			passOver = func(files map[string]bool) { read.passedOver = files }
		}
		load := func() (*chart.Chart, string, error) { return r.side.repo.load(folder) }
		return render.Chart{
			Key: folder.key(), Digest: folder.digest, Files: folder.files, Folders: inputs(folder.files, folder.dir), Inexact: folder.inexact, Load: load,
			PassOver:   passOver,
			Dependency: func(src chart.Source) (render.Chart, error) { return r.side.repo.dependency(ctx, r.mode, src) },
		}
	}
	return checkout, nil
}

// Repo returns a git repo at a revision. If the repo is not available, Repo still succeeds, and each read of a file
// returns the error instead. This lets the reader record which path the app asked for.
func (r *Reader) Repo(ctx context.Context, url, revision string) (render.Checkout, error) {
	r.vouchFor(url)
	checkout := render.Checkout{Dir: ".", Revision: r.follow(url, revision)}
	tree, err := r.side.files(ctx, r.mode, url, revision)
	if err != nil {
		checkout.Files = missingRepo{r, url, err}
		return checkout, nil //nolint:nilerr // the files return it
	}
	checkout.Files = r.watch(tree, url)
	return checkout, nil
}

// vouchFor allows the user's credentials to be sent to the host of url, but only if r reads the base side. A URL that the
// base names, for example in a kustomization, is trusted. A URL that only the change names is not.
func (r *Reader) vouchFor(url string) {
	if r.side == r.side.repo.Base {
		r.side.repo.Trust(url)
	}
}

// follow returns the commit ID for a source's revision, and records the branch if the revision is a branch of this repo.
// If the commit is not known, follow returns a made-up ID that is derived from the revision.
func (r *Reader) follow(url, revision string) string {
	branch := r.side.repo.Branch(url, revision)
	switch {
	case r.side.Own(url, revision): // this repo, on the branch that the change is for
		r.Branches = append(r.Branches, branch)
		return r.side.revision
	case branch != "":
		r.OtherBranches = append(r.OtherBranches, branch)
		revision = branch
	case commitID.MatchString(revision):
		return revision
	case revision == "":
		revision = Head
	}
	digest := sha256.Sum256([]byte(argocd.ShortRevision(revision)))
	const idLength = len(nextCommit)
	return fmt.Sprintf("f%x", digest)[:idLength]
}

// noteElsewhere records in r.Elsewhere that a path was read from another repo. It does nothing if url is known to be this repo.
func (r *Reader) noteElsewhere(url, name string) {
	if url == Here || r.side.repo.own.is(url) {
		return
	}
	_, isChart := r.side.Tree.files[chartFile]
	// The path "." exists in every repo. It counts only if this repo is a chart, or resembles the other repo.
	if name != "." || isChart || r.side.Resembles(url) {
		r.Elsewhere = append(r.Elsewhere, Place{url, name})
	}
}

func (r *Reader) watch(tree *Tree, url string) fs.FS { return watched{tree, r, url} }

// watched is a Tree that records the files whose content is read.
type watched struct {
	*Tree
	reader *Reader
	url    string
}

// ReadFile returns a text that must not be modified. Hundreds of sources can keep the files of one base, so they share them.
func (w watched) ReadFile(name string) ([]byte, error) {
	w.record(name)
	text, err := w.content(name)
	return slices.Clip(text), err
}

func (w watched) Open(name string) (fs.File, error) {
	w.record(name)
	return w.Tree.Open(name)
}

// ReadDir lists a folder. If the folder is a submodule, ReadDir records it as read, because its commit identifies all its
// files.
func (w watched) ReadDir(name string) ([]fs.DirEntry, error) {
	entries, err := w.Tree.ReadDir(name)
	if errors.Is(err, errSubmodule) {
		w.record(name)
	}
	return entries, err
}

// record notes that a file was read: its path, the links on the way to it, and git's ID of its content.
func (w watched) record(name string) {
	r := w.reader
	isOtherTree := w.Tree != r.side.Tree // another repo, or another revision of this one
	if isOtherTree {
		r.noteElsewhere(w.url, name)
		return
	}
	real, e, err := w.follow(name, func(link string) { r.Paths = append(r.Paths, link) })
	if errors.Is(err, fs.ErrNotExist) {
		r.Missing = append(r.Missing, name)
		return
	}
	if e.kind == fs.ModeDir {
		return
	}
	if err == nil {
		r.Paths = append(r.Paths, real)
	}
	r.content.WriteString(name + "\x00" + e.id + "\x00")
}

// missingRepo is a repo that could not be opened.
type missingRepo struct {
	reader *Reader
	url    string
	err    error
}

// Open records the path that was asked for, and returns the reason why the repo is not available.
func (m missingRepo) Open(name string) (fs.File, error) {
	m.reader.noteElsewhere(m.url, name)
	if errors.Is(m.err, fs.ErrNotExist) { // Hide ErrNotExist, or the caller would think that only the file is missing.
		return nil, fmt.Errorf("%w: %s", ErrUnavailable, m.err.Error())
	}
	return nil, m.err
}

// reached returns the paths that the chart in dir depends on: its folder, the folders of its dependencies, and the
// symbolic links in these folders with their targets. The result is cached.
func (t *Tree) reached(dir string) []string {
	return t.chartPaths.Get(dir, func() []string {
		paths := slices.Clone(inputs(t, dir))
		add := func(name string) { paths = append(paths, name) }
		for _, folder := range inputs(t, dir) {
			_ = t.walk(folder, func(name, real string, _ entry, _ error) error { // Loading the chart reports an error.
				isBehindLink := real != name
				if isBehindLink {
					_, _, _ = t.follow(name, add) // called only to add each link on the way
					add(real)
				}
				return nil
			})
		}
		return paths
	})
}
