package judge

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// Fault is one way in which a report is wrong.
type Fault struct {
	Kind   string
	Object string
}

// The kinds of fault. A creation, a change or a deletion that was not predicted is "missed" with that word.
const (
	faultNoReport   = "no report"
	faultExitZero   = "exit 0"
	faultMissedHook = "missed rerun of a hook"
	faultMissedRisk = "missed data loss"
	faultKeptWent   = "kept object deleted"
	faultFalseLoss  = "false loss"
	faultFalseRisk  = "false data loss"
)

const unappliedRoot = "a root that nobody has applied"

// Verdict is the result of comparing a report with a record.
type Verdict struct {
	Faults []Fault
	// Events counts the creations, changes and deletions.
	Events int
	// Excused counts the events that were not predicted but admitted to be unknown, by the cause of the report's entry. It also
	// counts the losses that were predicted for an assumed root.
	Excused map[string]int
}

type comparison struct {
	*Record
	report  report
	verdict Verdict
}

// Judge compares the output and the exit code of "diff --base -o json" with what Argo CD did.
func (r *Record) Judge(output []byte, exitCode int) Verdict {
	events := r.events()
	c := &comparison{Record: r, verdict: Verdict{Events: len(events), Excused: map[string]int{}}}
	if err := json.Unmarshal(output, &c.report); err != nil || c.report.Kind == "" {
		c.fault(faultNoReport, "")
		return c.verdict
	}
	// An Application with a new spec and the same objects has deployed nothing.
	deployed := group.Where(events, func(e event) bool { return e.what != modification || !isDeclaration(e.key) })
	if exitCode == 0 && len(deployed) > 0 {
		c.fault(faultExitZero, deployed[0].key)
	}
	for _, e := range events {
		c.checkEvent(e)
		if e.what == deletion && isKind(e.key, kindClaim) {
			c.checkClaim(e)
		}
	}
	c.checkFailures()
	for _, app := range c.report.Apps {
		faults := len(c.verdict.Faults)
		c.checkLosses(app)
		if len(c.verdict.Faults) > faults && c.isAssumedRoot(app) {
			c.verdict.Excused[unappliedRoot] += len(c.verdict.Faults) - faults
			c.verdict.Faults = c.verdict.Faults[:faults]
		}
	}
	return c.verdict
}

func isDeclaration(key string) bool { return isKind(key, kindApplication) || isKind(key, kindSet) }

func (c *comparison) fault(kind, key string) {
	if fault := (Fault{kind, key}); !slices.Contains(c.verdict.Faults, fault) {
		c.verdict.Faults = append(c.verdict.Faults, fault)
	}
}

// checkEvent requires that an event was predicted or excused.
func (c *comparison) checkEvent(e event) {
	if c.predicted(e) {
		return
	}
	if e.what == deletion && c.report.lists(e.key, func(l listing) bool { return l.Kept != "" }) {
		c.fault(faultKeptWent, e.key)
		return
	}
	if excuse := c.excuse(e.key); excuse != nil {
		cause := cmp.Or(excuse.Cause, excuse.Result)
		if excuse.Reason == "" {
			cause = "an assumed Application"
		}
		c.verdict.Excused[cause]++
		return
	}
	switch {
	case e.what == creation && c.inheritsFromUnappliedRoot(e.key):
		c.verdict.Excused[unappliedRoot]++
	case c.Before[e.key].Hook && c.After[e.key].Hook:
		c.fault(faultMissedHook, e.key)
	case e.what == creation && slices.ContainsFunc(c.verdict.Faults, func(f Fault) bool { return f.Object == e.key && f.Kind != faultExitZero }):
		// The object was created again, and its deletion is a fault already.
	default:
		c.fault("missed "+e.what, e.key)
	}
}

func (c *comparison) predicted(e event) bool {
	if statefulSet := c.statefulSetOf(e.key); statefulSet != "" {
		return c.report.lists(statefulSet, func(l listing) bool {
			return e.what != deletion && l.Change != removed || e.what == deletion && (hasRisk(l.Risks, dataLoss) || e.confirmed && l.Kept != "")
		})
	}
	switch e.what {
	case creation:
		creates := func(l listing) bool { return l.Change == added || replaces(l) || l.formerKey() != "" || l.wasHook() }
		return c.report.hasEntry(e.key, added) || c.report.lists(e.key, creates)
	case modification:
		return c.report.hasEntry(e.key, "") || c.report.lists(e.key, func(l listing) bool { return l.Change != removed })
	}
	deletes := func(l listing) bool { return l.Change == removed && (l.Kept == "" || e.confirmed) || replaces(l) }
	return c.report.hasEntry(e.key, removed) || c.report.supersedes(e.key) || c.report.lists(e.key, deletes) || c.report.lists(namespaceOf(e.key), deletes)
}

// replaces reports whether a listing says that the object is deleted and created again, as a hook is in each sync.
func replaces(l listing) bool { return l.Recreated || l.Hook && l.Change != removed }

