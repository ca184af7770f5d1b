package preview

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// apis holds the APIs that the charts of an app ask the cluster for, as in monitoring.coreos.com/v1/ServiceMonitor.
type apis struct {
	// askers holds the sources that ask, and that neither --api-versions nor their own options answer.
	askers map[*input]*render.Release
	// present holds the APIs whose CRDs an app renders, and absent the others.
	present, absent []string
}

// builtInAPI matches the group versions that Helm has without being told. It does not have their kinds.
var builtInAPI = regexp.MustCompile(`^([a-z]+|(admissionregistration|apiextensions|authentication|authorization|certificates|coordination|` +
	`discovery|events|flowcontrol\.apiserver|networking|node|rbac\.authorization|resource|scheduling|storage)\.k8s\.io)/v[a-z0-9]+$`)

// assumeAPIs gives the charts of the compared apps the APIs whose CRDs are rendered for their clusters.
func (r *run) assumeAPIs(ctx context.Context, pairs []*pair, comparisons []*comparison) {
	var answers sync.Map
	inParallel(ctx, comparisons, func(c *comparison) {
		cluster := c.pair.node().cluster()
		for _, api := range c.askedAPIs() {
			answer, _ := answers.LoadOrStore(cluster+" "+api, sync.OnceValue(func() bool { return r.rendersCRD(ctx, pairs, cluster, api) }))
			if answer.(func() bool)() {
				c.apis.present = append(c.apis.present, api)
			} else {
				c.apis.absent = append(c.apis.absent, api)
			}
		}
	})
	for _, c := range comparisons { // Nothing renders now, so the sources can be changed.
		if c.apis.present == nil {
			continue
		}
		for in, loaded := range c.apis.askers {
			loaded.Rendering.APIVersions = c.apis.present
			in.rendering = sync.Once{}
		}
	}
}

// askedAPIs sets the askers, and returns their APIs.
func (c *comparison) askedAPIs() (asked []string) {
	c.apis.askers = map[*input]*render.Release{}
	for _, n := range []*node{c.pair.before, c.pair.after} {
		if n == nil {
			continue
		}
		for _, in := range n.inputs {
			loaded, _ := in.Release() // Rendering the source reports the error.
			if loaded == nil {
				continue
			}
			own := slices.DeleteFunc(loaded.UnknownAPIs(), builtInAPI.MatchString)
			if len(own) > 0 {
				c.apis.askers[in] = loaded
				asked = append(asked, own...)
			}
		}
	}
	slices.Sort(asked)
	return slices.Compact(asked)
}

// rendersCRD reports whether an app of the work tree renders the CRD of an API for a cluster.
func (r *run) rendersCRD(ctx context.Context, pairs []*pair, cluster, api string) bool {
	group, rest, _ := strings.Cut(api, "/")
	version, kind, _ := strings.Cut(rest, "/")
	if !strings.Contains(group, ".") || builtInAPI.MatchString(group+"/"+version) {
		return false
	}
	kind = cmp.Or(kind, dryrun.DefinitionKind) // Every CRD has that one.
	hasVersion := regexp.MustCompile(`\bname"?: *["']?` + regexp.QuoteMeta(version) + `\b`)
	mayDefine := func(p *pair, in *input) bool {
		return p.after.cluster() == cluster && r.loader.MayDefine(in.Source, group, kind)
	}
	for text := range workTreeDocuments(ctx, pairs, mayDefine) {
		if dryrun.MayDefine(text.Content, group, kind) && hasVersion.MatchString(text.Content) {
			return true
		}
	}
	return false
}

// checkAPIs states the assumptions about APIs on which the differences of the app depend.
func (c *comparison) checkAPIs(ctx context.Context) {
	a := c.apis
	if c.before.node == nil || c.after.node == nil || c.before.failed != nil || c.after.failed != nil {
		return
	}
	if a.absent != nil && c.differsWith(ctx, slices.Concat(a.present, a.absent)) {
		decisive := a.absent
		if len(decisive) > 1 && len(decisive) <= maxTriedAPIs {
			decisive = slices.DeleteFunc(slices.Clone(a.absent), func(api string) bool { return !c.differsWith(ctx, append(slices.Clip(a.present), api)) })
		}
		if len(decisive) == 0 { // It takes several of them.
			decisive = a.absent
		}
		c.assumeAPI("the cluster lacks "+phrase.List(decisive, fewAPIs)+", with which the change has another effect", slices.Concat(a.present, decisive))
	}
	if a.present != nil && c.differsWith(ctx, nil) {
		c.assumeAPI("the cluster has "+phrase.List(a.present, fewAPIs)+", since the repo renders the CRD", a.present)
	}
}

// maxTriedAPIs limits the APIs that are tried one by one, and fewAPIs those that a sentence names.
const maxTriedAPIs, fewAPIs = 8, 3

func (c *comparison) assumeAPI(detail string, versions []string) {
	c.assume(Assumption{AssumedAPI, detail, "--api-versions " + strings.Join(versions, ",")})
}

// differsWith reports whether other fields would differ between the sides if the cluster had exactly these APIs.
func (c *comparison) differsWith(ctx context.Context, versions []string) bool {
	before, errBefore := c.renderWithAPIs(ctx, c.before, versions)
	after, errAfter := c.renderWithAPIs(ctx, c.after, versions)
	if errBefore != nil || errAfter != nil { // A chart can refuse a cluster, but then on both sides.
		return (errBefore == nil) != (errAfter == nil)
	}
	if slices.Equal(before, c.before.texts) && slices.Equal(after, c.after.texts) {
		return false
	}
	differences, err := manifest.Compare(before, after)
	return err != nil || !slices.EqualFunc(differences, c.differences, sameField)
}

func (c *comparison) renderWithAPIs(ctx context.Context, side rendered, versions []string) (texts []manifest.Text, err error) {
	for _, in := range side.inputs {
		output := in.output.Texts
		if loaded := c.apis.askers[in]; loaded != nil {
			other := *loaded
			other.APIVersions = versions
			other.Known = helmtemplate.AsKnown(output)
			other.Engine.Parsed = c.parsed
			output, err = in.renderChart(ctx, &other, other.Values)
		}
		if err != nil {
			return nil, err
		}
		texts = append(texts, output...)
	}
	return texts, nil
}
