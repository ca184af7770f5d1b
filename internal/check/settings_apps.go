package check

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkAppsFile checks env/settings/apps.yaml and compares it with any files left in env/apps.
func (r *run) checkAppsFile() []finding.Finding {
	left := slices.DeleteFunc(slices.Clone(r.settings), func(file string) bool { return !strings.HasPrefix(file, layout.AppsDir+"/") })
	selected := r.selected.touches(layout.AppsFile)
	if !selected && !r.selected.touches(left...) && !r.selected.touches(settings.ClusterFile) {
		return nil
	}
	text, err := r.in.Read(layout.AppsFile)
	if err != nil {
		return r.appsFindings(cannotRead(RuleApps, layout.AppsFile, err))
	}
	var out []finding.Finding
	apps, err := settings.Parse(layout.AppsFile, text)
	var broken *settings.Error
	switch {
	case errors.As(err, &broken):
		out = r.appsFindings(broken.Findings)
	case err != nil:
		return r.appsFindings(cannotRead(RuleApps, layout.AppsFile, err)) // not reached
	default:
		out = slices.Concat(r.appsFindings(r.unknownApps(apps)), r.leftover(apps, text, left), r.flagConflicts(apps))
	}
	if !selected {
		return out
	}
	r.checked = append(r.checked, finding.Unit{File: layout.AppsFile})
	if doc, err := values.Parse(layout.AppsFile, text); err == nil {
		out = append(out, r.settingsSecrets(layout.AppsFile, doc)...)
	}
	return out
}

// appsFindings assigns the findings to RuleApps. It returns nil if apps.yaml is not selected.
func (r *run) appsFindings(list []finding.Finding) []finding.Finding {
	if !r.selected.touches(layout.AppsFile) {
		return nil
	}
	out := slices.Clone(list)
	for i := range out {
		out[i].Rule, out[i].App = RuleApps, "" // App is only for app IDs; Path already has the app's name
	}
	return out
}

// flagConflicts warns if a flag that enables an app has opposite values in apps.yaml and cluster.yaml.
func (r *run) flagConflicts(apps *settings.Apps) (out []finding.Finding) {
	if !r.has(settings.ClusterFile) {
		return nil
	}
	cluster, _ := r.settingsDocument(settings.ClusterFile) // settingsFile reports this file's errors
	for _, name := range apps.Names() {
		for _, flag := range settings.Flags(name) {
			at := slices.Concat(values.PathOf(name), flag)
			value, _ := apps.Lookup(name, flag)
			if conflict := settings.FlagConflict(cluster, at, value); conflict != "" {
				file, line, column := apps.Position(name, flag)
				out = append(out, finding.Finding{Rule: RuleApps, Severity: finding.Warning, File: file, Line: line, Column: column,
					Path: "apps." + at.String(), Message: fmt.Sprintf("%v here, but %s", value, conflict),
					Next: "set the same value in both places; until you do, the app counts as enabled"})
			}
		}
	}
	return out
}

// maxUnknown limits the findings about unknown apps, in case apps.yaml holds some unrelated document.
const maxUnknown = 100

// unknownApps reports apps whose settings no platform release reads, and keys that look like misspelled flags.
func (r *run) unknownApps(apps *settings.Apps) []finding.Finding {
	var releases []app.ID // without a registry, package settings uses its built-in list
	if r.in.Registry != nil {
		for release := range r.in.Registry.All() {
			if !app.IsTeam(release.ID.Namespace) {
				releases = append(releases, release.ID)
			}
		}
	}
	var out []finding.Finding
	add := func(severity finding.Severity, name string, path values.Path, message string, next finding.Advice) {
		_, line, column := apps.Position(name, path)
		out = append(out, finding.Finding{Severity: severity, App: name, File: layout.AppsFile, Line: line, Column: column,
			Path: slices.Concat(values.PathOf("apps", name), path).String(), Message: message, Next: next})
	}
	known, former, names := settings.Known(releases), settings.Former(), apps.Names()
	for _, name := range names {
		if _, read := slices.BinarySearch(known, name); read {
			r.unknownFlags(apps, name, add)
			continue
		}
		if len(out) >= maxUnknown {
			out[len(out)-1].Message += "; other unknown entries are omitted"
			break
		}
		const message = "the platform has no app that uses these settings"
		switch near := phrase.Nearest(name, known); {
		case slices.Contains(former, name):
			add(finding.Info, name, nil, message+": the platform dropped the app", "remove them")
		case near != "" && !slices.Contains(names, near):
			add(finding.Warning, name, nil, message, finding.Prose("did you mean "+near+"?"))
		default:
			add(finding.Warning, name, nil, message, "remove these settings if the app is gone")
		}
	}
	return out
}

// unknownFlags warns about keys that look like a misspelled flag, such as "enabled", if the flag itself is not set.
func (r *run) unknownFlags(apps *settings.Apps, name string, add func(finding.Severity, string, values.Path, string, finding.Advice)) {
	flags := settings.Flags(name)
	for _, flag := range flags {
		if _, stated := apps.Lookup(name, flag); stated {
			continue
		}
		last := flag[len(flag)-1].Key
		parent, _ := apps.Lookup(name, flag[:len(flag)-1])
		tree, _ := parent.(map[string]any)
		for key, value := range tree {
			at := flag[:len(flag)-1].Key(key)
			if _, nested := value.(map[string]any); nested || slices.ContainsFunc(flags, func(f values.Path) bool { return f.HasPrefix(at) }) {
				continue
			}
			if phrase.Nearest(key, []string{last}) == last {
				add(finding.Warning, name, at, fmt.Sprintf("unknown key; installation is controlled by %s", last), finding.Prose("did you mean "+last+"?"))
			}
		}
	}
}
