package settingschange

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/helmfileinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// migrationsFile lists how the operator rewrites the settings before it runs helmfile. Some steps are code of the
// operator that reads the cluster, so a preview applies none.
const migrationsFile = "values-changes.yaml"

// stepsInReason limits the migrations that a reason names, and the keys of each.
const stepsInReason = 6

// checkMigrations reports the operator's migrations that the work tree's settings have not had yet.
func (r *Result) checkMigrations(before, after *round) {
	upgrade := before.version != after.version
	if upgrade {
		r.Notes = append(r.Notes, "The hooks that apl-operator runs in the cluster before and after an upgrade are not previewed.")
	}
	pending, err := after.pendingMigrations()
	var text string
	switch {
	case err != nil:
		text = fmt.Sprintf("apl-operator's migrations of the settings are not applied, and %s of %s cannot be read", migrationsFile, after.version)
	case len(pending) > 0:
		text = fmt.Sprintf("the upgrade to %s also migrates the settings, and the preview does not show the effect. See %s in the %s of apl-core",
			after.version, phrase.List(pending, stepsInReason), migrationsFile)
	default:
		return
	}
	if upgrade || before.specVersion() != after.specVersion() {
		r.Migrates = true
		r.NotCompared = append(r.NotCompared, File{Path: layout.VersionsFile, Reason: text})
	} else {
		r.Notes = append(r.Notes, text+".")
	}
}

// specVersion returns the number of the last migration that the settings have had, or 0.
func (r *round) specVersion() int {
	number, _ := kubefields.NestedMap(r.settings, "versions")["specVersion"].(int)
	return number
}

// pendingMigrations describes each migration after the settings' specVersion. Without one, the operator runs none.
func (r *round) pendingMigrations() ([]string, error) {
	doc, err := helmfileinput.Read(r.core, migrationsFile)
	if r.specVersion() == 0 || errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	changes, _ := doc["changes"].([]any)
	var pending []string
	for _, item := range changes {
		change, _ := item.(map[string]any)
		if number, _ := change["version"].(int); number > r.specVersion() {
			pending = append(pending, fmt.Sprintf("migration %d (%s)", number, describeMigration(change)))
		}
	}
	return pending, nil
}

// describeMigration returns the kinds of step in a migration, each with the keys or functions that it names.
func describeMigration(change map[string]any) string {
	var kinds []string
	for _, kind := range slices.Sorted(maps.Keys(change)) {
		steps, _ := change[kind].([]any)
		var names []string
		for _, step := range steps {
			switch step := step.(type) {
			case string:
				names = append(names, step)
			case map[string]any:
				names = append(names, slices.Sorted(maps.Keys(step))...)
			}
		}
		if len(names) > 0 {
			kinds = append(kinds, kind+": "+phrase.List(names, stepsInReason))
		}
	}
	return strings.Join(kinds, "; ")
}
