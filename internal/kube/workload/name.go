package workload

import (
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// Name is how a user names an object: KIND/NAME, or the bare name of a pod or a workload.
type Name struct {
	// Kind is as it was typed, in lower case. It is "" for a bare name.
	Kind, Name string
}

// ParseName reads a name. Any text is one.
func ParseName(text string) Name {
	kind, name, hasKind := strings.Cut(text, "/")
	if !hasKind {
		return Name{Name: text}
	}
	return Name{Kind: strings.ToLower(kind), Name: name}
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

var (
	// The suffixes that controllers give to what they make. The patterns take more letters than Kubernetes does.
	ofDeployment = regexp.MustCompile(`^-[a-z0-9]{6,10}-[a-z0-9]{5}$`)
	ofReplicaSet = regexp.MustCompile(`^-[a-z0-9]{6,10}$`)
	ofCronJob    = regexp.MustCompile(`^-\d+-[a-z0-9]{5}$`)
	ordinal      = regexp.MustCompile(`^-\d+$`)
	generated    = regexp.MustCompile(`^-[a-z0-9]{5}$`)
	anySuffix    = regexp.MustCompile(`(-[a-z0-9]{6,10})?-[a-z0-9]{5}$|-\d+$|-[a-z0-9]{8,10}$`)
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
func (n Name) Match(id manifest.ID) int {
	_, group, hasGroup := strings.Cut(n.Kind, ".")
	isOfGroup := !hasGroup || group == id.Group || strings.HasSuffix(group, "."+id.Group)
	isOfKind := n.HasKind(id.Kind) && isOfGroup || n.Kind == "" && Is(id)
	switch {
	case isOfKind && n.Name == id.Name:
		return len(id.Name) + 1
	case n.mayBeMade() && Is(id) && n.isMadeBy(id):
		return len(id.Name)
	}
	return 0
}

func (n Name) isMadeBy(id manifest.ID) bool {
	owner, ofPod := id.Name, generated
	switch id.Kind {
	case "Deployment", "Rollout":
		ofPod = ofDeployment
	case "CronJob":
		ofPod = ofCronJob
	case "StatefulSet", "Cluster":
		ofPod = ordinal
	case "Prometheus", "Alertmanager":
		owner = strings.ToLower(id.Kind) + "-" + owner
		ofPod = ordinal
	}
	suffix, hasOwner := strings.CutPrefix(n.Name, owner)
	switch {
	case n.HasKind("ReplicaSet"):
		return hasOwner && ofPod == ofDeployment && ofReplicaSet.MatchString(suffix)
	case n.HasKind("Job"):
		return hasOwner && ofPod == ofCronJob && ordinal.MatchString(suffix)
	case n.HasKind("StatefulSet"):
		return owner != id.Name && n.Name == owner
	}
	return hasOwner && ofPod.MatchString(suffix) || ofPod != ordinal && n.isCutFrom(owner)
}

// isCutFrom reports whether Kubernetes has cut the owner's name and hash, so that the pod's name has 63 characters.
func (n Name) isCutFrom(owner string) bool {
	const longest, kept, longestHash = 63, 58, 10
	if len(n.Name) != longest {
		return false
	}
	hash, hasOwner := strings.CutPrefix(n.Name[:kept], owner+"-")
	isCutInHash := hasOwner && len(hash) <= longestHash && !strings.Contains(hash, "-")
	return isCutInHash || strings.HasPrefix(owner+"-", n.Name[:kept])
}
