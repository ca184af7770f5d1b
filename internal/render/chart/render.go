package chart

import (
	"context"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmsdk"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxRenderTime matches the 60 seconds that Argo CD gives its repo server.
const maxRenderTime = time.Minute

// ErrRender means that Helm refuses to render: for example, a template fails, the values violate the schema, or the
// chart does not support the Kubernetes version.
var ErrRender = errors.New("fails to render")

// Rendering is the input of Render. KubeVersion is required, because Helm's default is years old.
type Rendering struct {
	Release, Namespace string
	// Values are the user-supplied values.
	Values map[string]any
	// KubeVersion is the cluster's version, with or without "v". APIVersions are added to Helm's built-in list.
	KubeVersion string
	APIVersions []string
	// SkipCRDs omits the crds/ folders. SkipSchema disables schema validation.
	SkipCRDs, SkipSchema bool
	// Known holds documents from an earlier Render. Identical documents are not parsed again.
	Known []Document
	// Adjust returns other values for the templates, given the merged ones, which it must not modify. It may be nil.
	Adjust func(merged map[string]any) map[string]any
	// Engine replaces functions of the templates, and keeps parsed ones. Only this module can set it.
	Engine helmengine.Options
}

// Document is one rendered document.
type Document struct {
	// Source is the template's path, starting with the chart's name: web/templates/service.yaml.
	Source string
	Text   string
	// Hook is true for a Helm hook. Test is true for a hook that runs only in helm test.
	Hook, Test bool
}

// Render renders the chart like `helm template --include-crds`, which Argo CD runs. It validates the values, skips
// disabled subcharts and NOTES.txt, and includes hooks. The lookup function finds nothing. CRDs come first, then the
// YAML documents in template order. Templates can use random functions, so equal inputs may give different output.
//
// If Helm fails, the error wraps ErrRender and gives the location, but never quotes a value. That includes a chart
// that needs too much memory, output or nesting. Render stops after one minute, or when ctx is done.
func (c *Chart) Render(ctx context.Context, in Rendering) ([]Document, error) {
	late := fmt.Errorf("%w: more than %s: %w", limit.ErrLimit, maxRenderTime, context.DeadlineExceeded)
	ctx, cancel := context.WithTimeoutCause(ctx, maxRenderTime, late)
	defer cancel()
	// A single call, such as of the schema's validation, does not see ctx end.
	done := concurrent.Start(func() ([]Document, error) { return c.render(ctx, in) })
	select {
	case <-ctx.Done():
		return nil, fmt.Errorf("render chart %s: %w", c.chart.Name(), ended(ctx))
	case r := <-done:
		documents, err := r.Get()
		if errors.Is(err, ErrRender) {
			return nil, fmt.Errorf("the chart %q %w", c.chart.Name(), err)
		}
		if err != nil {
			return nil, fmt.Errorf("render chart %s: %w", c.chart.Name(), err)
		}
		return documents, nil
	}
}

// ended returns the error of a context that is done, with its cause.
func ended(ctx context.Context) error {
	if cause := context.Cause(ctx); errors.Is(cause, ctx.Err()) {
		return cause
	}
	return ctx.Err()
}

func (c *Chart) render(ctx context.Context, in Rendering) ([]Document, error) {
	switch fits, err := c.Takes(in.KubeVersion); {
	case err != nil:
		return nil, err
	case isLibrary(c.chart):
		return nil, fmt.Errorf("%w: library charts are not installable", ErrRender)
	case c.Incomplete() != nil: // Helm's engine would silently render without the subcharts
		return nil, fmt.Errorf("%w: %w", ErrRender, c.Incomplete())
	case !fits:
		return nil, fmt.Errorf("%w, because it requires Kubernetes %s, but the version is v%s",
			ErrRender, c.KubeVersion(), strings.TrimPrefix(in.KubeVersion, "v"))
	}
	own, coalesced, err := c.forTemplates(in.Values)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrRender, errors.Unwrap(err))
	}
	if !in.SkipSchema {
		if ref := outsideRef(own); ref != "" {
			return nil, fmt.Errorf("%w: values.schema.json refers to %q outside the chart, which is not fetched", ErrRender, ref)
		}
		if err := c.library().Validate(own, coalesced); err != nil {
			return nil, fmt.Errorf("%w: %w", ErrRender, redactSchemaError(err.Error()))
		}
	}
	if in.Adjust != nil {
		coalesced = in.Adjust(coalesced)
	}
	release := helmsdk.Release{Name: in.Release, Namespace: in.Namespace, KubeVersion: in.KubeVersion, APIVersions: in.APIVersions, Engine: in.Engine}
	rendered, err := c.library().Render(ctx, own, coalesced, release)
	switch {
	case ctx.Err() != nil:
		return nil, ended(ctx)
	case errors.Is(err, limit.ErrLimit):
		return nil, fmt.Errorf("%w: %w", ErrRender, err)
	case err != nil:
		return nil, redactTemplateError(own, err)
	}
	return c.documents(ctx, in, own, rendered.Documents)
}

