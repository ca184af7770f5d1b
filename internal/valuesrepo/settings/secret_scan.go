package settings

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkExceptions returns an error for each exception that names an unknown rule and so could never match.
func (p *planner) checkExceptions() error {
	var problems []error
	for _, e := range p.in.Exceptions {
		if !p.in.Secrets.Knows(e.Rule) {
			problems = append(problems, finding.Errorf("%s:%d:%d: unknown rule %q; list the rules with %s",
				layout.ConfigFile, e.Line, e.Column, e.Rule, finding.Command("kubectl apl explain")))
		}
	}
	return errors.Join(problems...)
}

// scan searches the new apps.yaml for secrets, including its comments. Findings point to the file that the user must
// fix: the source in env/apps if apps.yaml is generated, and apps.yaml otherwise.
func (p *planner) scan(data []byte) error {
	doc, err := values.Parse(layout.AppsFile, data)
	if err != nil {
		return nil //nolint:nilerr // an invalid apps.yaml is already reported, and never written
	}
	used := make([]bool, len(p.in.Exceptions))
	for _, hit := range p.in.Secrets.Tree(doc.Values) {
		f := hit.Finding
		f.File = layout.AppsFile
		f.Line, f.Column = doc.Position(hit.Path)
		if e := p.envelopeOf(hit.Path); e != nil {
			f.App = e.name
			if at := append(values.Path{}.Key("spec"), hit.Path[2:]...); p.fromEnvelopes() {
				f.File = e.file
				f.Line, f.Column = e.doc.Position(at)
			}
		}
		if p.excepted(f, used) {
			continue
		}
		if f.Severity == finding.Error {
			withFile := strings.NewReplacer("add an exception under secrets:", "add an exception, with file: "+layout.AppsFile+", under secrets:")
			f.Next = f.Next.Map(withFile.Replace)
		}
		p.plan.Findings = append(p.plan.Findings, f)
	}
	doc.Comments(func(line int, comment string) {
		for _, hit := range p.in.Secrets.Text(comment) {
			f := hit.Finding
			f.Message, f.File = "in a comment: "+f.Message, layout.AppsFile
			f.Line, f.Column = line+f.Line-1, 1
			p.moveToEnvelope(&f, doc)
			if !p.excepted(f, used) {
				p.plan.Findings = append(p.plan.Findings, f)
			}
		}
	})
	p.warnUnused(used)
	return nil
}

// fromEnvelopes reports whether this plan generates apps.yaml from env/apps.
func (p *planner) fromEnvelopes() bool {
	return p.plan.Effect == Create || p.plan.Effect == Update && p.options.Prefer != AppsYAML
}

// moveToEnvelope relocates a finding about a comment to the line in env/apps that the comment was copied from.
func (p *planner) moveToEnvelope(f *finding.Finding, doc *values.Document) {
	lines := strings.Split(doc.Text(), "\n")
	if !p.fromEnvelopes() || f.Line < 1 || f.Line > len(lines) {
		return
	}
	_, comment, _ := strings.Cut(lines[f.Line-1], "#")
	for _, e := range p.envelopes {
		for i, line := range strings.Split(e.doc.Text(), "\n") {
			if _, other, ok := strings.Cut(line, "#"); ok && strings.TrimSpace(other) == strings.TrimSpace(comment) {
				f.App, f.File, f.Line = e.name, e.file, i+1
				return
			}
		}
	}
}

// excepted reports whether .apl.yaml accepts f. The first use of an exception adds an info finding, so that the user
// sees which secrets are committed.
func (p *planner) excepted(f finding.Finding, used []bool) bool {
	for i, e := range p.in.Exceptions {
		if e.Rule != f.Rule || e.Path != cmp.Or(f.Path, ".") {
			continue
		}
		if !used[i] {
			p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: e.Rule, Severity: finding.Info, App: f.App, File: layout.ConfigFile,
				Line: e.Line, Column: e.Column, Path: e.Path, Message: finding.AcceptedSecret(e.Reason)})
			p.plan.accepted = append(p.plan.accepted, e.Path)
		}
		used[i] = true
		return true
	}
	return false
}

// warnUnused warns about exceptions that match nothing. They are obsolete or misspelled.
func (p *planner) warnUnused(used []bool) {
	for i, e := range p.in.Exceptions {
		if !used[i] {
			p.plan.Findings = append(p.plan.Findings, finding.Finding{Rule: "exception-unused", Severity: finding.Warning, File: layout.ConfigFile, Line: e.Line, Column: e.Column,
				Path: e.Path, Message: fmt.Sprintf("unused exception for rule %s in %s", e.Rule, layout.AppsFile), Next: "remove or fix it"})
		}
	}
}
