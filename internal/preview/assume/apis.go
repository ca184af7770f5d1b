package assume

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
)

// APIs holds the APIs that the charts of an app ask the cluster for, as in monitoring.coreos.com/v1/ServiceMonitor.
type APIs struct {
	// charts holds the sources whose charts ask, unless --api-versions or their own options name the APIs.
	charts map[*graph.Input]*render.Release
	// present holds the APIs whose CRDs an app renders, and absent the others.
	present, absent []string
}

// builtInAPI matches the group versions that Helm has by itself. It does not have their kinds.
var builtInAPI = regexp.MustCompile(`^([a-z]+|(admissionregistration|apiextensions|authentication|authorization|certificates|coordination|` +
	`discovery|events|flowcontrol\.apiserver|networking|node|rbac\.authorization|resource|scheduling|storage)\.k8s\.io)/v[a-z0-9]+$`)

// FindAPIs gives the charts of the compared pairs the APIs whose CRDs any pair renders for their clusters. It returns
// what each of them was given. Nothing may render meanwhile.
func FindAPIs(ctx context.Context, apps *graph.Graph, pairs, compared []*graph.Pair) []APIs {
	assumed := make([]APIs, len(compared))
	var answers concurrent.Cache[[2]string, bool]
	_ = concurrent.Each(ctx, compared, func(i int, p *graph.Pair) {
		a := &assumed[i]
		cluster := p.Node().Cluster()
		var asked []string
		a.charts, asked = askedAPIs(p)
		for _, api := range asked {
			if answers.Get([2]string{cluster, api}, func() bool { return rendersCRD(ctx, apps, pairs, cluster, api) }) {
				a.present = append(a.present, api)
			} else {
				a.absent = append(a.absent, api)
			}
		}
	})
	for _, a := range assumed {
		if a.present != nil {
			a.Give(a.present)
		}
	}
	return assumed
}

// askedAPIs returns the charts of a pair that ask the cluster for APIs which Helm does not know, and those APIs.
func askedAPIs(p *graph.Pair) (charts map[*graph.Input]*render.Release, asked []string) {
	charts = map[*graph.Input]*render.Release{}
	for _, in := range slices.Concat(p.Before.AllInputs(), p.After.AllInputs()) {
		loaded, _ := in.Release() // Rendering the source reports the error.
		if loaded == nil {
			continue
		}
		own := slices.DeleteFunc(loaded.UnknownAPIs(), builtInAPI.MatchString)
		if len(own) > 0 {
			charts[in] = loaded
			asked = append(asked, own...)
		}
	}
	slices.Sort(asked)
	return charts, slices.Compact(asked)
}

// rendersCRD reports whether an app of the work tree renders the CRD of an API for a cluster.
func rendersCRD(ctx context.Context, apps *graph.Graph, pairs []*graph.Pair, cluster, api string) bool {
	apiGroup, rest, _ := strings.Cut(api, "/")
	version, kind, _ := strings.Cut(rest, "/")
	if !strings.Contains(apiGroup, ".") || builtInAPI.MatchString(apiGroup+"/"+version) {
		return false
	}
	kind = cmp.Or(kind, dryrun.DefinitionKind) // Every CRD has that one.
	hasVersion := regexp.MustCompile(`\bname"?: *["']?` + regexp.QuoteMeta(version) + `\b`)
	mayDefine := func(p *graph.Pair, in *graph.Input) bool {
		return p.After.Cluster() == cluster && apps.Loader.MayDefine(in.Source, apiGroup, kind)
	}
	for text := range graph.WorkTreeDocuments(ctx, pairs, mayDefine) {
		if dryrun.MayDefine(text.Content, apiGroup, kind) && hasVersion.MatchString(text.Content) {
			return true
		}
	}
	return false
}

// Decisive returns the assumptions about APIs on which the differences of an app depend. It also returns the absent APIs that the change
// is evidently for: only with them does it do anything, or do its values add or remove an object.
func (a APIs) Decisive(ctx context.Context, c *rendered.Comparison) (assumptions []result.Assumption, needed []string) {
	if c.Before.Node == nil || c.After.Node == nil || !c.HasObjects() {
		return nil, nil
	}
	if missed := a.missed(ctx, c); missed != nil {
		versions := slices.Concat(a.present, missed)
		if differences, _ := a.differencesWith(ctx, c, versions); showsMore(c, differences) {
			return []result.Assumption{assumption("the cluster has "+phrase.List(missed, fewAPIs)+", which this change uses", versions)}, versions
		}
		assumptions = append(assumptions, assumption("the cluster lacks "+phrase.List(missed, fewAPIs)+" (with that API, the change has a different effect)", versions))
	}
	if a.present != nil && a.differsWith(ctx, c, nil) {
		assumptions = append(assumptions, assumption("the cluster has "+phrase.List(a.present, fewAPIs)+", since the repo renders the CRD", a.present))
	}
	return assumptions, nil
}

