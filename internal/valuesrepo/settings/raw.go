package settings

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RawState describes whether a value from _rawValues has reached its release's value files.
type RawState string

// Values of RawState.
const (
	RawKept     RawState = "kept"      // the release's custom file has the value
	RawDiffers  RawState = "differs"   // a later edit of the value files changed or removed the value
	RawPending  RawState = "pending"   // the release has no value files yet
	RawNoEffect RawState = "no effect" // the platform never passed the value to a release
	RawUnknown  RawState = "unknown"   // the release that gets the value is unknown
)

// Raw is one value from an app's `_rawValues`. These values belong in the `values.custom.yaml` of a Helm release.
type Raw struct {
	// Path is the key of the value, relative to `_rawValues`.
	Path string `json:"path"`
	// Value is the value on one line, or `***` for a secret.
	Value string `json:"value"`
	// State says whether the release's `values.custom.yaml` has the value. `kept` means that the file has the value, and `differs`
	// that the value was later changed or removed. `pending` means that the release has no values files yet. `no effect` means that
	// the platform never passed the value to a release. `unknown` means that the plugin cannot tell which release gets the value.
	State RawState `json:"state"`
	// App is the Helm release that gets the value.
	App string `json:"app,omitempty"`
	// File is the path of the release's `values.custom.yaml`.
	File string `json:"file,omitempty"`
	// There is the key of the value in the release's `values.custom.yaml`.
	There string `json:"there,omitempty"`
	// Line is the line of the value in the app's file in `env/apps`.
	Line int `json:"line,omitempty"`
	// Col is the column of the value in the app's file in `env/apps`.
	Col int `json:"column,omitempty"`
}

// rawValues lists an app's _rawValues. It also returns a finding if the release's custom file does not preserve them.
func (p *planner) rawValues(e *envelope) ([]Raw, []finding.Finding, error) {
	at := values.Path{}.Key("spec").Key(rawKey)
	value, ok := values.Lookup(e.doc.Values, at)
	tree, isMap := value.(map[string]any)
	if !ok || value == nil || isMap && len(tree) == 0 {
		return nil, nil, nil
	}
	to, known := rawvalues.TargetOf(e.name, p.releases)
	var merged, custom map[string]any
	if to.Release != (app.ID{}) {
		var err error
		if merged, custom, err = p.valueFiles(to.Release); err != nil {
			return nil, nil, err
		}
	}
	show := p.newMasker(map[string]any{e.name: value}) // _rawValues can also be a list or a string
	var out []Raw
	for _, leaf := range values.Leaves(value, nil) {
		r := Raw{State: RawUnknown}
		r.Path, r.Value = show.leaf(e.name, leaf)
		r.Line, r.Col = e.doc.Position(append(slices.Clip(at), leaf.Path...))
		switch path := append(slices.Clip(to.Below), leaf.Path...); {
		case !known:
		case to.Release == app.ID{}:
			r.State = RawNoEffect
		default:
			r.App, r.File, r.There = to.Release.String(), layout.CustomFile(to.Release), show.path(path).String()
			r.State = rawState(merged, custom, values.Leaf{Path: path, Value: leaf.Value})
		}
		out = append(out, r)
	}
	return out, p.rawFindings(e, at, out), nil
}

// rawState returns the state of a raw value, given a release's merged and custom values.
func rawState(merged, custom map[string]any, leaf values.Leaf) RawState {
	switch {
	case merged == nil:
		return RawPending
	case !rawvalues.Has(merged, leaf):
		return RawDiffers // changed or removed since the migration
	case !rawvalues.Has(custom, leaf):
		return rawvalues.ManagedOnly
	}
	return RawKept
}

// valueFiles returns a release's merged values and its custom values. Both are nil if the release is not migrated.
func (p *planner) valueFiles(id app.ID) (merged, custom map[string]any, err error) {
	for _, path := range []string{layout.ManagedFile(id), layout.CustomFile(id)} {
		data, found, err := p.in.Read(path)
		if err != nil {
			return nil, nil, fmt.Errorf("read %s: %w", path, err)
		}
		if !found {
			return nil, nil, nil
		}
		doc, err := valuesinput.Parse(path, data)
		if err != nil {
			return nil, nil, fmt.Errorf("read values: %w", err)
		}
		merged, custom = values.Merge(merged, doc.Values), doc.Values
	}
	return merged, custom, nil
}

func (p *planner) rawFindings(e *envelope, at values.Path, list []Raw) []finding.Finding {
	f := finding.Finding{Rule: rawvalues.Rule, Severity: finding.Warning, App: e.name, File: e.file, Path: at.String()}
	f.Line, f.Column = e.doc.Position(at)
	switch has := func(state RawState) bool {
		return slices.ContainsFunc(list, func(r Raw) bool { return r.State == state })
	}; {
	case has(rawvalues.ManagedOnly):
		f.Severity = finding.Error
		f.Message = "some overrides are only in the managed file; the next reconcile would drop them"
		f.Next = finding.Prose("copy them to " + list[0].File + " and commit")
	case has(RawPending):
		f.Message = layout.AppsFile + " cannot hold these values, and " + list[0].File + " does not have them yet"
		f.Next = "migrate the release before the platform reads " + layout.AppsFile + ": " +
			finding.Command("kubectl apl migrate", list[0].App)
	case has(RawUnknown):
		f.Message = "no release named " + e.name + "; cannot tell whether these values apply"
		f.Next = "pass --releases, or check which release uses these values"
	case has(RawDiffers):
		f.Severity = finding.Info
		f.Message = "the value files of " + list[0].App + " differ and take precedence"
	default:
		return nil
	}
	return []finding.Finding{f}
}
