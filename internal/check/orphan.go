package check

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkOrphans reports Applications of apps that the platform does not install, and values without an Application.
func (r *run) checkOrphans(context.Context) error {
	r.checkIgnoredFlags()
	switches, unreadable := settings.Read(r.readSetting) // other rules report bad files
	for _, u := range r.units {
		// Any of these settings files can enable or disable any app.
		if !r.selected.touches(append(u.files(), layout.AppsFile, layout.SettingsFile, layout.AlertsFile, layout.DNSFile)...) {
			continue
		}
		gone, next := "", "run "+finding.Command("kubectl apl reconcile")+", then "+
			finding.Command("kubectl apl remove", u.id.String())
		// An app counts as removed if the registry or the settings say so. The reconcile command reports conflicts.
		registered := true
		if r.in.Registry != nil {
			release, known := r.in.Registry.Get(u.id)
			if registered = known; !known {
				gone = "release not found in the release registry"
				next = "check that the registry matches this platform; delete the file if the app is gone"
			} else if !release.Present() {
				gone = "the release registry lists the release as not installed"
			}
		}
		if gone == "" && unreadable == nil {
			if on, known, why := switches.Gate(u.id); known && !on {
				gone, next = "the app is disabled in the settings: "+why, next+"; or enable the app"
			}
		}
		installed := gone == "" && (unreadable == nil || r.in.Registry != nil)
		switch {
		case u.application != nil && gone != "":
			orphan := asWarnings([]placed{errorAt(values.PathOf("metadata", "name"), RuleOrphanApplication, gone, next)})
			r.found = append(r.found, u.application.locate(orphan, u.id.String())...)
		case u.application == nil && (installed || !registered) && !r.has(layout.ApplicationFile(u.id)):
			isDropped := r.in.Registry == nil && switches.HasDropped(u.id)
			r.found = append(r.found, orphanValues(u.id, u.valueFile(), isDropped || !registered))
		}
	}
	return nil
}

// orphanValues returns the warning for value files without an Application file. An app that the platform lacks cannot be migrated.
func orphanValues(id app.ID, file string, platformLacksApp bool) finding.Finding {
	f := finding.Finding{Rule: RuleOrphanValues, Severity: finding.Warning, App: id.String(), File: file,
		Message: "no Application reads these values: " + layout.ApplicationFile(id) + " not found",
		Next: "if the app runs in the cluster, create the file with " + finding.Command("kubectl apl migrate", id.String()) + "; otherwise, run " +
			finding.Command("kubectl apl reconcile") + "; or remove the values folder"}
	if platformLacksApp {
		f.Message = "no Application reads these values, and the platform has no such app"
		f.Next = finding.Prose("delete " + layout.ValueFolder(id) + ", or rename it if its name is mistyped")
	}
	return f
}

// checkIgnoredFlags reports the Applications of disabled apps that the known versions of the platform install anyway.
func (r *run) checkIgnoredFlags() {
	if r.in.Registry != nil { // A registry shows what this platform makes of the flag.
		return
	}
	flags, err := settings.ReadEnabledFlags(r.readSetting)
	if err != nil { // Other rules report bad files.
		return
	}
	for _, u := range r.units {
		if u.application == nil || !r.selected.touches(append(u.files(), layout.AppsFile, settings.FileOfApp(u.id))...) {
			continue
		}
		if warning, isIgnored := flags.IgnoredFlag(u.id); isIgnored {
			warning.Rule = RuleOrphanApplication
			r.found = append(r.found, warning)
		}
	}
}

func (r *run) readSetting(path string) (data []byte, found bool, err error) {
	if !r.has(path) {
		return nil, false, nil
	}
	data, err = r.in.Read(path)
	return data, err == nil, err
}
