package workload

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// Name is how a user names an object: KIND/NAME, or the bare name of a pod or a workload.
type Name struct {
	// Kind is as it was typed, in lower case, but the short name of a custom resource is written out. It is "" for a bare name.
	Kind, Name string
}

// ParseName reads a name. Any text is one.
func ParseName(text string) Name {
	kind, name, hasKind := strings.Cut(text, "/")
	if !hasKind {
		return Name{Name: text}
	}
	kind = strings.ToLower(kind)
	return Name{Kind: cmp.Or(customShortNames()[kind], kind), Name: name}
}

// NameOf returns the KIND/NAME of an object.
func NameOf(id manifest.ID) string { return strings.ToLower(id.Kind) + "/" + id.Name }

// shortNames returns the kinds that have a short name in kubectl.
func shortNames() map[string]string {
	return map[string]string{
		"cj": "CronJob", "cm": "ConfigMap", "crd": "CustomResourceDefinition", "crds": "CustomResourceDefinition", "deploy": "Deployment",
		"ds": "DaemonSet", "ep": "Endpoints", "hpa": "HorizontalPodAutoscaler", "ing": "Ingress", "limits": "LimitRange",
		"netpol": "NetworkPolicy", "ns": "Namespace", "pc": "PriorityClass", "pdb": "PodDisruptionBudget", "po": "Pod",
		"pv": "PersistentVolume", "pvc": "PersistentVolumeClaim", "quota": "ResourceQuota", "rs": "ReplicaSet", "sa": "ServiceAccount",
		"sc": "StorageClass", "sts": "StatefulSet", "svc": "Service",
	}
}

// customShortNames returns the kind and group for the short names that the CRDs of the table declare.
func customShortNames() map[string]string {
	return map[string]string{
		"gtw": "gateway.gateway.networking.k8s.io", "ksvc": "service.serving.knative.dev", "otelcol": "opentelemetrycollector.opentelemetry.io",
	}
}

// HasKindOf reports whether the name has the kind of an object, and also its API group if the name has one.
func (n Name) HasKindOf(id manifest.ID) bool {
	_, group, hasGroup := strings.Cut(n.Kind, ".")
	isOfGroup := !hasGroup || group == id.Group || strings.HasSuffix(group, "."+id.Group)
	return n.HasKind(id.Kind) && isOfGroup
}

// HasKind reports whether the name has a kind, in the singular, the plural or the short form. It ignores an API group.
func (n Name) HasKind(kind string) bool {
	typed, _, _ := strings.Cut(n.Kind, ".")
	plural, singular := meta.UnsafeGuessKindToResource(schema.GroupVersionKind{Kind: kind})
	return kind != "" && (typed == singular.Resource || typed == plural.Resource || shortNames()[typed] == kind)
}

// HasBuiltInKind reports whether the name begins with a common kind of Kubernetes, and so is no namespace/release.
func (n Name) HasBuiltInKind() bool {
	kinds := []string{"Job", "Secret", "Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding"}
	for _, kind := range shortNames() {
		kinds = append(kinds, kind)
	}
	return slices.ContainsFunc(kinds, n.HasKind)
}

// mayBeMade reports whether the name can be that of something which a workload makes.
func (n Name) mayBeMade() bool {
	return n.Kind == "" || slices.ContainsFunc([]string{"Pod", "ReplicaSet", "Job", "StatefulSet"}, n.HasKind)
}

// The parts that controllers add to a name. Kubernetes draws them from letters and digits that can spell no word, and the
// hash of a template has only ten of those.
const (
	random    = `[bcdfghjklmnpqrstvwxz24-9]{5}`
	hashDigit = `[bcdf4-9]`
	hash      = `-` + hashDigit + `{6,10}`
	ordinal   = `-(0|[1-9]\d*)`
	minutes   = `-\d{8}` // A CronJob names a Job after its time, in minutes since 1970.
)

var (
	podOfDeployment  = regexp.MustCompile(`^` + hash + `-` + random + `$`)
	podOfCronJob     = regexp.MustCompile(`^` + minutes + `-` + random + `$`)
	podOfIndexedJob  = regexp.MustCompile(`^` + ordinal + `-` + random + `$`)
	podOfStatefulSet = regexp.MustCompile(`^` + ordinal + `$`)
	podOfPostgres    = regexp.MustCompile(`^-[1-9]\d*$`)
	generatedPod     = regexp.MustCompile(`^-` + random + `$`)
	replicaSetSuffix = regexp.MustCompile(`^` + hash + `$`)
	jobSuffix        = regexp.MustCompile(`^` + minutes + `$`)
	shardSuffix      = regexp.MustCompile(`^-shard-[1-9]\d*`)
	revisionSuffix   = regexp.MustCompile(`^-\d{5}`)
	// These match what is left of a suffix when a long name is cut.
	cutHash    = regexp.MustCompile(`^-` + hashDigit + `{1,10}$`)
	cutMinutes = regexp.MustCompile(`^-\d{1,8}$`)
	// anySuffix takes more letters than Kubernetes does, so that a mistyped pod still leads to a suggestion.
	anySuffix = regexp.MustCompile(`(-[a-z0-9]{6,10})?-[a-z0-9]{5}$|-\d+$|-[a-z0-9]{8,10}$`)
)

