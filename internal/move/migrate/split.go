package migrate

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxEffects limits how many differing paths a finding lists.
const maxEffects = 20

// split divides the live values into managed and custom, and handles the keys that only the managed values set. The raw
// argument holds the user's _rawValues, which count as custom even if the managed values contain them.
func (d *decision) split(ctx context.Context, raw []values.Leaf) {
	d.computed = rawvalues.Without(d.managed, raw, d.live.Values)
	d.diff = values.Split(d.live, d.computed)
	if len(d.diff.Introduced) == 0 {
		// Merge(managed, custom) equals the live values exactly, so any chart renders the same. No chart is needed.
		return
	}
	accepted := d.options.AcceptAll || slices.Contains(d.options.Accept, d.id)
	switch {
	case accepted, !d.options.Exact && d.acceptedBefore():
		d.listIntroduced(Accepted, nil)
		d.acceptRaw(raw)
		d.showEffects(ctx)
	case d.options.Exact:
		d.pin(ctx)
	default:
		d.listIntroduced(Blocks, nil)
		next := "accept with --accept-introduced=" + d.id.String()
		if d.mayPin(ctx) {
			next += ", or keep the live values with --exact"
		}
		d.block("introduced-keys", "managed values add "+finding.Count(len(d.diff.Introduced), "key"), finding.Prose(next))
	}
}

// acceptRaw moves accepted keys to the custom values if they come from the user's _rawValues. Such keys are overrides
// that apl-operator has not applied yet.
func (d *decision) acceptRaw(raw []values.Leaf) {
	introduced, pending := d.diff.Introduced, map[string]any{}
	for _, leaf := range introduced {
		if slices.ContainsFunc(raw, func(r values.Leaf) bool { return r.Path.Compare(leaf.Path) == 0 }) {
			values.Put(pending, leaf.Path, leaf.Value)
		}
	}
	if len(pending) == 0 {
		return
	}
	wanted := values.Overlay(d.live.Name, &values.Document{Values: pending}, d.live)
	d.computed = rawvalues.Without(d.managed, raw, wanted.Values)
	d.diff = values.Split(wanted, d.computed)
	d.diff.Introduced = introduced
}

// acceptedBefore reports whether the app's files in the repo already set every introduced key to the same value.
func (d *decision) acceptedBefore() bool {
	var written map[string]any
	for _, path := range paths(d.id) {
		text, found, err := d.in.Repo.ReadFile(path)
		if !found || err != nil { // the compose method reports read errors
			return false
		}
		if path == layout.ApplicationFile(d.id) {
			continue
		}
		doc, err := d.helm.Parse(path, text)
		if err != nil {
			return false
		}
		written = values.Merge(written, doc.Values)
	}
	return !slices.ContainsFunc(d.diff.Introduced, func(l values.Leaf) bool { return !rawvalues.Has(written, l) })
}

// mayPin reports whether --exact might undo the keys that the managed values add. It is true without a local chart.
// It is false if the app has a custom file, which migrate never changes.
func (d *decision) mayPin(ctx context.Context) bool {
	_, hasCustom, _ := d.in.Repo.ReadFile(layout.CustomFile(d.id)) // keepCustom reports read errors
	if hasCustom {
		return false
	}
	c := d.localChart(ctx)
	if c == nil {
		return true
	}
	before, err := c.Effective(d.live.Values)
	return err == nil && len(values.Split(d.live, d.computed).Pin(d.managed.Values, before)) == 0
}

// listIntroduced fills d.Introduced. The keys at the listed paths get the effect Inexpressible, and all other keys get
// the given effect.
func (d *decision) listIntroduced(effect Effect, inexpressible []values.Path) {
	masker := d.masker(d.live.Values, d.managed.Values)
	for _, leaf := range d.diff.Introduced {
		path := d.detector.MaskPath(leaf.Path)
		i := Introduced{Path: path.String(), Value: phrase.Value(leaf.Value), Effect: effect}
		if masker().Covers(leaf.Path, leaf.Value) {
			i.Value = urlmask.Mask
		}
		if slices.ContainsFunc(inexpressible, func(p values.Path) bool { return p.Compare(leaf.Path) == 0 }) {
			i.Effect = Inexpressible
		}
		d.Introduced = append(d.Introduced, i)
	}
}

