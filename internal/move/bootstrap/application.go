package bootstrap

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// planApplication returns the action and the desired state for an Application.
func (p *Plan) planApplication(f *folderApp) Object {
	o := Object{Kind: "Application", Namespace: f.Namespace, Name: f.Name, From: f.Path, app: f}
	switch {
	case f.skipReason != "":
		o.Action, o.Reason = Left, f.skipReason
		return o
	case f.live == nil:
		o.Sync = SyncAuto
		if p.options.Sync == SyncManual {
			o.Sync = SyncManual
		}
		f.Automated = o.Sync == SyncAuto
		o.want, o.Action, o.Reason = f.Object(), Create, "not found"
		f.ignoreGeneration(o.want)
		return o
	case f.live.Deleting():
		o.Action, o.Reason = Left, "being deleted"
		p.add(finding.Finding{Rule: RuleDeleting, Severity: finding.Error, App: f.Name,
			Message: fmt.Sprintf("Application %s is being deleted", f.Name), Next: "wait until it is gone, then retry"})
		return o
	case !p.checkSource(&o, f):
		return o
	}
	o.want = p.adapt(&o, f)
	f.ignoreGeneration(o.want)
	o.Changes = differences(o.want, f.live.Object())
	if p.disablesAutoSync(f, o.want) {
		o.Changes = append(o.Changes, "spec.syncPolicy.automated")
	}
	if o.Action = Change; len(o.Changes) == 0 {
		o.Action, o.Reason = Unchanged, "up to date"
		return o
	}
	o.Reason = "differs: " + strings.Join(o.Changes, ", ")
	return o
}

// ignoreGeneration makes the desired root app ignore the generation of its Applications. Each write of a status raises that,
// and the server-side diff would then start a sync. A live list of ignored differences stays as it is, and a root app that
// someone else has written gets none.
func (f *folderApp) ignoreGeneration(want map[string]any) {
	if !f.root {
		return
	}
	const key = "ignoreDifferences"
	var liveList any
	var managers []argocd.Manager
	if f.live != nil {
		liveList = kubefields.NestedMap(f.live.Object(), "spec")[key]
		managers = f.live.FieldManagers("spec", "project")
	}
	isOnlyOurs := len(managers) == 1 && managers[0].Name == Manager
	spec := kubefields.NestedMap(want, "spec")
	switch {
	case liveList != nil:
		spec[key] = liveList
	case f.live == nil, isOnlyOurs:
		spec[key] = []any{map[string]any{"group": "argoproj.io", "kind": argocd.Kind, "jsonPointers": []any{"/metadata/generation"}}}
	}
}

// checkSource reports whether the live Application syncs exactly the desired folder. A mismatch sets the action to
// Left, because changing the source would prune the current resources. A mismatch is also an error, unless a root app
// with a custom name already syncs the Application files.
func (p *Plan) checkSource(o *Object, f *folderApp) bool {
	directories, want := f.live.Directories(), f.Directory()
	hasWantedRevision := func(d argocd.Directory) bool {
		return argocd.SameRepo(d.RepoURL, want.RepoURL) && argocd.SameRevision(d.Revision, want.Revision)
	}
	if len(directories) == 1 && len(f.live.RepoURLs()) == 1 {
		d := directories[0]
		syncsWholeFolder := d.Path == want.Path && d.Recurse && !d.Filtered()
		if hasWantedRevision(d) && syncsWholeFolder {
			return true
		}
	}
	o.Action = Left
	own := f.root && f.Name != argocd.RootApp
	applies := slices.ContainsFunc(directories, hasWantedRevision)
	if own && applies && f.live.Syncs(layout.ApplicationsDir) {
		o.Reason = "already syncs " + layout.ApplicationsDir + " with its own spec"
		return false
	}
	o.Reason = "syncs another source"
	var sources []string
	for _, d := range directories {
		sources = append(sources, fmt.Sprintf("%s of %s at %s", cmp.Or(d.Path, "the root"), argocd.RedactURL(d.RepoURL), d.Revision))
	}
	if len(sources) == 0 {
		sources = []string{"no folder of manifests"}
	}
	p.add(finding.Finding{
		Rule: RulePlace, Severity: finding.Error, App: f.Name,
		Message: fmt.Sprintf("Application %s syncs %s, not %s of %s at %s; changing it would prune its resources",
			f.Name, strings.Join(sources, ", "), f.Path, argocd.RedactURL(f.RepoURL), f.Revision),
		Next: "check --values-repo-url, --values-revision and --root-app, or edit the Application",
	})
	return false
}

