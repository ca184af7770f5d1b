package helmengine

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
)

// ErrNeedsHelm4 means that a template calls a function that only a later Helm has.
var ErrNeedsHelm4 = errors.New("needs Helm 4")

// strictEncoders returns the functions that Helm 4 has from its first version on.
func strictEncoders() template.FuncMap {
	return template.FuncMap{"mustToYaml": ToYAML, "mustToToml": toTOML}
}

// Helm4Names returns the names of all functions that Helm 3 lacks.
func Helm4Names() []string {
	return slices.AppendSeq(slices.Collect(maps.Keys(strictEncoders())), maps.Keys(durationFunctions()))
}

var undefinedFunction = regexp.MustCompile(`function "(\w+)" not defined`)

// NewerFunction returns an error that wraps ErrNeedsHelm4 if an error of Render is about a function of a later Helm. Otherwise it
// returns nil.
func NewerFunction(err error) error {
	match := undefinedFunction.FindStringSubmatch(err.Error())
	if match == nil {
		return nil
	}
	switch name := match[1]; {
	case strictEncoders()[name] != nil:
		return fmt.Errorf("function %s %w, which comes with %s", name, ErrNeedsHelm4, argoversion.HelmVersion4.Versions())
	case durationFunctions()[name] != nil:
		return fmt.Errorf("function %s %w.3, which comes with %s", name, ErrNeedsHelm4, argoversion.DurationFunctions.Versions())
	}
	return nil
}