// excuse returns the entry that admits that the fate of an object is unknown: that of its app, of an owner of that app, or
// of a changed file or chart that one of those reads.
func (c *comparison) excuse(key string) *entry {
	changed := c.Change.ChangedFiles()
	for _, owner := range c.lineage(key) {
		for _, e := range c.report.Apps {
			// A fixed change must test its rule. Only the objects of a removed app may be unknown there.
			if e.Reason == "" && !e.assumesApplication() || e.Untouched || c.Change.Fixed && e.Result != removed {
				continue
			}
			// The entry of an app also has a file, but it speaks for that app alone.
			isFile := !c.exists(e) && slices.ContainsFunc(changed, func(file string) bool { return isIn(file, e.File) })
			readsChangedFile := isFile && c.isReadBy(e.File, owner)
			if e.isAbout(owner) || readsChangedFile || c.standsInFor(e, owner, key) {
				return &e
			}
		}
	}
	return nil
}

// standsInFor reports whether an entry speaks for an object in place of a root that git does not show. The report then
// assumes an app for the root's folder, and cannot know the root's own settings, such as spec.source.kustomize. That entry
// speaks only for the root and for the root's own objects, and only if the entry says that the change affects it.
func (c *comparison) standsInFor(e entry, root, object string) bool {
	if c.Change.rootIsKnown() || !e.assumesApplication() || e.Result == same {
		return false
	}
	isRootOfFolder := len(c.Before[root].Owners) == 0 && slices.Contains(c.Before[root].Reads, e.File)
	isOwned := slices.ContainsFunc(c.states(object), func(state State) bool { return slices.Contains(state.Owners, root) })
	return isRootOfFolder && (object == root || isOwned)
}

// exists reports whether an entry is about an Application or a set that was in the cluster at some time.
func (c *comparison) exists(e entry) bool {
	return slices.ContainsFunc(sortedKeys(c.Before, c.After, c.Confirmed), e.isAbout)
}

// isAssumedRoot reports whether an entry comes from a file that nothing has applied, while git suggests that someone has:
// an Application counts as a root if no known app applies its folder.
func (c *comparison) isAssumedRoot(e entry) bool {
	content, inBase := c.Change.Before[e.File]
	if !inBase || c.exists(e) {
		return false
	}
	for _, key := range group.Where(sortedKeys(c.Before), isDeclaration) {
		_, name, _ := strings.Cut(key, "/")
		declaredThere := strings.Contains(content, "name: "+name+"\n") || strings.Contains(content, `"name":"`+name+`"`)
		// Git does not tell that an owner which fails in the base has never rendered.
		renders := !strings.HasPrefix(c.Before[key].Status, "Unknown")
		reads := slices.ContainsFunc(c.Before[key].Reads, func(dir string) bool { return isIn(e.File, dir) })
		appliesFolder := c.Change.rootIsKnown() && renders && reads
		if declaredThere || appliesFolder {
			return false
		}
	}
	return true
}

// inheritsFromUnappliedRoot reports whether a new object belongs to an app that the report takes to exist in the base,
// although the unknown root has never applied it.
func (c *comparison) inheritsFromUnappliedRoot(key string) bool {
	return !c.Change.rootIsKnown() && slices.ContainsFunc(c.lineage(key)[1:], func(owner string) bool {
		return c.Before[owner].UID == "" && c.report.hasEntry(owner, removed) && c.report.hasEntry(owner, added)
	})
}

// checkClaim requires a risk of data loss for a deleted claim. An excuse replaces it, unless the report knows that the
// claim's app is removed.
func (c *comparison) checkClaim(e event) {
	warns := func(l listing) bool { return hasRisk(l.Risks, dataLoss) || e.confirmed && l.Kept != "" }
	for _, key := range []string{e.key, c.statefulSetOf(e.key), namespaceOf(e.key)} {
		if c.report.lists(key, warns) {
			return
		}
	}
	lineage := c.lineage(e.key)
	for _, app := range c.report.Apps {
		if hasRisk(app.Risks, dataLoss) && slices.ContainsFunc(lineage, app.isAbout) {
			return
		}
	}
	if excuse := c.excuse(e.key); excuse == nil || excuse.Result == removed {
		c.fault(faultMissedRisk, e.key)
	}
}

// checkLosses requires that each loss happened that an entry predicts without a condition.
func (c *comparison) checkLosses(app entry) {
	if isCertain(app.Risks, dataLoss) || isCertain(app.Risks, prune) {
		if !c.lostBelow(applicationKey(app.Name), "") && !c.lostBelow(setKey(app.Name), "") {
			c.fault(faultFalseLoss, applicationKey(app.Name))
		}
	}
	for _, l := range app.Objects {
		key := l.key()
		conditional := slices.ContainsFunc(l.Risks, func(r risk) bool { return r.Condition != "" })
		// A removed hook without data has no risk, and so no place for a condition.
		conditional = conditional || l.Hook && l.Change == removed && len(l.Risks) == 0
		goes := (l.Change == removed && l.Kept == "" || l.Recreated) && !conditional || isCertain(l.Risks, prune)
		// The data of a StatefulSet is in its claims, which can go while it stays, and stay while it goes.
		losesData := c.lost(key)
		if l.Kind == kindStatefulSet {
			losesData = c.lostBelow(key, kindClaim)
		}
		switch {
		case isCertain(l.Risks, dataLoss) && !losesData:
			c.fault(faultFalseRisk, key)
		case goes && !c.lost(key):
			c.fault(faultFalseLoss, key)
		}
	}
}
