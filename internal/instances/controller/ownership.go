package controller

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Argo CD takes over any object that a chart names, and has no option against it. The controller cannot look for such
// objects: it may read no Secret. So a new source is written without auto-sync, and Argo CD is asked by two dry runs,
// which change nothing. docs/design/argocd.md has the details.
const (
	askTracked  = "tracked"  // with manifests that have none of the objects, those that the Application tracks need pruning
	askExisting = "existing" // kubectl apply says which of the others it would create
	checkName   = "ownership check"

	refreshAnnotation = "argocd.argoproj.io/refresh"
	// appliedAnnotation lists the objects that were synced when the source last changed. They need no check.
	appliedAnnotation = "kubectl-apl/applied"
)

func autoSync() tree { return tree{"prune": true, "selfHeal": true} }

// cleared reports whether the Application's source has passed the check.
func cleared(application *object) bool {
	return field[tree](application, "spec", "syncPolicy", "automated") != nil
}

// resource is an entry of an Application's status.resources, or of the result of a sync.
type resource tree

func (r resource) get(key string) string { return kube.NestedString(tree(r), key) }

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

// applied returns the value of appliedAnnotation for an Application that is cleared.
func applied(application *object) string {
	var names []string
	for _, r := range resources(application, "status", "resources") {
		if r["status"] == "Synced" {
			names = append(names, r.String())
		}
	}
	return strings.Join(names, "\n")
}

// unchecked returns the objects that a sync would write or prune, and that may belong to someone else. Synced is no
// proof: Argo CD overlooks a missing tracking annotation on an object with the label app.kubernetes.io/instance.
func unchecked(application *object) []resource {
	known := strings.Split(application.GetAnnotations()[appliedAnnotation], "\n")
	return slices.DeleteFunc(resources(application, "status", "resources"), func(r resource) bool {
		sameCRD := r["kind"] == "CustomResourceDefinition" && r["status"] == "Synced" // Argo CD neither tracks nor deletes it
		return r["hook"] == true || sameCRD || slices.Contains(known, r.String())
	})
}

// lastDryRun describes the last operation of an Application. It is empty unless that was a part of the check.
type lastDryRun struct {
	ours     bool
	question string // "" if it was about another source
	answered bool
	about    []resource
	result   []resource
	finished time.Time
}

func readDryRun(application *object) (last lastDryRun) {
	state := &object{Object: field[tree](application, "status", "operationState")}
	for _, info := range resources(state, "operation", "info") {
		question, source, _ := strings.Cut(info.get("value"), " ")
		if last.ours = info["name"] == checkName; last.ours && source == sourceDigest(application) {
			last.question, last.answered = question, field[string](state, "phase") == "Succeeded"
			last.about, last.result = resources(state, "operation", "sync", "resources"), resources(state, "syncResult", "resources")
			last.finished, _ = time.Parse(time.RFC3339, field[string](state, "finishedAt")) // without one, it is long ago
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

// checkOwnership takes the next step of the check, and turns auto-sync on once nothing is in the way.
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
		ask(application, askTracked, unchecked(application))
	case last.answered && last.question == askTracked:
		ask(application, askExisting, slices.DeleteFunc(last.about, func(r resource) bool {
			return slices.ContainsFunc(last.result, func(tracked resource) bool { return tracked.String() == r.String() })
		}))
	case last.answered && len(foreign(application)) == 0:
		ask(application, askExisting, nil)
	case a.Now().Sub(last.finished) < recheck: // refused or failed; Argo CD does not tell when the cause is gone
		return nil
	default: // begin again, with a comparison that has not seen the manifests of a dry run in place of the chart
		application.SetAnnotations(labels.Merge(application.GetAnnotations(), labels.Set{refreshAnnotation: "normal"}))
	}
	// Auto-sync would take a dry run for a sync of this source, and then skip the hooks.
	unstructured.RemoveNestedField(application.Object, "status", "operationState")
	return a.Update(ctx, application)
}

// ask adds the dry run for a question about some objects. With none left to ask about, it turns auto-sync on.
func ask(application *object, question string, about []resource) {
	if len(about) == 0 {
		field[tree](application, "spec", "syncPolicy")["automated"] = autoSync()
		return
	}
	var only []any
	for _, r := range about {
		only = append(only, tree{"group": r.get("group"), "kind": r["kind"], "namespace": r.get("namespace"), "name": r["name"]})
	}
	sync := tree{"dryRun": true, "resources": only}
	if question == askTracked { // an empty list would mean the chart
		sync["manifests"] = []any{phrase.JSON(named("v1", "ConfigMap", "", application.GetName()).Object)}
	}
	application.Object["operation"] = tree{
		"sync": sync, "initiatedBy": tree{"username": "apl-webhook"},
		"info": []any{tree{"name": checkName, "value": question + " " + sourceDigest(application)}},
	}
}

// existsMessage is the message of the reason objectExists, on both engines.
func existsMessage(objects ...string) string {
	return fmt.Sprintf("the chart would overwrite %s, which this release does not own; "+
		"delete what is no longer needed, or set values with which the chart uses another name", phrase.List(objects, 5))
}
