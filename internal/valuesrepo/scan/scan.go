// Package scan searches the files of a values repo for secrets. It runs the detector of package secret, applies the
// exceptions in .apl.yaml, and returns findings with their positions. Callers supply the content; the package does not
// read files.
package scan

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleUnused is the rule for an exception that matches no finding.
const RuleUnused = "exception-unused"

// InComment starts the message of a finding about a comment.
const InComment = "in a comment: "

// Scanner scans the files of one run and records which exceptions were used. It is safe for concurrent use.
type Scanner struct {
	config     *config.Config
	detector   *secret.Detector
	exceptions []secret.Exception
	used       []atomic.Bool
}

// New returns a Scanner that applies the exceptions in c. It returns an error if an exception names an unknown rule,
// because that exception could never match.
func New(c *config.Config, detector *secret.Detector) (*Scanner, error) {
	s := &Scanner{config: c, detector: detector, used: make([]atomic.Bool, len(c.Secrets))}
	var known []string
	for _, r := range secret.Rules() {
		known = append(known, r.ID)
	}
	known = append(known, RuleLeftOut)
	var problems []error
	for _, e := range c.Secrets {
		if e.Rule != RuleLeftOut && !detector.Knows(e.Rule) {
			problems = append(problems, fmt.Errorf("%s:%d:%d: unknown rule %q%s", layout.ConfigFile, e.Line, e.Column, e.Rule,
				cmp.Or(phrase.Suggest(e.Rule, known), "; valid rules: "+strings.Join(known, ", "))))
		}
		s.exceptions = append(s.exceptions, secret.Exception{App: e.App.String(), Path: e.Path, Rule: e.Rule, Reason: e.Reason})
	}
	return s, errors.Join(problems...)
}

// Values scans an app's value file for secrets, including its comments and text that Helm ignores. It takes the file's
// parsed body and the number of lines above that body. Each exception that matches produces an info finding.
// Given a whole managed file, it also applies the exceptions whose values have moved, as the header records.
func (s *Scanner) Values(id app.ID, file string, doc *values.Document, above int) []finding.Finding {
	r := report{Scanner: s, id: id, file: file}
	if above == 0 && file == layout.ManagedFile(id) {
		r.moves = ReadMoves(doc.Text())
	}
	tree, comments := doc.Values, doc.Comments
	if file == layout.ManagedFile(id) { // The value of a removed key is scanned in its place, where its exception applies.
		tree = valuefile.Computed(doc)
		comments = func(visit func(int, string)) { valuefile.OtherComments(doc, visit) }
	}
	hits := s.detector.Scan(tree)
	r.addValues(hits, doc, above)
	comments(func(line int, comment string) {
		r.add(s.detector.ScanComment(comment), func(h secret.Hit, f *finding.Finding) {
			f.Line, f.Column = line+h.Line-1+above, 1
			f.Message = InComment + f.Message
			f.Secret.InComment = true
		})
	})
	if len(doc.Warnings) > 0 || doc.MoreDocuments {
		r.add(unread(s.detector.Scan(doc.Text()), hits), func(_ secret.Hit, f *finding.Finding) {
			f.Message += ". Helm ignores this part of the file, but it is still in git"
		})
	}
	return r.findings
}

// Rendered returns the findings for the values of a file that a render has shown to reach a Secret. It applies the exceptions, and
// takes its other arguments as Values does.
func (s *Scanner) Rendered(id app.ID, file string, doc *values.Document, above int, paths []values.Path) []finding.Finding {
	var hits []secret.Hit
	for _, path := range paths {
		if len(path) > 0 && secret.IsClientID(path[len(path)-1].Key) { // Charts put it beside the client's secret.
			continue
		}
		hits = append(hits, secret.Hit{Path: s.detector.MaskPath(path), Rule: secret.RuleRendered, Severity: finding.Error})
	}
	r := report{Scanner: s, id: id, file: file}
	r.addValues(hits, doc, above)
	return r.findings
}

// Object scans a Kubernetes object that will be written to the given file.
func (s *Scanner) Object(id app.ID, file string, object map[string]any) []finding.Finding {
	r := report{Scanner: s, id: id, file: file}
	r.add(s.detector.Scan(object), func(secret.Hit, *finding.Finding) {})
	return r.findings
}

