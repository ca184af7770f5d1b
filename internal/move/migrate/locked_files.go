package migrate

import (
	"context"
	"sync"
)

// lockRepo returns an input whose values repo can be read by several goroutines. A git repository serves one reader at a time.
func lockRepo(in Input) Input {
	files := &lockedFiles{files: in.Repo}
	in.Repo = files
	if inGit := in.InGit; inGit != nil {
		in.InGit = func(token string) bool {
			files.lock.Lock()
			defer files.lock.Unlock()
			return inGit(token)
		}
	}
	return in
}

// lockedFiles implements Files for concurrent use.
type lockedFiles struct {
	lock  sync.Mutex
	files Files
}

// ReadFile implements Files.
func (l *lockedFiles) ReadFile(path string) (data []byte, found bool, err error) {
	l.lock.Lock()
	defer l.lock.Unlock()
	return l.files.ReadFile(path)
}

// HeadFile implements Files.
func (l *lockedFiles) HeadFile(path string) (data []byte, found bool, err error) {
	l.lock.Lock()
	defer l.lock.Unlock()
	return l.files.HeadFile(path)
}

// List implements Files.
func (l *lockedFiles) List(dir string) ([]string, error) {
	l.lock.Lock()
	defer l.lock.Unlock()
	return l.files.List(dir)
}

// HeadFiles implements Files.
func (l *lockedFiles) HeadFiles(ctx context.Context, dir string) ([]string, error) {
	l.lock.Lock()
	defer l.lock.Unlock()
	return l.files.HeadFiles(ctx, dir)
}

// ChangedSince implements Files.
func (l *lockedFiles) ChangedSince(ctx context.Context, revision string, paths ...string) ([]string, error) {
	l.lock.Lock()
	defer l.lock.Unlock()
	return l.files.ChangedSince(ctx, revision, paths...)
}
