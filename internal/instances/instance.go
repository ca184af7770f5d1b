package instances

import (
	"cmp"
	"maps"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// CheckInstance applies the rules for an instance's spec.
func CheckInstance(i *apps.ApplicationInstance) (p Problems) {
	s := i.Spec
	p.Refuse(!i.Placeholder() && cmp.Or(s.Mode, "managed") != "managed", "spec.mode", "unknown mode", "write managed or placeholder")
	p.Refuse(s.AppRef.CatalogID == "", "spec.appRef.catalogId", "required", "name the app")
	p = append(p, CheckRelease(i)...)
	if i.Placeholder() {
		const forbidden, next = "forbidden for a placeholder", "remove it, or use mode: managed"
		p.Refuse(s.Chart != nil, "spec.chart", forbidden, next)
		p.Refuse(s.Values != nil, "spec.values", forbidden, next)
		p.Refuse(s.Integrations != nil, "spec.integrations", forbidden, next)
		return p
	}
	const required, next = "required for a managed instance", "add it, or use mode: placeholder"
	p.Refuse(s.Release == nil, "spec.release", required, next)
	if p.Refuse(s.Chart == nil, "spec.chart", required, next); s.Chart != nil {
		p.checkChart(s.Chart)
	}
	if p.Refuse(s.Values == nil, "spec.values", required, next); s.Values != nil {
		p.checkValues(s.Values)
	}
	if s.Integrations != nil {
		p.add(finding.Warning, "spec.integrations", "stored, but not acted on", "set these in the chart's values")
	}
	return p
}

// CheckRelease checks spec.release, if it is set. CheckInstance also runs this check.
func CheckRelease(i *apps.ApplicationInstance) (p Problems) {
	if r := i.Spec.Release; r != nil {
		p.Refuse(r.Namespace != i.Namespace, "spec.release.namespace", "must be the instance's own namespace", finding.Prose("write "+i.Namespace))
		p.Refuse(app.ID{Namespace: "x", Release: r.Name}.Validate() != nil, "spec.release.name",
			"not a valid Helm release name", "use up to 53 lower-case letters, digits and -")
	}
	return p
}

var chartName = regexp.MustCompile(`^\w[\w.-]*(/\w[\w.-]*)*$`)

func (p *Problems) checkChart(c *apps.Chart) {
	schemes, known := map[string][]string{"helm": {"https", "http"}, "oci": {"oci"}}[c.SourceType]
	switch u, err := url.Parse(c.URL); {
	case !known:
		p.Refuse(true, "spec.chart.sourceType", "unknown source type", "write oci or helm")
	// Refuse glob characters, because an AppProject reads the URL as a pattern.
	case err != nil || u.Host == "" || !slices.Contains(schemes, u.Scheme) || strings.ContainsAny(c.URL, `*?#{}[]\ `):
		p.Refuse(true, "spec.chart.url", "not the URL of a repository", finding.Prose("write "+schemes[0]+"://HOST/PATH"))
	default:
		p.Refuse(u.User != nil, "spec.chart.url", "the URL holds credentials", "remove them")
	}
	p.Refuse(!chartName.MatchString(c.Name), "spec.chart.name", "missing or invalid chart name", "use letters, digits and -")
	p.checkVersion("spec.chart.version", c.Version)
}

// checkVersion requires an exact version. It also refuses 1.2, which Helm reads as the range 1.2.x.
func (p *Problems) checkVersion(path, version string) {
	_, err := semver.StrictNewVersion(strings.TrimPrefix(version, "v"))
	p.Refuse(err != nil, path, "must be one version, not a range", "write it like 1.2.3")
}

func (p *Problems) checkValues(v *apps.Values) {
	has := map[string]bool{"inline": v.Inline != nil, "secretRef": v.SecretRef != nil, "configMapRef": v.ConfigMapRef != nil}
	if _, known := has[v.Source]; !known {
		p.Refuse(true, "spec.values.source", "unknown source", "write inline, secretRef or configMapRef")
		return
	}
	for _, field := range slices.Sorted(maps.Keys(has)) {
		p.Refuse(field == v.Source && !has[field], "spec.values."+field, "required by source: "+field, "add it")
		p.Refuse(field != v.Source && has[field], "spec.values."+field, "forbidden with source: "+v.Source, "remove it")
	}
	if ref := cmp.Or(v.SecretRef, v.ConfigMapRef); ref != nil {
		invalid := len(validation.IsDNS1123Subdomain(ref.Name))+len(validation.IsConfigMapKey(ref.Key)) > 0
		p.Refuse(invalid, "spec.values."+v.Source, "missing or invalid name or key", "write {name: NAME, key: values.yaml}")
	}
	p.Refuse(v.Inline != nil && Inline(v) == nil, "spec.values.inline", "wrong type", "write a map; {} for no values")
}

// Inline returns the inline values, or nil.
func Inline(v *apps.Values) map[string]any {
	if v == nil {
		return nil
	}
	return Tree(v.Inline)
}

// Tree decodes a JSON object, and keeps numbers as json.Number. It returns nil for any other JSON value.
func Tree(raw *runtime.RawExtension) (tree map[string]any) {
	if raw != nil {
		_ = values.DecodeJSON(raw.Raw, &tree) // on an error, tree stays nil
	}
	return tree
}

// CheckInstanceUpdate refuses the changes that would orphan or uninstall a release.
func CheckInstanceUpdate(old, updated *apps.ApplicationInstance) (p Problems) {
	const recreate = "delete the instance, which uninstalls the release, and create it again"
	switch was := old.Spec.Release; {
	case old.DeletionTimestamp != nil:
		p.Refuse(true, "spec", "the instance is being deleted", "create it again once it is gone")
	case old.Placeholder():
	case updated.Placeholder():
		owns := old.Status.HelmReleaseRef != nil || old.Spec.Chart != nil || was != nil
		p.Refuse(owns, "spec.mode", "cannot change from managed to placeholder while it may own a release", recreate)
	case was != nil && updated.Spec.Release != nil:
		p.Refuse(*was != *updated.Spec.Release, "spec.release", "cannot be changed", recreate)
		p.checkChartName(old, updated.Spec.Chart, recreate)
	}
	return p
}

// checkChartName refuses another chart for a release that may be installed: Flux would uninstall it, and Argo CD would
// prune each object that is named after the chart. A chart may move to another repository or folder.
func (p *Problems) checkChartName(old *apps.ApplicationInstance, c *apps.Chart, next finding.Advice) {
	same := func(was *apps.Chart) bool { return was != nil && path.Base(was.Name) == path.Base(c.Name) }
	if c == nil || old.Spec.Chart == nil || same(old.Spec.Chart) || same(old.Status.LastAppliedChart) {
		return
	}
	ready := meta.FindStatusCondition(old.Status.Conditions, "Ready")
	notFetched := old.Status.HelmReleaseRef == nil || ready != nil && ready.Reason == "ChartUnreachable"
	if old.Status.LastAppliedChart == nil && notFetched { // a misspelled name can be corrected
		p.add(finding.Warning, "spec.chart.name", "another chart deletes whatever the old one has installed", "")
		return
	}
	p.Refuse(true, "spec.chart.name", "cannot be changed: the release would lose its objects and their data", next)
}

// WarnOfArgoCD warns that a release on Argo CD can lose a password that Helm would keep. Whether a chart is
// affected is unknown, because admission does not fetch it.
func WarnOfArgoCD(path string) (p Problems) {
	p.add(finding.Warning, path, "on Argo CD, lookup finds nothing, so a password that the chart generates changes with each upgrade",
		"use the chart's option for an existing Secret")
	return p
}
