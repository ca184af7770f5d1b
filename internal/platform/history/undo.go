package history

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// inverse is the edit of the custom file that gives a key its earlier value.
type inverse struct {
	path  values.Path // It has no index, because a list is set whole.
	value any
	unset bool
	// pins is true if the edit overrides a change of the managed values.
	pins bool
	// repeats is true if the key has that value already, so that values --set would not write the override.
	repeats bool
}

func invert(path values.Path, before, after snapshot) inverse {
	if i := slices.IndexFunc(path, func(s values.Step) bool { return s.IsIndex }); i >= 0 {
		path = path[:i]
	}
	if override, found := values.Lookup(before.custom, path); found {
		now, isSet := values.Lookup(after.merged, path)
		return inverse{path: path, value: override, repeats: isSet && values.Equal(now, override)}
	}
	for depth := 1; depth < len(path); depth++ { // --unset would remove an empty map above the key, such as emptyDir.
		if above, _ := values.Lookup(before.custom, path[:depth]); values.Equal(above, map[string]any{}) {
			if _, isCustom := values.Lookup(after.custom, path); isCustom {
				return inverse{path: path[:depth], value: above}
			}
		}
	}
	old, hadManaged := values.Lookup(before.managed, path)
	now, hasManaged := values.Lookup(after.managed, path)
	if hadManaged == hasManaged && values.Equal(old, now) {
		return inverse{path: path, unset: true}
	}
	return inverse{path: path, value: old, pins: true}
}

// undo returns the command that undoes an entry with the given changes, and a note. Values are undone by an edit, which
// is previewed and leaves other apps and later changes alone. A commit of the platform is never reverted, because
// apl-controller would make it again.
func (h *History) undo(n *node, entry *Entry, changes []change, dir string) (command, note string) {
	git := "git"
	target := h.id.String()
	if dir != "" {
		git += " -C " + phrase.ShellQuote(dir)
		target += " --repo=" + phrase.ShellQuote(dir)
	}
	flags, note := h.undoFlags(changes)
	isOnlyValues := entry.Chart == nil && (entry.Event == "" || entry.Event == Removed || entry.Event == Returned)
	switch {
	case entry.Cause == Unknown:
		return "", "the earlier commits are needed: " + git + " fetch --unshallow"
	case flags != "" && isOnlyValues && h.unpushed(n.id):
		return "kubectl apl values " + target + flags + " --write", note
	case flags != "" && isOnlyValues:
		return "kubectl apl values " + target + flags + " --push", note
	case entry.Event == Added, entry.Event == Returned:
		return "kubectl apl rollback " + target + " --push", "This takes the whole app back to inline values."
	case entry.Cause == Rollback:
		return "kubectl apl migrate " + target + " --push", ""
	case entry.Cause == Platform && len(n.follows) == 1 && !n.follows[0].Earlier:
		const note = "This reverts the settings for all apps. Preview it with diff --base before you push."
		return fmt.Sprintf("%s revert -m 1 %.10s", git, n.follows[0].Commit), note
	case entry.Cause == Platform:
		return "", "change the platform's settings or version back, in the console"
	case n.mainline > 0:
		return fmt.Sprintf("%s revert -m %d %.10s", git, n.mainline, n.id), "This reverts the whole merge."
	}
	return fmt.Sprintf("%s revert %.10s", git, n.id), "This reverts the whole commit."
}

// undoFlags returns the flags of the values command that undo changes, each after a space. It returns "" if a flag would
// show a secret or cannot name its key, or if no flag would change anything.
func (h *History) undoFlags(changes []change) (flags, note string) {
	var list []string
	var pinNote, nullNote, repeatNote string
	for i, c := range changes {
		edit := c.inverse
		if i > 0 && slices.Equal(edit.path, changes[i-1].inverse.path) {
			continue
		}
		if edit.repeats {
			repeatNote = "It restores no override that only repeats the managed value."
			continue
		}
		shown := h.masker.path(edit.path)
		if !slices.Equal(shown, edit.path) || slices.ContainsFunc(edit.path, isUntypable) || !values.Equal(h.masker.Tree(shown, edit.value), edit.value) {
			return "", ""
		}
		list = append(list, " "+edit.flag())
		if edit.pins {
			pinNote = "This overrides the platform until you unset it."
		}
		if edit.pins && edit.value == nil {
			nullNote = "A null removes the chart's default too. Without a default, the key can show up as null."
		}
	}
	return strings.Join(list, ""), phrase.Join(" ", pinNote, nullNote, repeatNote)
}

func isUntypable(step values.Step) bool {
	return step.Key == "" || strings.Contains(step.Key, "=") || phrase.Printable(step.Key) != step.Key
}

// plainValue matches the texts that need no escape in --set.
var plainValue = regexp.MustCompile(`^[\w./:@-]+$`)

// flag uses --set where Helm reads the same value from it, and otherwise --set-json.
func (e inverse) flag() string {
	if e.unset {
		return "--unset " + phrase.ShellQuote(e.path.String())
	}
	encoded := phrase.JSON(e.value)
	plain := strings.Trim(encoded, `"`)
	read, err := (&values.Document{}).Set([]values.Assignment{{Name: "key", Value: plain}})
	if err == nil && plainValue.MatchString(plain) && !argo.PrintsOtherwise(plain) && values.Equal(read.Values["key"], e.value) {
		return "--set " + phrase.ShellQuote(e.path.Name()+"="+plain)
	}
	return "--set-json " + phrase.ShellQuote(e.path.Name()+"="+escapeInvisible(encoded))
}

// escapeInvisible escapes the invisible characters of compact JSON, which a report would replace.
func escapeInvisible(encoded string) string {
	var b strings.Builder
	for _, r := range encoded {
		if strconv.IsPrint(r) {
			b.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	return b.String()
}
