package gitrepo

import (
	"crypto/sha1"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/go-git/go-billy/v5/osfs"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/cache"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"
	"github.com/go-git/go-git/v5/storage/filesystem"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
)

// entry is the mode and object ID at a path in a commit or the index. The zero value means that the path is absent.
type entry struct {
	mode filemode.FileMode
	id   string
}

func parseEntry(mode, id string) entry {
	parsed, _ := filemode.New(mode) // git prints valid modes
	return entry{parsed, id}
}

func (e entry) kind() string {
	switch e.mode {
	case filemode.Empty:
		return ""
	case filemode.Dir:
		return "folder"
	case filemode.Symlink:
		return "symbolic link"
	case filemode.Submodule:
		return "submodule"
	}
	return "file"
}

// hasContent reports whether the entry's blob is exactly data.
func (e entry) hasContent(data []byte) bool {
	sum := sha1.New()
	if len(e.id) == 2*sha256.Size {
		sum = sha256.New()
	}
	sum.Write(fmt.Appendf(nil, "blob %d\x00", len(data)))
	sum.Write(data)
	return hex.EncodeToString(sum.Sum(nil)) == e.id
}

// listing maps paths to entries. It contains no folders.
type listing map[string]entry

// diff returns the changes from this listing to the other one. A zero entry means that the path is removed.
func (l listing) diff(other listing) listing {
	changed := listing{}
	for _, side := range []listing{l, other} {
		for path := range side {
			if l[path] != other[path] {
				changed[path] = other[path]
			}
		}
	}
	return changed
}

// with returns a copy of the listing with the result of a diff call applied.
func (l listing) with(changed listing) listing {
	all := maps.Clone(l)
	maps.Copy(all, changed)
	maps.DeleteFunc(all, func(_ string, e entry) bool { return e.id == "" })
	return all
}

func (l listing) paths() []string { return slices.Sorted(maps.Keys(l)) }

// objectStore lists a repository's object storage and its alternates. go-git itself misreads relative alternates.
type objectStore []*filesystem.Storage

func openObjects(gitDir string) (store objectStore) {
	for dirs := []string{gitDir}; len(store) < len(dirs); {
		dir := dirs[len(store)]
		store = append(store, filesystem.NewStorage(osfs.New(dir), cache.NewObjectLRUDefault()))
		data, _ := os.ReadFile(dir + "/objects/info/alternates") // optional: most repositories have none
		for line := range strings.Lines(string(data)) {
			other := resolve(dir+"/objects", strings.TrimSpace(line))
			if isDir(other) && !slices.Contains(dirs, filepath.Dir(other)) {
				dirs = append(dirs, filepath.Dir(other))
			}
		}
	}
	return store
}

func (s objectStore) decode(id string, into object.Object) (err error) {
	for _, storage := range s {
		var obj plumbing.EncodedObject
		if obj, err = storage.EncodedObject(into.Type(), plumbing.NewHash(id)); err == nil {
			return into.Decode(obj)
		}
	}
	return fmt.Errorf("read %s %s: %w; run git fsck and git fetch", into.Type(), id, err)
}

func (s objectStore) blob(id string) ([]byte, error) {
	return filelog.Blob(id, maxFile, s.decode)
}

// list returns the entries of a commit. It fails if the number of files and folders exceeds the limit.
func (s objectStore) list(id string, limit int) (listing, error) {
	var commit object.Commit
	if err := s.decode(id, &commit); err != nil {
		return nil, err
	}
	files := listing{}
	folders := []object.TreeEntry{{Hash: commit.TreeHash}}
	for i := 0; i < len(folders); i++ {
		var tree object.Tree
		if err := s.decode(folders[i].Hash.String(), &tree); err != nil {
			return nil, err
		}
		for _, e := range tree.Entries {
			switch path := folders[i].Name + e.Name; {
			case len(files)+len(folders) > limit:
				return nil, fmt.Errorf("more than %d files", limit)
			case files[path].id != "" || len(path) > maxPath:
				return nil, fmt.Errorf("read tree %s: invalid entry %q; run git fsck", tree.Hash, e.Name)
			case e.Mode == filemode.Dir:
				folders = append(folders, object.TreeEntry{Name: path + "/", Hash: e.Hash})
			default:
				files[path] = entry{e.Mode, e.Hash.String()}
			}
		}
	}
	return files, nil
}
