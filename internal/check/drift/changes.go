package drift

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// interfaces compares the schemas and defaults of both charts and their subcharts.
func (c *comparison) interfaces(ctx context.Context) {
	for _, f := range slices.Concat(c.before.findings, c.after.findings) {
		c.add(f)
	}
	c.checkOwnDefaults(ctx)
	c.parts(c.before.part, c.after.part, nil)
	c.matchViolations()
}

// checkOwnDefaults reports the defaults that the new chart's own schema rejects, unless the old chart has the same
// violation. It skips missing required keys, which users are expected to set.
func (c *comparison) checkOwnDefaults(ctx context.Context) {
	before, after := c.validate(ctx, c.before, nil), c.validate(ctx, c.after, nil)
	for _, e := range after.report.Errors {
		c.add(c.after.unusable(e.Name, e))
	}
	if len(c.in.Apps) == 0 {
		c.usage.add(nil, before, after)
	}
	if len(c.in.Apps) == 0 && before.err == nil && after.err == nil { // with apps, checkSchemas reports this instead
		for _, path := range disabledSubcharts(before.part, after.part, nil) {
			f := subchartOff()
			f.File, f.Path = c.in.New.Origin, c.after.maskedPath(path)
			c.add(f)
		}
	}
	for _, v := range after.report.Violations {
		if v.Keyword == "required" || hasViolation(before.report.Violations, v) {
			continue
		}
		c.add(finding.Finding{Rule: "chart-refuses-itself", Severity: finding.Error, File: c.in.New.Origin, Path: c.after.maskedPath(v.Path),
			Message: "invalid default in the new chart: " + v.Message, Next: "tell the chart's maintainers, or set the value"})
	}
}

// parts compares two versions of a chart or subchart. The last argument is the path of its values.
func (c *comparison) parts(before, after chart.Part, at values.Path) {
	first := len(c.report.Changes)
	c.schemas(before, after, at)
	d := defaults{comparison: c, part: at, skip: map[string]bool{}, listed: map[string]Kind{}}
	for _, change := range c.report.Changes[first:] {
		if change.Keyword == "" {
			d.listed[change.Path] = change.Kind
		}
	}
	if len(at) > 0 {
		d.skip["global"] = true // Helm adds this key to every subchart
	}
	olds, news := byName(before.Parts), byName(after.Parts)
	for _, name := range values.Keys(olds, news) {
		d.skip[name] = true
		old, had := olds[name]
		now, has := news[name]
		path := at.Key(name)
		switch {
		case had && has:
			if old.Version != now.Version {
				c.change(Change{Path: path.String(), Kind: Version, Old: old.Version, New: now.Version, Text: fmt.Sprintf("subchart version changed from %s to %s", old.Version, now.Version)})
			}
			c.parts(old, now, path)
		case had:
			c.change(Change{Path: path.String(), Kind: Went, Old: old.Version, Text: "subchart removed; its values have no effect"})
		default:
			c.change(Change{Path: path.String(), Kind: Came, New: now.Version, Text: "new subchart"})
		}
	}
	d.maps(mapAt(c.before.defaults, at), mapAt(c.after.defaults, at), at)
	if !c.usage.installs(at) {
		for i := first; i < len(c.report.Changes); i++ {
			c.report.Changes[i].clear("the subchart is disabled")
		}
	}
}

func byName(parts []chart.Part) map[string]chart.Part {
	out := map[string]chart.Part{}
	for _, p := range parts {
		out[p.Name] = p
	}
	return out
}

func mapAt(tree map[string]any, at values.Path) map[string]any {
	v, _ := values.Lookup(tree, at)
	m, _ := v.(map[string]any)
	return m
}

func (c *comparison) change(change Change) { c.report.Changes = append(c.report.Changes, change) }

// schemas records how the schema of a chart or subchart changed, including an added or removed schema.
func (c *comparison) schemas(before, after chart.Part, at values.Path) {
	old, now := c.before.schemas[at.String()], c.after.schemas[at.String()]
	switch {
	case old != nil && now != nil:
		found := schema.Compare(old, now, mapAt(c.after.defaults, at))
		c.report.Cut = c.report.Cut || found.Cut
		for _, d := range found.Changes {
			c.change(Change{
				Path: under(at, d.Path), Kind: Kind(d.Kind), Keyword: d.Keyword, Old: d.Old, New: d.New,
				Breaking: d.Breaking, Unknown: d.Unknown, Text: d.Text(), fact: d.Fact(),
			})
		}
	case before.Schema == nil && now != nil:
		const fact = "values.schema.json added"
		c.change(Change{Path: at.String(), Kind: Checked, Breaking: true, Unknown: true,
			fact: fact, Text: fact + "; may break values in files that were not checked"})
	case old != nil && after.Schema == nil:
		c.change(Change{Path: at.String(), Kind: Checked, Text: "values.schema.json removed; values are no longer validated"})
	}
}

