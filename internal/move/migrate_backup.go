package move

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
)

// Backup configures where Migrate saves the Applications that it replaces. If File and Folder are empty, none is saved.
type Backup struct {
	File    string // must not exist yet
	Folder  string // the folder for a new backup file; used if File is empty
	Version string // the version of this program, for the file's header
}

func (b Backup) none() bool { return b.File == "" && b.Folder == "" }

// check returns an error if the backup's location would let it be committed to the values repo.
func (b Backup) check(r *run) error {
	if b.none() {
		return nil
	}
	at := cmp.Or(b.File, filepath.Join(b.Folder, "any"))
	if err := backup.Outside(at, r.repo.Root()); err != nil {
		return fmt.Errorf("--backup: %w; choose another place with --backup=FILE", err)
	}
	tree, err := backup.WorkTree(at)
	if err != nil {
		return fmt.Errorf("--backup: %w", err)
	}
	if tree != "" {
		r.Warn("the backup is inside the git work tree %s; it holds live values, so never commit it", tree)
	}
	return nil
}

// checkUnused returns an error if File exists. A plan with nothing to save passes, so that a command can be repeated.
func (b Backup) checkUnused(plan *migrate.Plan) error {
	if b.File == "" || len(plan.Superseded()) == 0 {
		return nil
	}
	if _, err := os.Lstat(b.File); err == nil {
		return fmt.Errorf("--backup %s: %w; a backup is never overwritten, name another file", b.File, fs.ErrExist)
	}
	return nil
}

// write saves the Applications that the plan replaces, and sets plan.Backup.
func (b Backup) write(plan *migrate.Plan, r *run) error {
	entries := plan.Superseded()
	if b.none() || len(entries) == 0 {
		return nil
	}
	now := r.Now()
	data, err := backup.Encode(entries, now, b.Version)
	if err != nil {
		return fmt.Errorf("%w; --backup=none goes on without a backup", err)
	}
	generated := filepath.Join(b.Folder, backup.Name(r.repo.Root(), now, data))
	path, err := b.create(cmp.Or(b.File, generated), data)
	if err != nil {
		return fmt.Errorf("%w; choose another file with --backup=FILE", err)
	}
	plan.Backup = path
	return nil
}

// create writes the backup file. If a name generated for b.Folder was taken in the same second, it appends a number.
func (b Backup) create(path string, data []byte) (string, error) {
	const most = 100
	extension := filepath.Ext(path)
	stem := strings.TrimSuffix(path, extension)
	for n := 2; ; n++ {
		err := backup.Create(path, data)
		if b.File != "" || n > most || !errors.Is(err, fs.ErrExist) {
			return path, err
		}
		path = fmt.Sprintf("%s-%d%s", stem, n, extension)
	}
}

// removeBackup removes the backup if the plan was not written. The backup is then not needed, and can hold secrets.
func removeBackup(plan *migrate.Plan) error {
	if plan.Backup == "" {
		return nil
	}
	err := os.Remove(plan.Backup)
	plan.Backup = ""
	if err != nil {
		return fmt.Errorf("remove the backup: %w", err)
	}
	return nil
}
