package applied

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// This file tells from the operator's writes which apps the platform no longer has. The operator only logs a write that fails,
// so the settings and the table of releases have to explain a missing write.

// Abandonment says in which way the operator has stopped writing an app. The zero value means that it has not.
type Abandonment int

const (
	// Unwritten means that the Application was created from git, and the operator has not written it. It will do so in its next round
	// if a person had deleted the Application.
	Unwritten Abandonment = iota + 1
	// Deleted is like Unwritten, but a round has ended since. So the operator or one of its hooks had deleted the Application.
	Deleted
	// LeftBehind means that the operator has left the app at an older version than the platform's, and nothing tells why.
	LeftBehind
	// Dropped is like LeftBehind, but the platform's version is known to lack the app.
	Dropped
	// NotUpdated means that the operator has not written an app that the platform still has. Its write has probably failed.
	NotUpdated
)

// IsUnwritten reports whether an Application reads its value files from git, and has nothing that the operator has written.
func IsUnwritten(a *argocd.Application) bool {
	form, isMoved := a.InNewForm()
	_, hasSource := Of(a)
	isPlaceholder := a.Annotation(argocd.AwaitsOperator) != ""
	return isMoved && form.ID.Name() == a.Name() && !hasSource && !isPlaceholder
}

// DeletedTrailer precedes, in a commit message, the ID of each app whose Application file goes because the operator has deleted the app.
// Such a file returns if the operator writes the app again, unlike one that a person has removed.
const DeletedTrailer = "Deleted-by-operator: "

// WasDeleted reports whether the last commit that has changed an app's Application file has the DeletedTrailer for it. The log can be nil.
func WasDeleted(ctx context.Context, log *filelog.Log, id app.ID) bool {
	if log == nil {
		return false
	}
	last, _ := log.LastChange(ctx, log.Head, layout.ApplicationFile(id)) // After an error, it has no message.
	return strings.Contains(last.Message+"\n", "\n"+DeletedTrailer+id.String()+"\n")
}

// Version returns the chart revision that most releases have, or "".
func (p *Platform) Version() string { return p.version }

// commonRevision returns the valid revision that most releases have. Of several, it returns the first by name.
func commonRevision(releases map[app.ID]Release) string {
	counts := map[string]int{"": 0}
	for _, r := range releases {
		if argocd.CheckRevision(r.Source.TargetRevision) == nil {
			counts[r.Source.TargetRevision]++
		}
	}
	return slices.MinFunc(slices.Collect(maps.Keys(counts)), func(a, b string) int {
		return cmp.Or(cmp.Compare(counts[b], counts[a]), strings.Compare(a, b))
	})
}

// Abandoned returns in which way the operator has stopped writing an app, and a clause that says so. An operator that is stopped,
// that fails, or that writes no app at all tells nothing.
func (p *Platform) Abandoned(id app.ID) (_ Abandonment, why string) {
	if p.Stopped() || p.Round.Error != "" || len(p.releases) == 0 {
		return 0, ""
	}
	if written, isWritten := p.releases[id]; isWritten {
		if !p.isLeftBehind(written) {
			return 0, ""
		}
		return p.whyLeftBehind(id, written)
	}
	since, wasSeen := p.UnwrittenSince[id.Name()]
	live := p.unwritten[id]
	isUsersOwn := live != nil && !p.hasPlatformChart(live)
	isSeenRunning := p.Operator != nil && p.Operator.Running()
	mayBeHandedOff := !isSeenRunning && len(p.unwritten) > len(p.releases) // The command handoff removes spec.source too.
	if isUsersOwn || mayBeHandedOff || (!wasSeen && live == nil) {
		return 0, ""
	}
	if p.isInstalled(id) {
		return NotUpdated, "apl-operator has not written the app since the root app has created it"
	}
	if !wasSeen {
		since = live.Created()
	}
	if !since.IsZero() && p.Round.Succeeded.After(since) {
		return Deleted, "apl-operator has deleted the app, and the root app has created it again"
	}
	return Unwritten, "apl-operator does not write the app, as after it has deleted the Application and the root app has created it again"
}

