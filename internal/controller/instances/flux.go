package instances

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// releaseAccount is the ServiceAccount in the instance's namespace that Flux impersonates to install a chart.
const releaseAccount = "vworkspace-release"

type flux struct{ *apiClient }

func (flux) objects(r apps.Release) []*object {
	const sources = "source.toolkit.fluxcd.io/v1"
	return []*object{
		named("helm.toolkit.fluxcd.io/v2", "HelmRelease", r.Namespace, r.Name),
		named(sources, "HelmRepository", r.Namespace, r.Name), named(sources, "OCIRepository", r.Namespace, r.Name),
	}
}

func (f flux) ensure(ctx context.Context, i *apps.ApplicationInstance) (release, source *object, err error) {
	const interval = "10m0s" // the form to which Flux normalizes "10m"
	c, v, all := i.Spec.Chart, i.Spec.Values, f.objects(*i.Spec.Release)
	action := tree{"remediation": tree{"retries": 3}, "disableTakeOwnership": true}
	spec := tree{"interval": interval, "releaseName": i.Spec.Release.Name, "values": v.Inline, "install": action, "upgrade": action}
	if !f.ClusterReleases {
		spec["serviceAccountName"] = releaseAccount
	}
	for kind, ref := range map[string]*apps.KeyRef{"Secret": v.SecretRef, "ConfigMap": v.ConfigMapRef} {
		if ref != nil {
			spec["valuesFrom"] = []tree{{"kind": kind, "name": ref.Name, "valuesKey": ref.Key}}
		}
	}
	source, unused := withSpec(all[1], tree{"interval": interval, "url": c.URL}), all[2]
	if c.SourceType == "oci" {
		source, unused = withSpec(all[2], tree{
			"interval": interval, "url": strings.TrimSuffix(c.URL, "/") + "/" + c.Name,
			"ref":           tree{"tag": strings.ReplaceAll(c.Version, "+", "_")}, // helm push replaces + with _ in tags
			"layerSelector": tree{"mediaType": "application/vnd.cncf.helm.chart.content.v1.tar+gzip", "operation": "copy"},
		}), all[1]
		spec["chartRef"] = tree{"kind": source.GetKind(), "name": source.GetName()}
	} else {
		ref := tree{"kind": source.GetKind(), "name": source.GetName()}
		spec["chart"] = tree{"spec": tree{"chart": c.Name, "version": c.Version, "sourceRef": ref}}
	}
	if installed, err := f.serves(source); !installed {
		return nil, nil, cmp.Or(err, blocked("MissingDependencies", "%s %s is not installed; upgrade Flux", source.GetAPIVersion(), source.GetKind()))
	}
	if source, err = f.apiClient.ensure(ctx, i, source); err != nil {
		return nil, nil, err
	}
	if release, err = f.apiClient.ensure(ctx, i, withSpec(all[0], spec)); err != nil {
		if isRefusal(err) && strings.Contains(err.Error(), `unknown field "spec.install.disableTakeOwnership"`) {
			err = blocked("MissingDependencies", "this Flux cannot be told to leave existing objects alone; upgrade it to 2.5 or later")
		}
		return nil, nil, err
	}
	unused, err = f.owned(ctx, i, unused) // a source of the other kind is left over if sourceType has changed
	return release, source, cmp.Or(err, f.remove(ctx, unused))
}

// currentReady returns the Ready condition, or the zero value if it describes an earlier generation.
func currentReady(o *object) metav1.Condition {
	c := condition(o, ready)
	if cmp.Or(c.ObservedGeneration, field[int64](o, "status", "observedGeneration")) != o.GetGeneration() {
		return metav1.Condition{}
	}
	return c
}

// pullFailed matches the message of a failed chart fetch. The condition's reason also covers a fetch in progress.
var pullFailed = regexp.MustCompile(`is not ready: .*(failed|error|invalid|found)`)

// notOwned matches Helm's refusal to take over an existing object, and captures the kind, name and namespace.
var notOwned = regexp.MustCompile(`(\w+) "([^"]+)" in namespace "([^"]*)" exists and cannot be imported into the current release`)

// wrongTag matches the error for a chart whose version differs from its OCI tag, and captures the tag.
var wrongTag = regexp.MustCompile(`artifact revision ([^\s_]+)\S* does not match`)

func (flux) observe(i *apps.ApplicationInstance, release, source *object) (reason, message string) {
	if c := currentReady(source); c.Status == metav1.ConditionFalse {
		return chartUnreachable, c.Message
	}
	// A new OCI tag changes only the source, so a current HelmRelease can still report the old version.
	core := func(version string) string { return strings.TrimPrefix(strings.Split(version, "+")[0], "v") }
	attempted := field[string](release, "status", "lastAttemptedRevision")
	c := currentReady(release)
	if slices.Contains([]string{"ValuesError", "ChartMutateError", "RESTClientError", "AccessDenied"}, c.Reason) {
		attempted = "" // Flux stops at these before it records an attempt
		if found := wrongTag.FindStringSubmatch(c.Message); found != nil {
			attempted = found[1]
		}
	}
	switch {
	case c.Reason == "ArtifactFailed", c.Reason == "SourceNotReady" && pullFailed.MatchString(c.Message):
		return chartUnreachable, c.Message
	case c.Reason == "SourceNotReady", c.Reason == "Progressing":
	case i.Spec.Chart.SourceType == "oci" && attempted != "" && core(attempted) != core(i.Spec.Chart.Version):
	case c.Status == metav1.ConditionTrue:
		return releaseReady, c.Message
	case c.Status == metav1.ConditionFalse:
		if found := notOwned.FindStringSubmatch(c.Message); found != nil {
			return objectExists, existsMessage(found[1] + " " + phrase.Join("/", found[3], found[2]))
		}
		return releaseFailed, c.Message
	}
	return "", ""
}
