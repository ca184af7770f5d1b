package commit

import (
	"context"
	"time"
)

// Commit describes a commit. The zero value means "no commit".
type Commit struct {
	ID, Subject, Author string
	Time                time.Time
}

// History reads earlier commits of the current branch.
type History interface {
	// LastChange returns the newest commit that changes a file at or below paths, or the zero Commit if it finds none.
	LastChange(ctx context.Context, paths ...string) (Commit, error)
	// LastChangeExcept is like LastChange, but passes over the commits with the given subject, which must not be empty.
	LastChangeExcept(ctx context.Context, subject string, paths ...string) (Commit, error)
	// FileAt returns a file of the commit with the given full ID.
	FileAt(ctx context.Context, commit, path string) (data []byte, found bool, err error)
}