// pin adds custom values that undo the introduced keys. It blocks the app if the chart's templates would still get
// other values than they do now.
func (d *decision) pin(ctx context.Context) {
	c := d.chart(ctx)
	if c == nil {
		d.listIntroduced(Blocks, nil)
		return
	}
	before := d.effective(c, d.live.Values, "the live values")
	if err := c.Incomplete(); err != nil { // a null could delete an unknown subchart default
		d.block("values-unproven", "--exact needs the defaults of all subcharts: "+err.Error(), "")
		before = nil
	}
	if before == nil {
		d.listIntroduced(Blocks, nil)
		return
	}
	inexpressible := d.diff.Pin(d.managed.Values, before)
	d.listIntroduced(Pinned, inexpressible)
	if d.options.Verify == VerifyManifests {
		d.diff.Null(inexpressible) // set these keys to null; the manifest comparison shows whether that is enough
		return
	}
	if len(inexpressible) > 0 {
		d.block("introduced-inexpressible", fmt.Sprintf("no override can undo %s added by managed values: %s",
			finding.Count(len(inexpressible), "key"), d.join(inexpressible)), finding.Prose("accept with --accept-introduced="+d.id.String()+" instead of --exact"))
		return
	}
	after := d.effective(c, values.Merge(d.managed.Values, d.diff.Custom()), "the managed and custom values")
	if after == nil {
		return
	}
	if differs := values.Differences(before, after, maxEffects); len(differs) > 0 {
		d.block("introduced-inexpressible", "--exact cannot preserve the values at "+d.join(differs),
			finding.Prose("accept with --accept-introduced="+d.id.String()+" instead of --exact"))
	}
}

// effective returns the values that the chart's templates get. If Helm rejects them, it blocks the app and returns nil.
func (d *decision) effective(c *chart.Chart, user map[string]any, name string) map[string]any {
	out, err := c.Effective(user)
	if err != nil {
		d.block("values-unproven", "Helm cannot evaluate "+name+": "+err.Error(), "fix the values or the chart")
		return nil
	}
	return out
}

// showEffects warns if the keys accepted with --accept-introduced also change other values. That can happen through
// subchart conditions and tags, globals or imported values.
func (d *decision) showEffects(ctx context.Context) {
	if why := d.chartUnavailable(ctx); why != "" {
		d.add(finding.Finding{Rule: "introduced-effects", Severity: finding.Warning,
			Message: "side effects of the added keys not checked: " + why, Next: "pass --charts DIR"})
		return
	}
	c := d.chart(ctx)
	if c == nil {
		return
	}
	before := d.effective(c, d.live.Values, "the live values")
	if before == nil {
		return
	}
	after := d.effective(c, values.Merge(d.managed.Values, d.diff.Custom()), "the managed and custom values")
	if after == nil {
		return
	}
	var further []values.Path
	// Get all differences, because an introduced null can delete more than maxEffects defaults.
	for _, path := range values.Differences(before, after, math.MaxInt) {
		known := slices.ContainsFunc(d.diff.Introduced, func(leaf values.Leaf) bool {
			return path.HasPrefix(leaf.Path) || leaf.Path.HasPrefix(path)
		})
		if !known {
			further = append(further, path)
		}
	}
	if len(further) > 0 {
		list := d.join(further[:min(len(further), maxEffects)])
		if more := len(further) - maxEffects; more > 0 {
			list += fmt.Sprintf(" and %d more", more)
		}
		d.add(finding.Finding{Rule: "introduced-effects", Severity: finding.Warning,
			Message: "the added keys also change: " + list})
	}
}

func (p *planner) join(paths []values.Path) string {
	var b bytes.Buffer
	for i, path := range paths {
		if i > 0 {
			b.WriteString(", ")
		}
		b.WriteString(p.detector.MaskPath(path).String())
	}
	return b.String()
}

func (d *decision) blockedBy(rule string) bool {
	return slices.ContainsFunc(d.Findings, func(f finding.Finding) bool { return f.Rule == rule })
}
