package settings

import (
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// EnabledFlags also reads env/apps. The console edits that folder, and the operator reads it as long as it exists.

// EnabledFlags holds the settings of one revision of a repo.
type EnabledFlags struct {
	settings *Settings
	read     func(path string) ([]byte, bool, error)
}

// ReadEnabledFlags reads the settings with a function such as gitrepo's ReadFile. Files of env/apps are read on demand.
func ReadEnabledFlags(read func(path string) (data []byte, found bool, err error)) (EnabledFlags, error) {
	s, err := Read(read)
	return EnabledFlags{s, read}, err
}

// Gate reports whether a release is enabled. known is false if the settings do not decide this, as for a release without a flag.
// The why result names the deciding flags. For a release that the table lacks, the flag is apps.RELEASE.enabled, and APP-artifacts
// goes with APP.
func (f EnabledFlags) Gate(id app.ID) (on, known bool, why string) {
	gate, listed := gateIn(f.settings.gates(), id)
	if !listed && artifactapps.Named(id) {
		return f.Gate(artifactapps.Owner(id))
	}
	verdict, _ := f.settings.Evaluate(id)
	switch {
	case !listed:
		gate.Flags = []Flag{enabledFlag(id.Release)}
		verdict.Readings = []Reading{{State: Unknown}}
	case gate.Always():
		return false, false, ""
	}
	texts := map[State][]string{}
	for i, flag := range gate.Flags {
		reading := f.readAppFlag(flag, verdict.Readings[i])
		texts[reading.State] = append(texts[reading.State], reading.Text)
	}
	switch {
	case len(texts[On]) > 0:
		return true, true, strings.Join(texts[On], ", ")
	case len(texts[Unknown]) > 0, gate.IsUncertain:
		return false, false, ""
	}
	return false, true, strings.Join(texts[Off], ", ")
}

// AlwaysInstalled is like Gate, for a release that the platform's version installs whatever the settings say. It knows nothing about any
// other release, or about a version that the table does not know.
func (f EnabledFlags) AlwaysInstalled(id app.ID) (on, known bool, why string) {
	version := f.settings.version()
	_, isKnown := knownMinor(version)
	if gate, isListed := gateIn(f.settings.gates(), id); !isKnown || !isListed || !gate.Always() {
		return false, false, ""
	}
	return true, true, "App Platform " + version + " always installs it"
}

// HasDropped is like the function HasDropped, for the version that the settings name.
func (f EnabledFlags) HasDropped(id app.ID) bool { return f.settings.HasDropped(id) }

// readAppFlag reads a flag from env/apps. If the flag is not set there, it returns the given reading unchanged. An
// unreadable file makes the flag unknown, so that it cannot cause a removal.
func (f EnabledFlags) readAppFlag(flag Flag, other Reading) Reading {
	if flag.Root != "apps" || other.State == On && other.File == ClusterFile {
		return other
	}
	file := appFile(flag.Path[0].Key)
	data, _, readErr := f.read(file)
	doc, err := values.Parse(file, data)
	if readErr != nil || err != nil {
		return Reading{State: Unknown}
	}
	at := append(values.Path{}.Key("spec"), flag.Path[1:]...)
	value, _ := values.Lookup(doc.Values, at)
	on, isBool := value.(bool)
	if !isBool {
		return other
	}
	line, _ := doc.Position(at)
	reading := Reading{State: Off, Text: fmt.Sprintf("%s is %t at %s:%d", flag, on, file, line)}
	if on {
		reading.State = On
	}
	return reading
}

// IgnoredFlag returns a warning without a rule, and reports true, if the settings disable an app by a flag that the platform's
// version does not read, or may not read.
func (f EnabledFlags) IgnoredFlag(id app.ID) (finding.Finding, bool) {
	gate, isListed := gateIn(f.settings.gates(), id)
	isSwitched := !gate.Always() && !gate.IsUncertain
	if !isListed || isSwitched {
		return finding.Finding{}, false
	}
	flag := enabledFlag(appOf(id))
	reading := Reading{State: Unknown}
	if value, _ := f.settings.Apps.Lookup(appOf(id), flag.Path[1:]); value == false {
		reading = Reading{State: Off, Text: flag.String() + " is false in " + layout.AppsFile}
	}
	reading = f.readAppFlag(flag, reading)
	warning := finding.Finding{
		Severity: finding.Warning, App: id.String(), File: layout.ApplicationFile(id),
		Message: reading.Text + ". The app stays in git, because this version of App Platform may ignore that setting",
		Next:    "to keep the app, remove the line that disables it; to remove the app, delete its Applications from git",
	}
	if _, isAlways, why := f.AlwaysInstalled(id); isAlways {
		warning.Message = reading.Text + ", but " + why + ", so its Application stays in git"
		warning.Next = "remove the flag"
	}
	return warning, reading.State == Off
}

// FileOfApp returns the file of env/apps that IgnoredFlag reads for a release.
func FileOfApp(id app.ID) string { return appFile(appOf(id)) }

// appOf returns the name under which the settings have a release that is always installed.
func appOf(id app.ID) string {
	switch release := artifactapps.Owner(id).Release; release {
	case "keycloak-otomi-db", "apl-keycloak-operator":
		return "keycloak"
	case "istiod", "istio-base":
		return "istio"
	case "cloudnative-pg", "cloudnative-pg-plugin-barman-cloud":
		return "cnpg"
	default:
		return release
	}
}

func appFile(name string) string { return layout.AppsDir + "/" + name + ".yaml" }

func enabledFlag(name string) Flag {
	return Flag{Root: "apps", Path: values.Path{}.Key(name).Key("enabled")}
}
