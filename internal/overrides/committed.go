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
func (r ValuesRequest) reader(id app.ID) func(file string) ([]byte, error) {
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

// committedFiles returns HEAD's text of each file of an app that an edit can have changed in the work tree, or nil for one
// that HEAD lacks. It returns none if HEAD or the work tree lacks a value file, or HEAD has an unreadable one.
func (r ValuesRequest) committedFiles(id app.ID) map[string][]byte {
	if r.Head == nil {
		return nil
	}
	files := map[string][]byte{}
	for file := range (AppFiles{App: id}).byPath() {
		now, errNow := r.Tree.Read(file)
		text, isCommitted, err := r.Head.HeadFile(file)
		isUnreadable := errNow != nil && !errors.Is(errNow, fs.ErrNotExist)
		isMissing := errNow != nil || !isCommitted
		isOptional := file == platform.OverridesFile(id)
		switch {
		case err != nil, isUnreadable, isMissing && !isOptional:
			return nil
		case charset.SameText(text, now):
			continue
		case file == layout.ManagedFile(id) && removeSameKeys(text, now): // No edit has changed the file.
			continue
		}
		if _, err := valuesinput.For(r.Helm).Skim(file, text); err != nil {
			return nil
		}
		files[file] = text
	}
	return files
}

// removeSameKeys reports whether two managed files leave out the same keys.
func removeSameKeys(a, b []byte) bool {
	return slices.EqualFunc(omitted.Keys(string(a)), omitted.Keys(string(b)), slices.Equal)
}
