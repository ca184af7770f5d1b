package scan

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleLeftOut is the rule that package artifact reports for a Secret with data. An exception for this rule keeps the
// object out of git. In contrast, an exception for a rule of package secret allows the secret to be committed.
const RuleLeftOut = "artifact-secret"

// LeftOut reports whether an exception in .apl.yaml keeps a Secret of the given release out of git. If so, it marks the
// exception as used and returns an info finding and the reason. The place argument is "kind/namespace/name".
func (s *Scanner) LeftOut(id app.ID, place string) (f finding.Finding, reason string, ok bool) {
	for i, e := range s.config.Secrets {
		if e.App == id && e.Path == place && e.Rule == RuleLeftOut {
			s.used[i].Store(true)
			return finding.Finding{Rule: e.Rule, Severity: finding.Info, App: id.String(), File: layout.ConfigFile, Line: e.Line, Column: e.Column, Path: e.Path,
				Message: "left out of git: " + e.Reason}, e.Reason, true
		}
	}
	return f, "", false
}

// Artifact scans an object of a release for secrets, including its comments and text that the parser skips. The place
// argument is the object's "kind/namespace/name". Paths in findings and exceptions have the form "place:path". Line
// numbers count from the start of the text. A finding's File is empty, unless it reports an accepted exception.
func (s *Scanner) Artifact(id app.ID, place string, text []byte) []finding.Finding {
	doc, err := values.Parse("", text)
	if err != nil {
		r := report{Scanner: s.forObject(place), id: id}
		// Scan the raw text. Kubernetes may accept what our parser rejects, such as a map with the keys 1 and "1".
		r.add(unread(s.detector.Scan(string(text)), nil), func(secret.Hit, *finding.Finding) {})
		return prefixPaths(r.findings, place)
	}
	return s.Part(id, place, Part{Document: doc, Object: doc.Values, Comments: Comments(doc)})
}

// forObject returns a Scanner that has only the exceptions for one object. Their paths are relative to that object.
// Both Scanners share the record of used exceptions.
func (s *Scanner) forObject(place string) *Scanner {
	out := *s
	out.exceptions = make([]secret.Exception, len(s.exceptions)) // keep the indexes valid for s.used
	for i, e := range s.exceptions {
		if inside, ok := strings.CutPrefix(e.Path, place+":"); ok {
			e.Path = inside
			out.exceptions[i] = e
		}
	}
	return &out
}

func prefixPaths(list []finding.Finding, place string) []finding.Finding {
	for i := range list {
		switch f := &list[i]; {
		case f.File != "": // a finding in .apl.yaml already has the prefix
		case f.Path == "":
			f.Path = place + ":."
		default:
			f.Path = place + ":" + f.Path
		}
	}
	return list
}
