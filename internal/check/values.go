package check

import (
	"bytes"
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkValues checks each value file of an app, and then checks both together against the chart. Missing value files
// are reported by run.missingFiles instead.
func (r *run) checkValues(ctx context.Context, u *unit) []finding.Finding {
	if !u.managed && !u.custom {
		return nil
	}
	c := &valueCheck{run: r, unit: u}
	managed := c.read(layout.ManagedFile(u.id), u.managed)
	custom := c.read(layout.CustomFile(u.id), u.custom)
	if managed != nil && custom != nil {
		u.searched = true
		c.shadows(managed, custom)
		c.chart(ctx, managed, custom)
		c.overrides(ctx, managed, custom)
		if r.in.Config.Helm == helmversion.Both {
			c.helmDifferences(ctx, managed, custom)
		}
	}
	return c.findings
}

// scanExcluded searches the value files of the excluded apps for secrets. An exclusion turns off every other check.
func (r *run) scanExcluded(ctx context.Context) error {
	return r.each(ctx, len(r.excluded), func(_ context.Context, i int) []finding.Finding {
		u := r.excluded[i]
		if !u.selected {
			return nil
		}
		c := &valueCheck{run: r, unit: u}
		c.read(layout.ManagedFile(u.id), u.managed)
		c.read(layout.CustomFile(u.id), u.custom)
		// A file that cannot be parsed has not been scanned.
		return group.Where(c.findings, func(f finding.Finding) bool {
			return f.Rule == RuleSecret || (f.Rule == RuleParse && f.Severity == finding.Error)
		})
	})
}

// valueCheck collects the findings for one app's values.
type valueCheck struct {
	run      *run
	unit     *unit
	parser   *values.Parser            // may be nil
	files    []helmtemplate.ValuesFile // the files read so far
	loaded   *chart.Chart              // nil if the chart was not loaded
	findings []finding.Finding
	refused  map[string]bool // custom paths that violate the schema, or break the render or an object
}

func (c *valueCheck) add(rule string, severity finding.Severity, f finding.Finding) {
	f.Rule, f.Severity, f.App = rule, severity, c.unit.id.String()
	c.findings = append(c.findings, f)
}

// read loads a value file and checks it in isolation. It returns nil if Helm cannot parse the file, and an empty
// document if the file does not exist.
func (c *valueCheck) read(file string, there bool) *values.Document {
	if !there {
		return &values.Document{Name: file}
	}
	text, err := c.run.in.Read(file)
	if err != nil {
		c.add(RuleParse, finding.Error, finding.Finding{File: file, Message: "cannot read the file: " + err.Error(), Next: "make it a readable regular file"})
		return nil
	}
	if _, encrypted := valuesinput.Encrypted(file, text); !encrypted && file == layout.ManagedFile(c.unit.id) {
		c.edited(file, text)
	}
	if _, inputs, _ := valuefile.ReadManaged(text); file == layout.ManagedFile(c.unit.id) {
		c.unit.release = inputs.Release
	} else if inputs.Release != "" {
		c.add(RuleEdited, finding.Warning, finding.Finding{File: file, Line: 1, Column: 1,
			Message: "this file is a copy of values.managed.yaml, so it overrides every value and blocks the platform's updates",
			Next:    "keep only your overrides, and remove the header comment that was copied from the managed file"})
	}
	return c.text(file, text)
}

// text parses a value file's text and checks its syntax and secrets. It returns nil if Helm cannot parse it.
func (c *valueCheck) text(file string, text []byte) *values.Document {
	if f, encrypted := valuesinput.Encrypted(file, text); encrypted {
		c.add(RuleParse, finding.Error, f)
		return nil
	}
	c.files = append(c.files, helmtemplate.ValuesFile{Name: file, Text: text})
	doc, err := c.run.in.Config.Helm.ParseWith(c.parser, file, text)
	if err != nil {
		c.unreadable(file, err)
		return nil
	}
	for i, w := range doc.Warnings {
		if i == maxListed {
			c.add(RuleParse, finding.Warning, finding.Finding{File: file, Message: fmt.Sprintf("at least %d more YAML warnings", len(doc.Warnings)-i),
				Next: "fix those listed and run again"})
			break
		}
		f := finding.Finding{File: file, Line: w.Line, Column: w.Column, Message: w.Message, Next: "keep only one of them"}
		if w.Line == 0 { // the message from values.Parse is about editing the file, so replace it
			f.Message = "nonstandard YAML: Helm reads it, but findings have no line numbers"
			f.Next = "rewrite it as standard YAML"
		}
		c.add(RuleParse, SeverityOf(w), f)
	}
	for _, w := range doc.Renamed[:min(len(doc.Renamed), maxListed)] {
		c.add(RuleParse, finding.Warning, finding.Finding{File: file, Line: w.Line, Column: w.Column, Message: w.Message, Next: "retype or quote it"})
	}
	c.secrets(doc)
	return doc
}

// SeverityOf returns the severity of a mistake that a parser accepts. It is an error if a value is lost.
func SeverityOf(w values.Warning) finding.Severity {
	if w.LosesValue {
		return finding.Error
	}
	return finding.Warning
}

// edited reports a managed file whose content does not match the digest in its last header line.
func (c *valueCheck) edited(file string, text []byte) {
	body, _, intact := valuefile.ReadManaged(text)
	if intact {
		return
	}
	f := finding.Finding{File: file, Column: 1, Line: bytes.Count(text, []byte("\n")) - bytes.Count(body, []byte("\n")),
		Message: "the file does not match the checksum in its header, so it was probably edited by hand",
		Next:    finding.Prose("put overrides in "+layout.CustomFile(c.unit.id)+", then run ") + finding.Command("kubectl apl reconcile")}
	if f.Line == 0 {
		f.Line, f.Message = 1, "the header comment with the checksum is missing, so the file was probably edited by hand"
	}
	c.add(RuleEdited, finding.Error, f)
}

// unreadable reports why Helm cannot parse a file, which stops Argo CD from syncing the app.
func (c *valueCheck) unreadable(file string, err error) {
	f := valuesinput.Unreadable(err, "correct the file; until you do, Argo CD cannot render the app")
	if file == layout.ManagedFile(c.unit.id) {
		f.Next = "run " + finding.Command("kubectl apl reconcile") + ": Argo CD cannot render the app"
	}
	c.add(RuleParse, finding.Error, f)
}

func (c *valueCheck) secrets(doc *values.Document) {
	found := c.run.scanner.Values(c.unit.id, doc.Name, doc, 0)
	c.findings = append(c.findings, secretFindings(RuleSecret, doc.Name, "app: "+c.unit.id.String(), 0, found)...)
}
