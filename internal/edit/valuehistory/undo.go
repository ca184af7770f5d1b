package valuehistory

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxNamed limits the keys that a note names.
const maxNamed = 3

// upgradeNote takes the place of a command for an upgrade. For example, v7 deletes the settings of Keycloak, so v6.6 then finds
// Keycloak disabled.
const upgradeNote = "Do not downgrade the platform: an upgrade migrates the settings, and the earlier version can then " +
	"delete apps with their data. Override the problematic value, or upgrade to a version with a fix."

// undo returns the command that undoes an entry of the history, and a note for the user. The command is "" if there is
// none. A values command is preferred to git revert, because it is previewed and leaves other apps and later changes alone.
func (h *History) undo(n *node, entry *Entry, changes []change, dir string) (command finding.Advice, note string) {
	target := h.id.String()
	revert := finding.Git(dir, "revert")
	flags, note, overwrites := h.undoFlags(changes)
	// Suggest no push if the user should check the result first, or if the commit itself is not pushed.
	staysLocal := overwrites || h.unpushed(n.ID)
	isOnlyValues := entry.Chart == nil && (entry.Event == "" || entry.Event == Removed || entry.Event == Returned)
	switch {
	case entry.Cause == Unknown:
		return "", "the earlier commits are needed: " + finding.Git(dir, "fetch", "--unshallow").String()
	case flags != "" && isOnlyValues && staysLocal:
		return finding.Command("kubectl apl values "+target+flags, "--write"), note
	case flags != "" && isOnlyValues:
		return finding.Command("kubectl apl values "+target+flags, "--push"), note
	case entry.Event == Added, entry.Event == Returned:
		return finding.Command("kubectl apl rollback", target, "--push"), "The rollback command undoes the app's migration: it moves the values from git back into the live Application."
	case entry.Cause == Rollback:
		return finding.Command("kubectl apl migrate", target, "--push"), ""
	case n.isUpgrade():
		return "", upgradeNote
	case entry.Cause == Platform:
		// apl-controller would make a reverted commit again. An earlier edit of the settings is only a possible cause.
		return "", "revert the platform's settings in the console"
	case n.mainline > 0: // The commit is a merge.
		return revert.With("-m", strconv.Itoa(n.mainline), fmt.Sprintf("%.10s", n.ID)), "This reverts the whole merge."
	}
	return revert.With(fmt.Sprintf("%.10s", n.ID)), "This reverts the whole commit."
}

// undoFlags returns the flags of a values command that undoes the given changes. Each flag starts with a space. The flags
// are "" if there is nothing to undo, or no safe way to write them. overwrites is true if they also undo a later change.
func (h *History) undoFlags(changes []change) (flags, note string, overwrites bool) {
	var list, overwritten []string
	var laterNote, pinNote, nullNote, repeatNote string
	newest := h.nodes[0].state.snapshot
	for _, edit := range inversesOn(newest, changes) {
		if edit.repeats {
			repeatNote = "Overrides that equal the managed value are not restored."
			continue
		}
		shown := h.masker.path(edit.path)
		keyHasSecret := !slices.Equal(shown, edit.path)
		if keyHasSecret || slices.ContainsFunc(edit.path, isUntypable) {
			return "", "", false
		}
		valueHasSecret := !values.Equal(h.masker.Tree(shown, edit.value), edit.value)
		if valueHasSecret {
			return "", "", false
		}
		list = append(list, " "+edit.flag())
		if edit.overwrites {
			overwritten = append(overwritten, shown.String())
		}
		if edit.pins {
			pinNote = "This overrides the platform until you unset it."
		}
		if edit.pins && edit.value == nil {
			nullNote = "A null removes the chart's default too. Without a default, the key can show up as null."
		}
	}
	overwrites = len(overwritten) > 0
	if overwrites {
		laterNote = "This also undoes later changes to the " + phrase.AllNamed("key", overwritten, maxNamed) + ". Review the result before you push."
	}
	return strings.Join(list, ""), phrase.Join(" ", laterNote, pinNote, nullNote, repeatNote), overwrites
}

// isUntypable reports whether a step cannot be written in a flag: its key is empty, or has "=" or an unprintable
// character.
func isUntypable(step values.Step) bool {
	return step.Key == "" || strings.Contains(step.Key, "=") || phrase.Printable(step.Key) != step.Key
}

func (e inverse) flag() string {
	if e.unset {
		return "--unset " + finding.ShellQuote(e.path.String())
	}
	if e.removes {
		return "--remove " + finding.ShellQuote(e.path.String())
	}
	return valuesedit.SetFlag(e.path.Name(), e.value)
}
