package helmtemplate

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmsdk"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	maxValidateTime = time.Minute
	maxPlaces       = 5 // in one error
)

// Prepare returns the input for Chart.Render. Before 3.6.5, Argo CD's Helm fetches a schema's remote $ref, and ours refuses it. So
// for such a chart Prepare sets SkipSchema and validates the values itself.
// The warning names a schema that it could not apply, and the next step.
// The error wraps chart.ErrRender, and never quotes a value.
func (in Input) Prepare() (r chart.Rendering, warning string, err error) {
	r, err = in.Checked(func(f finding.Finding) { warning = f.Message + "; " + f.Next.String() })
	return r, warning, err
}

// Checked is like Prepare, but passes the warning to a function.
func (in Input) Checked(warn func(finding.Finding)) (chart.Rendering, error) {
	r := in.Rendering
	if r.SkipSchema || !refersOutside(in.Chart.Whole()) {
		return r, nil
	}
	r.SkipSchema = true
	tree, top, err := in.Chart.Judged(r.Values)
	if err != nil {
		return r, fmt.Errorf("the chart %q %w: %w", in.Chart.Title(), chart.ErrRender, err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), maxValidateTime)
	defer cancel()
	report := cmp.Or(in.Schemas, &schema.Cache{}).ForChart(ctx, Schemas(top), tree)
	if len(report.Errors) > 0 {
		f := finding.Finding{Rule: "schema-unchecked", Severity: finding.Warning,
			Message: "the values are not validated: " + report.Errors[0].Error(), Next: report.Errors[0].Next}
		if in.Schemas == nil { // the command has no --schema-dir
			f.Next = "validate them with " + finding.Command("kubectl apl validate --schema-dir DIR")
		}
		warn(f)
	}
	if len(report.Violations) > 0 {
		err = fmt.Errorf("the chart %q %w: values.schema.json rejects the values at %s", in.Chart.Title(), chart.ErrRender, places(report.Violations))
	}
	return r, err
}

// The next steps for a schema that refers outside of its chart, if Argo CD's Helm does not fetch that.
const (
	InlineSchemaAdvice = "use a chart version that includes the referenced schema"
	SkipSchemaAdvice   = "set helm.skipSchemaValidation: true in the Application, or " + InlineSchemaAdvice
)

// ExternalSchema returns a clause about the reference for which Helm 4.3.3 refuses a chart, or "". The part must hold only the
// enabled subcharts.
func ExternalSchema(p chart.Part) string {
	if ref := helmsdk.RefusedRef(p.Schema); ref != "" {
		return fmt.Sprintf("values.schema.json refers to the remote schema %q, which is not allowed", urlmask.URL(ref))
	}
	for _, sub := range p.Parts {
		if clause := ExternalSchema(sub); clause != "" {
			return clause
		}
	}
	return ""
}

func refersOutside(p chart.Part) bool {
	return helmversion.OutsideRef(p.Schema) != "" || slices.ContainsFunc(p.Parts, refersOutside)
}

// places lists the paths of violations, with keys that look like secrets masked.
func places(violations []schema.Violation) string {
	var out []string
	for _, v := range violations {
		out = append(out, secret.New().MaskPath(v.Path).String())
	}
	out = slices.Compact(out)
	if len(out) > maxPlaces {
		out = append(out[:maxPlaces], "more")
	}
	return strings.Join(out, ", ")
}

// Schemas converts a chart and its subcharts to the tree of schemas that package schema validates against.
func Schemas(p chart.Part) schema.Chart {
	out := schema.Chart{Name: p.Name, Schema: p.Schema}
	for _, sub := range p.Parts {
		out.Subcharts = append(out.Subcharts, Schemas(sub))
	}
	return out
}
