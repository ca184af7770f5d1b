package syncrisk

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// PulledCommit is the shell's expression for the commit that the steps wait for. It pulls, because Argo CD never
// reports a commit once another has been pushed on top of it.
const PulledCommit = "$(git pull -q --ff-only && git rev-parse HEAD)"

// maxClaims is the most claims of one template that a command names.
const maxClaims = 100

// IsSurelyImmutable reports whether the sync will fail on an immutable field, without a condition.
func (r Risk) IsSurelyImmutable() bool { return r.Kind == Immutable && r.Condition == "" }

// NeedsReplacing reports whether the object can only get its change by being deleted and created again.
func (o Object) NeedsReplacing() bool { return slices.ContainsFunc(o.Risks, Risk.IsSurelyImmutable) }

// Steps holds the commands that get an app's changes of immutable fields into the cluster.
type Steps struct {
	// ByObject has an entry for each object of the assessment. In that order, the commands are one sequence: Argo CD
	// may create no object again until all are deleted, so the checks of all objects come last.
	ByObject [][]finding.Advice
	// Retry makes Argo CD sync again after its last retry.
	Retry finding.Advice
}

// Steps returns the commands for a moved app, or none. isRollback is true if the app goes back to inline values.
//
// It knows one sequence, for the sizes of a StatefulSet's volumes. Add another only with a case in TestPrintedSteps of
// internal/test/e2e: after most other changes, the new StatefulSet cannot take the old pods over.
func (s *Assessment) Steps(app State, isRollback bool) Steps {
	resized := s.resizedSets()
	if resized == nil || !createsObjectsAgain(app) {
		return Steps{}
	}
	application := "applications.argoproj.io " + finding.ShellQuote(app.App.Name()) + inNamespace(cmp.Or(app.App.Namespace(), argocd.Namespace))
	steps := Steps{ByObject: make([][]finding.Advice, len(s.Objects)), Retry: retryCommand(application)}
	first, last := resized[0], resized[len(resized)-1]
	steps.ByObject[first] = []finding.Advice{waitCommand(application, isRollback)}
	var checks []finding.Advice
	for _, i := range resized {
		steps.ByObject[i] = append(steps.ByObject[i], s.Objects[i].resizeCommands()...)
		checks = append(checks, s.Objects[i].checkCommands()...)
	}
	steps.ByObject[last] = append(steps.ByObject[last], checks...)
	return steps
}

// resizedSets returns the positions of the StatefulSets whose volumes get another size. It returns none if anything
// else fails the sync too, because a deleted StatefulSet would then stay missing.
func (s *Assessment) resizedSets() (positions []int) {
	staysInvalid := func(e Edit) bool { return len(e.Answer.Inherited) > 0 }
	if slices.ContainsFunc(s.Risks, Risk.FailsSync) || slices.ContainsFunc(s.Edits, staysInvalid) {
		return nil
	}
	for i, o := range s.Objects {
		isInvalid := slices.ContainsFunc(o.Risks, func(r Risk) bool { return r.Kind == Refused && r.FailsSync() })
		switch {
		case !slices.ContainsFunc(o.Risks, Risk.FailsSync):
		case o.NeedsReplacing() && !isInvalid && o.onlyResizes():
			positions = append(positions, i)
		default:
			return nil
		}
	}
	return positions
}

// createsObjectsAgain reports whether an app is a moved one that syncs by itself, into the cluster of its Application.
func createsObjectsAgain(app State) bool {
	if app.App == nil || app.Cluster != "" {
		return false
	}
	_, isMoved := app.App.InNewForm()
	return isMoved && app.policy().Automated
}

// waitCommand waits until Argo CD has compared the app's new form. Before that, self-heal would create the old object
// again. If git fails, the filter matches nothing, so that pasted commands do not run on at once.
func waitCommand(application string, isRollback bool) finding.Advice {
	condition := `"{.status.sync.revisions[?(@=='` + PulledCommit + `')]}"`
	if isRollback {
		condition = "'{.status.sync.comparedTo.source.path}'"
	}
	return finding.Command("kubectl wait " + application + " --for=jsonpath=" + condition + " --timeout=5m")
}

// retryCommand makes Argo CD forget its failed sync, so that auto-sync starts another. A sync that is requested with
// kubectl would lack the app's sync options, such as server-side apply.
func retryCommand(application string) finding.Advice {
	patch := object{
		"metadata": object{"annotations": object{argocd.Refresh: "normal"}},
		"status":   object{"operationState": nil},
	}
	return finding.Command("kubectl patch "+application+" --type merge -p", phrase.JSON(patch))
}

func inNamespace(namespace string) string {
	if namespace == "" {
		return ""
	}
	return " -n " + finding.ShellQuote(namespace)
}

// onlyResizes reports whether the object is a StatefulSet of whose immutable fields only the sizes of volumes change.
func (o Object) onlyResizes() bool {
	if !hasClaims(o.ID, o.Before) || o.Hook {
		return false
	}
	from, to := ordinals(o.Before)
	return to-from <= maxClaims && values.Equal(fixedSpec(o.ID, o.Before), fixedSpec(o.ID, o.After))
}

