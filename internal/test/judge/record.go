package judge

import (
	"crypto/sha256"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// Record is a change with what Argo CD did. A report can be judged against it without a cluster.
type Record struct {
	Change *Change
	// ArgoCD is the version that ran.
	ArgoCD string
	// Before and After are the cluster when Argo CD was quiet. If it then waited for a confirmation, Confirmed is the
	// cluster after that was given.
	Before, After Snapshot
	Confirmed     Snapshot `json:",omitempty"`
}

// Snapshot holds the objects of one change, by keys such as "ConfigMap shop/settings".
type Snapshot map[string]State

// State is what the judge knows of a live object.
type State struct {
	UID      string
	Digest   string // of all that a manifest can set
	Deleting bool   `json:",omitempty"`
	Hook     bool   `json:",omitempty"`
	// Owners holds the keys of the Applications that deploy the object, and of its set or its StatefulSet.
	Owners []string `json:",omitempty"`
	// Reads holds the files and folders of the repository that an Application or a set names.
	Reads []string `json:",omitempty"`
	// Fails is true for an Application that cannot be compared, or whose last sync has failed.
	Fails bool `json:",omitempty"`
	// Status is an Application's or a set's own account, for the reader of a failure.
	Status string `json:",omitempty"`
}

// Key returns the key of an object in a Snapshot.
func Key(kind, namespace, name string) string { return kind + " " + namespace + "/" + name }

func applicationKey(name string) string { return Key(kindApplication, argoNamespace, name) }

func setKey(name string) string { return Key(kindSet, argoNamespace, name) }

func isKind(key, kind string) bool { return strings.HasPrefix(key, kind+" ") }

// NewSnapshot returns the states of live objects.
func NewSnapshot(objects []*unstructured.Unstructured) Snapshot {
	// Argo CD does not annotate a CRD, but lists it in the Application's status.
	listedBy := map[string][]string{}
	for _, o := range objects {
		for _, r := range kubefields.Nested[[]any](o.Object, "status", "resources") {
			if kubefields.NestedString(r, "kind") == kindCRD {
				key := Key(kindCRD, "", kubefields.NestedString(r, "name"))
				listedBy[key] = append(listedBy[key], applicationKey(o.GetName()))
			}
		}
	}
	snapshot := Snapshot{}
	for _, o := range objects {
		key := Key(o.GetKind(), o.GetNamespace(), o.GetName())
		annotations := o.GetAnnotations()
		snapshot[key] = State{
			UID:      string(o.GetUID()),
			Digest:   digest(o),
			Deleting: o.GetDeletionTimestamp() != nil,
			Hook:     annotations[argoHook] != "" || annotations[helmHook] != "",
			Owners:   append(listedBy[key], Owners(o)...),
			Reads:    reads(o),
			Status:   Status(o),
			Fails:    fails(o),
		}
	}
	return snapshot
}

// Owners returns the keys of the Application that tracks a live object, and of its set or its StatefulSet.
func Owners(o *unstructured.Unstructured) (keys []string) {
	app, _, tracked := strings.Cut(o.GetAnnotations()["argocd.argoproj.io/tracking-id"], ":")
	if tracked && (o.GetKind() != kindApplication || o.GetName() != app) {
		keys = append(keys, applicationKey(app))
	}
	for _, owner := range o.GetOwnerReferences() {
		if owner.Kind == kindSet {
			keys = append(keys, setKey(owner.Name))
		}
	}
	// A claim that is retained has no reference to its StatefulSet, but its name tells.
	if match := claimOfStatefulSet.FindStringSubmatch(o.GetName()); match != nil && o.GetKind() == kindClaim {
		keys = append(keys, Key(kindStatefulSet, o.GetNamespace(), match[1]))
	}
	return keys
}

var claimOfStatefulSet = regexp.MustCompile(`^data-(.+)-\d+$`)

func digest(o *unstructured.Unstructured) string {
	annotations := o.GetAnnotations()
	for _, name := range []string{
		"argocd.argoproj.io/refresh", "argocd.argoproj.io/application-set-refresh", "argocd.argoproj.io/deletion-approved",
		"kubectl.kubernetes.io/last-applied-configuration",
	} {
		delete(annotations, name)
	}
	if len(annotations) == 0 {
		annotations = nil
	}
	finalizers := group.Where(o.GetFinalizers(), func(name string) bool { return strings.HasPrefix(name, resourcesFinalizer) })
	content := []any{o.GetLabels(), annotations, strings.Join(finalizers, " "), o.Object["spec"], o.Object["data"]}
	// Argo CD adds this empty field to a folder's options when it first syncs the Application.
	text := strings.NewReplacer(`,"jsonnet":{}`, "", `"jsonnet":{},`, "").Replace(toJSON(content))
	return fmt.Sprintf("%.6x", sha256.Sum256([]byte(text)))
}

func reads(o *unstructured.Unstructured) (paths []string) {
	spec := kubefields.NestedMap(o.Object, "spec")
	for _, src := range append(slices.Clone(kubefields.Nested[[]any](spec, "sources")), spec["source"]) {
		dir := kubefields.NestedString(src, "path")
		if dir == "" || kubefields.NestedString(src, "targetRevision") == OtherBranch {
			continue
		}
		paths = append(paths, dir, sharedDir(dir), commonDir)
		for _, file := range kubefields.Nested[[]any](src, "helm", "valueFiles") {
			name := strings.TrimPrefix(fmt.Sprint(file), "$values")
			if path.IsAbs(name) {
				paths = append(paths, name[1:])
			}
		}
	}
	return slices.Compact(append(paths, generatorReads(spec)...))
}

// generatorReads returns the folders that the generators of a set, a matrix or a merge read.
func generatorReads(parent any) (paths []string) {
	for _, generator := range kubefields.Nested[[]any](parent, "generators") {
		if kubefields.NestedMap(generator, "clusters") != nil {
			paths = append(paths, registryDir)
		}
		paths = append(paths, generatorReads(kubefields.NestedMap(generator, "matrix"))...)
		paths = append(paths, generatorReads(kubefields.NestedMap(generator, "merge"))...)
		for _, pattern := range slices.Concat(kubefields.Nested[[]any](generator, "git", "directories"), kubefields.Nested[[]any](generator, "git", "files")) {
			paths = append(paths, path.Dir(kubefields.NestedString(pattern, "path")))
		}
	}
	return paths
}

// Status returns the sync status, the last operation and the errors of an Application or a set.
func Status(o *unstructured.Unstructured) string {
	status := kubefields.NestedMap(o.Object, "status")
	parts := []string{kubefields.NestedString(status, "sync", "status"), kubefields.NestedString(status, "operationState", "message")}
	for _, condition := range kubefields.Nested[[]any](status, "conditions") {
		if strings.Contains(kubefields.NestedString(condition, "type"), "Error") && kubefields.NestedString(condition, "status") != "False" {
			parts = append(parts, kubefields.NestedString(condition, "message"))
		}
	}
	return strings.Join(group.Where(parts, func(part string) bool { return part != "" }), "; ")
}

// fails reports whether an Application shows an error. Argo CD also calls it one when it does not start a sync that would
// prune all objects. That is no failure: the objects stay, which the judge compares by itself.
func fails(o *unstructured.Unstructured) bool {
	isError := func(condition any) bool {
		isHeldBack := strings.Contains(kubefields.NestedString(condition, "message"), "will wipe out all resources")
		return strings.HasSuffix(kubefields.NestedString(condition, "type"), "Error") && !isHeldBack
	}
	phase := kubefields.NestedString(o.Object, "status", "operationState", "phase")
	hasFailed := phase == "Failed" || phase == "Error" || slices.ContainsFunc(kubefields.Nested[[]any](o.Object, "status", "conditions"), isError)
	return o.GetKind() == kindApplication && o.GetDeletionTimestamp() == nil && hasFailed
}

// Deleted returns the sorted keys of the objects that lost their uid without a confirmation.
func (r *Record) Deleted() []string {
	return group.Where(sortedKeys(r.Before), func(key string) bool { return r.Before[key].UID != r.After[key].UID })
}
