package compare

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/render/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Rule IDs of the findings that an object comparison reports.
const (
	// RuleRender means that the chart cannot be loaded, or does not render with the repo's values.
	RuleRender = "manifests-unknown"
	// RuleObject means that an object cannot be read from the cluster, or that its dry run fails.
	RuleObject = "object-unknown"
	// RuleRandom means that a field changes on every render.
	RuleRandom = "object-random"
	// RuleImmutable means that an immutable field differs.
	RuleImmutable = "object-immutable"
	// RuleDefinition means that a CustomResourceDefinition change would break existing objects.
	RuleDefinition = "crd-breaking"
)

// Manifests renders each app's chart with the repo's values, and compares the objects with those in the cluster.
type Manifests struct {
	*Comparer
	Cluster Cluster
	// Kinds are the kinds that the API server serves. They determine which objects are namespaced.
	Kinds []cluster.Kind
	// Capabilities are the Kubernetes and API versions used for rendering.
	Capabilities cluster.Capabilities
	// InstanceLabel is the label key that Argo CD uses to track an object's Application.
	InstanceLabel string
	// Ignored holds the ignoreDifferences rules that apply to all Applications.
	Ignored []argocd.Ignored
	// ServerSide uses a server-side dry run instead of predicting the result of an apply.
	ServerSide bool
}

// app compares the objects of one app.
func (c *Manifests) app(ctx context.Context, repo inventory.App, application *argocd.Application) (out App, err error) {
	out = App{App: repo.ID.String(), Result: Unknown}
	r := &appReader{Comparer: c.Comparer, id: repo.ID}
	defer func() { out.Findings = r.findings }()
	if r.checkRepo(repo); len(r.findings) > 0 {
		return out, nil
	}
	source := cmp.Or(repo.Application, application)
	loaded, err := c.chart(ctx, source)
	if err != nil {
		r.fail(RuleRender, "cannot load the chart: "+err.Error(), "pass --charts DIR")
		return out, ctx.Err()
	}
	rendering := live.Rendering(source, repo.ID, repo.User(), c.Capabilities.KubeVersion, c.Capabilities.APIVersions)
	rendered, random, err := c.render(ctx, loaded, rendering, r.add)
	if err != nil {
		r.fail(RuleRender, err.Error(), "fix the values or the chart; see "+finding.Command("kubectl apl validate"))
		return out, ctx.Err()
	}
	o := &objectComparer{Manifests: c, application: application, random: random, texts: c.Detector.Texts(rendering.Values)}
	o.sync = syncrules.OptionsOf(source)
	o.definitions = newDefinitions(rendered, c.Cluster)
	for _, i := range slices.Concat(c.Ignored, source.Ignored()) {
		rule, err := manifest.NewIgnore(i.Group, i.Kind, i.Namespace, i.Name, i.Pointers, i.Expressions, i.Managers...)
		if err != nil {
			r.fail(RuleRender, "invalid ignoreDifferences in the Application or argocd-cm: "+err.Error(),
				"fix it; Argo CD cannot compare the app either")
			return out, nil
		}
		o.ignored = append(o.ignored, rule)
		o.trusted = append(o.trusted, i.Managers...)
	}
	silent := &appReader{Comparer: c.Comparer, id: repo.ID}
	liveValues := rendering.Values
	if doc, err := silent.live(ctx, application); err == nil && doc != nil {
		liveValues = doc.Values
		o.texts = append(o.texts, c.Detector.Texts(doc.Values)...)
	}
	o.masker = sync.OnceValue(func() *mask.Masker {
		m := mask.New(c.Detector)
		m.AddTexts(o.texts)
		m.Contents = secretContents(ctx, proof.Side{Chart: loaded, Rendering: rendering}, liveValues)
		return m
	})
	err = o.app(ctx, &out, r, rendered)
	return out, err
}

// app compares the rendered objects with the live ones, and finds the objects that exist only in the cluster.
func (o *objectComparer) app(ctx context.Context, out *App, r *appReader, rendered []manifest.Object) error {
	var apply []manifest.Object
	have := map[manifest.ID]bool{}
	for _, object := range rendered {
		object = o.withNamespace(object, r.id.Namespace)
		have[object.ID] = true
		if object.Hook {
			out.Hooks++
			continue
		}
		apply = append(apply, object)
	}
	outcomes, err := o.compare(ctx, apply)
	if err != nil {
		return err
	}
	for _, outcome := range outcomes {
		if outcome.differs != nil {
			out.Objects = append(out.Objects, *outcome.differs)
			o.reportAnswer(r, outcome.differs)
			o.reportKept(r, outcome.differs)
			if outcome.differs.answer.Unchecked != "" {
				out.Unchecked++
			}
		}
	}
	left, err := o.onlyLive(ctx, have)
	if err != nil {
		return err
	}
	for _, outcome := range left {
		if outcome.unknown == nil {
			out.OnlyLive = append(out.OnlyLive, outcome.id.String())
		}
	}
	o.reportPruned(r, left, out.Objects)
	o.reportUnknown(r, append(outcomes, left...))
	for _, n := range o.random {
		f := finding.Finding{Rule: RuleRandom, Severity: finding.Info, Path: o.texts.Hide(n.Path.String()),
			Message: o.texts.Hide(n.Object.String()) + ": changes on every render, not compared"}
		if n.Change == manifest.Renamed {
			f.Path, f.Message = "", o.texts.Hide(n.Object.String())+": name changes on every render, so it always shows as new"
		}
		r.add(f)
	}
	slices.SortFunc(out.Objects, func(a, b Object) int { return strings.Compare(a.ID.String(), b.ID.String()) })
	switch {
	case finding.HasError(r.findings):
	case len(out.Objects)+len(out.OnlyLive) > 0:
		out.Result = Differs
	default:
		out.Result = Same
	}
	return nil
}

// reportUnknown adds one finding for each kind that has objects that could not be compared.
func (o *objectComparer) reportUnknown(r *appReader, outcomes []outcome) {
	type key struct{ group, kind string }
	names, first := map[key][]string{}, map[key]error{}
	for _, outcome := range outcomes {
		if outcome.unknown == nil {
			continue
		}
		k := key{outcome.id.Group, outcome.id.Kind}
		names[k] = append(names[k], outcome.id.String())
		if first[k] == nil {
			first[k] = outcome.unknown
		}
	}
	for k, list := range names {
		text := o.texts.Hide(list[0])
		if more := len(list) - 1; more > 0 {
			text += fmt.Sprintf(" and %d more of its kind", more)
		}
		next := "check your permission to get it (and to patch it, with --server-side)"
		if errors.Is(first[k], cluster.ErrUnserved) {
			next = "install a CustomResourceDefinition that serves this version"
		}
		r.fail(RuleObject, text+" could not be compared: "+o.texts.Hide(first[k].Error()), finding.Prose(next))
	}
	slices.SortFunc(r.findings, finding.Compare)
}
