package rollback

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
)

// inlineReason is the value of the allow-inline annotation. The rollback's last step removes that annotation.
const inlineReason = "kubectl apl rollback"

var errNotLive = errors.New("no such platform app in the cluster")

// withoutBackup reports whether the apps are rolled back to the spec.source that apl-operator keeps writing.
func (p *Plan) withoutBackup() bool { return len(p.in.Entries) == 0 && p.in.Live != nil }

// candidates returns the entries of the backup. Without a backup, it returns the live Applications that are migrated,
// are partly rolled back, or still have files in HEAD. If Options.Apps is set, any live Application qualifies.
func (p *Plan) candidates() ([]backup.Entry, error) {
	if !p.withoutBackup() {
		return p.in.Entries, nil
	}
	var entries []backup.Entry
	for _, live := range p.in.Live {
		id, err := live.ID()
		if err != nil || id.Name() != live.Name() { // the app's files would belong to another Application
			continue
		}
		_, moved := live.InNewForm()
		wanted := moved || len(p.options.Apps) > 0 || live.Annotation(argocd.AllowInlineAnnotation) == inlineReason
		for _, path := range (&App{id: id}).paths() {
			if !wanted && p.in.Repo != nil {
				if _, wanted, err = p.in.Repo.HeadFile(path); err != nil {
					return nil, fmt.Errorf("read %s in HEAD: %w", path, err)
				}
			}
		}
		if wanted {
			entries = append(entries, backup.Entry{Application: live})
		}
	}
	return entries, nil
}

// inlineEntry builds a backup entry from a live Application by removing spec.sources, the protection and the root app's
// label. It is called again before each step, to pick up changes by apl-operator.
func (p *Plan) inlineEntry(live *argocd.Application) (backup.Entry, error) {
	object := argocd.Copy(live.Object())
	delete(kubefields.NestedMap(object, "spec"), "sources")
	options := slices.DeleteFunc(live.SyncOptions(), func(option string) bool { return option == "Prune=false" || option == "Delete=false" })
	if annotations := annotationsOf(object); len(options) > 0 {
		annotations[argocd.SyncOptionsAnnotation] = strings.Join(options, ",")
	} else {
		delete(annotations, argocd.SyncOptionsAnnotation)
	}
	if argocd.LabelNames(live.Label(p.label), p.RootApp) {
		delete(kubefields.NestedMap(object, "metadata", "labels"), p.label)
	}
	inline, err := argocd.New(object)
	return backup.Entry{Application: inline, Record: &backup.Record{}}, err
}