// Used reports whether the exception at index i of Config.Secrets has matched a finding.
func (s *Scanner) Used(i int) bool { return s.used[i].Load() }

// Unused returns a warning for each app exception that has not matched so far. The searched function reports whether an
// exception's files were scanned. If they were not, the exception is skipped.
func (s *Scanner) Unused(searched func(config.Exception) bool) []finding.Finding {
	var out []finding.Finding
	for i, e := range s.config.Secrets {
		isSearched := e.Rule != secret.RuleRendered && searched(e) // Only the new values of a write are searched for that rule.
		if e.File != "" || s.Used(i) || !isSearched {
			continue
		}
		out = append(out, finding.Finding{Rule: RuleUnused, Severity: finding.Warning, App: e.App.String(),
			File: layout.ConfigFile, Line: e.Line, Column: e.Column, Path: e.Path,
			Message: fmt.Sprintf("unused exception: no %s finding matches it", e.Rule), Next: "remove or fix it"})
	}
	return out
}

// report collects the findings of one file.
type report struct {
	*Scanner
	id       app.ID
	file     string
	moves    Moves
	findings []finding.Finding
}

// addValues adds the hits in the values of a document, which starts below the given number of lines in its file.
func (r *report) addValues(hits []secret.Hit, doc *values.Document, above int) {
	r.add(hits, func(h secret.Hit, f *finding.Finding) {
		if f.Severity == finding.Error && r.file == layout.ManagedFile(r.id) { // users cannot edit a managed file
			f.Next = "in the platform's values, " + f.Next
		}
		if line, column := doc.Position(h.Path); line > 0 {
			f.Line, f.Column = line+above, column
		}
	})
}

// add turns hits into findings. A hit that an exception accepts becomes an info finding, so that users see which
// secrets are committed.
func (r *report) add(hits []secret.Hit, place func(secret.Hit, *finding.Finding)) {
	if len(hits) == 0 {
		return
	}
	open, used := secret.Filter(r.id.String(), hits, r.exceptions)
	for i, e := range r.config.Secrets {
		if len(r.moves) == 0 || e.App != r.id {
			continue
		}
		moved := func(h secret.Hit) bool { return r.moves.Has(e, h.Place(), h.Rule) }
		used[i] = used[i] || slices.ContainsFunc(hits, moved)
		open = slices.DeleteFunc(open, moved)
	}
	for i := range used {
		if !used[i] {
			continue
		}
		r.used[i].Store(true)
		e := r.config.Secrets[i]
		f := finding.Finding{Rule: e.Rule, Severity: finding.Info, App: r.id.String(), File: layout.ConfigFile, Line: e.Line, Column: e.Column, Path: e.Path,
			Message: finding.AcceptedSecret(e.Reason), Secret: finding.Secret{IsAccepted: true}}
		if !slices.Contains(r.findings, f) {
			r.findings = append(r.findings, f)
		}
	}
	for _, h := range open {
		f := h.Finding()
		f.App, f.File = r.id.String(), r.file
		place(h, &f)
		r.findings = append(r.findings, f)
	}
}

// unread returns the secrets that were found in the raw text but not in the parsed values. Duplicate keys and extra
// documents hide content from Helm, but not from people who read the repo.
func unread(whole, read []secret.Hit) (out []secret.Hit) {
	type place struct{ rule, path string }
	matched := map[place]bool{}
	for _, h := range read {
		matched[place{h.Rule, h.Place()}] = false
	}
	for _, h := range whole {
		h.Path, h.Inside = h.Inside, nil
		at := place{h.Rule, h.Place()}
		if len(h.Path) > 1 && h.Path[0].IsIndex { // a hit in a later document, which Helm 4 merges into the values
			merged := place{h.Rule, h.Path[1:].String()}
			if taken, isRead := matched[merged]; isRead && !taken {
				at = merged
			}
		}
		if _, isRead := matched[at]; isRead {
			matched[at] = true
		} else {
			out = append(out, h)
		}
	}
	return out
}
