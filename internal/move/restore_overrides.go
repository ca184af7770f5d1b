package move

import (
	"context"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// word matches the parts of a host name, without short ones such as those of a version.
var word = regexp.MustCompile(`[[:alnum:]]{3,}`)

// checkOldOverrides finds the overrides that still have a setting of the lost cluster, such as its domain. It adds an
// error to planned.Findings for each, and returns the commands that fix them.
//
// The plan is written despite these errors. The user can only resolve them once the new managed values are in git.
func (r *run) checkOldOverrides(ctx context.Context, planned *reconcile.App, changes []gitrepo.Change, major helmversion.Major) (commands []finding.Advice) {
	id, _ := app.Parse(planned.App) // A plan has only valid IDs.
	read := readFile(r.repo.HeadFile)
	if r.write.NoCommit {
		read = r.repo.ReadFile
	}
	readWithChanges := read.after(changes)
	a, err := readOverrides(r.repo, readWithChanges, id, major)
	if err != nil { // The plan reports a file that cannot be read.
		return nil
	}
	detector := secret.New()
	for _, o := range a.Overrides(ctx, detector) {
		if !keepsOldSetting(ctx, a, o) {
			continue
		}
		key := detector.MaskPath(o.Path).String()
		flag, afterwards := "--unset", ", and make your edit again"
		if canFollow(ctx, a, o) {
			flag, afterwards = "--follow", ""
		}
		command := finding.Command("kubectl apl values", id.String(), flag, key, "--write")
		commands = append(commands, command)

		f := finding.Finding{Rule: ruleRestoreStale, Severity: finding.Error, App: planned.App, File: a.Custom.Name, Path: key,
			Message: "the new cluster would get the old setting: " + o.Why, Next: command + finding.Prose(afterwards) + "; or --keep if the value is meant"}
		f.Line, f.Column = a.Custom.Position(o.Path)
		// The new finding replaces the more general ones about this key.
		planned.Findings = slices.DeleteFunc(planned.Findings, func(other finding.Finding) bool {
			return other.Path == key && slices.Contains([]string{overridestate.RuleStale, overridestate.RuleConflict, overridestate.RuleUnknown}, other.Rule)
		})
		planned.Findings = append(planned.Findings, f)
	}
	return commands
}

// keepsOldSetting reports whether an override still holds something that the platform has changed. For example, the
// override is "shop.old.org", and the managed value went from "app.old.org" to "app.new.org".
func keepsOldSetting(ctx context.Context, a overridestate.App, o overridestate.Override) bool {
	if o.NeedsAttention() {
		return true
	}
	if o.State != overridestate.Stale {
		return false
	}
	old := a.Past.Origin(ctx, o.Path, o.Value).Managed // the platform's value when the user made the override
	managed := values.At(a.Managed.Values, o.Path)
	isCopy := !treediff.IsAbsent(old) && values.Equal(old, o.Value)
	isDroppedByPlatform := treediff.IsAbsent(managed)
	if isCopy || isDroppedByPlatform {
		return true
	}
	newWords := wordsOf(managed)
	oldWords := wordsOf(old)
	isOutdated := func(w string) bool { return slices.Contains(oldWords, w) && !slices.Contains(newWords, w) }
	return slices.ContainsFunc(wordsOf(o.Value), isOutdated)
}

func wordsOf(value any) []string {
	text, _ := value.(string)
	return word.FindAllString(text, -1)
}

// canFollow reports whether --follow can bring a stale override up to date. The user's edit must apply to the new
// managed value without a conflict. In a conflict, --follow keeps the user's side.
func canFollow(ctx context.Context, a overridestate.App, o overridestate.Override) bool {
	managed := values.At(a.Managed.Values, o.Path)
	if o.State != overridestate.Stale || !overridestate.IsMergeable(o.Value) || !overridestate.IsMergeable(managed) {
		return false
	}
	_, appliesCleanly := a.Replay(ctx, o.Path, managed)
	return appliesCleanly
}
