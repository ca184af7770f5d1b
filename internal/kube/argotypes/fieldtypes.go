// Package argotypes checks the types and the required fields of Argo CD's Applications and ApplicationSets, for repos
// that do not have their CRDs. The tables have the fields of every version of Argo CD that we know.
package argotypes

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	applicationKind = "Application"
	setKind         = "ApplicationSet"

	// maxProblems limits the problems of one object.
	maxProblems = 100
)

// Covers reports whether Problems knows the kind.
func Covers(apiVersion, kind string) bool {
	return apiVersion == "argoproj.io/v1alpha1" && (kind == applicationKind || kind == setKind)
}

// Problems returns the values of the wrong type and the missing fields, for which the API server refuses the object,
// and the fields that it drops. It returns nil for a kind that is not covered.
// A field that is null counts as absent, because the API server drops it.
//
// A newer Argo CD may have further fields. So unless isVersionKnown is set, an unknown field counts only if it looks misspelt or misplaced.
func Problems(object map[string]any, isVersionKnown bool) []dryrun.Problem {
	kind := kubefields.NestedString(object, "kind")
	if !Covers(kubefields.NestedString(object, "apiVersion"), kind) {
		return nil
	}
	c := checker{required: true, templated: kind == setKind, isVersionKnown: isVersionKnown}
	if kind == setKind {
		return c.run(object, applicationSet())
	}
	return c.run(object, application())
}

// WrongTypes returns the problems of an Application apart from its missing fields.
func WrongTypes(object map[string]any) []dryrun.Problem {
	var c checker
	return c.run(object, application())
}

type checker struct {
	// required is true if missing fields are reported, and templated is true for an ApplicationSet.
	required, templated bool
	isVersionKnown      bool
	problems            []dryrun.Problem
}

func (c *checker) run(object map[string]any, want fields) []dryrun.Problem {
	c.check(object, want, nil)
	slices.SortFunc(c.problems, func(a, b dryrun.Problem) int { return a.At.Compare(b.At) })
	return c.problems
}

func (c *checker) add(at values.Path, message string, next finding.Advice) {
	if len(c.problems) < maxProblems {
		c.problems = append(c.problems, dryrun.Problem{At: at, Message: message, Next: next})
	}
}

func (c *checker) check(value any, want shape, at values.Path) {
	if !matches(value, want.name()) {
		c.add(at, fmt.Sprintf("expected %s, but got %s", want.name(), phrase.Type(value)), finding.Prose(c.advice(value, want.name())))
		return
	}
	object, _ := value.(map[string]any)
	switch want := want.(type) {
	case fields:
		for _, names := range values.Keys(want, nil) {
			c.checkFields(object, names, want[names], at)
		}
		if c.required {
			c.checkUnknown(object, want, at)
		}
	case mapOf:
		for _, key := range values.Keys(object, nil) {
			if object[key] != nil {
				c.check(object[key], want.value, at.Key(key))
			}
		}
	case listOf:
		list, _ := value.([]any)
		for i, item := range list {
			c.check(item, want.item, at.Index(i))
		}
	}
}

// checkFields checks the fields that one key of a fields table names.
func (c *checker) checkFields(object map[string]any, names string, want shape, at values.Path) {
	for marked := range strings.FieldsSeq(names) {
		name, required := strings.CutSuffix(marked, "!")
		switch {
		case object[name] != nil:
			c.check(object[name], want, at.Key(name))
		case required && c.required:
			c.add(at.Key(name), "the field is required", finding.Prose("set it to "+string(want.name())))
		}
	}
}

func matches(value any, want plain) bool {
	switch want {
	case anything:
		return true
	case integer:
		return isInteger(value)
	case integerOrText:
		return isInteger(value) || matches(value, text)
	}
	return phrase.Type(value) == string(want)
}

// isInteger also takes a number such as 1.0, as the API server does.
func isInteger(value any) bool {
	switch number := value.(type) {
	case int, int64:
		return true
	case float64:
		return number == math.Trunc(number)
	case json.Number:
		parsed, err := number.Float64()
		return err == nil && isInteger(parsed)
	}
	return false
}

func (c *checker) advice(value any, want plain) string {
	written, _ := value.(string)
	switch {
	case c.templated && strings.Contains(written, "{{"):
		return "to template a field that is not a string, move it to spec.templatePatch and set goTemplate: true"
	case want == text && !matches(value, anyMap) && !matches(value, anyList):
		return "put it in quotes"
	case want == boolean && (written == "true" || written == "false"), want == integer && isInteger(json.Number(written)):
		return "remove the quotes"
	}
	return "fix the type"
}
