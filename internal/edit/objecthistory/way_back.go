package objecthistory

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// lookBack is the number of earlier changes of an app whose values the last change is compared with.
const lookBack = 5

// revertMark matches what git revert and the hosts of git write into the message of a commit.
var revertMark = regexp.MustCompile(`(?mi)^(Revert "|revert(\(.*\))?: |This reverts (merge request|commit) )`)

// whyNotLast says why the newest change of an app is taken back only if the user names its commit, or returns "". The other arguments
// are those of goesBack.
func (t transition) whyNotLast(ctx context.Context, request Request, w *walker, older []transition) (string, error) {
	if behind := request.Clone.Behind(ctx, t.later.paths()...); behind != nil {
		return behind.Upstream + " has newer commits that change the app's files", nil
	}
	if request.Clone.MergesOwnBranch(ctx, t.step) {
		return "it is a merge commit that git pull created", nil
	}
	if _, err := t.earlier.objects(ctx); err != nil && !graph.IsSkipped(err) {
		return "the app failed to render before that change", nil
	}
	if t.later.exists() && t.later.pair.IsOnDemand() {
		then, existed, err := t.later.app.At(ctx, t.step.ID)
		if err != nil || (existed && !then.IsOnDemand()) {
			return "a later commit has removed the app's Application", err
		}
	}
	goesBack, err := t.goesBack(ctx, w, older)
	if goesBack {
		return "it is itself a rollback", nil
	}
	return "", err
}

// goesBack reports whether the commit takes an earlier change back: its message says so, it restores an image, or all its fields
// get values that they had shortly before. older holds the next changes of the app, and the walker finds more.
func (t transition) goesBack(ctx context.Context, w *walker, older []transition) (bool, error) {
	isOfOurs := t.step.Undone() != "" || strings.Contains(t.step.Message, " from "+t.name()+"@")
	if isOfOurs || revertMark.MatchString(t.step.Message) {
		return true, nil
	}
	change, renders := t.change(ctx)
	if !renders {
		return false, nil
	}
	open := fieldsOf(change)
	for i := 0; i < lookBack && len(open) > 0; i++ {
		if i == len(older) {
			next, isFound, err := w.nextChange(ctx)
			if !isFound {
				return false, err
			}
			older = append(older, next)
		}
		earlier, renders := older[i].change(ctx)
		if !renders || !older[i].earlier.exists() {
			continue
		}
		objects := earlier.objects(change.after)
		isRestored := func(f objectField) bool { return f.hadItsValueBefore(objects) }
		restoresImage := slices.ContainsFunc(open, func(f objectField) bool { return f.isImage() && isRestored(f) })
		open = slices.DeleteFunc(open, isRestored)
		if restoresImage || len(open) == 0 {
			return true, nil
		}
	}
	return false, nil
}

// objectField is a changed field of an object.
type objectField struct {
	id manifest.ID
	treediff.Change
}

func fieldsOf(c Change) (fields []objectField) {
	for _, o := range c.objects(c.after) {
		for _, field := range o.fields() {
			fields = append(fields, objectField{id: o.id, Change: field})
		}
	}
	return fields
}

func (f objectField) isImage() bool {
	return len(f.Path) > 0 && syncrisk.IsImageField(values.PathOf(f.Path[len(f.Path)-1].Key))
}

// hadItsValueBefore reports whether the field had its new value before the changes of an older commit.
func (f objectField) hadItsValueBefore(older []objectChange) bool {
	return slices.ContainsFunc(older, func(o objectChange) bool {
		lacksObject := o.before == nil && len(f.Path) > 0
		return o.id == f.id && !lacksObject && isSame(treediff.At(orAbsent(o.before), f.Path), f.After)
	})
}

// imagesBefore returns History.GoBack for the first entry of a history. It names the commit of the second entry if there is one,
// since the user has just seen it.
func (t transition) imagesBefore(ctx context.Context, h *History) finding.Advice {
	change, renders := t.change(ctx)
	isOtherField := func(f objectField) bool { return !f.isImage() }
	if !renders || slices.ContainsFunc(fieldsOf(change), isOtherField) {
		return ""
	}
	hasOverrideFile := func(in *graph.Input) bool { return len(in.Overrides) > 0 }
	if slices.ContainsFunc(t.later.rendered.AllInputs(), hasOverrideFile) { // set image does not write the file of Image Updater.
		return ""
	}
	was, _ := t.earlier.containers(ctx) // Both sides render.
	is, _ := t.later.containers(ctx)
	pairs := promotion.PairsWithPast(promotion.App{Name: h.App, Containers: is}, promotion.App{Name: h.App, Containers: was})
	differing := group.Where(pairs, func(pair promotion.Pair) bool { return pair.Partners != nil && pair.Differs() })
	isRefused := func(pair promotion.Pair) bool { return pair.Uncertainty != "" || pair.NeedsDigest() }
	if len(differing) != len(fieldsOf(change)) || len(differing) == 0 || slices.ContainsFunc(differing, isRefused) {
		return ""
	}
	commit := t.step.Parent()
	if len(h.Entries) > 1 {
		commit = h.Entries[1].ID
	}
	return finding.Command("kubectl apl set image", "--from", fmt.Sprintf("%s@%.10s", h.App, commit), "--app", h.App, "--write")
}
