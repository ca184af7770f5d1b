package settings

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// State says whether a release, or one flag of its gate, is on.
type State string

// The states. Unknown is what no settings state: the platform's default counts, which the values repo does not hold.
const (
	On      State = "on"
	Off     State = "off"
	Unknown State = "unknown"
)

// Reading is what the settings say of one flag.
type Reading struct {
	Flag   string `json:"flag"`
	State  State  `json:"state"`
	File   string `json:"file,omitempty"` // where it stands, or should
	Line   int    `json:"line,omitempty"`
	Column int    `json:"column,omitempty"`
	Text   string `json:"text"` // "apps.gitea.enabled is false at env/settings/apps.yaml:12"
}

// Verdict says whether a release is there, and by which flags.
type Verdict struct {
	State    State     `json:"state"`
	Gate     string    `json:"gate"`
	Readings []Reading `json:"readings,omitempty"`
}

// Why names the flags that decide, in words.
func (v Verdict) Why() string {
	var texts []string
	for _, r := range v.Readings {
		if r.State == v.State {
			texts = append(texts, r.Text)
		}
	}
	if len(texts) == 0 {
		return "always installed"
	}
	return strings.Join(texts, ", ")
}

// Evaluate says whether the settings have a release: on when any flag of its gate is on or it has none, off when all are
// off, else unknown. It returns false for a release that the platform does not have, such as one of a team.
func (s *Settings) Evaluate(id app.ID) (Verdict, bool) {
	gate, ok := gateIn(s.gates(), id)
	if !ok {
		return Verdict{}, false
	}
	return s.verdict(gate), true
}

// Gate is Evaluate in the form that a reconcile asks by: on, whether that is known, and the flags in words. What is unknown,
// and a release that the platform does not have, is not known.
func (s *Settings) Gate(id app.ID) (on, known bool, why string) {
	v, ok := s.Evaluate(id)
	if !ok {
		return false, false, ""
	}
	return v.State == On, v.State != Unknown, v.Why()
}

func (s *Settings) verdict(gate Gate) Verdict {
	v := Verdict{State: On, Gate: gate.String()}
	if gate.Always() {
		return v
	}
	for _, f := range gate.Flags {
		v.Readings = append(v.Readings, s.read(f))
	}
	has := func(state State) bool {
		return slices.ContainsFunc(v.Readings, func(r Reading) bool { return r.State == state })
	}
	switch {
	case has(On):
	case has(Unknown):
		v.State = Unknown
	default:
		v.State = Off
	}
	return v
}

// read reads one flag.
func (s *Settings) read(f Flag) Reading {
	r := Reading{Flag: f.String(), State: Unknown, File: f.file()}
	value, doc, at := s.lookup(f)
	if value == nil {
		r.Text = fmt.Sprintf("%s is not set in %s, so the platform's default applies", r.Flag, r.File)
		return r
	}
	r.File = doc.Name
	r.Line, r.Column = doc.Position(at)
	r.State, r.Text = f.judge(value)
	r.Text += fmt.Sprintf(" at %s:%d", r.File, r.Line)
	if conflict := platform.FlagConflict(s.files[platform.ClusterFile], f.Path, value); f.Root == appsKey && conflict != "" {
		r.State, r.Text = On, r.Text+" but "+conflict // nothing is removed while either file has it on
	}
	return r
}

// judge reads the value of a flag.
func (f Flag) judge(value any) (State, string) {
	name := f.String()
	if f.Item == "" {
		switch on, boolean := value.(bool); {
		case !boolean:
			return Unknown, name + " is not a boolean"
		case on:
			return On, name + " is true"
		default:
			return Off, name + " is false"
		}
	}
	var held bool
	switch x := value.(type) {
	case []any:
		held = slices.Contains(x, any(f.Item)) // items that are no text are another type, which is never equal
	case map[string]any:
		_, held = x[f.Item]
	default:
		return Unknown, append(values.Path{}.Key(f.Root), f.Path...).String() + " is neither a list nor a map"
	}
	if held {
		return On, name + " is present"
	}
	return Off, name + " is absent"
}

// lookup returns the value of a flag, nil if it is not set, and where it stands.
func (s *Settings) lookup(f Flag) (value any, doc *values.Document, at values.Path) {
	doc, at = s.files[f.file()], append(values.Path{}.Key("spec"), f.Path...)
	if f.Root == appsKey {
		own := s.Apps.apps[f.Path[0].Key]
		if value, _ = values.Lookup(own.tree, f.Path[1:]); value != nil {
			return value, own.doc, slices.Concat(own.at, f.Path[1:])
		}
		doc, at = s.files[platform.ClusterFile], platform.FlagPath(f.Path)
	}
	if doc != nil {
		value, _ = values.Lookup(doc.Values, at)
	}
	return value, doc, at
}
