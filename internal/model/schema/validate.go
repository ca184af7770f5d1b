package schema

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v5"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// MaxViolations is the maximum number of violations in a Report.
const MaxViolations = 100

// Violation is one way in which values fail a schema. Its fields may quote keys and the schema, but never a value.
type Violation struct {
	Path       values.Path
	SchemaPath string // a JSON pointer to the keyword in the schema
	Keyword    string // "type", "required", ...; "false" where the schema allows nothing
	Message    string
	Next       finding.Advice // the suggested next step, or ""

	// Near lists paths that locate the problem better than Path does. The first is a missing key, which a null may have
	// deleted. It is followed by the key that depends on the missing one, if any.
	Near []values.Path
	// Choice identifies the outermost oneOf or anyOf in which no branch matched, or is "". Unlike Path, Choice does not
	// depend on which branch is closest, so it still identifies the violation after the values change.
	Choice string
}

// Report is the result of Validate. It is empty if the values are valid.
type Report struct {
	Violations []Violation // sorted by path
	More       int         // a lower bound on the number of omitted violations
}

// Validate validates a chart's values. They must be coalesced as Helm does before rendering, and numbers must be
// json.Number. Validate returns an *Error if it cannot finish.
//
// If ctx is done first, the error wraps ErrTime, and the abandoned validation stops soon afterwards. Other calls wait
// for it to stop, so each Schema runs at most one validation.
func (s *Schema) Validate(ctx context.Context, tree map[string]any) (Report, error) {
	depth := nesting(tree, 0)
	if depth > maxNesting {
		return Report{}, &Error{Name: s.name, Err: ErrLimit, Message: fmt.Sprintf("the values are nested deeper than %d", maxNesting),
			Next: "flatten the values"}
	}
	done := concurrent.Start(func() (Report, error) { return s.validate(ctx, tree, depth) })
	select {
	case o := <-done:
		return o.Get()
	case <-ctx.Done(): // do not wait: one step, such as matching a long string, can be slow
		return Report{}, s.timeoutError()
	}
}

func (s *Schema) timeoutError() *Error {
	return &Error{Name: s.name, Err: ErrTime, Message: "schema validation timed out", Next: reportToVendor}
}

func (s *Schema) validate(ctx context.Context, tree map[string]any, depth int) (Report, error) {
	err := s.run(ctx, s.compiled, tree, stepsFor(depth))
	if err == nil {
		return Report{}, nil
	}
	invalid, ok := errors.AsType[*jsonschema.ValidationError](err)
	if !ok {
		return Report{}, err
	}
	r := reader{schema: s, tree: tree, canceled: func() bool { return ctx.Err() != nil }}
	list := r.leaves(invalid)
	slices.SortFunc(list, Violation.compare)
	list = slices.CompactFunc(list, func(a, b Violation) bool { return a.compare(b) == 0 })
	return truncated(list, r.more), nil
}

func truncated(list []Violation, more int) Report {
	n := min(len(list), MaxViolations)
	return Report{Violations: list[:n], More: more + len(list) - n}
}

func (v Violation) compare(w Violation) int {
	return cmp.Or(v.Path.Compare(w.Path), cmp.Compare(v.Message, w.Message), cmp.Compare(v.SchemaPath, w.SchemaPath))
}

// run validates v against sub within a step limit. Its errors omit recovered panics, which could contain values.
func (s *Schema) run(ctx context.Context, sub *subschema, v any, steps int) (err error) {
	select {
	case s.lock <- struct{}{}:
	case <-ctx.Done():
		return s.timeoutError()
	}
	defer func() { <-s.lock }()
	*s.budget = budget{left: steps, canceled: func() bool { return ctx.Err() != nil }}
	defer func() {
		switch r := recover(); r.(type) {
		case nil:
		case overspent:
			if ctx.Err() != nil {
				err = s.timeoutError()
				return
			}
			err = &Error{Name: s.name, Err: ErrLimit, Next: reportToVendor,
				Message: fmt.Sprintf("schema validation exceeded %d steps", steps)}
		default:
			err = &Error{Name: s.name, Err: ErrInvalid, Next: reportToVendor,
				Message: "a number in the schema or the values is out of range"}
		}
	}()
	err = sub.Validate(v)
	var loop jsonschema.InfiniteLoopError
	var wrong jsonschema.InvalidJSONTypeError
	switch {
	case errors.As(err, &loop):
		return &Error{Name: s.name, Err: ErrLoop, Next: reportToVendor, Message: "the schema has a reference loop"}
	case errors.As(err, &wrong):
		return &Error{Name: s.name, Err: ErrInvalid, Message: "the values contain a non-JSON type: " + string(wrong)}
	}
	return err
}

// shorten truncates a key or a piece of the schema to 200 bytes.
func shorten(text string) string {
	const most = 200
	text = strings.ToValidUTF8(text, "�")
	if len(text) <= most {
		return text
	}
	return strings.ToValidUTF8(text[:most], "") + "…"
}