func assumption(detail string, versions []string) result.Assumption {
	return result.Assumption{Kind: result.AssumedAPI, Detail: detail, Flag: "--api-versions " + strings.Join(versions, ",")}
}

// missed returns the absent APIs with which the change has another effect.
func (a APIs) missed(ctx context.Context, c *rendered.Comparison) []string {
	if a.absent == nil || !a.differsWith(ctx, c, slices.Concat(a.present, a.absent)) {
		return nil
	}
	if len(a.absent) == 1 || len(a.absent) > maxTriedAPIs {
		return a.absent
	}
	missed := slices.DeleteFunc(slices.Clone(a.absent), func(api string) bool { return !a.differsWith(ctx, c, append(slices.Clip(a.present), api)) })
	if len(missed) == 0 { // It takes several of them.
		return a.absent
	}
	return missed
}

// showsMore reports whether other differences are the only ones, or have further whole objects that the values switch. A new version of
// a chart can bring objects for any cluster, such as a Route for OpenShift.
func showsMore(c *rendered.Comparison, others []manifest.Difference) bool {
	if len(c.Differences) == 0 {
		return len(others) > 0
	}
	isSameChart := func(a, b *rendered.Release) bool { return a.Chart.Name() == b.Chart.Name() }
	isWhole := func(d manifest.Difference) bool { return d.Change != manifest.Changed }
	hasMoreObjects := len(group.Where(others, isWhole)) > len(group.Where(c.Differences, isWhole))
	return hasMoreObjects && slices.EqualFunc(c.Before.Releases, c.After.Releases, isSameChart)
}

// Give gives the charts of the app exactly some APIs. Nothing may render meanwhile.
func (a APIs) Give(versions []string) {
	for in := range a.charts {
		in.SetAPIVersions(versions)
	}
}

// maxTriedAPIs limits the APIs that are tried one by one, and fewAPIs those that a sentence names.
const maxTriedAPIs, fewAPIs = 8, 3

// differsWith reports whether other fields would differ between the sides if the cluster had exactly these APIs.
func (a APIs) differsWith(ctx context.Context, c *rendered.Comparison, versions []string) bool {
	differences, failsOtherwise := a.differencesWith(ctx, c, versions)
	return failsOtherwise || !slices.EqualFunc(differences, c.Differences, syncrisk.SameField)
}

// differencesWith compares the sides for a cluster with exactly these APIs. It reports true if only one side then renders.
func (a APIs) differencesWith(ctx context.Context, c *rendered.Comparison, versions []string) (_ []manifest.Difference, failsOtherwise bool) {
	before, errBefore := a.render(ctx, c.Before.Node, versions, c.Parsed)
	after, errAfter := a.render(ctx, c.After.Node, versions, c.Parsed)
	if errBefore != nil || errAfter != nil { // A chart can refuse a cluster, but then on both sides.
		return c.Differences, (errBefore == nil) != (errAfter == nil)
	}
	if slices.Equal(before, c.Before.Texts) && slices.Equal(after, c.After.Texts) {
		return c.Differences, false
	}
	differences, err := rendered.Differences(before, after)
	return differences, err != nil
}

func (a APIs) render(ctx context.Context, n *graph.Node, versions []string, parsed *helmengine.Parsed) (texts []manifest.Text, err error) {
	isAsBefore := func(api string) bool { return slices.Contains(a.present, api) == slices.Contains(versions, api) }
	changed := slices.DeleteFunc(slices.Concat(a.present, versions), isAsBefore)
	for _, in := range n.Inputs {
		output, _ := in.Objects(ctx) // A source that fails is unchanged, and was left out.
		if loaded := a.charts[in]; loaded != nil && in.AsksFor(changed) {
			other := *loaded
			other.APIVersions = versions
			other.Known = helmtemplate.AsKnown(output)
			other.Engine.Parsed = parsed
			output, err = in.RenderChart(ctx, &other, other.Values)
		}
		if err != nil {
			return nil, err
		}
		texts = append(texts, output...)
	}
	return texts, nil
}