// whyLeftBehind is like Abandoned, for a release that is at an older version than the platform's.
func (p *Platform) whyLeftBehind(id app.ID, written Release) (_ Abandonment, why string) {
	versions := "at " + argocd.ShortRevision(written.Source.TargetRevision) + ", and the other apps are at " + argocd.ShortRevision(p.version)
	isListed, isKnown := settings.Lists(p.version, id)
	isOn, isOff := p.switchOf(id)
	switch {
	case isKnown && !isListed: // A flag of the app can still be on, because a migration need not delete it.
		return Dropped, "the platform has dropped the app: apl-operator has left it " + versions
	case isOn, isListed && !isOff:
		return NotUpdated, "apl-operator has not updated the app: it is " + versions
	}
	return LeftBehind, "the platform has dropped the app, or a write has failed: apl-operator has left it " + versions
}

// isInstalled reports whether the platform's version is known to install an app with these settings. A flag alone does not show
// that, because the operator can have deleted the app for another switch.
func (p *Platform) isInstalled(id app.ID) bool {
	isListed, _ := settings.Lists(p.version, id)
	isOn, _ := p.switchOf(id)
	hasNoFlag := func(gate settings.Gate) bool { return gate.ID == id && gate.Always() }
	return isListed && (isOn || slices.ContainsFunc(settings.GatesOf(p.version), hasNoFlag))
}

// switchOf reports whether the settings enable an app, and whether they disable it. They can do neither.
func (p *Platform) switchOf(id app.ID) (isOn, isOff bool) {
	if p.Enabled == nil {
		return false, false
	}
	on, known, _ := p.Enabled(id)
	return known && on, known && !on
}

// isLeftBehind reports whether a release is at an older version of the platform's charts than most. Branches have no order.
func (p *Platform) isLeftBehind(written Release) bool {
	own, errOwn := semver.NewVersion(argocd.ShortRevision(written.Source.TargetRevision))
	common, errCommon := semver.NewVersion(argocd.ShortRevision(p.version))
	return errOwn == nil && errCommon == nil && own.LessThan(common) && p.hasPlatformChart(written.Inline)
}

// hasPlatformChart reports whether the chart of an Application is a folder of the repository that the current releases use. Any other
// chart has versions of its own.
func (p *Platform) hasPlatformChart(a *argocd.Application) bool {
	chart, err := a.ChartSource()
	if err != nil || chart.Path == "" {
		return false
	}
	for _, r := range p.releases {
		if r.Source.TargetRevision == p.version && argocd.SameRepo(r.Source.RepoURL, chart.RepoURL) {
			return true
		}
	}
	return false
}

// IsLeft reports whether the operator has left the app at an older version, and may never write it again.
func (a Abandonment) IsLeft() bool { return a == LeftBehind || a == Dropped }

// Advice returns the steps for an abandoned app whose Application file is still in git.
func (a Abandonment) Advice(id app.ID) finding.Advice {
	removal := "take " + finding.Prose(layout.ApplicationFile(id)) + " out of git, push, and run " + finding.Command("kubectl apl remove", id.String()) +
		"; then delete " + finding.Prose(layout.ValueFolder(id))
	keepOrRemove := "to keep the app as it is, exclude it in " + layout.ConfigFile + "; to delete it with its data, " + removal
	switch a {
	case NotUpdated:
		return "wait for the operator's next round; if the app stays as it is, look for the error in " +
			finding.Command("kubectl logs deployment/apl-operator -n apl-operator")
	case Unwritten:
		return "wait for the operator's next round, which writes an app that a person had deleted; otherwise " + removal
	case LeftBehind:
		return "wait for the operator's next round, which repeats a failed write; after that, " + keepOrRemove
	default:
		return keepOrRemove
	}
}

// Gate returns a gate for remove, which knows only of apps that the operator no longer installs. The settings may have changed since
// its last round, so it never reports an app as installed.
func (p *Platform) Gate(kinds ...Abandonment) func(app.ID) (on, known bool, why string) {
	return func(id app.ID) (on, known bool, why string) {
		kind, why := p.Abandoned(id)
		return false, slices.Contains(kinds, kind), why
	}
}
