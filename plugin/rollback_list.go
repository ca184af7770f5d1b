package plugin

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/backup"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

// listedBackup is an entry of rollback --list. Error says why the file cannot be used.
type listedBackup struct {
	File    string    `json:"file"`
	Written time.Time `json:"written"`
	Apps    []string  `json:"apps"`
	Error   string    `json:"error,omitempty"`
}

// listBackups prints the backups in the user's state folder that have all named apps, the newest first.
func (o *rollbackOptions) listBackups() error {
	dir, err := backup.Folder(o.env.Lookup)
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
		names, err := b.read()
		if err != nil {
			b.Error = err.Error()
		}
		if !slices.ContainsFunc(o.apps, func(name string) bool { return !slices.Contains(names, name) }) {
			list = append(list, b)
		}
	}
	slices.SortStableFunc(list, func(a, b listedBackup) int { return b.Written.Compare(a.Written) })
	if o.format == printer.JSON || o.format == printer.YAML {
		return printer.Data(o.streams.Out, o.format, map[string]any{"apiVersion": "kubectl-apl/v1", "kind": "BackupList", "backups": list})
	}
	fmt.Fprintf(o.streams.Out, "%s in %s\n", finding.Count(len(list), "backup"), dir)
	for _, b := range list {
		content := finding.Count(len(b.Apps), "app")
		if b.Error != "" {
			content = "damaged"
		}
		fmt.Fprintf(o.streams.Out, "  %s   %-8s   %s\n", b.Written.Format("2006-01-02 15:04Z"), content, finding.OneLine(filepath.Base(b.File)))
	}
	if i := slices.IndexFunc(list, func(b listedBackup) bool { return b.Error == "" }); i >= 0 {
		fmt.Fprintf(o.streams.Out, "\nNext   kubectl apl rollback --dry-run -f %s\n", shellWord(list[i].File))
	}
	return nil
}

// read fills in Apps, and returns every name by which they can be asked for.
func (b *listedBackup) read() (names []string, err error) {
	data, err := os.ReadFile(b.File)
	if err != nil {
		return nil, err
	}
	entries, err := backup.Decode(b.File, bytes.NewReader(data))
	for _, e := range entries {
		if id, err := e.Application.ID(); err == nil {
			b.Apps, names = append(b.Apps, id.String()), append(names, id.String(), id.Name())
		}
	}
	return names, err
}
