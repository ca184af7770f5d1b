package argocd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// parameters reads helm.parameters as Argo CD passes them to Helm. Variables are expanded, and --set comes before
// --set-string. Within each of these groups, the last parameter with a given name wins.
//
// Argo CD stores each group in a Go map, so Helm receives a group's parameters in random order. If the order affects
// the values, this method adds a blocking finding.
func (l *liveBuilder) parameters(s Source) {
	at := s.At + ".helm.parameters"
	list, _, err := field[[]any](s.helm, "parameters")
	if err != nil {
		l.block(RuleParameter, at, err.Error(), "fix the Application")
		return
	}
	var set, setString parameterSet
	for i, entry := range list {
		path := fmt.Sprintf("%s[%d]", at, i)
		p, err := readParameter(entry)
		if err != nil {
			l.block(RuleParameter, path, err.Error(), "fix the parameter")
			continue
		}
		p.at = path
		if p.String {
			setString.put(p)
		} else {
			set.put(p)
		}
	}
	environment := l.app.environment(s)
	for _, kind := range []*parameterSet{&set, &setString} {
		var seen pathTree
		kind.list = slices.DeleteFunc(kind.list, func(p parameter) bool { return !l.distinct(p, &seen) })
		for _, p := range kind.list {
			l.parameter(p, environment, &seen)
		}
	}
}

// distinct reports whether p has a valid name that overlaps no earlier parameter. If not, it adds a blocking finding.
func (l *liveBuilder) distinct(p parameter, seen *pathTree) bool {
	path, err := parseName(p.Name)
	if err != nil {
		l.block(RuleParameter, p.at, fmt.Sprintf("cannot migrate parameter %q: %v", shownName(p.Name), err), "move its value into helm.values")
		return false
	}
	if other, overlap := seen.add(path, p.Name); overlap {
		l.block(RuleParameter, p.at,
			fmt.Sprintf("parameters %q and %q overlap, and Argo CD applies them in random order", other, p.Name),
			"keep one of the two")
		return false
	}
	return true
}

// parameter converts p to a Helm assignment and records it. If that is not possible, it adds a blocking finding.
func (l *liveBuilder) parameter(p parameter, environment BuildEnvironment, seen *pathTree) {
	value, ok := l.substitute(p, environment)
	if !ok {
		return
	}
	p.Value = EscapeCommas(value)
	if !singleValue(p.Value) {
		l.block(RuleParameter, p.at, fmt.Sprintf("Helm splits parameter %q into several assignments", p.Name), "move its value into helm.values")
		return
	}
	if path, err := parseName(p.Name); err == nil && p.Value == "" && seen.dropsEmpty(path) {
		l.block(RuleParameter, p.at,
			fmt.Sprintf("empty parameter %q is kept or dropped depending on Argo CD's random order", p.Name),
			"move the parameters of this list into helm.values")
		return
	}
	if !p.String && PrintsOtherwise(p.Value) {
		l.block(RuleParameter, p.at,
			fmt.Sprintf("parameter %q (a million or more) would render in scientific notation from a file", p.Name),
			"set forceString or move it into helm.values, then check the manifests are unchanged")
		return
	}
	l.Parameters = append(l.Parameters, p.Assignment)
}

type parameter struct {
	values.Assignment
	at string
}

func readParameter(entry any) (parameter, error) {
	tree, ok := entry.(map[string]any)
	if !ok {
		return parameter{}, fmt.Errorf("the parameter is %s, expected a map", typeName(entry))
	}
	name, _, err := field[string](tree, "name")
	if err != nil {
		return parameter{}, err
	}
	if name == "" {
		return parameter{}, errors.New("the parameter has no name")
	}
	value, _, err := field[string](tree, "value")
	if err != nil {
		return parameter{}, fmt.Errorf("parameter %q: %w", shownName(name), err)
	}
	force, _, err := field[bool](tree, "forceString")
	if err != nil {
		return parameter{}, fmt.Errorf("parameter %q: %w", shownName(name), err)
	}
	return parameter{Name: name, Value: value, String: force}, nil
}

// parameterSet holds one group of parameters. A repeated name replaces the earlier entry in place.
type parameterSet struct {
	list  []parameter
	index map[string]int
}

func (s *parameterSet) put(p parameter) {
	if i, ok := s.index[p.Name]; ok {
		s.list[i] = p
		return
	}
	if s.index == nil {
		s.index = map[string]int{}
	}
	s.index[p.Name] = len(s.list)
	s.list = append(s.list, p)
}

// environment returns the variables of a source, without the revision.
func (a *Application) environment(s Source) BuildEnvironment {
	return BuildEnvironment{
		App: a.Name(), Namespace: a.DestinationNamespace(), Project: a.Project(),
		RepoURL: s.RepoURL, Path: s.Path, TargetRevision: s.TargetRevision,
	}
}

// substitute expands the variables in a parameter's value and adds findings for them. It never shows the name of an
// unknown variable, which may be part of a password that contains $.
func (l *liveBuilder) substitute(p parameter, environment BuildEnvironment) (string, bool) {
	done := environment.Substitute(p.Value)
	switch {
	case done.Changing:
		l.block(RuleSubstitution, p.at, fmt.Sprintf("parameter %q uses the synced revision, which a file cannot", p.Name), "remove it from the values")
		return "", false
	case done.Unknown:
		l.warn(RuleSubstitution, p.at,
			fmt.Sprintf("parameter %q has a $ that Argo CD expands to nothing; the live value is kept", p.Name),
			"if you meant a literal $, fix the value in the custom file")
	case len(done.Fixed) > 0:
		l.warn(RuleSubstitution, p.at,
			fmt.Sprintf("parameter %q uses $%s, which is frozen at its current value", p.Name, strings.Join(done.Fixed, ", $")),
			"")
	}
	return done.Text, true
}

// singleValue reports whether Helm parses an escaped value as a single assignment. The value must be one complete list,
// or text without an unescaped comma.
func singleValue(value string) bool {
	list := strings.HasPrefix(value, "{")
	for i := 0; i < len(value); i++ {
		switch value[i] {
		case '\\':
			i++
		case '}':
			if list {
				return i == len(value)-1
			}
		case ',':
			if !list {
				return false
			}
		}
	}
	return !list
}
