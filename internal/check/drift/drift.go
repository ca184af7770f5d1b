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

// Report describes the effects of an upgrade. It contains no values from value files. Chart defaults are shortened, and
// secret ones are masked.
type Report struct {
	Verdict  Verdict           `json:"verdict"`
	Old      Side              `json:"old"`
	New      Side              `json:"new"`
	Changes  []Change          `json:"changes"`  // changes to schemas, defaults and subcharts, sorted by path
	Cut      bool              `json:"cut"`      // the Changes list was truncated; non-breaking changes are dropped first
	Findings []finding.Finding `json:"findings"` // about the charts and about unreadable files
	Repo     bool              `json:"repo"`     // a values repo was read
	Apps     []AppReport       `json:"apps"`     // sorted by app ID
}

// Side describes one of the two charts, and how much of it was compared.
type Side struct {
	Name        string   `json:"name"` // name and version
	Origin      string   `json:"origin"`
	Schemas     []string `json:"schemas"`  // the charts whose schema was used, such as "web" and "web/db"
	Keys        int      `json:"keys"`     // keys that those schemas define
	Defaults    int      `json:"defaults"` // leaf values in the defaults, including those of subcharts
	CRDs        int      `json:"crds"`     // files in crds/
	KubeVersion string   `json:"kubeVersion,omitempty"`
}

// Change is one change of a chart's interface.
type Change struct {
	Path     string `json:"path"`
	Kind     Kind   `json:"kind"`
	Keyword  string `json:"keyword,omitempty"`
	Old      string `json:"old,omitempty"`
	New      string `json:"new,omitempty"`
	Breaking bool   `json:"breaking"`
	// Unknown is true if the change's effect on values cannot be determined. Such a change counts as breaking.
	Unknown bool   `json:"unknown,omitempty"`
	Text    string `json:"text"`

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

// AppReport holds the findings about one app's value files.
type AppReport struct {
	App      string            `json:"app"`
	Findings []finding.Finding `json:"findings"` // sorted by position
	// Objects counts the new chart's objects that were judged for the API server. It is nil if the app was not rendered.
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
