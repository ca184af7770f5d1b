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

// Raw describes one value from _rawValues. Such values belong in a release's custom file, not in apps.yaml.
type Raw struct {
	Path  string   `json:"path"`  // relative to _rawValues
	Value string   `json:"value"` // on one line; "***" for a secret
	State RawState `json:"state"`
	App   string   `json:"app,omitempty"`    // the release that gets the value
	File  string   `json:"file,omitempty"`   // the release's custom file
	There string   `json:"there,omitempty"`  // the value's path in File
	Line  int      `json:"line,omitempty"`   // line in the env/apps file
	Col   int      `json:"column,omitempty"` // column in the env/apps file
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
