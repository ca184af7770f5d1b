package appedit

import (
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

// The tests that go through package objects use the same repos as the others.

const (
	CustomFile  = customFile
	ManagedFile = managedFile
	Generated   = generated
)

var (
	CommitEdit     = commitEdit
	NewClone       = newClone
	NewFolder      = newFolder
	OpenArgoFolder = openArgoFolder
	PlatformFiles  = platformFiles
	Remarks        = remarks
	WebChart       = webChart
)

func (r testRepo) Git() gittest.Repo { return r.git }

// EditedTexts returns the new content of each edited file.
func (e *Edits) EditedTexts() map[string][]byte { return e.texts }

// EditedText returns the first edited file of the first app.
func (e *Edits) EditedText() string { return string(e.Apps[0].files.editable().after) }
