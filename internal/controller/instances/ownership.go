package instances

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Argo CD takes over any existing object that a chart renders, and has no option to prevent that. The controller cannot
// look for such objects, because it may not read Secrets. So it writes a new source without auto-sync, and finds them
// with two dry-run syncs. The package comment has the details.
const (
	askTracked  = "tracked"  // dry-run a placeholder, so that the Application's own objects show up as prunable
	askExisting = "existing" // dry-run the remaining objects, to see which of them do not exist yet
	checkName   = "ownership check"
	initiator   = "apl-webhook" // of the syncs that the controller requests

	refreshAnnotation = "argocd.argoproj.io/refresh"
	// appliedAnnotation lists the objects that were synced when the source last changed. They need no check.
	appliedAnnotation = "kubectl-apl/applied"
)

func autoSync() tree { return tree{"prune": true, "selfHeal": true} }

func cleared(application *object) bool {
	return field[tree](application, "spec", "syncPolicy", "automated") != nil
}

// resource is an entry of an Application's status.resources, or of a sync result.
type resource tree

func (r resource) get(key string) string { return kubefields.NestedString(tree(r), key) }

func (r resource) String() string {
	return schema.GroupKind{Group: r.get("group"), Kind: r.get("kind")}.String() + " " + phrase.Join("/", r.get("namespace"), r.get("name"))
}

func resources(application *object, keys ...string) (list []resource) {
	for _, item := range field[[]any](application, keys...) {
		r, _ := item.(tree)
		list = append(list, r)
	}
	return list
}

// applied returns the value of appliedAnnotation: the names of the Application's synced objects, one per line.
func applied(application *object) string {
	var names []string
	for _, r := range resources(application, "status", "resources") {
		if r["status"] == "Synced" {
			names = append(names, r.String())
		}
	}
	return strings.Join(names, "\n")
}

// unchecked returns the objects that a sync would write or prune, and that may have another owner. The status Synced
// does not prove ownership: Argo CD ignores a missing tracking annotation on an object with the label
// app.kubernetes.io/instance.
func unchecked(application *object) []resource {
	known := strings.Split(application.GetAnnotations()[appliedAnnotation], "\n")
	return slices.DeleteFunc(resources(application, "status", "resources"), func(r resource) bool {
		sameCRD := r["kind"] == "CustomResourceDefinition" && r["status"] == "Synced" // Argo CD never tracks or deletes CRDs
		return r["hook"] == true || sameCRD || slices.Contains(known, r.String())
	})
}

// lastDryRun describes an Application's last sync, if that was a dry run of the ownership check. Otherwise it is zero.
type lastDryRun struct {
	ours     bool
	question string // askTracked or askExisting; "" if the source has changed since
	answered bool
	objects  []resource
	result   []resource
	finished time.Time
}

func readDryRun(application *object) (last lastDryRun) {
	state := &object{Object: field[tree](application, "status", "operationState")}
	for _, info := range resources(state, "operation", "info") {
		question, source, _ := strings.Cut(info.get("value"), " ")
		if last.ours = info["name"] == checkName; last.ours && source == sourceDigest(application) {
			last.question, last.answered = question, field[string](state, "phase") == "Succeeded"
			last.objects, last.result = resources(state, "operation", "sync", "resources"), resources(state, "syncResult", "resources")
			last.finished, _ = time.Parse(time.RFC3339, field[string](state, "finishedAt")) // zero (long ago) if invalid
		}
	}
	return last
}

func sourceDigest(application *object) string {
	return digest(phrase.JSON(field[tree](application, "spec", "source")))
}

// foreign returns the objects that the check has found to exist outside the release.
func foreign(application *object) (names []string) {
	last := readDryRun(application)
	for _, r := range last.result {
		if last.answered && last.question == askExisting && !strings.Contains(r.get("message"), " created (dry run)") {
			names = append(names, r.String())
		}
	}
	slices.Sort(names)
	return names
}

// checkOwnership runs the next step of the check, and enables auto-sync once no object conflicts.
func (a argo) checkOwnership(ctx context.Context, application *object) error {
	if application.Object["operation"] != nil || application.GetAnnotations()[refreshAnnotation] != "" {
		return nil
	}
	compared := slices.Contains([]string{"Synced", "OutOfSync"}, field[string](application, "status", "sync", "status")) &&
		values.Equal(field[tree](application, "spec", "source"), field[tree](application, "status", "sync", "comparedTo", "source"))
	switch last := readDryRun(application); {
	case !last.ours && !compared:
		return nil
	case !last.ours:
		requestDryRun(application, askTracked, unchecked(application))
	case last.answered && last.question == askTracked:
		requestDryRun(application, askExisting, slices.DeleteFunc(last.objects, func(r resource) bool {
			return slices.ContainsFunc(last.result, func(tracked resource) bool { return tracked.String() == r.String() })
		}))
	case last.answered && len(foreign(application)) == 0:
		requestDryRun(application, askExisting, nil)
	case a.Now().Sub(last.finished) < recheck: // after a conflict or a failure, wait before checking again
		return nil
	default: // start over; refresh, because Argo CD may have compared against the dry run's manifests
		annotate(application, labels.Set{refreshAnnotation: "normal"})
	}
	// Auto-sync would mistake a dry run for a sync of this source, and then skip the hooks.
	unstructured.RemoveNestedField(application.Object, "status", "operationState")
	return a.Update(ctx, application)
}

// requestDryRun requests a dry-run sync of the given objects. If the list is empty, it enables auto-sync instead.
func requestDryRun(application *object, question string, objects []resource) {
	if len(objects) == 0 {
		field[tree](application, "spec", "syncPolicy")["automated"] = autoSync()
		return
	}
	var only []any
	for _, r := range objects {
		only = append(only, tree{"group": r.get("group"), "kind": r["kind"], "namespace": r.get("namespace"), "name": r["name"]})
	}
	sync := tree{"dryRun": true, "resources": only}
	if question == askTracked { // pass a placeholder manifest, or Argo CD would use the chart
		sync["manifests"] = []any{phrase.JSON(named("v1", "ConfigMap", "", application.GetName()).Object)}
	}
	application.Object["operation"] = tree{
		"sync": sync, "initiatedBy": tree{"username": initiator},
		"info": []any{tree{"name": checkName, "value": question + " " + sourceDigest(application)}},
	}
}

// existsMessage returns the message for the reason objectExists, on both engines.
func existsMessage(objects ...string) string {
	return fmt.Sprintf("the chart would overwrite %s, which this release does not own; "+
		"delete what is no longer needed, or set values with which the chart uses another name", phrase.List(objects, 5))
}
