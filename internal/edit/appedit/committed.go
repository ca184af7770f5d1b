package appedit

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// reader returns the function that reads the files of an app. For an edit that will be committed, the files to be written
// are read from HEAD, because a killed run can have left its changes in the work tree. Override later accepts uncommitted
// changes only if they are exactly this edit.
func (r Repo) reader(id app.ID) func(file string) ([]byte, error) {
	// HEAD's text of each such file that has uncommitted changes.
	committed := r.committedFiles(id)
	return func(file string) ([]byte, error) {
		text, isReplaced := committed[file]
		switch {
		case !isReplaced:
			return r.Tree.Read(file)
		case text == nil: // HEAD lacks the file.
			return nil, fs.ErrNotExist
		}
		return text, nil
	}
}

// committedFiles returns HEAD's text of the app's files that have uncommitted changes, by path. It looks only at the files
// that an edit writes. A nil text means that HEAD lacks the file. The whole result is nil if HEAD's files cannot be used.
func (r Repo) committedFiles(id app.ID) map[string][]byte {
	if r.Head == nil {
		return nil
	}
	files := map[string][]byte{}
	for _, file := range []string{layout.CustomFile(id), settings.OverridesFile(id), layout.ManagedFile(id)} {
		inWorkTree, errWorkTree := r.Tree.Read(file)
		inHead, isCommitted, errHead := r.Head.HeadFile(file)
		isUnreadable := errWorkTree != nil && !errors.Is(errWorkTree, fs.ErrNotExist)
		isMissing := errWorkTree != nil || !isCommitted
		isOptional := file == settings.OverridesFile(id)
		lacksRequiredFile := isMissing && !isOptional
		switch {
		case errHead != nil, isUnreadable, lacksRequiredFile:
			return nil
		case yamltext.SameText(inHead, inWorkTree):
			continue
		case file == layout.ManagedFile(id) && removeSameKeys(inHead, inWorkTree): // An edit changes only which keys this file leaves out.
			continue
		}
		if _, err := valuesinput.For(r.Helm).Parse(file, inHead); err != nil {
			return nil
		}
		files[file] = inHead
	}
	return files
}

// explainUncommitted returns the error of an edit. If the edit has missed an override in HEAD's text of a custom file that has
// changed since, it returns that cause instead.
func (r Repo) explainUncommitted(id app.ID, err error) error {
	if !errors.Is(err, valuesedit.ErrNotSet) {
		return err
	}
	file := layout.CustomFile(id)
	if _, isUncommitted := r.committedFiles(id)[file]; isUncommitted {
		return fmt.Errorf("%s has uncommitted changes, and nothing was written; commit them first, or use --write --no-commit", file)
	}
	return err
}

// removeSameKeys reports whether two managed files leave out the same keys.
func removeSameKeys(a, b []byte) bool {
	return slices.EqualFunc(valuefile.OmittedKeys(string(a)), valuefile.OmittedKeys(string(b)), slices.Equal)
}
