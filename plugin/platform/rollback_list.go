package platform

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// backupList lists the backups that `rollback` can restore.
type backupList struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Backups has one entry for each backup file, newest first.
	Backups []listedBackup `json:"backups"`
	// Kind is always `BackupList`.
	Kind string `json:"kind"`
}

// listedBackup is a file to which `migrate` has backed up the live Applications.
type listedBackup struct {
	// File is the path of the file.
	File string `json:"file"`
	// Written is the time at which the file was last modified.
	Written time.Time `json:"written"`
	// Apps lists the apps in the backup.
	Apps []string `json:"apps"`
	// Error says why the file cannot be used.
	Error string `json:"error,omitempty"`
}

// listBackups prints each backup that contains all named apps, newest first. It looks in the user's state folder.
func (o *rollbackOptions) listBackups(apps []string) error {
	dir, err := backup.Folder(o.Env.Lookup)
	if err != nil {
		return err
	}
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("list backups: %w", err)
	}
	list := []listedBackup{}
	for _, entry := range entries {
		info, err := entry.Info()
		if err != nil || filepath.Ext(entry.Name()) != ".yaml" {
			continue
		}
		b := listedBackup{File: filepath.Join(dir, entry.Name()), Written: info.ModTime().UTC(), Apps: []string{}}
		ids, err := b.read()
		if err != nil {
			b.Error = err.Error()
		}
		if !slices.ContainsFunc(apps, func(name string) bool { return len(inventory.AppsNamed(name, ids)) == 0 }) {
			list = append(list, b)
		}
	}
	slices.SortStableFunc(list, func(a, b listedBackup) int { return b.Written.Compare(a.Written) })
	table, did := report.Table("", "WRITTEN", "CONTENT", "FILE"), cli.Outcome{}
	for _, b := range list {
		content := "damaged"
		if b.Error == "" {
			content = finding.Count(len(b.Apps), "app")
			did.Next = cmp.Or(did.Next, finding.Command("kubectl apl rollback --dry-run -f", b.File))
		}
		table.Row(b.Written.Format("2006-01-02 15:04Z"), content, filepath.Base(b.File))
	}
	r := &report.Report{Verdict: finding.Count(len(list), "backup") + " in " + dir, Groups: report.NonEmpty(table)}
	return o.Finish(r, backupList{APIVersion: finding.APIVersion, Kind: "BackupList", Backups: list}, false, did)
}

// read fills in b.Apps, and returns the IDs of those apps.
func (b *listedBackup) read() (ids []app.ID, err error) {
	data, err := os.ReadFile(b.File)
	if err != nil {
		return nil, err
	}
	entries, err := backup.Decode(b.File, bytes.NewReader(data))
	for _, e := range entries {
		if id, err := e.Application.ID(); err == nil {
			b.Apps = append(b.Apps, id.String())
			ids = append(ids, id)
		}
	}
	return ids, err
}
