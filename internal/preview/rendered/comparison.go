// Package rendered renders both sides of an app, and compares their objects.
package rendered

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

type object = map[string]any

// Side is an app on one side. Its node is nil if the side lacks the app.
type Side struct {
	*graph.Node
	Releases []*Release // one for each chart that loads
	Texts    []manifest.Text
	Failed   error // why the objects are unknown
}

// Comparison is a pair with both its sides rendered. Nothing in it is masked.
type Comparison struct {
	Pair          *graph.Pair
	Before, After Side
	// Differences holds the differences of the objects, and randomFields counts the fields that differ in each render.
	Differences  []manifest.Difference
	RandomFields int
	// LeavesOutSource is true if an unchanged source cannot be rendered here, so that the app has more objects than these.
	LeavesOutSource bool
	// IsBrokenGuess is true if the app fails on both sides, and git does not show all of its Application. After.Failed then
	// counts as skipped.
	IsBrokenGuess bool
	// Parsed keeps the templates for further renders, until the caller clears it.
	Parsed *helmengine.Parsed
}

// HasObjects reports whether the objects of both sides are known. A side that lacks the app has none.
func (c *Comparison) HasObjects() bool { return c.Before.Failed == nil && c.After.Failed == nil }

// Compare renders both sides of a pair, and compares their objects if both render.
func Compare(ctx context.Context, p *graph.Pair) *Comparison {
	c := &Comparison{Pair: p, Before: Side{Node: p.Before}, After: Side{Node: p.After}, Parsed: &helmengine.Parsed{}}
	c.renderSide(ctx, &c.Before, c.Pair.After)
	c.renderSide(ctx, &c.After, c.Pair.Before)
	c.PairCharts(func(before, after *Release) {
		if before.In.TargetRevision != after.In.TargetRevision && (before.Inexact || after.Inexact) {
			c.After.Failed = graph.Worse(c.After.Failed, render.Unsupported("the revision changes, and --charts is not a clone that has both revisions"))
		}
	})
	was, is := c.Before.branches(), c.After.branches()
	if len(was) > 0 && len(is) > 0 && !slices.Equal(was, is) {
		c.After.Failed = finding.WithNext(render.Unsupported("it moves to another branch of this repo"),
			"set --base to the target branch of the change")
	}
	if hasCluster(c.Pair.Before) && c.After.Destination() != nil && !hasCluster(c.Pair.After) {
		c.After.Failed = errors.New("spec.destination has neither a name nor a server")
	}
	if c.After.Failed == nil {
		c.After.Failed = checkAnnotations(c.After.Texts, c.Before.Texts)
	}
	c.doubtClusters()
	c.doubtGuessedOwner()
	c.doubtBrokenGuess()
	if c.HasObjects() {
		c.compareObjects(ctx)
	} else if c.After.Failed == nil {
		_, c.After.Failed = manifest.Objects(c.After.Texts)
	}
	c.doubtPassedOver()
	return c
}

// AsNew renders the work tree's side of a pair, and lists its objects as added. It leaves CRDs out of the differences,
// because parsing them takes longer than all else. With mayLackSources, it leaves out a source that is not available.
func AsNew(ctx context.Context, p *graph.Pair, mayLackSources bool) *Comparison {
	c := &Comparison{Pair: &graph.Pair{After: p.After, Owner: p.Owner, Interest: p.Interest}, After: Side{Node: p.After}}
	var unchanged *graph.Node
	if mayLackSources {
		unchanged = p.After
	}
	c.renderSide(ctx, &c.After, unchanged)
	if c.HasObjects() {
		c.Differences, c.After.Failed = Differences(nil, c.After.WithoutCRDs())
	}
	return c
}

// WithoutCRDs returns the documents of a side that have other objects than CRDs.
func (r Side) WithoutCRDs() []manifest.Text {
	return slices.DeleteFunc(slices.Clone(r.Texts), func(t manifest.Text) bool { return syncrisk.OnlyCRDs(t.Content) })
}

func hasCluster(n *graph.Node) bool {
	return kubefields.NestedString(n.Destination(), "name")+kubefields.NestedString(n.Destination(), "server") != ""
}

// checkAnnotations checks the documents that the other side lacks. Parsing all would take as long as rendering them.
func checkAnnotations(texts, others []manifest.Text) error {
	texts = slices.DeleteFunc(slices.Clone(texts), func(t manifest.Text) bool { return !strings.Contains(t.Content, "annotations") })
	objects := syncrisk.IndexObjects(texts, others, false)
	for _, id := range slices.SortedFunc(maps.Keys(objects), syncrisk.CompareIDs) {
		if err := render.CheckAnnotations(objects[id].Tree); err != nil {
			return fmt.Errorf("%s: %w", id, err)
		}
	}
	return nil
}

