package reconcile

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// checkGate adds a finding if the registry and the settings disagree on whether the app is enabled. One of them is then
// outdated or from another platform. If an Application file would be added or removed, it blocks the app and returns
// true.
func (d *decision) checkGate(on bool) bool {
	if d.in.Gate == nil {
		return false
	}
	wanted, known, why := d.in.Gate(d.id)
	if !known || wanted == on {
		return false
	}
	f := finding.Finding{Rule: ruleGate, Severity: finding.Warning, Next: gateNext(why)}
	f.Message = "enabled in the settings but not in the registry: " + why
	if on {
		f.Message = "enabled in the registry but not in the settings: " + why
	}
	switch hasFile := d.file != nil; {
	case hasFile != on:
		f.Severity = finding.Error
	case !hasFile:
		d.Action, d.Reason = Skipped, "disabled in the registry"
	}
	d.add(f)
	return f.Severity == finding.Error
}

// gateNext returns the next step for a finding of checkGate. apps.yaml is generated from other files, and goes out of
// date if users keep editing those.
func gateNext(why string) finding.Advice {
	next := finding.Prose("regenerate the registry with helmfile, or fix the setting")
	if strings.Contains(why, layout.AppsFile) {
		next += "; after changes in " + layout.AppsDir + ", run " + finding.Command("kubectl apl settings migrate")
	}
	return next
}
