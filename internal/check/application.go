package check

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// placed is a finding together with the path of the Application field that caused it.
type placed struct {
	finding.Finding

	at values.Path
}

// Application checks a platform app's Application in isolation: its shape, the order of its value files, and the
// absence of inline values. The webhook uses it too. Findings have no file, and their path may name a missing field.
// Use Binds to decide whether an Application should be checked.
func Application(a *argocd.Application) []finding.Finding {
	var out []finding.Finding
	s := newSubject(a)
	for _, p := range application(s) {
		p.App, p.Path = s.name(), p.at.String()
		out = append(out, p.Finding)
	}
	return out
}

// subject is an Application under check, with derived facts that several rules share.
type subject struct {
	*argocd.Application

	// id is the app that the Application is meant to deploy. It is valid only if the known field is true.
	id    app.ID
	known bool
	// sources are the sources that Argo CD uses. If any is malformed, the list is empty and the broken field is true.
	sources []argocd.Source
	broken  bool
	// inline is true if the Application has only spec.source, and so is not migrated.
	inline bool
	// unusedSource is true if spec.source is set in addition to spec.sources.
	unusedSource bool
	// chart and refs are source indexes: of the chart's source (or -1), and of the sources that $values refers to.
	chart int
	refs  []int
}

// maxFaults limits the findings for one Application or file.
const maxFaults = 100

// application runs all rules for a single Application. A value of the wrong type suppresses other findings at or below
// its path.
func application(s *subject) []placed {
	if tooMany := s.tooManyEntries(); tooMany != nil {
		return tooMany
	}
	out := slices.Concat(s.namespace(), s.identity(), s.label(), s.protection(), s.finalizers(), s.destination(),
		s.project(), s.syncPolicy(), s.hydrator(), s.sourceFields(), s.charts())
	if s.chart >= 0 && !s.inline {
		out = slices.Concat(out, s.tool(), s.reference(), s.inlineValues(), s.valueFiles())
	}
	wrong := s.wrongTypes()
	out = slices.Concat(wrong, slices.DeleteFunc(out, func(p placed) bool {
		return slices.ContainsFunc(wrong, func(w placed) bool { return p.at.HasPrefix(w.at) })
	}))
	if more := len(out) - maxFaults; more > 0 {
		out = append(out[:maxFaults], shape(nil, fmt.Sprintf("and %d more", more), "fix these first")...)
	}
	return out
}

// maxEntries limits the number of sources and of value files; a valid app has two of each. Every file is resolved
// against every source, which would take minutes for the longest lists that fit in an object.
const maxEntries = 100

func (s *subject) tooManyEntries() []placed {
	if n := len(s.sources); n > maxEntries {
		return shape(s.at(-1), fmt.Sprintf("too many sources (%d)", n), "keep only the chart and the values repo")
	}
	if s.chart < 0 || s.inline || !s.known {
		return nil
	}
	if list, _ := s.sources[s.chart].Helm()["valueFiles"].([]any); len(list) > maxEntries {
		return []placed{errorAt(s.at(s.chart).Key("helm").Key("valueFiles"), RuleOrder, fmt.Sprintf("too many value files (%d)", len(list)), finding.Prose(s.valueFilesHint()))}
	}
	return nil
}

func newSubject(a *argocd.Application) *subject {
	s := &subject{Application: a, chart: -1}
	s.id, s.known = intendedApp(a)
	sources, dead, err := a.Sources()
	if s.sources, s.unusedSource, s.broken = sources, dead, err != nil; s.broken {
		return s // wrongTypes reports the malformed source
	}
	s.inline = len(sources) == 1 && sources[0].At == inlineSource().String()
	s.chart, s.refs = chartAndRefs(sources)
	return s
}

func (s *subject) name() string {
	if s.known {
		return s.id.String()
	}
	return s.Name()
}

func errorAt(at values.Path, rule, message string, next finding.Advice) placed {
	return placed{at: at, Rule: rule, Severity: finding.Error, Message: message, Next: next}
}

// shape returns a list with one error of the rule application-shape.
func shape(at values.Path, message string, next finding.Advice) []placed {
	return []placed{errorAt(at, RuleShape, message, next)}
}

func asWarnings(list []placed) []placed {
	for i := range list {
		list[i].Severity = finding.Warning
	}
	return list
}
