package drift

import (
	"context"
	"errors"
	"reflect"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The findings of an Upgrade have no app, and the caller may move them to another file.

type object = map[string]any

// Upgrade is a release before and after it gets another chart.
type Upgrade struct {
	Before, After cause.App
	// Managed and Custom are the later layers of the values. Each must not be nil, but need not be from a file.
	Managed, Custom *values.Document
	Schemas         *schema.Cache
	Detector        *secret.Detector
}

// HiddenDefaults returns a finding for each override that hides a default which the new chart changes.
func (u Upgrade) HiddenDefaults(ctx context.Context) []finding.Finding {
	if u.Before.Chart == u.After.Chart {
		return nil
	}
	before, _, errBefore := u.Before.Chart.Defaults()
	after, _, errAfter := u.After.Chart.Defaults()
	if errBefore != nil || errAfter != nil { // The render reports these.
		return nil
	}
	overrides := overridestate.App{Managed: u.Managed, Custom: u.Custom, Trace: u.Tracer(ctx)}
	return overrides.HiddenDefaults(before, after, u.Detector)
}

// Tracer tells which values reach a Secret on either chart.
func (u Upgrade) Tracer(ctx context.Context) secretvalues.Tracer {
	if u.Before.Chart == u.After.Chart {
		return secretvalues.NewTracer(ctx, u.After.Input)
	}
	return secretvalues.NewTracer(ctx, u.Before.Input, u.After.Input)
}

// Findings returns what "schema diff" reports about the values on the new chart.
func (u Upgrade) Findings(ctx context.Context) ([]finding.Finding, error) {
	return u.compare(ctx, &u.After.Rendering)
}

// compare renders only if it gets the options for that.
func (u Upgrade) compare(ctx context.Context, rendering *chart.Rendering) ([]finding.Finding, error) {
	managed, errManaged := asFile(u.Managed)
	custom, errCustom := asFile(u.Custom)
	if err := errors.Join(errManaged, errCustom); err != nil {
		return nil, err
	}
	report, err := Compare(ctx, Input{
		Old: Source{Chart: u.Before.Chart, Origin: u.Before.Chart.Name()}, New: Source{Chart: u.After.Chart, Origin: u.After.Chart.Name()},
		Apps: []App{{Managed: managed, Custom: custom, Rendering: rendering}}, Schemas: u.Schemas, Secrets: u.Detector,
	})
	if err != nil {
		return nil, err
	}
	return report.Apps[0].Findings, nil
}

func asFile(doc *values.Document) (File, error) {
	if doc.Name != "" {
		return File{Path: doc.Name, Data: []byte(doc.Text())}, nil
	}
	text, err := values.Marshal(values.Merge(object{}, doc.Values))
	return File{Data: text}, err
}

// OnlyDead keeps the findings about keys that only the old chart defines or reads.
func OnlyDead(found []finding.Finding) []finding.Finding {
	return slices.DeleteFunc(found, func(f finding.Finding) bool { return f.Rule != overridestate.RuleDead })
}

// ReadsSameKeys reports whether two charts differ in plain text at most, such as in a value file that lies in their
// folder. That is no upgrade.
func ReadsSameKeys(a, b *chart.Chart) bool {
	if a == b {
		return true
	}
	sameActions := func(x, y string) bool {
		return x == y || slices.Equal(templateAction.FindAllString(x, -1), templateAction.FindAllString(y, -1))
	}
	return reflect.DeepEqual(a.Interface(), b.Interface()) && slices.EqualFunc(a.FilesWith("{{"), b.FilesWith("{{"), sameActions)
}

var templateAction = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
