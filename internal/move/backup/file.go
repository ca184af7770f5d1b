package backup

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

const (
	fileMode   = 0o600 // the file holds secrets
	folderMode = 0o700
)

// ErrInRepo reports that a backup path is inside the values repo. The function Outside returns errors that wrap it.
var ErrInRepo = errors.New("backups contain secrets and must be outside the values repo")

// Folder returns the default backup folder, inside the user's XDG state directory. It reads environment variables with
// the lookup function, and fails if they specify neither a state directory nor a home directory.
func Folder(lookup func(string) (string, bool)) (string, error) {
	if dir, _ := lookup("XDG_STATE_HOME"); filepath.IsAbs(dir) { // the XDG spec ignores relative paths
		return filepath.Join(dir, "kubectl-apl", "backups"), nil
	}
	if home, _ := lookup("HOME"); filepath.IsAbs(home) {
		return filepath.Join(home, ".local", "state", "kubectl-apl", "backups"), nil
	}
	if home, _ := lookup("USERPROFILE"); filepath.IsAbs(home) { // the home directory on Windows
		return filepath.Join(home, ".local", "state", "kubectl-apl", "backups"), nil
	}
	return "", errors.New("no backup folder; set XDG_STATE_HOME or HOME, or use --backup=FILE")
}

// Name returns a file name for a backup: the repo's folder name, the time, and a short hash that distinguishes backups
// made in the same second. The names for one repo sort by time.
func Name(repo string, written time.Time, data []byte) string {
	sum := sha256.Sum256(data)
	const short = 4
	return fmt.Sprintf("%s-%s-%s.yaml", filepath.Base(repo), written.UTC().Format("20060102T150405Z"), hex.EncodeToString(sum[:short]))
}

// Outside returns an error that wraps ErrInRepo if path is inside root after resolving symbolic links. The path does
// not have to exist.
func Outside(path, root string) error {
	real, err := resolve(path)
	if err != nil {
		return err
	}
	if root, err = resolve(root); err != nil {
		return err
	}
	if below, err := filepath.Rel(root, real); err == nil && filepath.IsLocal(below) {
		return fmt.Errorf("%w: %s is in %s", ErrInRepo, path, root)
	}
	return nil
}

// resolve makes path absolute and resolves the symbolic links in the part of it that exists.
func resolve(path string) (string, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return "", fmt.Errorf("find %s: %w", path, err)
	}
	for at, rest := path, ""; ; at, rest = filepath.Dir(at), filepath.Join(filepath.Base(at), rest) { // up to the root
		real, err := filepath.EvalSymlinks(at)
		switch {
		case err == nil:
			return filepath.Join(real, rest), nil
		case !errors.Is(err, fs.ErrNotExist), at == filepath.Dir(at):
			return "", fmt.Errorf("find %s: %w", path, err)
		}
		if _, err := os.Lstat(at); err == nil {
			return "", fmt.Errorf("find %s: %s is a broken symbolic link", path, at)
		}
	}
}

// WorkTree returns the root of the git work tree that contains path, or "" outside a work tree.
func WorkTree(path string) (string, error) {
	real, err := resolve(path)
	if err != nil {
		return "", err
	}
	for at := filepath.Dir(real); ; at = filepath.Dir(at) { // walk up to the file system's root
		if _, err := os.Lstat(filepath.Join(at, ".git")); err == nil {
			return at, nil
		}
		if at == filepath.Dir(at) {
			return "", nil
		}
	}
}

// Create writes a new file atomically and durably, with mode 0600, and creates its parent folders. If the file already
// exists, Create returns an error that wraps fs.ErrExist.
func Create(path string, data []byte) (err error) {
	dir := filepath.Dir(path)
	if err := os.MkdirAll(dir, folderMode); err != nil {
		return fmt.Errorf("write the backup: %w", err)
	}
	if _, err := os.Lstat(path); err == nil {
		return fmt.Errorf("write the backup: %s: %w", path, fs.ErrExist)
	}
	temp := filepath.Join(dir, "."+filepath.Base(path)+"."+strings.ToLower(rand.Text())+".tmp")
	defer func() {
		if e := os.Remove(temp); e != nil && !errors.Is(e, fs.ErrNotExist) {
			err = errors.Join(err, e)
		}
		if err != nil {
			err = fmt.Errorf("write the backup: %w", err)
		}
	}()
	if err := writeFile(temp, data); err != nil {
		return err
	}
	if err := linkExclusive(temp, path); err != nil {
		return err
	}
	if f, err := os.Open(dir); err == nil { // best effort: some file systems cannot sync a directory
		_ = f.Sync()
		_ = f.Close()
	}
	return nil
}

func writeFile(path string, data []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, fileMode)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}

// linkExclusive gives a temporary file its final path, and fails if that path exists. It uses a hard link, because a
// rename would overwrite. On file systems without links, it reserves the path with O_EXCL and then renames.
func linkExclusive(temp, path string) error {
	err := os.Link(temp, path)
	if err == nil || errors.Is(err, fs.ErrExist) {
		return err
	}
	taken, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, fileMode)
	if err != nil {
		return err
	}
	return errors.Join(taken.Close(), os.Rename(temp, path))
}
