package settings

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// remove plans the removal of env/apps if it is requested and safe. It is unsafe if the platform reads only env/apps:
// the platform would fall back to defaults that disable most apps, and apl-operator would delete those apps.
func (p *planner) remove() {
	if !p.options.RemoveEnvApps {
		return
	}
	if !p.options.PlatformReads {
		p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: "settings-remove", Severity: finding.Error, File: layout.AppsDir,
			Message: fmt.Sprintf("the platform%s may not read %s; without %s it would disable and delete most apps%s",
				p.plan.Platform.versionSuffix(), layout.AppsFile, layout.AppsDir, p.enabledSuffix()),
			Next: "omit --remove-env-apps, or, if the release notes say this version reads " + layout.AppsFile + ", add --platform-reads-apps-yaml"})
		return
	}
	for _, e := range p.envelopes {
		p.plan.Removed = append(p.plan.Removed, e.file)
		p.plan.changes = append(p.plan.changes, Change{Path: e.file, Delete: true})
	}
	slices.Sort(p.plan.Removed)
	for _, f := range p.in.Files {
		if !slices.Contains(p.plan.Removed, f.Path) && !SecretFile(f.Path) && !isEnvelope(f.Path) {
			p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: "settings-left", Severity: finding.Warning, File: f.Path,
				Message: "not an app file; it stays when " + layout.AppsDir + " is removed", Next: "move or remove it by hand"})
		}
	}
}

// versionSuffix returns the platform version in parentheses, for use in a message, or "" if it is unknown.
func (p Platform) versionSuffix() string {
	var parts []string
	if p.Version != "" {
		parts = append(parts, "version "+p.Version)
	}
	if p.SpecVersion != "" {
		parts = append(parts, "settings version "+p.SpecVersion)
	}
	if len(parts) == 0 {
		return ""
	}
	return " (" + strings.Join(parts, ", ") + ")"
}

// enabledSuffix returns a message suffix that lists the apps enabled in env/apps, or "" if there are none.
func (p *planner) enabledSuffix() string {
	var names []string
	for _, e := range p.envelopes {
		if on, ok := e.spec[enabledKey].(bool); ok && on {
			names = append(names, e.name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return "; enabled now: " + strings.Join(names, ", ")
}