// renderSide renders the sources of a side. It leaves out one that it cannot render if the other side has it unchanged.
func (c *Comparison) renderSide(ctx context.Context, side *Side, other *graph.Node) {
	if side.Node == nil {
		return
	}
	side.Failed = side.Broken
	for _, in := range side.Inputs {
		texts, err := in.ObjectsReusing(ctx, c.Before.Texts, c.Parsed)
		if loaded := NewRelease(side.Node, in); loaded != nil { // The render can have chosen another Helm.
			side.Releases = append(side.Releases, loaded)
		}
		side.Texts = append(side.Texts, texts...)
		unchanged := other != nil && !in.ReadsAnything && slices.ContainsFunc(other.Inputs, func(o *graph.Input) bool { return o.Key == in.Key })
		if graph.IsSkipped(err) && unchanged && len(side.Inputs) > 1 {
			c.LeavesOutSource = true
			continue
		}
		side.Failed = graph.Worse(side.Failed, err)
	}
}

// branches returns the branches that were read from the side's one tree, sorted.
func (r Side) branches() (branches []string) {
	for _, reader := range r.Readers() {
		branches = append(branches, reader.Branches...)
	}
	slices.Sort(branches)
	return slices.Compact(branches)
}

func (c *Comparison) compareObjects(ctx context.Context) {
	lacksTemplates := slices.ContainsFunc(c.After.Releases, func(r *Release) bool { return !r.Chart.HasTemplates() })
	if lacksTemplates && len(c.Before.Texts)+len(c.After.Texts) == 0 { // A copy of a chart may have only its values.
		c.After.Failed = render.Unsupported("with the values in git, the chart renders no objects either before or after the change")
		return
	}
	differences, err := Differences(c.Before.Texts, c.After.Texts)
	if err != nil {
		_, c.Before.Failed = manifest.Objects(c.Before.Texts)
		_, c.After.Failed = manifest.Objects(c.After.Texts)
		if c.HasObjects() {
			c.After.Failed = err
		}
		return
	}
	c.Differences = differences
	if c.Before.Node == nil || c.After.Node == nil {
		return
	}
	c.After.Failed = c.compareReseeded(ctx)
}

// PairCharts calls a function for each source that is a chart on both sides.
func (c *Comparison) PairCharts(each func(before, after *Release)) {
	pairReleases(c.Before.Releases, c.After.Releases, each)
}

// PairAllCharts is like PairCharts, and adds the charts of kustomizations.
func (c *Comparison) PairAllCharts(each func(before, after *Release)) {
	c.PairCharts(each)
	if before := c.Before.kustomized(); before != nil {
		pairReleases(before, c.After.kustomized(), each)
	}
}

// AllReleases returns the Releases, and the charts of kustomizations.
func (r Side) AllReleases() []*Release { return slices.Concat(r.Releases, r.kustomized()) }

// kustomized returns the entries of helmCharts that load.
func (r Side) kustomized() (releases []*Release) {
	for _, in := range r.AllInputs() {
		for _, entry := range in.Charts {
			if entry.Kustomization == "" {
				continue
			}
			if loaded := releaseOf(Chart{Of: r.Node, In: in, ChartInput: entry}); loaded != nil {
				releases = append(releases, loaded)
			}
		}
	}
	return releases
}

// pairReleases matches charts by name, or else by position.
func pairReleases(earlier, later []*Release, each func(before, after *Release)) {
	for i, after := range later {
		same := func(r *Release) bool { return r.Chart.Title() == after.Chart.Title() }
		j := slices.IndexFunc(earlier, same)
		if len(earlier) == len(later) && (j < 0 || same(earlier[i])) {
			j = i
		}
		if j >= 0 {
			each(earlier[j], after)
		}
	}
}

// State returns the side for package syncrisk.
func (r Side) State() syncrisk.State {
	state := r.Node.State()
	state.Texts = r.Texts
	state.Reseeded = r.reseeded
	for _, release := range r.Releases {
		state.Releases = append(state.Releases, release.Input)
	}
	return state
}

// Place returns an ID with the namespace that the object gets in the cluster.
func (r Side) Place(id manifest.ID) manifest.ID {
	return syncrisk.State{Namespace: kubefields.NestedString(r.Destination(), "namespace")}.Place(id)
}