// adapt returns the desired state of an existing Application: apl-operator's spec, with the live sources and any extra
// live sync options. It also keeps the live sync mode, unless Options.Sync is set.
func (p *Plan) adapt(o *Object, f *folderApp) map[string]any {
	want := f.Object()
	spec := want["spec"].(map[string]any)
	delete(spec, "sources")
	for _, key := range []string{"source", "sources"} {
		if value, ok := kubefields.NestedMap(f.live.Object(), "spec")[key]; ok && value != nil {
			spec[key] = argocd.Copy(map[string]any{key: value})[key]
		}
	}
	policy := spec["syncPolicy"].(map[string]any)
	policy["syncOptions"] = mergeSyncOptions(policy["syncOptions"].([]any), f.live.PolicyOptions(), f.root && p.stalls())
	automation, others := f.live.Automation(), p.automationManagers(f.live)
	switch {
	case f.live.Automated() && (p.options.Sync != SyncManual || len(others) > 0):
		o.Sync, policy["automated"] = SyncAuto, automation
		if p.options.Sync == SyncManual {
			p.add(finding.Finding{Rule: RuleManual, Severity: finding.Info, App: f.Name,
				Message: fmt.Sprintf("Application %s keeps auto-sync despite --sync=manual: it was set by %s",
					f.Name, strings.Join(others, ", ")),
				Next: "turn it off: " + argocd.EndAutomation(f.Namespace, f.Name)})
		}
	case p.options.Sync == SyncAuto:
		o.Sync, policy["automated"] = SyncAuto, f.Automation()
		if _, set := automation["enabled"]; set {
			policy["automated"].(map[string]any)["enabled"] = true
		}
	default:
		if o.Sync = SyncManual; automation != nil && !f.live.Automated() {
			policy["automated"] = automation // keep the live automated block, which has enabled: false
		}
		if p.options.Sync == SyncKeep {
			p.add(finding.Finding{Rule: RuleManual, Severity: finding.Info, App: f.Name,
				Message: fmt.Sprintf("Application %s stays on manual sync", f.Name),
				Next:    "review the pending sync, then pass --sync=auto"})
		}
	}
	return want
}

// automationManagers returns the field managers of spec.syncPolicy.automated, except for this program's own.
func (p *Plan) automationManagers(live *argocd.Application) (names []string) {
	for _, m := range live.FieldManagers("spec", "syncPolicy", "automated") {
		if m.Name != Manager && !slices.Contains(names, m.Name) {
			names = append(names, m.Name)
		}
	}
	return names
}

// disablesAutoSync reports whether applying the desired state would remove the live spec.syncPolicy.automated.
func (p *Plan) disablesAutoSync(f *folderApp, want map[string]any) bool {
	policy := want["spec"].(map[string]any)["syncPolicy"].(map[string]any)
	return policy["automated"] == nil && f.live.Automation() != nil && len(p.automationManagers(f.live)) == 0
}

// mergeSyncOptions adds the wanted sync options to the live ones. It drops argocd.StallOption only if that option
// stalls the root app.
func mergeSyncOptions(wanted []any, live []string, stalls bool) []any {
	out := []any{}
	for _, option := range live {
		if !stalls || option != argocd.StallOption {
			out = append(out, option)
		}
	}
	for _, option := range wanted {
		if !slices.Contains(out, option) {
			out = append(out, option)
		}
	}
	return out
}
