package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"
)

// ErrNoCommit means that the requested commit is not in the clone.
var ErrNoCommit = errors.New("commit not found in this clone")

// snapshot caches the listing of a commit, because a plan reads thousands of files one by one.
type snapshot struct {
	files       listing
	conversions map[string]conversion // read on first use
}

// tree returns the files of a commit, or an empty listing for "". The result is cached and must not be modified.
func (r *Repo) tree(ctx context.Context, commit string) (files listing, err error) {
	const maxCached, maxEntries = 32, 10_000_000
	files = listing{}
	switch cached := r.commits[commit]; {
	case cached != nil:
		return cached.files, nil
	case commit == "":
	case r.git.Found():
		var records []string
		records, err = r.git.Records(ctx, nil, "ls-tree", "-r", "-z", commit)
		for _, record := range records {
			if fields, path := splitRecord(record); len(fields) == 3 {
				files[path] = parseEntry(fields[0], fields[2])
			}
		}
	default:
		files, err = r.objects.list(commit, maxEntries)
	}
	if err != nil {
		return nil, fmt.Errorf("list the files of %.10s: %w", commit, err)
	}
	if len(r.commits) == maxCached {
		clear(r.commits)
	}
	r.commits[commit] = &snapshot{files: files}
	return files, nil
}

func splitRecord(record string) (fields []string, path string) {
	before, path, _ := strings.Cut(record, "\t")
	return strings.Fields(before), path
}

func (r *Repo) hasCommit(ctx context.Context, id string) bool {
	return r.commits[id] != nil || r.objects.decode(id, &object.Commit{}) == nil ||
		r.git.Run(ctx, "cat-file", "-e", id+"^{commit}") == nil
}

// HeadFile returns the content of a file in HEAD, after applying its smudge filter, if any. It follows symbolic links
// within the commit, as Argo CD does for value files.
func (r *Repo) HeadFile(path string) (data []byte, found bool, err error) {
	head, err := r.Head()
	if err = cmp.Or(checkPath(path), err); err != nil || head.Commit == "" {
		return nil, false, err
	}
	return r.FileAt(context.Background(), head.Commit, path)
}

// FileAt is like HeadFile, but reads the commit with the given full ID. It returns ErrNoCommit if the clone lacks it.
func (r *Repo) FileAt(ctx context.Context, commit, path string) (data []byte, found bool, err error) {
	if err := checkPath(path); err != nil {
		return nil, false, err
	}
	if !objectID.MatchString(commit) || !r.hasCommit(ctx, commit) {
		return nil, false, fmt.Errorf("%w %.40q", ErrNoCommit, commit)
	}
	files, err := r.tree(ctx, commit)
	if err == nil {
		path, err = r.followLinks(ctx, files, path)
	}
	if err != nil || files[path].kind() != "file" {
		return nil, false, err
	}
	s := r.commits[commit]
	if s.conversions == nil && r.git.Found() {
		if s.conversions, err = r.conversions(ctx, files.paths(), nil); err != nil {
			return nil, false, err
		}
	}
	data, err = r.readBlob(ctx, path, files[path].id, s.conversions[path].filtered)
	return data, err == nil, err
}

// followLinks resolves symbolic links in name. It returns "" if a link is absolute or the links nest too deeply.
func (r *Repo) followLinks(ctx context.Context, files listing, name string) (string, error) {
	const maxLinks = 10 // Argo CD's limit
	for range maxLinks + 1 {
		link := name
		for link != "." && files[link].kind() == "" {
			link = parent(link)
		}
		if files[link].mode != filemode.Symlink {
			return name, nil
		}
		target, err := r.readBlob(ctx, link, files[link].id, false)
		if err != nil || path.IsAbs(string(target)) {
			return "", err
		}
		name = path.Join(parent(link), string(target), name[len(link):])
	}
	return "", nil
}

// readBlob returns a blob's content. It runs git only to apply a filter, or if go-git cannot read the object.
func (r *Repo) readBlob(ctx context.Context, path, id string, filtered bool) ([]byte, error) {
	args := []string{"cat-file", "blob", id}
	if filtered {
		args = []string{"cat-file", "--filters", "--path=" + path, id}
	} else {
		data, err := r.objects.blob(id)
		if r.leftOutAbove > 0 && errors.Is(err, plumbing.ErrObjectNotFound) {
			return nil, r.leftOut(path)
		}
		if err == nil || !r.git.Found() {
			return data, err
		}
	}
	text, err := r.git.Output(ctx, args...)
	return []byte(text), err
}

// HeadFiles returns the sorted regular files of HEAD below dir. Use "." for the root.
func (r *Repo) HeadFiles(ctx context.Context, dir string) ([]string, error) {
	head, err := r.Head()
	if err != nil {
		return nil, err
	}
	files, err := r.filesBelow(ctx, head.Commit, dir)
	return files.paths(), err
}

// filesBelow returns the regular files of a commit below a folder, without their modes.
func (r *Repo) filesBelow(ctx context.Context, commit, dir string) (listing, error) {
	all, err := r.tree(ctx, commit)
	files := listing{}
	for path, e := range all {
		if e.kind() == "file" && (dir == "." || strings.HasPrefix(path, dir+"/")) {
			files[path] = entry{id: e.id}
		}
	}
	if dir == "." {
		return files, err
	}
	return files, cmp.Or(checkPath(dir), err)
}
