package migrate

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const ruleRestored = "custom-restored"

// maxCommitsBack limits the search for the commit that gave an app its Application file back.
const maxCommitsBack = 20

// returnsToGit reports whether the app's value files have stayed in git without its Application file, as they do while
// an app is disabled. The custom argument is the custom file in the work tree, which must be committed.
func (d *decision) returnsToGit(ctx context.Context, custom []byte) (bool, error) {
	committed := map[string][]byte{}
	for _, path := range paths(d.id) {
		data, found, err := d.in.Repo.HeadFile(path)
		if err != nil {
			return false, fmt.Errorf("read %s in HEAD: %w", path, err)
		}
		if found {
			committed[path] = data
		}
	}
	_, hasManaged := committed[layout.ManagedFile(d.id)]
	if !hasManaged || !yamltext.SameText(committed[layout.CustomFile(d.id)], custom) {
		return false, nil
	}
	_, hasApplication := committed[layout.ApplicationFile(d.id)]
	return !hasApplication || d.hasJustReturned(ctx), nil
}

// hasJustReturned reports whether a recent commit wrote the Application file after the last change of the custom file.
// An earlier run has then restored the overrides, and Argo CD has yet to apply the file.
func (d *decision) hasJustReturned(ctx context.Context) bool {
	custom := layout.CustomFile(d.id)
	for back := 1; back <= maxCommitsBack; back++ {
		changed, err := d.in.Repo.ChangedSince(ctx, fmt.Sprint("HEAD~", back), custom, layout.ApplicationFile(d.id))
		if err != nil { // The history ends here.
			return false
		}
		if len(changed) > 0 {
			return !slices.Contains(changed, custom)
		}
	}
	return false
}

// restoreOverrides plans to apply the custom file that has stayed in git, and records how it changes the live values.
// It blocks the app if that would drop a live override, or if nothing may change.
func (d *decision) restoreOverrides(kept *values.Document, liveOverrides map[string]any) {
	path := layout.CustomFile(d.id)
	before := values.Merge(d.managed.Values, liveOverrides)
	after := values.Merge(d.managed.Values, kept.Values)
	if dropped := values.Differences(values.Merge(before, kept.Values), after, maxEffects); len(dropped) > 0 {
		d.add(finding.Finding{Rule: "custom-differs", Severity: finding.Error, File: path,
			Message: "the values.custom.yaml that stayed in git lacks live overrides: " + d.join(dropped),
			Next:    "add them to the file and commit it, to keep both"})
		return
	}
	changed := values.Differences(before, after, math.MaxInt)
	if len(changed) == 0 {
		return
	}
	if d.options.Exact {
		d.add(finding.Finding{Rule: "custom-differs", Severity: finding.Error, File: path,
			Message: "the values.custom.yaml that stayed in git changes what runs: " + d.join(changed),
			Next:    "leave out --exact to apply it again, or commit its removal to discard it"})
		return
	}
	masker := d.masker(before, after)
	for _, at := range changed {
		was, wasSet := values.Lookup(before, at)
		is, _ := values.Lookup(after, at)
		masked := d.detector.MaskPath(at)
		difference := ProofDifference{Change: string(manifest.Changed), Path: masked.String(), Before: phrase.Value(was), After: phrase.Value(is)}
		if masker().Covers(at, was, is) {
			difference.Before = urlmask.Mask
			difference.After = urlmask.Mask
		}
		if !wasSet {
			difference.Change = string(manifest.Added)
			difference.Before = ""
		}
		d.restored = append(d.restored, difference)
	}
	d.add(finding.Finding{Rule: ruleRestored, Severity: finding.Warning, File: path,
		Message: "overrides that stayed in git apply again, and change what runs: " + d.join(changed),
		Next:    "to go without them, commit the removal of the file before you migrate"})
}
