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

// Gate reports whether a release is enabled. known is false if the settings do not decide this, and the why result
// names the deciding flags. For a release that internal/valuesrepo/settings does not list, the flag is apps.RELEASE.enabled, and
// APP-artifacts goes with APP.
func (f EnabledFlags) Gate(id app.ID) (on, known bool, why string) {
	gate, listed := GateOf(id)
	if !listed && artifactapps.Named(id) {
		return f.Gate(artifactapps.Owner(id))
	}
	verdict, _ := f.settings.Evaluate(id)
	switch {
	case !listed:
		gate.Flags = []Flag{enabledFlag(id.Release)}
		verdict.Readings = []Reading{{State: Unknown}}
	case gate.Always():
		return true, true, verdict.Why()
	}
	texts := map[State][]string{}
	for i, flag := range gate.Flags {
		reading := f.readAppFlag(flag, verdict.Readings[i])
		texts[reading.State] = append(texts[reading.State], reading.Text)
	}
	switch {
	case len(texts[On]) > 0:
		return true, true, strings.Join(texts[On], ", ")
	case len(texts[Unknown]) > 0:
		return false, false, ""
	}
	return false, true, strings.Join(texts[Off], ", ")
}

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

// IgnoredFlag returns a warning without a rule, and reports true, if the settings disable an app that the known versions of
// the platform always install. A newer version may read that flag, and its operator then deletes the app in each round.
func (f EnabledFlags) IgnoredFlag(id app.ID) (finding.Finding, bool) {
	if gate, isListed := GateOf(id); !isListed || !gate.Always() {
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
		Message: reading.Text + ", but App Platform up to v6.2 always installs the app, so its Application stays in git",
		Next:    "remove the flag; if your platform reads it, remove the Applications of the app from git, or the operator deletes them in each round",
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
