package settingschange

import (
	"errors"
	"io/fs"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// flag is a setting that installs releases.
type flag struct {
	settings.Flag
	file      string
	inFile    values.Path
	byDefault bool // from helmfile.d/snippets of apl-core v6
}

// gate is the condition on which a release is installed: any of the flags is on, or there is none.
type gate struct {
	flags []flag
	needs *flag // if this is set and off, helmfile does not list the release
	// isUncertain is true if the platform's version may not read the flags.
	isUncertain bool
}

// reading is the state of a flag or a gate. It is assumed if it rests on a default, which can differ between versions.
type reading struct{ on, assumed bool }

// disabledReleases returns the releases that the base's settings install and the work tree's do not.
func disabledReleases(base, work *side) []Deletion {
	before, _ := base.assemble(base) // A file that cannot be loaded is listed as not compared.
	after, _ := work.assemble(base)
	gates := knownGates(base, work, kubefields.NestedString(after, "otomi", "version"))
	var deleted []Deletion
	for _, id := range sortedIDs(gates) {
		g := gates[id]
		if !g.isListed(before) || !g.isListed(after) {
			continue
		}
		was := g.read(before)
		now := g.read(after)
		_, inGit := base.inGit[id.Name()]
		if was.assumed && inGit && !now.assumed {
			was = reading{on: true}
		}
		switch {
		case was.on && !now.on:
			deleted = append(deleted, g.deletion(id, before, after, work, was.assumed || now.assumed))
		case now.assumed:
			deleted = append(deleted, disabledElsewhere(id, base, work)...)
		}
	}
	return deleted
}

// disabledElsewhere returns a deletion if the change turns off a flag that only later platform versions can read.
func disabledElsewhere(id app.ID, base, work *side) []Deletion {
	before, errBefore := settings.ReadEnabledFlags(base.readFile)
	after, errAfter := settings.ReadEnabledFlags(work.readFile)
	if errBefore != nil || errAfter != nil {
		return nil
	}
	wasOn, _, _ := before.Gate(id)
	isOn, known, why := after.Gate(id)
	if !wasOn || isOn || !known {
		return nil
	}
	return []Deletion{{ID: id, Why: why, Condition: "if the platform reads its flags from env/settings"}}
}

// readFile reads a file as gitrepo does.
func (s *side) readFile(name string) (data []byte, found bool, err error) {
	data, err = fs.ReadFile(s.fs, name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false, nil
	}
	return data, err == nil, err
}

// knownGates returns the gates of the releases of a platform version, of each team's, and of the other apps in git.
func knownGates(base, work *side, version string) map[app.ID]gate {
	gates := map[app.ID]gate{}
	for _, file := range base.inGit {
		id, err := file.application.ID()
		name := artifactapps.Owner(id).Release
		hasSettings := base.files[appFile(name)] != nil
		if err == nil && hasSettings {
			gates[id] = gate{flags: []flag{enabledFlag(name)}}
		}
	}
	for _, listed := range settings.GatesOf(version) {
		g := gate{isUncertain: listed.IsUncertain}
		for _, f := range listed.Flags {
			g.flags = append(g.flags, platformFlag(f))
		}
		gates[listed.ID] = g
	}
	for _, team := range base.teams {
		// The operator deletes only releases that helmfile still lists, so those of a removed team stay.
		if team != "admin" && slices.Contains(work.teams, team) {
			addTeamGates(gates, team)
		}
	}
	return gates
}

// addTeamGates adds the gates of helmfile.d/helmfile-60.teams.yaml.gotmpl.
func addTeamGates(gates map[app.ID]gate, team string) {
	teamFlag := func(section, key, item string) flag {
		below := values.Path{}.Key(section).Key(key)
		return flag{
			Flag:      settings.Flag{Root: "teamConfig", Path: slices.Concat(values.Path{}.Key(team).Key("settings"), below), Item: item},
			file:      teamsDir + "/" + team + "/settings.yaml",
			inFile:    slices.Concat(values.Path{}.Key("spec"), below),
			byDefault: key == "grafana",
		}
	}
	tekton := enabledFlag("tekton")
	grafana := teamFlag("managedMonitoring", "grafana", "")
	alertmanager := teamFlag("managedMonitoring", "alertmanager", "")
	msteams := teamFlag("alerts", "receivers", "msteams")
	for release, g := range map[string]gate{
		"tekton-dashboard-" + team:                {flags: []flag{tekton}},
		"tekton-dashboard-" + team + "-artifacts": {flags: []flag{tekton}},
		"prometheus-" + team:                      {flags: []flag{grafana, alertmanager}},
		"grafana-dashboards-" + team:              {flags: []flag{grafana}},
		"prometheus-msteams-" + team:              {flags: []flag{alertmanager}, needs: &msteams},
	} {
		gates[app.ID{Namespace: "team-" + team, Release: release}] = g
	}
}

func appFile(name string) string { return layout.AppsDir + "/" + name + ".yaml" }

func enabledFlag(name string) flag {
	return platformFlag(settings.Flag{Root: "apps", Path: values.Path{}.Key(name).Key("enabled")})
}

func platformFlag(f settings.Flag) flag {
	spec := values.Path{}.Key("spec")
	if f.Root != "apps" {
		return flag{Flag: f, file: "env/settings/" + f.Root + ".yaml", inFile: slices.Concat(spec, f.Path)}
	}
	name := f.Path[0].Key
	return flag{
		Flag: f, file: appFile(name), inFile: slices.Concat(spec, f.Path[1:]),
		byDefault: slices.Contains([]string{"git-server", "metrics-server", "prometheus", "sealed-secrets"}, name),
	}
}

func (f flag) read(tree map[string]any) reading {
	value, _ := values.Lookup(tree, slices.Concat(values.Path{}.Key(f.Root), f.Path))
	switch value := value.(type) {
	case bool:
		return reading{on: value}
	case string: // A template prints it without quotes, and helmfile then reads YAML 1.1.
		return reading{on: !slices.Contains([]string{"false", "no", "n", "off"}, strings.ToLower(value))}
	case []any:
		return reading{on: slices.Contains(value, any(f.Item))}
	case map[string]any:
		_, on := value[f.Item]
		return reading{on: on}
	}
	return reading{on: f.byDefault, assumed: true}
}

// isListed reports whether helmfile lists the release. The operator leaves any other release as it is.
func (g gate) isListed(tree map[string]any) bool { return g.needs == nil || g.needs.read(tree).on }

func (g gate) read(tree map[string]any) reading {
	result := reading{on: len(g.flags) == 0}
	for _, f := range g.flags {
		r := f.read(tree)
		if r.on && !r.assumed {
			return r
		}
		result.on = result.on || r.on
		result.assumed = result.assumed || r.assumed
	}
	return result
}

// deletion describes why a gate has closed, by the first flag whose state has changed.
func (g gate) deletion(id app.ID, before, after map[string]any, work *side, assumed bool) Deletion {
	changed := slices.IndexFunc(g.flags, func(f flag) bool { return f.read(before) != f.read(after) })
	f := g.flags[max(changed, 0)]
	d := Deletion{ID: id, Why: f.String() + " is off", File: f.file, Line: work.lines(f.file)(f.inFile)}
	if f.Item != "" {
		d.Why = f.String() + " is removed"
	} else if f.read(after).assumed {
		d.Why = f.String() + " is removed, and is off by default"
	}
	switch {
	case g.isUncertain:
		d.Condition = "if the platform's version reads that flag"
	case assumed:
		d.Condition = "if the platform has the defaults of apl-core v6"
	}
	return d
}