// fixedSpec returns the immutable fields of a StatefulSet, without the sizes of its volumes. A size that cannot be
// compared stays, so that its change gets no steps.
func fixedSpec(id manifest.ID, tree object) object {
	spec := kubefields.NestedMap(argocd.Copy(tree), "spec")
	for field := range spec {
		// Without the object's trees, its kind alone decides, and no sync option does.
		if !manifest.Immutable(id, nil, nil, values.Path{}.Key("spec").Key(field)) {
			delete(spec, field)
		}
	}
	for _, template := range kubefields.Nested[[]any](spec, "volumeClaimTemplates") {
		requests := kubefields.NestedMap(template, "spec", "resources", "requests")
		if _, isUsable := kubefields.ParseQuantity(requests["storage"]); isUsable {
			delete(requests, "storage")
		}
	}
	return spec
}

// resize is a claim template that gets another size.
type resize struct {
	index int
	name  string
	size  string // in the form in which the API server returns it
	grows bool
}

// resizes returns the claim templates that change, for an object of which onlyResizes is true.
func (o Object) resizes() (changed []resize) {
	earlier := kubefields.Nested[[]any](o.Before, "spec", "volumeClaimTemplates")
	for i, template := range kubefields.Nested[[]any](o.After, "spec", "volumeClaimTemplates") {
		size := sizeOf(template)
		if order := size.Cmp(sizeOf(earlier[i])); order != 0 {
			changed = append(changed, resize{index: i, name: kubefields.NestedString(template, "metadata", "name"), size: size.String(), grows: order > 0})
		}
	}
	return changed
}

func sizeOf(template any) resource.Quantity {
	size, _ := kubefields.ParseQuantity(kubefields.Nested[any](template, "spec", "resources", "requests", "storage"))
	return size
}

func (o Object) statefulSet() string {
	return "statefulset.apps" + inNamespace(o.ID.Namespace) + " " + finding.ShellQuote(o.ID.Name)
}

// resizeCommands grow the claims that exist, and delete the StatefulSet. A claim cannot shrink.
func (o Object) resizeCommands() (commands []finding.Advice) {
	from, to := ordinals(o.Before)
	for _, r := range o.resizes() {
		var claims []string
		for ordinal := from; ordinal < to; ordinal++ {
			claims = append(claims, fmt.Sprintf("%s-%s-%d", r.name, o.ID.Name, ordinal))
		}
		if r.grows && claims != nil {
			commands = append(commands, patchClaimsCommand(o.ID.Namespace, claims, r.size))
		}
	}
	// Without --cascade=orphan, the pods would stop, and a retention policy could delete the claims.
	return append(commands, finding.Command("kubectl delete "+o.statefulSet()+" --cascade=orphan"))
}

// patchClaimsCommand requests another size for existing claims.
func patchClaimsCommand(namespace string, claims []string, size string) finding.Advice {
	patch := phrase.JSON(object{"spec": object{"resources": object{"requests": object{"storage": size}}}})
	return finding.Command("kubectl patch pvc"+inNamespace(namespace), claims...).With("-p", patch)
}

// checkCommands fail unless the StatefulSet comes back with its new sizes. By default, Argo CD pauses for at most 80
// seconds between two retries.
func (o Object) checkCommands() []finding.Advice {
	wait := "kubectl wait " + o.statefulSet()
	commands := []finding.Advice{finding.Command(wait, "--for=create", "--timeout=2m")}
	for _, r := range o.resizes() {
		field := fmt.Sprintf("'{.spec.volumeClaimTemplates[%d].spec.resources.requests.storage}'", r.index)
		commands = append(commands, finding.Command(wait+" --for=jsonpath="+field+"="+r.size, "--timeout=10s"))
	}
	return commands
}

// ReplacementCost says what it costs to delete the object and have it created again.
func (o Object) ReplacementCost() string {
	switch {
	case hasClaims(o.ID, o.Before) && retention(o.Before, "whenDeleted") == "Delete":
		return "that stops all its pods, and deletes its PVCs with their data (whenDeleted: Delete), so back that up first"
	case hasClaims(o.ID, o.Before):
		return "that stops all its pods, and old pods that are left running can block the new ones; " +
			"existing PVCs stay as they are, and a claim template with a new name gets empty volumes"
	case dryrun.HoldsData(o.ID):
		return "that can lose its data, so back it up first"
	}
	return costOfKind(o.ID)
}

func costOfKind(id manifest.ID) string {
	switch {
	case id.Group == "apps":
		return "that stops all its pods until the new ones are ready"
	case id.Group == "batch" && id.Kind == "Job":
		return "that stops its pods, and runs the Job again"
	case id.Group == "" && id.Kind == "Service":
		return "that interrupts its traffic, and can change its IP address"
	}
	return "the object is unavailable until it is recreated"
}
