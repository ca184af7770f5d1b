package secretvalues

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Tracer renders a chart with a tree of values, and returns the candidates that reach a Secret. The candidates
// must be from that tree. A nil Tracer stands for a chart that is not available.
type Tracer func(supplied map[string]any, candidates []marker.Value) []marker.Value

// NewTracer returns a Tracer for which a value is secret if any of the releases writes it to a Secret, or fails to render.
func NewTracer(ctx context.Context, releases ...helmtemplate.Input) Tracer {
	return func(supplied map[string]any, candidates []marker.Value) (found []marker.Value) {
		for _, release := range releases {
			secrets, _ := among(ctx, release, supplied, candidates)
			found = append(found, secrets...)
		}
		return found
	}
}

// among returns the candidates that the chart writes to a Secret when it is rendered with the supplied values.
// If the render fails, it returns the candidates that may be secret, and known is false.
func among(ctx context.Context, release helmtemplate.Input, supplied map[string]any, candidates []marker.Value) (secrets []marker.Value, known bool) {
	if len(candidates) == 0 {
		return nil, true
	}
	release.Values = supplied
	release.SkipSchema = true
	release, output, err := release.TryApplied(ctx) // It picks a version and APIs that the chart takes.
	if err != nil {
		return slices.DeleteFunc(slices.Clone(candidates), IsPublic), false
	}
	secrets = secretsOf(ctx, release, output.Texts, candidates)
	if len(release.UnknownAPIs()) == 0 || len(release.Chart.FilesWith("Secret")) == 0 {
		return secrets, true
	}
	// A Secret may depend on an API that the cluster is not known to have. Render again with those APIs.
	isFound := func(v marker.Value) bool {
		return slices.ContainsFunc(secrets, func(other marker.Value) bool { return other.IsKey == v.IsKey && slices.Equal(other.Path, v.Path) })
	}
	release.APIVersions = release.UnknownAPIs()
	others := slices.DeleteFunc(slices.Clone(candidates), isFound)
	withAPIs, err := release.Render(ctx, release.Values)
	if err != nil { // A render that fails creates no Secret.
		return secrets, true
	}
	return slices.Concat(secrets, secretsOf(ctx, release, withAPIs, others)), true
}

// secretsOf returns the candidates that reach a Secret in exactly this release, whose output is given.
func secretsOf(ctx context.Context, release helmtemplate.Input, rendered []manifest.Text, candidates []marker.Value) []marker.Value {
	// No candidate is a default of the chart, so the search needs no copy of the values with the defaults.
	search := marker.Release{Supplied: release.Values, Effective: release.Values, Render: release.Render, Rendered: rendered}
	return search.Secrets(ctx, candidates)
}

// overridden returns the candidates that are secrets, even if the user has overridden them. The map named below is the
// lower layer of values, which holds the candidates. The map named user has the overrides applied.
func (t Tracer) overridden(below, user map[string]any, candidates []marker.Value) []marker.Value {
	found := t(below, candidates)

	// An override can switch a Secret on. So put the candidates back into the user's values, and trace those too.
	var lastKey values.Path // The items of a list share their key.
	for _, v := range candidates {
		key := itempath.Key(itempath.Of(v.Path)) // the path up to its first list index, since Helm replaces a list whole
		if v.IsKey || slices.Equal(key, lastKey) {
			continue
		}
		value, _ := values.Lookup(below, key)
		user = values.With(user, key, value)
		lastKey = key
	}
	if values.Equal(user, below) {
		return found
	}
	isMissing := func(v marker.Value) bool {
		_, exists := values.Lookup(user, v.Path)
		return !exists
	}
	inUser := slices.DeleteFunc(slices.Clone(candidates), isMissing)
	return slices.Concat(found, t(user, inUser))
}

// In returns the secret parts of the given value, which a message must not quote. A part is secret if the chart writes it
// to a Secret. A nil Tracer has no chart, so it returns the parts that look generated.
//
// The value may be an old or overridden value of key. Both managed and custom may be nil.
func (t Tracer) In(managed, custom map[string]any, key values.Path, value any) mask.Contents {
	alone := values.Nested(key, value)
	if t == nil {
		var tokens []string
		for _, v := range Suspects(alone) {
			tokens = append(tokens, tokensOf(v.Text())...)
		}
		return mask.NewContents(tokens)
	}
	candidates := marker.Values(values.Plain(alone))
	managedWithValue := values.With(managed, key, value)
	withOverrides := values.Merge(managed, custom)
	found := t.overridden(managedWithValue, withOverrides, candidates)
	return mask.NewContents(marker.Texts(found))
}

// Keys returns the keys of the custom values that look generated and reach a Secret. The Tracer must not be nil.
func (t Tracer) Keys(managed, custom map[string]any) mask.Contents {
	keys := slices.DeleteFunc(marker.Generated(custom), func(v marker.Value) bool { return !v.IsKey })
	return mask.NewContents(marker.Texts(t(values.Merge(managed, custom), keys)))
}

// Untested is a Tracer that renders nothing, and takes each candidate for a secret.
func Untested(_ map[string]any, candidates []marker.Value) []marker.Value { return candidates }
