package check

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Custom checks custom values that are not in a repo yet. It applies the rules that Run applies to a custom file, with
// the exceptions and severities configured in .apl.yaml. It is safe for concurrent use.
type Custom struct {
	run        *run
	severities config.Severities
	parser     *values.Parser
}

// NewCustom returns a Custom configured by c. Unlike Run, it ignores entries for unknown rules. It also ignores a
// severity set for values-parse, because text that Helm misreads cannot be validated.
func NewCustom(c *config.Config, detector *secret.Detector, schemas *schema.Cache) *Custom {
	severities := config.SeveritiesOf(c)
	scanner, _ := scan.New(c, detector) // an exception for an unknown rule matches nothing
	delete(severities, RuleParse)
	return &Custom{run: &run{in: Input{Config: c, Detector: detector, Schemas: schemas}, scanner: scanner}, severities: severities}
}

// Config returns the settings of the checks.
func (c *Custom) Config() *config.Config { return c.run.in.Config }

// WithParser returns the same checks, with a parser that may have read the texts already.
func (c *Custom) WithParser(parser *values.Parser) *Custom {
	return &Custom{run: c.run, severities: c.severities, parser: parser}
}

// Text parses an app's custom values and returns sorted findings about syntax and secrets. The name argument is the
// file name for findings. The document is nil if Helm cannot parse the text. The whole text is scanned for secrets,
// unless the detector has a work limit.
func (c *Custom) Text(id app.ID, name string, text []byte) (*values.Document, []finding.Finding) {
	check := c.newCheck(id, nil)
	doc := check.text(name, text)
	return doc, c.findings(check)
}

// Chart merges the custom values over the managed values, which may be nil. It validates the result against the chart's
// schemas and returns sorted findings. The source is the Application's chart source. A finding's File names the cause:
// the custom document, the managed file, or the Application if the chart itself is at fault. If ctx ends before
// validation finishes, Chart reports schema-unusable.
func (c *Custom) Chart(
	ctx context.Context, a *argocd.Application, source argocd.Source, loaded *chart.Chart, id app.ID, managed, custom *values.Document,
) []finding.Finding {
	own := values.Document{}
	if managed != nil {
		own = *managed // copy the shared Document, because using it changes its cache of positions
	}
	check := c.newCheck(id, a)
	j := &schemaCheck{check: check, source: source, loaded: loaded, layers: []*values.Document{&own, custom}}
	j.validate(ctx)
	if c.severities[ruleType] == finding.Error && ctx.Err() == nil { // .apl.yaml makes type mismatches errors
		check.types(loaded, custom)
	}
	return c.findings(check)
}

// Rendered returns findings for the values of a document that a render has shown to reach a Secret. An exception makes one a note.
func (c *Custom) Rendered(id app.ID, doc *values.Document, paths []values.Path) []finding.Finding {
	check := c.newCheck(id, nil)
	check.findings = secretFindings(RuleSecret, doc.Name, "app: "+id.String(), 0, c.run.scanner.Rendered(id, doc.Name, doc, 0, paths))
	return c.findings(check)
}

// Unknown returns sorted findings for the custom keys that are not in the chart's defaults, its schemas or the managed
// values. The managed argument may be nil.
func (c *Custom) Unknown(loaded *chart.Chart, id app.ID, managed, custom *values.Document) []finding.Finding {
	if managed == nil {
		managed = &values.Document{}
	}
	check := c.newCheck(id, nil)
	check.unknownKeys(loaded, managed, custom)
	return c.findings(check)
}

func (c *Custom) newCheck(id app.ID, a *argocd.Application) *valueCheck {
	u := &unit{id: id, managed: true, custom: true}
	if a != nil {
		u.application = &applicationFile{path: "Application " + a.Name(), app: a}
	}
	return &valueCheck{run: c.run, unit: u, parser: c.parser}
}

func (c *Custom) findings(check *valueCheck) []finding.Finding {
	if len(check.findings) == 0 {
		return nil
	}
	return withSeverities(check.findings, c.severities)
}
