package settings

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// State is the state of a release or of one install flag.
type State string

// Values of State. Unknown means that the values repo has no usable value, so the platform's default may apply.
const (
	On      State = "on"
	Off     State = "off"
	Unknown State = "unknown"
)

// Reading is the state of one flag and the position of its value.
type Reading struct {
	Flag   string `json:"flag"`
	State  State  `json:"state"`
	File   string `json:"file,omitempty"` // the file that sets the flag, or that should set it
	Line   int    `json:"line,omitempty"`
	Column int    `json:"column,omitempty"`
	Text   string `json:"text"` // "apps.gitea.enabled is false at env/settings/apps.yaml:12"
}

// Verdict is the state of a release, along with the state of each flag in its install condition.
type Verdict struct {
	State    State     `json:"state"`
	Gate     string    `json:"gate"`
	Readings []Reading `json:"readings,omitempty"`
}

// Why describes the flags that determined the state. It returns "always installed" for a release without flags.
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

// Evaluate returns the state of a release: On if its gate has no flags or any flag is on, Off if all flags are off, and
// Unknown otherwise. It returns false if id is not a platform release, such as a team's release.
func (s *Settings) Evaluate(id app.ID) (Verdict, bool) {
	gate, ok := gateIn(s.gates(), id)
	if !ok {
		return Verdict{}, false
	}
	return s.verdict(gate), true
}

// Gate adapts Evaluate to reconcile.Gate. It returns whether the release is on, whether its state is known, and the
// reason. The state also counts as unknown if id is not a platform release, or has no flag: only settings can contradict helmfile.
func (s *Settings) Gate(id app.ID) (on, known bool, why string) {
	v, ok := s.Evaluate(id)
	if !ok || len(v.Readings) == 0 {
		return false, false, ""
	}
	return v.State == On, v.State != Unknown, v.Why()
}

// HasDropped is like the function HasDropped, for the version that the settings name.
func (s *Settings) HasDropped(id app.ID) bool { return HasDropped(s.version(), id) }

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
	case has(Unknown), gate.IsUncertain:
		v.State = Unknown
	default:
		v.State = Off
	}
	return v
}

func (s *Settings) read(f Flag) Reading {
	r := Reading{Flag: f.String(), State: Unknown, File: f.file()}
	value, doc, at := s.lookup(f)
	if value == nil {
		r.Text = fmt.Sprintf("%s is not set in %s, so the platform's default applies", r.Flag, r.File)
		return r
	}
	r.File = doc.Name
	r.Line, r.Column = doc.Position(at)
	r.State, r.Text = f.interpret(value)
	r.Text += fmt.Sprintf(" at %s:%d", r.File, r.Line)
	if conflict := FlagConflict(s.files[ClusterFile], f.Path, value); f.Root == appsKey && conflict != "" {
		r.State, r.Text = On, r.Text+" but "+conflict // keep a release that apps.yaml or the cluster file enables
	}
	return r
}

// interpret returns the state that a value gives the flag, and a phrase that describes the value.
func (f Flag) interpret(value any) (State, string) {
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
		held = slices.Contains(x, any(f.Item)) // items that are not strings never match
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

// lookup returns a flag's value and location. The value is nil if unset. App flags fall back to the cluster file.
func (s *Settings) lookup(f Flag) (value any, doc *values.Document, at values.Path) {
	doc, at = s.files[f.file()], append(values.Path{}.Key("spec"), f.Path...)
	if f.Root == appsKey {
		own := s.Apps.apps[f.Path[0].Key]
		if value, _ = values.Lookup(own.tree, f.Path[1:]); value != nil {
			return value, own.doc, slices.Concat(own.at, f.Path[1:])
		}
		doc, at = s.files[ClusterFile], FlagPath(f.Path)
	}
	if doc != nil {
		value, _ = values.Lookup(doc.Values, at)
	}
	return value, doc, at
}
