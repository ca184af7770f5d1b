package judge

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// The kinds of fault about whether an Application syncs.
const (
	faultMissedFailure = "missed failure"
	faultFalseFailure  = "false failure"
)

// checkFailures compares in both directions whether each Application that worked in the base, or is new, fails.
func (c *comparison) checkFailures() {
	for _, key := range sortedKeys(c.After) {
		if !isKind(key, kindApplication) || c.Before[key].Fails || c.After[key].Deleting {
			continue
		}
		entries := group.Where(c.report.Apps, func(e entry) bool { return e.isAbout(key) && !c.isAssumedRoot(e) })
		fails := c.After[key].Fails || c.Confirmed[key].Fails
		switch {
		case fails && !slices.ContainsFunc(entries, entry.admitsFailure) && c.excuse(key) == nil:
			c.fault(faultMissedFailure, key)
		case !fails && slices.ContainsFunc(entries, entry.predictsFailure):
			c.fault(faultFalseFailure, key)
		}
	}
}

// refusals returns the risks of an entry that fail a sync.
func (e entry) refusals() []risk {
	risks := slices.Clone(e.Risks)
	for _, l := range e.Objects {
		risks = append(risks, l.Risks...)
	}
	return group.Where(risks, func(r risk) bool { return r.Kind == "refused" || r.Kind == "immutable" })
}

// predictsFailure reports whether an entry says without a condition that its app fails.
func (e entry) predictsFailure() bool {
	return e.Result == "failed" || slices.ContainsFunc(e.refusals(), func(r risk) bool { return r.Condition == "" })
}

// admitsFailure reports whether an entry says that its app can fail. An app that its owner drops, but that stays, usually
// loses its files too.
func (e entry) admitsFailure() bool {
	isDoubt := func(f struct{ Rule string }) bool {
		return slices.Contains([]string{"namespace-unknown", "project-unknown", "object-suspect"}, f.Rule)
	}
	return e.Result == "failed" || e.Result == removed || len(e.refusals()) > 0 || slices.ContainsFunc(e.Findings, isDoubt)
}
