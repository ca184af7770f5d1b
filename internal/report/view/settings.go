package view

import (
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Settings reports the move of env/apps into one file.
func (v View) Settings(plan *settings.Plan) *report.Report {
	return newReport(settingsVerdict(plan), plan.Findings, v.settingsGroups(plan)...)
}

func settingsVerdict(plan *settings.Plan) string {
	// Leave out the count if it is zero, which means that env/apps is gone.
	file := strings.TrimSuffix(plan.File+" for "+finding.Count(len(plan.Apps), "app"), " for 0 apps")
	text := file + ": " + string(plan.Effect) + " (" + plan.Reason + ")"
	if n := len(plan.Removed); n > 0 {
		text += ", " + finding.Count(n, "file") + " to remove from env/apps"
	}
	return text + "."
}

func (v View) settingsGroups(plan *settings.Plan) []report.Group {
	table := report.Table("", "APP", "ENABLED", "SETTINGS", "RAW", "RELEASES")
	raw, dropped := report.Table("WHERE _rawValues GO"), report.Table("LEFT OUT BY --flags-only")
	for _, a := range plan.Apps {
		enabled := "-"
		for _, f := range a.Flags {
			if f.Path == "enabled" {
				enabled = strconv.FormatBool(f.Value)
			}
		}
		table.Row(a.Name, enabled, strconv.Itoa(a.Settings), strconv.Itoa(len(a.Raw)), orDash(v.list(a.Releases)))
		for _, r := range a.Raw { // list every entry of _rawValues, because apps.yaml cannot hold them
			raw.Line("%s: %s: %s: %s", a.Name, r.Path, r.Value, rawHome(r))
		}
		var paths []string
		for _, d := range a.Dropped {
			paths = append(paths, d.Path)
		}
		if len(paths) > 0 {
			dropped.Line("%s: %s", a.Name, v.list(paths))
		}
	}
	return []report.Group{v.limit(table), raw, dropped}
}

func rawHome(r settings.Raw) string {
	there := strings.TrimSpace(r.There + " in " + r.File)
	switch r.State {
	case settings.RawNoEffect:
		return "it never had an effect"
	case settings.RawUnknown:
		return "cannot tell whether it has an effect"
	case settings.RawPending:
		return "goes to " + there + " when " + r.App + " is moved"
	case rawvalues.ManagedOnly:
		return "only in the managed file; copy it to " + there
	case settings.RawDiffers:
		return "changed or removed at " + there
	}
	return "kept at " + there
}