// Stem returns the part of the name that the object's own name is certain to have.
func (n Name) Stem() string {
	if !n.mayBeMade() || n.HasKind("StatefulSet") {
		return n.Name
	}
	return anySuffix.ReplaceAllString(n.Name, "")
}

// Match returns how well an object fits the name, or 0. Of the workloads that a pod can be of, that with the longest name
// fits best.
func (n Name) Match(o manifest.Object) int {
	id := o.ID
	isOfKind := n.HasKindOf(id) || (n.Kind == "" && Is(id))
	switch {
	case isOfKind && n.Name == id.Name:
		return len(id.Name) + 1
	case isOfKind && n.Name == WithoutHash(id):
		return len(n.Name)
	case n.isMadeBy(o):
		return len(id.Name)
	}
	return len(n.Part(o))
}

// contentHash matches what Kustomize appends to the name of a generated object.
var contentHash = regexp.MustCompile(`-[245-9bcdfghkmt]{10}$`)

// WithoutHash returns the name of an object without the hash that Kustomize gives a generated ConfigMap or Secret.
func WithoutHash(id manifest.ID) string {
	if id.Group != "" || (id.Kind != "ConfigMap" && id.Kind != "Secret") {
		return id.Name
	}
	return contentHash.ReplaceAllString(id.Name, "")
}

// isMadeBy reports whether the controller or the operator of an object can have made something of the name.
func (n Name) isMadeBy(o manifest.Object) bool {
	k, makesPods := kindOf(o)
	if !makesPods {
		return false
	}
	if k.controller == knative {
		return n.isOfRevision(o)
	}
	owner := k.workloadName(o)
	suffix, hasOwner := strings.CutPrefix(n.Name, owner)
	if k.operator != nil && kubefields.Nested[any](o.Tree, "spec", "shards") != nil {
		suffix = shardSuffix.ReplaceAllString(suffix, "")
	}
	operatorMakesWorkload := k.operator != nil && k.controller != postgres && k.controller != noController
	switch {
	case operatorMakesWorkload && hasOwner && suffix == "":
		return n.Kind == "" || n.HasKind(string(k.controller))
	case n.HasKind("ReplicaSet"):
		return hasOwner && k.controller == deployment && replicaSetSuffix.MatchString(suffix)
	case n.HasKind("Job"):
		return hasOwner && k.controller == cronJob && jobSuffix.MatchString(suffix)
	case n.Kind != "" && !n.HasKind("Pod"):
		return false
	}
	pattern := k.podSuffix(o)
	fits := hasOwner && pattern != nil && pattern.MatchString(suffix)
	return fits || n.isCutFrom(owner, k.controller)
}

// podSuffix returns what follows the workload's name in those of its pods, or nil if that is not known.
func (k kind) podSuffix(o manifest.Object) *regexp.Regexp {
	if k.controller == job && kubefields.NestedString(o.Tree, "spec", "completionMode") == "Indexed" {
		return podOfIndexedJob
	}
	return map[controller]*regexp.Regexp{
		deployment: podOfDeployment, cronJob: podOfCronJob, statefulSet: podOfStatefulSet, postgres: podOfPostgres,
		daemonSet: generatedPod, replicaSet: generatedPod, job: generatedPod,
	}[k.controller]
}

// isCutFrom reports whether Kubernetes has cut the owner's name and hash, so that the pod's name has 63 characters.
func (n Name) isCutFrom(owner string, c controller) bool {
	const longest, kept = 63, 58
	generatesNames := slices.Contains([]controller{deployment, cronJob, daemonSet, replicaSet, job}, c)
	if !generatesNames || len(n.Name) != longest || !generatedPod.MatchString("-"+n.Name[kept:]) {
		return false
	}
	if strings.HasPrefix(owner+"-", n.Name[:kept]) {
		return true
	}
	rest, hasOwner := strings.CutPrefix(n.Name[:kept], owner)
	pattern := map[controller]*regexp.Regexp{deployment: cutHash, cronJob: cutMinutes}[c]
	return hasOwner && pattern != nil && pattern.MatchString(rest)
}
