package printer

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/catalog"
	"github.com/kubectl-apl/kubectl-apl/pkg/collect"
	"github.com/kubectl-apl/kubectl-apl/pkg/compare"
	"github.com/kubectl-apl/kubectl-apl/pkg/drift"
	"github.com/kubectl-apl/kubectl-apl/pkg/export"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/handoff"
	"github.com/kubectl-apl/kubectl-apl/pkg/handover"
	"github.com/kubectl-apl/kubectl-apl/pkg/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/publish"
	"github.com/kubectl-apl/kubectl-apl/pkg/reconcile"
	"github.com/kubectl-apl/kubectl-apl/pkg/remove"
	"github.com/kubectl-apl/kubectl-apl/pkg/rollback"
	"github.com/kubectl-apl/kubectl-apl/pkg/settings"
)

// Plan prints the result of migrate.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Plan(out io.Writer, format Format, style Style, result *migrate.Plan) error {
	return show(out, format, style, result, view.View.Migrate)
}

// Artifacts prints the result of artifacts.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Artifacts(out io.Writer, format Format, style Style, result *publish.Plan) error {
	return show(out, format, style, result, view.View.Artifacts)
}

// Collect prints the result of collect.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Collect(out io.Writer, format Format, style Style, result *collect.Plan) error {
	return show(out, format, style, result, view.View.Collect)
}

// Export prints the result of an export to files.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Export(out io.Writer, format Format, style Style, result *export.Plan) error {
	return show(out, format, style, result, view.View.Export)
}

// Handoff prints the result of handoff.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Handoff(out io.Writer, format Format, style Style, result *handoff.Plan) error {
	return show(out, format, style, result, view.View.Handoff)
}

// Handover prints the result of migrate --artifacts.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Handover(out io.Writer, format Format, style Style, result *handover.Plan) error {
	return show(out, format, style, result, view.View.Handover)
}

// Reconcile prints the result of reconcile.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Reconcile(out io.Writer, format Format, style Style, result *reconcile.Plan) error {
	return show(out, format, style, result, view.View.Reconcile)
}

// Remove prints the result of remove.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Remove(out io.Writer, format Format, style Style, result *remove.Plan) error {
	return show(out, format, style, result, view.View.Remove)
}

// Rollback prints the result of rollback.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Rollback(out io.Writer, format Format, style Style, result *rollback.Plan) error {
	return show(out, format, style, result, view.View.Rollback)
}

// Settings prints the result of settings migrate.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Settings(out io.Writer, format Format, style Style, result *settings.Plan) error {
	return show(out, format, style, result, view.View.Settings)
}

// Drift prints the result of schema diff.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Drift(out io.Writer, format Format, style Style, result *drift.Report) error {
	return show(out, format, style, result, view.View.SchemaDiff)
}

// SchemaPublish prints the charts that are published.
//
// Deprecated: use Data, or run the command with plugin.Main.
func SchemaPublish(out io.Writer, format Format, style Style, rows []catalog.Row) error {
	return text(out, format, style, view.View{Wide: format == Wide}.Catalog(rows, nil))
}

// Findings prints findings alone.
//
// Deprecated: use Data, or run the command with plugin.Main.
func Findings(out io.Writer, style Style, list []finding.Finding) error {
	return text(out, Wide, style, &report.Report{Groups: []report.Group{{Findings: list}}})
}

// ExportNotes prints what an export leaves out, and its findings.
//
// Deprecated: use Data, or run the command with plugin.Main.
func ExportNotes(out io.Writer, style Style, plan *export.Plan) error {
	return text(out, Text, style, &report.Report{Groups: view.View{}.Export(plan).Groups})
}

// DiffTexts prints unified diffs, with the cluster as "-" and the repo as "+".
//
// Deprecated: use Data, or run the command with plugin.Main.
func DiffTexts(out io.Writer, style Style, texts []compare.Text) error {
	diffs, err := view.Unified(texts)
	return errors.Join(err, text(out, Text, style, &report.Report{Groups: []report.Group{diffs}}))
}

// DiffNotes prints what could not be compared, and what only one side has.
//
// Deprecated: use Data, or run the command with plugin.Main.
func DiffNotes(out io.Writer, style Style, result *compare.Report) error {
	return text(out, Wide, style, &report.Report{Groups: view.Diff(result, report.Group{}).Groups})
}

// Name returns an app's identity, or its Application's name in parentheses if it has no identity.
//
// Deprecated: use the fields App and Application.
func Name(a migrate.App) string { return view.Name(a) }

// ParseFormat reads the value of -o.
//
// Deprecated: look the value up in Formats.
func ParseFormat(text string) (Format, error) { return parse(text, Formats()) }

// ParseObjectFormat reads the value of bootstrap's -o.
//
// Deprecated: look the value up in ObjectFormats.
func ParseObjectFormat(text string) (Format, error) { return parse(text, ObjectFormats()) }

// ParseDiffFormat reads the value of diff's -o.
//
// Deprecated: look the value up in DiffFormats.
func ParseDiffFormat(text string) (Format, error) { return parse(text, DiffFormats()) }

// ParseDriftFormat reads the value of schema diff's -o.
//
// Deprecated: look the value up in DriftFormats.
func ParseDriftFormat(text string) (Format, error) { return parse(text, DriftFormats()) }

// ParseValidateFormat reads the value of validate's -o.
//
// Deprecated: look the value up in ValidateFormats.
func ParseValidateFormat(text string) (Format, error) { return parse(text, ValidateFormats()) }

func parse(text string, formats []string) (Format, error) {
	if !slices.Contains(formats, text) {
		return "", fmt.Errorf("-o %q: use one of %s", text, strings.Join(formats, ", "))
	}
	return Format(text), nil
}
