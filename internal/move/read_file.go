package move

import (
	"io/fs"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
)

// readFile has the signature of gitrepo.Repo.HeadFile.
type readFile func(path string) (data []byte, found bool, err error)

// after returns a reader of the files as some changes leave them.
func (read readFile) after(changes []gitrepo.Change) readFile {
	return func(path string) ([]byte, bool, error) {
		if i := slices.IndexFunc(changes, func(c gitrepo.Change) bool { return c.Path == path }); i >= 0 {
			return changes[i].Data, !changes[i].Delete, nil
		}
		return read(path)
	}
}

// existing reads a file whose absence is an error.
func (read readFile) existing(path string) ([]byte, error) {
	data, found, err := read(path)
	if err == nil && !found {
		return nil, fs.ErrNotExist
	}
	return data, err
}
