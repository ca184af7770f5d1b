package migrate

import (
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// prepareBackup records the data that a rollback of this Application needs.
func (d *decision) prepareBackup(managed, custom []byte) {
	source, id, root := d.source, d.id, d.options.RootApp
	restores := len(d.restored) > 0
	d.backup = sync.OnceValue(func() backup.Entry { // digests are costly, and a dry run needs none
		files := map[string]string{}
		for path, data := range map[string][]byte{layout.ManagedFile(id): managed, layout.CustomFile(id): custom} {
			files[path] = backup.Digest(path, data)
		}
		if restores { // Without a digest, a rollback does not assume that the backup has these overrides.
			delete(files, layout.CustomFile(id))
		}
		return backup.Entry{Application: source, Record: &backup.Record{
			UID: source.UID(), SourceOwners: source.SourceOwners(), TrackedBy: source.TrackedBy(), RootApp: root, Files: files,
		}}
	})
}

// Superseded returns a backup entry for each Application that the plan migrates. The entries contain live values, which
// may be secret.
func (p *Plan) Superseded() []backup.Entry {
	var entries []backup.Entry
	for i := range p.Apps {
		if p.Apps[i].Action == Migrate {
			entries = append(entries, p.Apps[i].backup())
		}
	}
	return entries
}

func (p *Plan) undoSteps() []finding.Advice {
	for i := range p.Apps {
		if p.Apps[i].Action == Migrate {
			return []finding.Advice{
				"before the push: drop the commit",
				"after it: " + finding.Command("kubectl apl rollback --push") + " (git revert alone does not restore the Applications)",
			}
		}
	}
	return []finding.Advice{}
}