// These patterns extract the location from Helm's errors. The rest of an error can quote values.
var (
	templatePlace = regexp.MustCompile(`(?:at|in) \(([^()\s]+?\.(?:ya?ml|tpl|txt|json)(?::\d+)*(?::\d+)?)\)`)
	templateName  = regexp.MustCompile(`(?:^|template: )([^\s:]+/[^\s:]+(?::\d+){0,2})`)
	yamlPlace     = regexp.MustCompile(`(?:error parsing|on) ([^\s:]+\.(?:ya?ml|tpl|json))`)
	yamlLine      = regexp.MustCompile(`line (\d+)`)
	schemaChart   = regexp.MustCompile(`(?m)^([A-Za-z0-9_.-]+):$`)
	schemaPath    = regexp.MustCompile(`(?m)^- at '([^']*)'`)
	wrongType     = regexp.MustCompile(`can't evaluate field|wrong type for value|range can't iterate`)
	function      = regexp.MustCompile(`error calling ([A-Za-z0-9]+)`)
)

// redactTemplateError returns an ErrRender with only the location of a template error, and the function that failed. Of the message of
// `fail` or `required`, it keeps only the chart's own words, because the rest often contains values.
func redactTemplateError(c *chart.Chart, err error) error {
	text := err.Error()
	where := "a template"
	if m := templatePlace.FindStringSubmatch(text); m != nil {
		where = m[1]
	} else if m := templateName.FindStringSubmatch(text); m != nil {
		where = m[1]
	}
	if newer := helmengine.NewerFunction(err); newer != nil {
		return fmt.Errorf("%w because of a parse error in %s: %w", ErrRender, where, newer)
	}
	why := ""
	switch m := function.FindAllStringSubmatch(text, -1); {
	case len(m) > 0 && m[len(m)-1][1] != "include" && m[len(m)-1][1] != "tpl":
		why = ", in a call of " + phrase.Named("the function", m[len(m)-1][1])
	case strings.Contains(text, "nil pointer evaluating"):
		why = ", because a value is missing"
	case wrongType.MatchString(text):
		why = ", because a value has the wrong type"
	case strings.HasPrefix(text, "execution error at"):
		_, message, _ := strings.Cut(text, "): ")
		if own := ownWords(c, message); own != "" {
			return fmt.Errorf("%w at %s with the message %q", ErrRender, where, own)
		}
		why = ", because the template rejects a value"
	case strings.Contains(text, "parse error"):
		why = ", because of a parse error"
	}
	return finding.WithNext(fmt.Errorf("%w at %s%s", ErrRender, where, why), "run helm template for details")
}

// redactSchemaError reduces a validation error to the paths of the invalid values.
func redactSchemaError(text string) error {
	var places []string
	for _, m := range schemaPath.FindAllStringSubmatch(text, -1) {
		places = append(places, "."+strings.ReplaceAll(strings.Trim(m[1], "/"), "/", "."))
	}
	if m := schemaChart.FindStringSubmatch(text); len(places) == 0 && m != nil {
		places = append(places, "chart "+m[1])
	}
	slices.Sort(places)
	const most = 5
	places = slices.Compact(places)
	if len(places) > most {
		places = append(places[:most], "more")
	}
	return fmt.Errorf("values.schema.json rejects the values at %s", strings.Join(places, ", "))
}

// redactYAMLError reduces a YAML error to the rendered file and line.
func redactYAMLError(err error) error {
	where, text := "a rendered file", err.Error()
	if m := yamlPlace.FindStringSubmatch(text); m != nil {
		where = path.Clean(m[1])
	}
	if m := yamlLine.FindStringSubmatch(text); m != nil {
		where += ", line " + m[1] + " of its output"
	}
	return fmt.Errorf("invalid YAML in %s", where)
}
