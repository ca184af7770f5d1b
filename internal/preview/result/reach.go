package result

import "strconv"

// Reach says whether a change reaches an app. The map of the repository computes it.
type Reach int

// The zero value is Reached, so that an entry counts as affected unless something shows the opposite.
const (
	// Reached means that the change edits the Application, or a file that the app reads.
	Reached Reach = iota
	// MayBeReached means that the app is not known to read a changed file, but git does not show all that it reads.
	MayBeReached
	// NotReached means that the app reads no changed file.
	NotReached
)

// IsZero reports whether a JSON report leaves out the field untouched.
func (r Reach) IsZero() bool { return r != NotReached }

// MarshalJSON returns the value of the field untouched.
func (r Reach) MarshalJSON() ([]byte, error) { return strconv.AppendBool(nil, r == NotReached), nil }

// UnmarshalJSON reads the field untouched, which does not tell Reached from MayBeReached.
func (r *Reach) UnmarshalJSON(text []byte) error {
	*r = Reached
	if string(text) == "true" {
		*r = NotReached
	}
	return nil
}

// MayBeAffected reports whether the change reaches the app, or may do so.
func (a App) MayBeAffected() bool { return a.Reach != NotReached }

// IsOldFailure reports whether the app fails without the change too, and other apps have rendered each changed file that it reads.
// Such an entry is only a note.
func (a App) IsOldFailure() bool { return a.Rendering == FailsAlike && len(a.Unproven) == 0 }

// Rendering says how a failure to render an app relates to the change.
type Rendering int

const (
	// RenderedBefore means that the app is not known to fail without the change. If it fails now, the change is the cause.
	RenderedBefore Rendering = iota
	// Repaired means that the app fails only without the change.
	Repaired
	// FailsLess means that the change repairs one failure, and another one remains.
	FailsLess
	// FailsAlike means that the app fails with and without the change, and that the change repairs nothing.
	FailsAlike
)

// StartsToFail reports whether the change is the reason why the app does not render.
func (a App) StartsToFail() bool { return a.Result == Failed && a.Rendering == RenderedBefore }
