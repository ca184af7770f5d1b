package apicheck

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// aroundValidation returns the problems of a built-in object that its validation does not show: those of an older
// Kubernetes, of the way in which it is sent, and of the fields that only the live object has.
func aroundValidation(request dryrun.Request, gvk schema.GroupVersionKind, namespaced, isRefused bool) (problems []dryrun.Problem) {
	if namespaced {
		problems = lacksNamespace(request)
	}
	if isRefused {
		return problems
	}
	problems = append(problems, olderServiceName(request, gvk)...)
	if request.Before == nil {
		return problems
	}
	if !request.ServerSide && !request.Replace {
		problems = append(problems, mishandledLists(request, gvk)...)
	}
	return append(problems, clearedOrSetByCluster(request, gvk)...)
}

// lacksNamespace is for an object of a namespaced kind.
func lacksNamespace(request dryrun.Request) []dryrun.Problem {
	if !request.NoNamespace || kubefields.NestedString(request.Object, "metadata", "namespace") != "" {
		return nil
	}
	return []dryrun.Problem{{
		At: values.Path{}.Key("metadata").Key("namespace"), Message: "neither the object nor the Application's destination has a namespace",
		Next: "set one of them",
	}}
}

// notServedYet refuses an API that is newer than the cluster, if its version is known. The typed object may be nil.
func notServedYet(typed runtime.Object, kubeVersion string) []dryrun.Problem {
	api, hasLifecycle := typed.(interface{ APILifecycleIntroduced() (int, int) })
	if !hasLifecycle || kubeVersion == "" {
		return nil
	}
	if _, since := api.APILifecycleIntroduced(); since > minorOf(kubeVersion) {
		message := fmt.Sprintf("Kubernetes serves this version of the kind only since 1.%d", since)
		return []dryrun.Problem{{At: values.Path{}.Key("apiVersion"), Message: message, Next: "kubectl api-resources lists the cluster's versions"}}
	}
	return nil
}

// olderServiceName refuses a name that only the gate RelaxedServiceNameValidation allows, which is on since 1.36.
func olderServiceName(request dryrun.Request, gvk schema.GroupVersionKind) []dryrun.Problem {
	const relaxedSince = 36
	name := kubefields.NestedString(request.Object, "metadata", "name")
	isOlder := request.KubeVersion != "" && minorOf(request.KubeVersion) < relaxedSince
	if gvk.GroupKind().String() != "Service" || !isOlder || strings.IndexFunc(name, unicode.IsDigit) != 0 {
		return nil
	}
	return []dryrun.Problem{{At: values.Path{}.Key("metadata").Key("name"), Message: "before Kubernetes 1.36, the name of a Service must start with a letter"}}
}

// mishandledLists finds the changed lists that have an entry twice, before or after the change. The patch of client-side
// apply can then leave the old value, or remove both entries.
func mishandledLists(request dryrun.Request, gvk schema.GroupVersionKind) (problems []dryrun.Problem) {
	earlier := listsWithDuplicates(request.Before, gvk)
	for _, list := range slices.Concat(listsWithDuplicates(request.Object, gvk), earlier) {
		if values.Differs(request.Before, request.Object, list) {
			problems = append(problems, dryrun.Problem{
				Type: dryrun.Suspect, At: list, Next: "keep one entry for each name, and check the live object after the sync",
				Message:      "this list has or had a duplicate entry, so client-side apply may keep the old value or drop the entry",
				HadDuplicate: slices.ContainsFunc(earlier, func(other values.Path) bool { return slices.Equal(other, list) }),
			})
		}
	}
	return unique(append(problems, confusedItems(request.Before, request.Object, listFieldsOf(gvk.ToAPIVersionAndKind()), nil)...))
}

// listsWithDuplicates returns the lists of an object that have an entry twice.
func listsWithDuplicates(object map[string]any, gvk schema.GroupVersionKind) (lists []values.Path) {
	for _, p := range duplicateKeys(object, gvk) {
		if p.Code == apitypes.RepeatedEntry {
			lists = append(lists, p.At[:lastIndex(p.At)])
		}
	}
	return lists
}

// lastIndex returns the position of the last step of a path that leads to a list item.
func lastIndex(at values.Path) int {
	for i, step := range slices.Backward(at) {
		if step.IsIndex {
			return i
		}
	}
	return 0
}

// clearedOrSetByCluster finds the updates of immutable fields that the cluster fills in, and that git therefore lacks.
func clearedOrSetByCluster(request dryrun.Request, gvk schema.GroupVersionKind) []dryrun.Problem {
	spec := values.Path{}.Key("spec")
	before, after := kubefields.NestedMap(request.Before, "spec"), kubefields.NestedMap(request.Object, "spec")
	const withoutReplace = "leave out Replace=true for this object"
	switch kind := gvk.GroupKind().String(); {
	case kind == "PersistentVolumeClaim" && request.Replace && after["volumeName"] == nil:
		return []dryrun.Problem{{
			Type: dryrun.Conditional, At: spec.Key("volumeName"), Condition: "if the PVC is bound", Next: withoutReplace,
			Message: "replacing the object clears the PVC's volumeName, which is immutable",
		}}
	case kind == "PersistentVolumeClaim" && before["storageClassName"] == nil && after["storageClassName"] != nil:
		return []dryrun.Problem{{
			Type: dryrun.Conditional, At: spec.Key("storageClassName"), Condition: "if the cluster has a different default StorageClass",
			Message: "the PVC was given the default StorageClass, and that field is immutable",
		}}
	case kind == "Job.batch" && request.Replace && after["selector"] == nil:
		return []dryrun.Problem{{
			Type: dryrun.Immutable, At: spec.Key("selector"), Next: "add Force=true, which recreates the Job",
			Message: "replacing the object clears the Job's generated selector, which is immutable",
		}}
	}
	return nil
}

// adviseOnStrategy adds the way out to a Deployment that keeps its default rollingUpdate beside the type Recreate.
func adviseOnStrategy(request dryrun.Request, problems []dryrun.Problem) {
	if request.Object["kind"] != "Deployment" || !request.ServerSide || request.Before == nil {
		return
	}
	for i, p := range problems {
		if p.Type == dryrun.Immutable && p.At.HasPrefix(values.Path{}.Key("spec").Key("strategy")) {
			problems[i].Next = "server-side apply keeps the default rollingUpdate; give the object the sync option ServerSideApply=false or " +
				"Replace=true, and the app the compare option ServerSideDiff=false"
		}
	}
}

// inWrongGroup finds an object of an unknown kind that would be a valid built-in one with another apiVersion.
func inWrongGroup(object map[string]any, gvk schema.GroupVersionKind) []dryrun.Problem {
	if len(kubefields.NestedMap(object, "spec")) == 0 {
		return nil
	}
	for _, version := range []string{"v1", "apps/v1", "batch/v1", "networking.k8s.io/v1", "policy/v1", "autoscaling/v2"} {
		builtIn := schema.FromAPIVersionAndKind(version, gvk.Kind)
		typed, err := scheme.Scheme.New(builtIn)
		if err != nil || len(apitypes.Decode(object, typed)) > 0 {
			continue
		}
		return []dryrun.Problem{{
			Type: dryrun.Suspect, At: values.Path{}.Key("apiVersion"), Next: finding.Prose("check whether the apiVersion should be " + version),
			Message: "no known CRD has this kind, and the object has the fields of the built-in " + gvk.Kind,
		}}
	}
	return nil
}
