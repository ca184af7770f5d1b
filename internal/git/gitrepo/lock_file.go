//go:build !darwin && !dragonfly && !freebsd && !linux && !netbsd && !openbsd

package gitrepo

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
)

const staleLockAdvice = "wait for it, or remove %s if the process is gone"

// tryLock takes the lock, or returns the PID of its holder. Without flock, the file's existence is the lock. A stale
// file is never removed here: if two processes did so at once, one could remove the other's new lock.
func tryLock(path string) (held *heldLock, holder string, err error) {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if errors.Is(err, fs.ErrExist) {
		text, _ := os.ReadFile(path) // used only in the error message
		return nil, strings.TrimSpace(string(text)), nil
	}
	if err != nil {
		return nil, "", err
	}
	_, err = fmt.Fprintln(f, os.Getpid())
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, "", errors.Join(err, os.Remove(path))
	}
	return &heldLock{release: func() error { return os.Remove(path) }}, "", nil
}
