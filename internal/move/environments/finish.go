package environments

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const rulePinKept = "upgrade-pin-kept"

// removePins plans to remove the pins that hold single environments at u.To, the new default revision. It adds a finding
// for each pin that has to stay. A pin of a whole app always stays, and is reported once.
func (p *Plan) removePins(u Upgrade) {
	f := p.fleet
	reportedApps := map[string]bool{}
	for _, e := range f.all {
		if app := f.apps[e.App]; f.pinsDefaultTo(app, u.To) && !reportedApps[e.App] {
			reportedApps[e.App] = true
			p.Findings = append(p.Findings, app.child(Revision).finding(finding.Finding{
				Rule: rulePinKept, Severity: finding.Warning, App: e.App,
				Message: "the whole app stays pinned to " + u.To + ", and will miss the next upgrade",
				Next:    "once every cluster's default has moved, remove the pin" + f.unpinCommand(e.App),
			}))
		}
		if pins := f.canaryPins(e, u.To); len(pins) > 0 {
			p.finishCanary(e, pins, u)
		}
	}
}

// pinsDefaultTo reports whether the chart block b pins the default chart to revision: b sets that revision itself, and
// names no other repo than the default one. b may be nil.
func (f *Fleet) pinsDefaultTo(b *block, revision string) bool {
	return b != nil && b.own[Revision] == revision && !f.isOwnRepo(b)
}

// canaryPins returns the chart blocks in which a user has pinned the environment to the given revision. It looks in
// cicd.yaml and in the request file. Without a request file, it looks in identity.yaml.
func (f *Fleet) canaryPins(e *Environment, revision string) (pins []*block) {
	if e.request == nil && f.pinsDefaultTo(e.identity, revision) {
		pins = append(pins, e.identity)
	}
	if f.pinsDefaultTo(e.declared, revision) {
		pins = append(pins, e.declared)
	}
	// "chart sync" copies the pin of a whole app into the request. Such a copy is not a user's pin.
	inheritsFromApp := e.declared != nil && e.declared.own[Revision] == "" // Its block in cicd.yaml sets no revision.
	isCopy := inheritsFromApp && f.pinsDefaultTo(f.apps[e.App], revision)
	if f.pinsDefaultTo(e.request, revision) && !isCopy {
		pins = append(pins, e.request)
	}
	return pins
}

// finishCanary plans to remove all the given pins of an environment. If the pins have to stay, it removes nothing and adds
// a finding with the reason.
func (p *Plan) finishCanary(e *Environment, pins []*block, u Upgrade) {
	if kept, mustStay := p.fleet.whyPinStays(e, u.To); mustStay {
		kept.Rule = rulePinKept
		kept.App = e.ID()
		kept.Message = "the pin to " + u.To + " stays: " + kept.Message
		p.Findings = append(p.Findings, pins[0].child(Revision).finding(kept))
		return
	}
	mostSpecificPin := pins[len(pins)-1] // The request's pin, if there is one.
	p.checkCanary(e, mostSpecificPin, u)
	for _, b := range pins {
		withoutRevision := b.own.with(Revision, "")
		p.setBlock(e.ID(), b, withoutRevision)
	}
}

// whyPinStays returns a reason and advice if the environment, without its pins, might not get the new default.
func (f *Fleet) whyPinStays(e *Environment, to string) (reason finding.Finding, mustStay bool) {
	because := func(severity finding.Severity, message string, next finding.Advice) (finding.Finding, bool) {
		return finding.Finding{Severity: severity, Message: message, Next: next}, true
	}
	placed := f.placementOf(e)
	app := f.apps[e.App]
	switch {
	case placed == onOtherCluster:
		return because(finding.Info, "the environment is on cluster "+e.Cluster, "finish the upgrade there, with that cluster's --defaults")
	case e.Tier == flight && e.request == nil:
		return because(finding.Warning, "the environment's request was not found", "add the repo that has it with --tenants, and finish again")
	case placed == onUnknownCluster:
		return because(finding.Error, f.whyClusterUnknown(), finding.Prose("set clusterName in "+f.Defaults))
	case app != nil && app.own[Revision] != "":
		return because(finding.Warning, "without it, the environment would get its app's pin, "+app.own[Revision],
			"remove the app's pin, and finish again")
	case isPinnedToOther(e.declared, to), isPinnedToOther(e.request, to):
		return because(finding.Warning, "cicd.yaml and the request pin different revisions", "give both the same one, and finish again")
	case e.isOnSeveralClusters && f.pinsDefaultTo(e.declared, to):
		return because(finding.Warning, "cicd.yaml sets it for another cluster too",
			"once every cluster's default has moved, remove it there, and finish again")
	}
	return finding.Finding{}, false
}

func isPinnedToOther(b *block, revision string) bool {
	return b != nil && b.own[Revision] != "" && b.own[Revision] != revision
}

// unpinCommand returns the end of a sentence of advice: a colon and the command that removes an app's pin. It returns ""
// if the app's chart block sets more than the revision, because the command removes the whole block.
func (f *Fleet) unpinCommand(app string) finding.Advice {
	if len(f.apps[app].own) > 1 {
		return ""
	}
	return ": " + finding.Command("kubectl apl chart set", app, "--unset")
}

// checkCanary warns if a canary never ran. A canary is an environment that was pinned to try the new revision, u.To. It has
// not run if its identity.yaml or its live Application lacks that revision.
func (p *Plan) checkCanary(e *Environment, pin *block, u Upgrade) {
	a, isLive := argocd.Find(u.Live, e.Application())
	f := finding.Finding{Rule: ruleUnproven, Severity: finding.Warning, App: e.ID(), Next: "push or merge its pin, and watch it run before you push this"}
	switch {
	case !e.exists() || e.Chart[Revision] != u.To:
		f.Message = "the canary never ran: its identity.yaml does not have " + u.To
	case isLive && liveChart(a)[Revision] != u.To:
		f.Message = "the canary never ran: its Application is not at " + u.To
	default:
		return
	}
	p.Findings = append(p.Findings, pin.child(Revision).finding(f))
}
