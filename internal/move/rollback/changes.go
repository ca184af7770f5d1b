package rollback

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	ruleChart  = "rollback-chart"
	ruleValues = "rollback-values"
	ruleSource = "rollback-source"
)

// checkChart refuses a rollback that may downgrade the chart, because an older chart may not be able to read the data
// of a newer one. It reports whether the rollback changes the chart's revision.
func (p *Plan) checkChart(a *App, running *argocd.Application) bool {
	current, errCurrent := running.ChartSource()
	wanted, errWanted := a.target.app.ChartSource()
	if errCurrent != nil || errWanted != nil || argocd.SameRevision(current.TargetRevision, wanted.TargetRevision) {
		return false
	}
	from, to := argocd.ShortRevision(current.TargetRevision), argocd.ShortRevision(wanted.TargetRevision)
	message, newer := fmt.Sprintf("the chart would go from %s to %s", from, to), false
	switch was, now := parseVersion(from), parseVersion(to); {
	case was == nil || now == nil:
		message += ", which may be older"
	case now.LessThan(was):
		message += ", which is older"
	default:
		newer = true
	}
	next := finding.Prose("wait until apl-operator has written the running revision")
	if !p.withoutBackup() {
		next = "keep the running chart with " + finding.Command("kubectl apl rollback --push") + ", without -f"
	}
	if newer || liveapps.Named(a.id, p.options.Downgrade...) {
		a.add(finding.Finding{Rule: ruleChart, Severity: finding.Warning, Message: message})
	} else {
		a.refuse(ruleChart, message, next+"; or name the app in --allow-downgrade")
	}
	return true
}

// parseVersion parses a revision as a semantic version. It returns nil for a branch, a range or a commit. A version
// must have a "v" or a dot, because a short commit ID can be all digits.
func parseVersion(revision string) *semver.Version {
	if !strings.HasPrefix(revision, "v") && !strings.Contains(revision, ".") {
		return nil
	}
	v, _ := semver.NewVersion(revision) // nil on an error
	return v
}

// checkValues reports the keys whose values the rollback changes. It never quotes a value, which could be a secret.
func (p *Plan) checkValues(ctx context.Context, a *App) error {
	warn := func(message string, next finding.Advice) {
		a.add(finding.Finding{Rule: ruleValues, Severity: finding.Warning, Message: message, Next: next})
	}
	changed, err := p.changedKeys(ctx, a)
	if err != nil {
		warn("cannot tell which values change: "+err.Error(), "check "+finding.Command("git log")+" of the app's value files")
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return p.nameDeletedKeys(a)
	}
	if len(changed.custom) > 0 {
		warn("custom values stop applying: "+strings.Join(changed.custom, ", "), finding.Prose(a.keepAdvice()))
	}
	a.warnOfRemovedKeys(changed.removed)
	if len(changed.managed) == 0 {
		return nil
	}
	keys := phrase.List(changed.managed, maxPaths)
	if p.withoutBackup() {
		operator, err := p.in.Cluster.Operator(ctx)
		if err != nil || !operator.Running() {
			p.refuseLoss(a, []string{keys}, ruleSource, "spec.source may be older than git, as apl-operator is not seen running; they differ in ",
				"resume it and wait for a round, pass a backup as -f, or use spec.source as it is with --force")
			return err
		}
	}
	warn("managed values change to those of spec.source: "+keys, "")
	return nil
}

// keepAdvice says how the app's custom values can outlast the rollback.
func (a *App) keepAdvice() string {
	if rawvalues.Reach(a.id) {
		return "to keep them, set them as raw values in the console first"
	}
	return "the console has no overrides for this release; use the platform's own settings where it has them, or leave the app in git"
}

// warnOfRemovedKeys names the keys that overrides.yaml removes, if there are any. Raw values are no way to keep them
// away: apl-operator passes a null on to the chart, and the API server reads a limit of null as 0.
func (a *App) warnOfRemovedKeys(keys []string) {
	if len(keys) == 0 {
		return
	}
	a.add(finding.Finding{
		Rule: ruleValues, Severity: finding.Warning, Message: "removed keys get the platform's values back: " + strings.Join(keys, ", "),
		Next: "only leaving the app in git keeps them away; a raw value cannot remove a key, and null can make an object invalid",
	})
}

// keyChanges holds the keys that a rollback changes, by what decides their values in git.
type keyChanges struct {
	// custom holds the keys that the custom file sets, and removed those that overrides.yaml removes.
	custom, removed, managed []string
}

// changedKeys returns the keys that differ between the value files in HEAD and the inline values.
func (p *Plan) changedKeys(ctx context.Context, a *App) (keyChanges, error) {
	var files []map[string]any
	var removed []values.Path
	for _, path := range a.valueFiles() {
		text, found, err := p.in.Repo.HeadFile(path)
		if err == nil && !found {
			err = errors.New("HEAD lacks a value file")
		}
		if err != nil {
			return keyChanges{}, err
		}
		file, err := values.Parse(path, text)
		if err != nil {
			return keyChanges{}, err
		}
		files = append(files, file.Values)
		removed = append(removed, valuefile.OmittedKeys(file.Text())...)
	}
	reader := live.Reader{Application: a.target.app, ID: a.id, Add: func(finding.Finding) {},
		File: func(context.Context, argocd.ValueFile) ([]byte, string, error) { return nil, "", errors.ErrUnsupported }}
	inline, _ := reader.Values(ctx) // nil on an error
	if inline == nil {
		return keyChanges{}, errors.New("the values of spec.source cannot be read from the Application alone")
	}
	return compareKeys(files[0], files[1], inline.Values, removed), nil
}

// compareKeys sorts the differences between an app's values in git and its inline values by their cause.
func compareKeys(managed, custom, inline map[string]any, removed []values.Path) (changed keyChanges) {
	var overrides []values.Leaf
	if len(custom) > 0 {
		overrides = values.Leaves(custom, nil)
	}
	inGit := values.Merge(managed, custom)
	for _, path := range values.Differences(inGit, inline, math.MaxInt) {
		override := slices.IndexFunc(overrides, func(leaf values.Leaf) bool {
			_, emptyMap := leaf.Value.(map[string]any) // an empty map overrides no nested keys
			isBelow := path.HasPrefix(leaf.Path) && !emptyMap
			return isBelow || leaf.Path.HasPrefix(path)
		})
		returning := slices.DeleteFunc(slices.Clone(removed), func(key values.Path) bool {
			return !path.HasPrefix(key) && !key.HasPrefix(path)
		})
		switch {
		case override >= 0:
			changed.custom = append(changed.custom, overrides[override].Path.String())
		case len(returning) > 0:
			for _, key := range returning {
				changed.removed = append(changed.removed, key.String())
			}
		default:
			changed.managed = append(changed.managed, path.String())
		}
	}
	changed.custom = slices.Compact(changed.custom)
	changed.removed = slices.Compact(changed.removed)
	return changed
}
