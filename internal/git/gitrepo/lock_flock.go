//go:build darwin || dragonfly || freebsd || linux || netbsd || openbsd

package gitrepo

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"syscall"
)

const staleLockAdvice = "wait for it or stop it (see %s)"

// tryLock takes the lock, or returns the PID of its holder. The file is never removed, because two processes could then
// lock different files of the same name. If this process dies, the kernel releases the lock once the git processes that
// inherited the file have exited too.
func tryLock(path string) (held *heldLock, holder string, err error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o666) // reduced by the umask, as in git
	mine := err == nil
	if errors.Is(err, fs.ErrPermission) {
		// In a shared repository, another user may own the file. flock also works on a read-only file.
		if other, failed := os.Open(path); failed == nil {
			f, err = other, nil
		}
	}
	if err != nil {
		return nil, "", err
	}
	if err = flock(f, syscall.LOCK_EX|syscall.LOCK_NB); errors.Is(err, syscall.EWOULDBLOCK) {
		text := make([]byte, 20)
		n, _ := f.ReadAt(text, 0) // used only in the error message
		return nil, strings.TrimSpace(string(text[:n])), f.Close()
	}
	if err != nil {
		return nil, "", errors.Join(err, f.Close())
	}
	if mine {
		if err = f.Truncate(0); err == nil {
			_, err = fmt.Fprintln(f, os.Getpid())
		}
		if err != nil {
			return nil, "", errors.Join(err, f.Close())
		}
	}
	return &heldLock{file: f, release: func() error {
		// Unlock explicitly, because a background process started by a hook may still have the file open.
		return errors.Join(flock(f, syscall.LOCK_UN), f.Close())
	}}, "", nil
}

func flock(f *os.File, how int) error {
	for {
		if err := syscall.Flock(int(f.Fd()), how); !errors.Is(err, syscall.EINTR) { // retry if a signal interrupted
			return err
		}
	}
}
