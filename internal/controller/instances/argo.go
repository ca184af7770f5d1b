package instances

import (
	"cmp"
	"context"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubectl-apl/kubectl-apl/internal/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type argo struct{ *apiClient }

// objects returns the Application and the AppProject of a release. They are named after the release, so that two
// instances cannot claim the same release. They lack the platform's label, so the rules for the values repo ignore
// them.
func (argo) objects(r apps.Release) []*object {
	name := uniqueName("instance-"+r.Namespace+"-"+r.Name, r.Namespace+"/"+r.Name)
	return []*object{
		named(argocd.APIVersion, argocd.Kind, argocd.Namespace, name),
		named(argocd.APIVersion, "AppProject", argocd.Namespace, name),
	}
}

func (a argo) ensure(ctx context.Context, i *apps.ApplicationInstance) (application, project *object, err error) {
	const server = "https://kubernetes.default.svc"
	all, c := a.objects(*i.Spec.Release), i.Spec.Chart
	live, err := a.owned(ctx, i, all[0])
	if err != nil {
		return nil, nil, err
	}
	text, err := a.values(ctx, i, live)
	if err != nil {
		return nil, nil, err
	}
	url := strings.TrimPrefix(c.URL, "oci://") // Argo CD expects OCI registries without a scheme
	limits := tree{
		"sourceRepos": []string{url}, "destinations": []tree{{"server": server, "namespace": i.Namespace}},
		// Argo CD applies objects as an administrator, so a chart could otherwise ship an approved Operation.
		"namespaceResourceBlacklist": []tree{{"group": ops.Group, "kind": "*"}, {"group": "", "kind": "ResourceQuota"}, {"group": "", "kind": "LimitRange"}},
	}
	if a.ClusterReleases {
		limits["destinations"], limits["clusterResourceWhitelist"] = []tree{{"server": server, "namespace": "*"}}, []tree{{"group": "*", "kind": "*"}}
	} else if i.Namespace == argocd.Namespace {
		return nil, nil, blocked("InvalidSpec", "a release in Argo CD's namespace could reach all others; use another namespace")
	}
	if project, err = a.apiClient.ensure(ctx, i, withSpec(all[1], limits)); err != nil {
		return nil, nil, err
	}
	all[0].SetFinalizers([]string{argocd.ResourcesFinalizer})
	// Values are passed as text, because Argo CD's status patches would drop the nulls in a valuesObject.
	source := tree{"repoURL": url, "chart": c.Name, "targetRevision": c.Version, "helm": tree{"releaseName": i.Spec.Release.Name, "values": text}}
	policy := tree{"syncOptions": []string{"FailOnSharedResource=true"}, "retry": tree{"limit": 2}} // a corrected spec waits until the retries end
	switch {
	case live == nil || !cleared(live):
	case equality.Semantic.DeepDerivative(source, field[tree](live, "spec", "source")):
		policy["automated"] = autoSync()
	default:
		all[0].SetAnnotations(map[string]string{appliedAnnotation: applied(live)})
	}
	application, err = a.apiClient.ensure(ctx, i, withSpec(all[0], tree{
		"project": project.GetName(), "destination": tree{"server": server, "namespace": i.Namespace}, "source": source, "syncPolicy": policy,
	}))
	if err == nil && !cleared(application) {
		err = a.checkOwnership(ctx, application)
	}
	return application, project, err
}

// values returns the values as YAML. Anyone who may read Applications will see them. application is nil for a new
// release.
func (a argo) values(ctx context.Context, i *apps.ApplicationInstance, application *object) (string, error) {
	v := i.Spec.Values
	plain := instances.Inline(v)
	if v.SecretRef != nil {
		return "", blocked("SecretRefUnsupported", "Argo CD cannot read values from a secretRef, and they are never copied "+
			"into an Application; use the chart's option for an existing Secret, or Flux")
	}
	if ref := v.ConfigMapRef; ref != nil {
		var configMap corev1.ConfigMap
		err := a.Get(ctx, client.ObjectKey{Namespace: i.Namespace, Name: ref.Name}, &configMap)
		text, found := configMap.Data[ref.Key]
		if !found {
			return "", cmp.Or(client.IgnoreNotFound(err), blocked("MissingValues", "ConfigMap %s with key %s not found; create it", ref.Name, ref.Key))
		}
		doc, err := values.Parse(ref.Key, []byte(text))
		if err != nil {
			return "", blocked("InvalidValues", "ConfigMap %s: %v", ref.Name, err)
		}
		if plain = doc.Values; doc.MoreDocuments {
			return "", blocked("InvalidValues", "ConfigMap %s: %s has more than one YAML document; merge them", ref.Name, ref.Key)
		}
		var stored tree
		if application != nil {
			if doc, err := values.Parse(ref.Key, []byte(field[string](application, "spec", "source", "helm", "values"))); err == nil {
				stored = doc.Values
			}
		}
		if invalid := a.secrets(ref.Key, plain, stored).Errors(); invalid != "" {
			return "", blocked("InvalidValues", "ConfigMap %s: %s", ref.Name, invalid)
		}
	}
	text, err := values.Marshal(plain)
	if err != nil {
		return "", blocked("InvalidValues", "%v", err)
	}
	return string(text), nil
}

var fetchFailed = regexp.MustCompile("error fetching chart|error pulling|helm pull|failed to fetch|failed to get index")

func (argo) observe(i *apps.ApplicationInstance, application, _ *object) (reason, message string) {
	status := func(keys ...string) string { return field[string](application, append([]string{"status"}, keys...)...) }
	// An Application has no observedGeneration, but its status repeats the source that it describes.
	current := func(keys ...string) bool {
		return values.Equal(field[tree](application, "spec", "source"), field[tree](application, append([]string{"status"}, keys...)...))
	}
	phase, health, synced := status("operationState", "phase"), status("health", "status"), status("sync", "status") == "Synced"
	// Some releases are never Synced: one with an object that must not be pruned, or that a webhook changes. Argo CD
	// heals only after a successful sync, so repeated healing shows that the release is applied.
	healing := max(field[int64](application, "operation", "sync", "autoHealAttemptsCount"),
		field[int64](application, "status", "operationState", "operation", "sync", "autoHealAttemptsCount")) > 1
	done := healing || synced && phase != "Running" && application.Object["operation"] == nil
	switch invalid, comparison := condition(application, "InvalidSpecError").Message, condition(application, "ComparisonError").Message; {
	case !current("sync", "comparedTo", "source"):
		return "", invalid
	case fetchFailed.MatchString(comparison):
		return chartUnreachable, comparison
	case invalid+comparison != "":
		return releaseFailed, cmp.Or(invalid, comparison)
	case (phase == "Failed" || phase == "Error") && current("operationState", "syncResult", "source"):
		return releaseFailed, status("operationState", "message")
	case len(foreign(application)) > 0:
		return objectExists, existsMessage(foreign(application)...)
	case !cleared(application), field[string](application, "operation", "initiatedBy", "username") == initiator:
		// Keep the last result while the ownership check or a failed sync runs again.
		last := meta.FindStatusCondition(i.Status.Conditions, ready)
		if last != nil && last.ObservedGeneration == i.Generation && (last.Reason == objectExists || last.Reason == releaseFailed) {
			return last.Reason, last.Message
		}
		return "", status("operationState", "message")
	case strings.Contains(condition(application, "SyncError").Message, "wipe out all resources"):
		return releaseFailed, "the chart renders no objects, and Argo CD does not prune a whole release"
	case (synced || healing) && health == "Degraded":
		return releaseFailed, "a resource of the release is degraded"
	case done && (health == "Healthy" || health == "Suspended"): // Suspended: healthy, but for a paused Job or the like
		return releaseReady, "synced and " + strings.ToLower(health)
	case phase == "Running":
		return "", status("operationState", "message")
	}
	return "", ""
}
