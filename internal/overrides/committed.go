package overrides

import (
	"errors"
	"io/fs"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/omitted"
	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// reader returns the function that reads the files of an app. An edit that is going to be committed starts from HEAD, since
// a killed run leaves its files in the work tree. Override then accepts a work tree that has this very edit, and no other.
func (r Repo) reader(id app.ID) func(file string) ([]byte, error) {
	committed := r.committedFiles(id)
	return func(file string) ([]byte, error) {
		text, isReplaced := committed[file]
		switch {
		case !isReplaced:
			return r.Tree.Read(file)
		case text == nil:
			return nil, fs.ErrNotExist
		}
		return text, nil
	}
}

// committedFiles returns HEAD's text of each file of an app that an edit can have changed in the work tree. The text is nil
// if HEAD lacks the file. It returns no file if a value file is missing on either side, or if HEAD's cannot be parsed.
func (r Repo) committedFiles(id app.ID) map[string][]byte {
	if r.Head == nil {
		return nil
	}
	files := map[string][]byte{}
	for _, file := range []string{layout.CustomFile(id), platform.OverridesFile(id), layout.ManagedFile(id)} {
		inWorkTree, errWorkTree := r.Tree.Read(file)
		inHead, isCommitted, errHead := r.Head.HeadFile(file)
		isUnreadable := errWorkTree != nil && !errors.Is(errWorkTree, fs.ErrNotExist)
		isMissing := errWorkTree != nil || !isCommitted
		isOptional := file == platform.OverridesFile(id)
		switch {
		case errHead != nil, isUnreadable, isMissing && !isOptional:
			return nil
		case charset.SameText(inHead, inWorkTree):
			continue
		case file == layout.ManagedFile(id) && removeSameKeys(inHead, inWorkTree): // No edit has changed the file.
			continue
		}
		if _, err := valuesinput.For(r.Helm).Skim(file, inHead); err != nil {
			return nil
		}
		files[file] = inHead
	}
	return files
}

// removeSameKeys reports whether two managed files leave out the same keys.
func removeSameKeys(a, b []byte) bool {
	return slices.EqualFunc(omitted.Keys(string(a)), omitted.Keys(string(b)), slices.Equal)
}
