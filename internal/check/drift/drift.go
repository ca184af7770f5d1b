// Package drift reports how a chart upgrade affects values: which keys were added, removed or changed, and which value
// files of a repo break or lose their effect. It works on loaded charts and file contents. It does not
// access the disk, the network or a cluster.
//
// A chart's interface is its values.schema.json, or its values.yaml if it has no schema, plus the interfaces of its
// subcharts under their keys. Value files are checked as Helm checks them: they are coalesced with the chart's defaults
// (internal/render/chart) and validated against the schemas (internal/model/schema).
package drift

import (
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Input holds the charts and the value files that Compare checks.
type Input struct {
	Old, New Source
	// Repo is true if a values repo was read. The Apps field lists the repo's apps that use the chart.
	Repo bool
	Apps []App
	// Unread holds the findings about unreadable files that the Users function returned.
	Unread []finding.Finding
	// KubeVersion is the Kubernetes version that the new chart will run on, or "" if it is unknown.
	KubeVersion string
	Schemas     *schema.Cache
	Secrets     *secret.Detector
	// Checker judges the objects of the apps that are rendered. Its zero value leaves them unchecked.
	Checker cause.Checker
}

// Source is a chart and the origin that the report shows for it.
type Source struct {
	Chart  *chart.Chart
	Origin string
}

// App is an app with its two value files.
type App struct {
	ID              app.ID
	Managed, Custom File
	// Rendering, if set, has the Application's options, with which the app is rendered on both charts. Its Values are
	// ignored. A key is then reported as unused only if removing it changes no rendered object.
	Rendering *chart.Rendering

	application *argocd.Application
}

// File is a value file. Data is nil if the file does not exist.
type File struct {
	Path string
	Data []byte
}

// Verdict is the overall result of a comparison.
type Verdict string

// The possible verdicts.
const (
	// Breaking means that the new chart rejects an app's values, or may reject values that were not checked. It is also
	// the verdict if some input could not be read.
	Breaking Verdict = "breaking"
	// Compatible means that the charts differ, but nothing breaks.
	Compatible Verdict = "compatible"
	// Same means that no difference was found.
	Same Verdict = "same"
	// Nothing means that neither chart has a schema, defaults or CRDs. It does not show that the upgrade is safe.
	Nothing Verdict = "nothing-to-compare"
)

// Report describes the differences between two versions of a chart, and their effect on your apps. It contains no values from
// your values files. Chart defaults are shortened, and secret defaults are masked.
type Report struct {
	// Verdict is the overall result of the comparison.
	Verdict Verdict `json:"verdict"`
	// Old describes the old chart.
	Old Side `json:"old"`
	// New describes the new chart.
	New Side `json:"new"`
	// Changes lists the changes to the chart's schemas, defaults and subcharts, sorted by path.
	Changes []Change `json:"changes"`
	// Cut is true if `changes` was truncated. Breaking changes are dropped last.
	Cut bool `json:"cut"`
	// Findings lists the findings about the charts, and about files that cannot be read.
	Findings []finding.Finding `json:"findings"`
	// Repo is true if the command has read a values repo.
	Repo bool `json:"repo"`
	// Apps lists the apps in the values repo that use the chart, sorted by name.
	Apps []AppReport `json:"apps"`
}

// Side describes one of the two charts, and how much of it was compared.
type Side struct {
	// Name has the name and version of the chart.
	Name string `json:"name"`
	// Origin says where the chart came from.
	Origin string `json:"origin"`
	// Schemas lists the chart and the subcharts whose schemas were used, such as `web` and `web/db`.
	Schemas []string `json:"schemas"`
	// Keys is the number of keys that the schemas define.
	Keys int `json:"keys"`
	// Defaults is the number of default values, including the defaults of subcharts.
	Defaults int `json:"defaults"`
	// CRDs is the number of files in `crds/`.
	CRDs int `json:"crds"`
	// KubeVersion is the range of Kubernetes versions that the chart requires.
	KubeVersion string `json:"kubeVersion,omitempty"`
}

// Change is one change to a chart's schema, defaults or subcharts.
type Change struct {
	// Path is the key that the change applies to.
	Path string `json:"path"`
	// Kind is one of the following. `came`: a key was added. `went`: a key was removed. `narrowed`: a key allows fewer values.
	// `widened`: a key allows more values. `retyped`: a key allows some new types, and no longer allows others. `changed`: a key
	// allows some new values, and no longer allows others. `default`: a default value was added, removed or changed. `version`: the
	// version of a subchart has changed. `checked`: a chart or subchart has gained or lost its schema.
	Kind Kind `json:"kind"`
	// Keyword is the JSON Schema keyword that has changed.
	Keyword string `json:"keyword,omitempty"`
	// Old is the constraint, default or version in the old chart.
	Old string `json:"old,omitempty"`
	// New is the constraint, default or version in the new chart.
	New string `json:"new,omitempty"`
	// Breaking is true if the new chart might reject values that the old chart accepts.
	Breaking bool `json:"breaking"`
	// Unknown is true if the plugin cannot determine the effect of the change. The plugin treats such a change as breaking.
	Unknown bool `json:"unknown,omitempty"`
	// Text describes the change.
	Text string `json:"text"`

	// fact is the text of an Unknown change without the clause that says so.
	fact string
}

// Kind classifies a Change. It extends the kinds of internal/model/schema.
type Kind string

// The kinds of changes.
const (
	Came     = Kind(schema.Came)
	Went     = Kind(schema.Went)
	Narrowed = Kind(schema.Narrowed)
	Widened  = Kind(schema.Widened)
	Retyped  = Kind(schema.Retyped)
	Changed  = Kind(schema.Changed)
	// Default means that a default value was added, removed or changed.
	Default Kind = "default"
	// Checked means that a chart or subchart gained or lost its schema.
	Checked Kind = "checked"
	// Version means that a subchart's version changed.
	Version Kind = "version"
)

// AppReport has the findings about one app's values files.
type AppReport struct {
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Findings lists the findings about the app, sorted by position.
	Findings []finding.Finding `json:"findings"`
	// Objects counts the validated objects that the app renders with the new chart. It is omitted if the app was not rendered.
	Objects *finding.Objects `json:"objects,omitempty"`
}

// Broken reports whether the upgrade breaks something, or whether there was nothing to compare.
func (r *Report) Broken() bool { return r.Verdict == Breaking || r.Verdict == Nothing }

// Rule IDs under which All reports changes, for output formats that support only findings.
const (
	ruleKeyGone     = "chart-key-gone"
	ruleKeyNarrowed = "chart-key-narrowed"
)

// All returns the report as a sorted list of findings. The list has the findings about the charts and the value files,
// plus one for each breaking change or removed key.
func (r *Report) All() []finding.Finding {
	var out []finding.Finding
	out = append(out, r.Findings...)
	for _, a := range r.Apps {
		out = append(out, a.Findings...)
	}
	for _, c := range r.Changes {
		f := finding.Finding{Severity: finding.Error, File: r.New.Origin, Path: c.Path, Message: c.Text, Next: "check which files set it"}
		switch {
		case c.Kind == Went && !c.Breaking:
			f.Rule, f.Severity = ruleKeyGone, finding.Warning
		case c.Kind == Went:
			f.Rule = ruleKeyGone
		case c.Breaking:
			f.Rule = ruleKeyNarrowed
		default:
			continue
		}
		out = append(out, f)
	}
	sortFindings(out)
	return out
}
