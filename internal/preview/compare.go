package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/engine"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// rendered is an app on one side. Its node is nil if the side lacks the app.
type rendered struct {
	*node
	releases []*release // one for each chart that loads
	texts    []manifest.Text
	failed   error // why the objects are unknown
}

// comparison is a pair with both its sides rendered. Nothing in it is masked.
type comparison struct {
	pair          *pair
	before, after rendered
	// differences holds the differences of the objects, and randomFields counts the fields that differ in each render.
	differences  []manifest.Difference
	randomFields int
	warnings     []string
	// parsed keeps the templates for further renders, until the caller clears it.
	parsed *engine.Parsed
}

// hasObjects reports whether the objects of both sides are known. A side that lacks the app has none.
func (c *comparison) hasObjects() bool { return c.before.failed == nil && c.after.failed == nil }

// renderPair renders both sides of a pair, and compares their objects if both render.
func renderPair(ctx context.Context, p *pair) *comparison {
	c := &comparison{pair: p, before: rendered{node: p.before}, after: rendered{node: p.after}, parsed: &engine.Parsed{}}
	c.renderSide(ctx, &c.before, c.pair.after)
	c.renderSide(ctx, &c.after, c.pair.before)
	c.pairCharts(func(before, after *release) {
		if before.in.TargetRevision != after.in.TargetRevision && (before.Inexact || after.Inexact) {
			c.after.failed = worse(c.after.failed, render.Unsupported("the revision changes, and --charts is no clone that has both revisions"))
		}
	})
	was, is := c.before.branches(), c.after.branches()
	if len(was) > 0 && len(is) > 0 && !slices.Equal(was, is) {
		c.after.failed = render.Unsupported("it moves to another branch of this repo; name the branch that the change is for in --base")
	}
	if hasCluster(c.pair.before) && c.after.destination() != nil && !hasCluster(c.pair.after) {
		c.after.failed = errors.New("spec.destination has neither a name nor a server")
	}
	if c.after.failed == nil {
		c.after.failed = checkAnnotations(c.after.texts, c.before.texts)
	}
	c.doubtClusters()
	c.doubtGuessedOwner()
	if c.hasObjects() {
		c.compareObjects(ctx)
	} else if c.after.failed == nil {
		_, c.after.failed = manifest.Objects(c.after.texts)
	}
	return c
}

func hasCluster(n *node) bool {
	return kube.NestedString(n.destination(), "name")+kube.NestedString(n.destination(), "server") != ""
}

// checkAnnotations checks the documents that the other side lacks. Parsing all would take as long as rendering them.
func checkAnnotations(texts, others []manifest.Text) error {
	texts = slices.DeleteFunc(slices.Clone(texts), func(t manifest.Text) bool { return !strings.Contains(t.Content, "annotations") })
	objects := index(texts, others, false)
	for _, id := range slices.SortedFunc(maps.Keys(objects), compareIDs) {
		if err := render.CheckAnnotations(objects[id].Tree); err != nil {
			return fmt.Errorf("%s: %w", id, err)
		}
	}
	return nil
}

// renderSide renders the sources of a side. It leaves out one that it cannot render if the other side has it unchanged.
func (c *comparison) renderSide(ctx context.Context, side *rendered, other *node) {
	if side.node == nil {
		return
	}
	side.failed = side.broken
	for _, in := range side.inputs {
		if loaded := newRelease(side.node, in); loaded != nil {
			side.releases = append(side.releases, loaded)
		}
		texts, err := in.objectsReusing(ctx, c.before.texts, c.parsed)
		side.texts = append(side.texts, texts...)
		unchanged := other != nil && !in.ReadsAnything && slices.ContainsFunc(other.inputs, func(o *input) bool { return o.key == in.key })
		if skipped(err) && unchanged && len(side.inputs) > 1 {
			c.warnings = append(c.warnings, in.At+" is unchanged, and was left out: "+err.Error())
			continue
		}
		side.failed = worse(side.failed, err)
	}
}

// branches returns the branches that were read from the side's one tree, sorted.
func (r rendered) branches() (branches []string) {
	for _, reader := range r.readers() {
		branches = append(branches, reader.Branches...)
	}
	slices.Sort(branches)
	return slices.Compact(branches)
}

func (c *comparison) compareObjects(ctx context.Context) {
	lacksTemplates := slices.ContainsFunc(c.after.releases, func(r *release) bool { return !r.Chart.HasTemplates() })
	if lacksTemplates && len(c.before.texts)+len(c.after.texts) == 0 { // A copy of a chart may have only its values.
		c.after.failed = render.Unsupported("the chart renders nothing on either side")
		return
	}
	differences, err := manifest.Compare(c.before.texts, c.after.texts)
	if err != nil {
		_, c.before.failed = manifest.Objects(c.before.texts)
		_, c.after.failed = manifest.Objects(c.after.texts)
		if c.hasObjects() {
			c.after.failed = err
		}
		return
	}
	c.differences = differences
	if c.before.node == nil || c.after.node == nil {
		return
	}
	c.after.failed = c.compareReseeded(ctx)
}

// pairCharts calls a function for each chart that both sides have. Charts are matched by name, or else by position.
func (c *comparison) pairCharts(each func(before, after *release)) {
	for i, after := range c.after.releases {
		same := func(r *release) bool { return r.Chart.Title() == after.Chart.Title() }
		j := slices.IndexFunc(c.before.releases, same)
		if len(c.before.releases) == len(c.after.releases) && (j < 0 || same(c.before.releases[i])) {
			j = i
		}
		if j >= 0 {
			each(c.before.releases[j], after)
		}
	}
}

// sources counts the sources of the side.
func (r rendered) sources() int {
	if r.node == nil {
		return 0
	}
	return len(r.inputs)
}

// place returns an ID with the namespace that the object gets in the cluster. An unknown kind counts as namespaced.
func (r rendered) place(id manifest.ID) manifest.ID {
	id.Namespace = cmp.Or(id.Namespace, kube.NestedString(r.destination(), "namespace"))
	if namespaced, known := scopes().Namespaced(artifact.GroupKind{Group: id.Group, Kind: id.Kind}); known && !namespaced {
		id.Namespace = ""
	}
	return id
}

//nolint:gochecknoglobals // a table, built on first use
var scopes = sync.OnceValue(func() *artifact.Scopes { return artifact.NewScopes(nil) })