// under prefixes a formatted path with the values path of a chart or subchart.
func under(at values.Path, path string) string {
	switch {
	case len(at) == 0:
		return path
	case path == ".":
		return at.String()
	case strings.HasPrefix(path, "["):
		return at.String() + path
	}
	return at.String() + "." + path
}

// defaults compares the old and new default values of a chart or subchart. It skips the keys that the schema comparison
// has reported.
type defaults struct {
	*comparison
	part   values.Path
	skip   map[string]bool // top-level keys that belong to subcharts or to global
	listed map[string]Kind // keys added to or removed from the schema
}

// maxDefaults limits the report: once it has more changes than this, changed defaults are no longer listed.
const maxDefaults = 5_000

func (d *defaults) maps(before, after map[string]any, at values.Path) {
	for _, key := range values.Keys(before, after) {
		if len(at) == len(d.part) && d.skip[key] {
			continue
		}
		if len(d.report.Changes) > maxDefaults {
			d.report.Cut = true
			return
		}
		path := at.Key(key)
		old, had := before[key]
		now, has := after[key]
		oldMap, wasMap := old.(map[string]any)
		nowMap, isMap := now.(map[string]any)
		switch {
		case wasMap && isMap:
			d.maps(oldMap, nowMap, path)
		case !has && d.listed[path.String()] == Went, !had && d.listed[path.String()] == Came:
		case !has:
			d.removed(path, old)
		case !had:
			d.added(path, now)
		case values.Equal(old, now):
		default:
			d.changed(path, old, now)
		}
	}
}

func (d *defaults) removed(path values.Path, old any) {
	c := Change{Path: d.before.maskedPath(path), Kind: Went, Old: d.show(path, old), Text: "removed from the defaults; setting it has no effect"}
	switch {
	case d.after.accepts(path): // the key can still be set, but has no default
		c.Kind, c.Text = Default, "default removed, was "+c.Old
	case d.inSchema(d.before, path):
		return
	}
	d.change(c)
}

func (d *defaults) added(path values.Path, now any) {
	c := Change{Path: d.before.maskedPath(path), Kind: Came, New: d.show(path, now), Text: "new in the defaults, " + kindOf(now)}
	switch {
	case d.before.accepts(path):
		c.Kind, c.Text = Default, "default added: "+c.New
	case d.inSchema(d.after, path):
		return
	}
	d.change(c)
}

// inSchema reports whether the schema comparison covers the path. It does if both versions of the chart have a schema,
// and the schema of f defines the path.
func (d *defaults) inSchema(f *chartInterface, path values.Path) bool {
	if d.before.schemas[d.part.String()] == nil || d.after.schemas[d.part.String()] == nil {
		return false
	}
	return f.schemas[d.part.String()].Knows(path[len(d.part):]) == schema.Known
}

// changed records a changed default. A new type counts as breaking if there is no schema, because the types that the
// templates accept are then unknown.
func (d *defaults) changed(path values.Path, old, now any) {
	c := Change{Path: d.before.maskedPath(path), Kind: Default, Old: d.show(path, old), New: d.show(path, now)}
	c.Text = fmt.Sprintf("default changed from %s to %s", c.Old, c.New)
	if c.Old == urlmask.Mask {
		c.Text = "default changed (hidden, may be a secret)"
	}
	is, was := kindOf(now), kindOf(old)
	hasOtherType := is != was && old != nil && now != nil
	if hasOtherType && d.after.schemas[d.part.String()] == nil && !kubefields.BothQuantities(path, old, now) {
		c.Kind, c.Breaking, c.Unknown = Retyped, true, true
		c.fact = c.Text + fmt.Sprintf(", now a %s instead of a %s", is, was)
		c.Text = c.fact + "; may break existing values"
		if d.allChecked() && !d.usage.setsOtherType(path, now) {
			c.clear(unaffected)
		}
	}
	d.change(c)
}

// show formats and shortens a default value. It masks the value if it is a secret in the old or the new chart.
func (d *defaults) show(path values.Path, v any) string {
	if d.before.secretAt(path) || d.after.secretAt(path) {
		return urlmask.Mask
	}
	if text, ok := v.(string); ok && len(d.before.secrets.ScanText(text)) > 0 {
		return urlmask.Mask
	}
	return phrase.Value(v)
}

func kindOf(v any) string { return strings.TrimPrefix(phrase.Type(v), "a ") }
