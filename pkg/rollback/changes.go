package rollback

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/omitted"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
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
	if errCurrent != nil || errWanted != nil || argo.SameRevision(current.TargetRevision, wanted.TargetRevision) {
		return false
	}
	from, to := argo.ShortRevision(current.TargetRevision), argo.ShortRevision(wanted.TargetRevision)
	message, newer := fmt.Sprintf("the chart would go from %s to %s", from, to), false
	switch was, now := parseVersion(from), parseVersion(to); {
	case was == nil || now == nil:
		message += ", which may be older"
	case now.LessThan(was):
		message += ", which is older"
	default:
		newer = true
	}
	next := "wait until apl-operator has written the running revision"
	if !p.withoutBackup() {
		next = "keep the running chart with kubectl apl rollback --push, without -f"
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
	warn := func(message, next string) {
		a.add(finding.Finding{Rule: ruleValues, Severity: finding.Warning, Message: message, Next: next})
	}
	custom, managed, err := p.changedKeys(ctx, a)
	if err != nil {
		warn("cannot tell which values change: "+err.Error(), "check git log of the app's value files")
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return p.nameDeletedKeys(a)
	}
	if len(custom) > 0 {
		warn("custom values stop applying: "+strings.Join(custom, ", "), a.keepAdvice())
	}
	if len(managed) == 0 {
		return nil
	}
	keys := phrase.List(managed, maxPaths)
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

// changedKeys returns the keys that differ between the value files in HEAD and the inline values. A key counts as
// custom if the custom file sets it or overrides.yaml removes it, and as managed otherwise.
func (p *Plan) changedKeys(ctx context.Context, a *App) (custom, managed []string, err error) {
	var files []map[string]any
	var overrides []values.Leaf
	for _, path := range a.valueFiles() {
		text, found, err := p.in.Repo.HeadFile(path)
		if err == nil && !found {
			err = errors.New("HEAD lacks a value file")
		}
		if err != nil {
			return nil, nil, err
		}
		file, err := values.Parse(path, text)
		if err != nil {
			return nil, nil, err
		}
		files = append(files, file.Values)
		overrides = append(overrides, omitted.In(file.Text())...)
	}
	reader := live.Reader{Application: a.target.app, ID: a.id, Add: func(finding.Finding) {},
		File: func(context.Context, argocd.ValueFile) ([]byte, string, error) { return nil, "", errors.ErrUnsupported }}
	inline, _ := reader.Values(ctx) // nil on an error
	if inline == nil {
		return nil, nil, errors.New("the values of spec.source cannot be read from the Application alone")
	}
	if len(files[1]) > 0 {
		overrides = append(overrides, values.Leaves(files[1], nil)...)
	}
	for _, path := range values.Differences(values.Merge(files[0], files[1]), inline.Values, math.MaxInt) {
		i := slices.IndexFunc(overrides, func(leaf values.Leaf) bool {
			_, emptyMap := leaf.Value.(map[string]any) // an empty map overrides no nested keys
			return path.HasPrefix(leaf.Path) && !emptyMap || leaf.Path.HasPrefix(path)
		})
		if i < 0 {
			managed = append(managed, path.String())
		} else {
			custom = append(custom, overrides[i].Path.String())
		}
	}
	return slices.Compact(custom), managed, nil
}
