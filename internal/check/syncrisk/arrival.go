package syncrisk

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The rules for a change that git shows will not reach the pods, or will not last. This file has the first three, and
// rule_sync.go the next two. The others need an app's values, owners or neighbours.
const (
	RuleAutoscaled   = "replicas-autoscaled"
	RuleStaleDigest  = "image-digest-stale"
	RuleNoRestart    = "variables-await-restart"
	RuleNoSync       = "sync-not-started"
	RuleRolloutHeld  = "rollout-held"
	RuleImageUpdater = "image-updater"
	RuleNullDropped  = "null-dropped"
	RuleNullByHelm   = "null-depends-on-helm"
	RuleUnapplied    = "application-unapplied"
	RuleOtherBranch  = "branch-not-followed"
)

// DoubtsArrival reports whether a rule is one of those. An edit warns of each, whatever its severity is in a preview.
func DoubtsArrival(rule string) bool {
	return slices.Contains([]string{
		RuleAutoscaled, RuleStaleDigest, RuleNoRestart, RuleNoSync, RuleRolloutHeld,
		RuleImageUpdater, RuleNullDropped, RuleNullByHelm, RuleUnapplied, RuleOtherBranch, RuleUnsigned,
	}, rule)
}

// arrivalNotes returns the notes about the changed objects of an app.
func (s *syncing) arrivalNotes(edits []Edit) (notes []Note) {
	for _, e := range edits {
		if e.Change == manifest.Changed && len(e.differences) > 0 {
			notes = slices.Concat(notes, s.autoscaledReplicas(e), s.resetReplicas(e), staleDigests(e), s.unreadVariables(e, edits))
		}
		notes = slices.Concat(notes, s.newExponents(e), s.newPrintedMaps(e), s.newEmptyValues(e))
	}
	return notes
}

func (e Edit) note(rule string, severity finding.Severity, message string, next finding.Advice) Note {
	message = phrase.Named(e.ID.Kind, e.ID.Name) + ": " + message
	return Note{Rule: rule, Severity: severity, Message: message, Next: next, Tree: e.After.Tree}
}

// objectsBeside returns the objects of one side that are in an object's namespace, and whose text has its name and a word.
func (s *syncing) objectsBeside(side State, id manifest.ID, word string) (objects []manifest.Object) {
	hasWords := func(text manifest.Text) bool {
		return strings.Contains(text.Content, word) && strings.Contains(text.Content, id.Name)
	}
	found := s.index(side, hasWords, false).objects
	for _, other := range slices.SortedFunc(maps.Keys(found), CompareIDs) {
		if other.Namespace == id.Namespace {
			objects = append(objects, found[other].Object)
		}
	}
	return objects
}

// autoscaledReplicas notes a new number of replicas that an autoscaler of the same app overrules.
func (s *syncing) autoscaledReplicas(e Edit) []Note {
	was, is := workload.ScaleOf(e.Before, nil).Replicas, workload.ScaleOf(e.After, nil).Replicas
	if is == nil || (was != nil && *was == *is) {
		return nil
	}
	autoscaler, isAutoscaled := s.autoscalerOf(s.After, e.ID, e.After)
	if !isAutoscaled {
		return nil
	}
	message := fmt.Sprintf("the %s sets its replicas, so the value %d will be overwritten", phrase.Named(autoscaler.ID.Kind, autoscaler.ID.Name), *is)
	return []Note{e.note(RuleAutoscaled, finding.Warning, message, "change the minimum and maximum of the autoscaler instead")}
}

// autoscalerOf returns the autoscaler that sets the replicas of a workload on one side, and reports whether the app has one.
func (s *syncing) autoscalerOf(side State, id manifest.ID, scaled manifest.Object) (manifest.Object, bool) {
	for _, o := range s.objectsBeside(side, id, "scaleTargetRef") {
		if workload.IsAutoscaler(o.ID) && workload.ScaleOf(scaled, []manifest.Object{o}).Scaling == workload.ScalingAutoscaler {
			return o, true
		}
	}
	return manifest.Object{}, false
}

// staleDigests notes an image that gets another tag, and keeps its digest.
func staleDigests(e Edit) (notes []Note) {
	for _, c := range ChangedImages(e.Before.Tree, e.After.Tree) {
		hasNewTag := c.Before.Tag != "" && c.After.Tag != "" && c.Before.Tag != c.After.Tag
		if hasNewTag && c.After.Digest != "" && c.Before.Digest == c.After.Digest {
			message := fmt.Sprintf("%s still has the digest of %s, and the digest takes precedence over the tag", c.After.Name+":"+c.After.Tag, c.Before.Tag)
			notes = append(notes, e.note(RuleStaleDigest, finding.Warning, message, "change the digest too, or remove it"))
		}
	}
	return notes
}

// ImageChange is the image of one container on both sides.
type ImageChange struct{ Before, After workload.Image }

// ChangedImages returns the valid images that differ between two versions of an object, each pair once.
func ChangedImages(before, after object) (changes []ImageChange) {
	was, is := images(before, "", map[string][]string{}), images(after, "", map[string][]string{})
	for _, container := range slices.Sorted(maps.Keys(is)) {
		if len(was[container]) != 1 || was[container][0] == is[container][0] {
			continue
		}
		old, wasImage := workload.ParseImage(was[container][0])
		now, isImage := workload.ParseImage(is[container][0])
		if c := (ImageChange{old, now}); wasImage && isImage && !slices.Contains(changes, c) {
			changes = append(changes, c)
		}
	}
	return changes
}

// unreadVariables notes each workload that takes variables from a changed ConfigMap with envFrom, and does not restart.
func (s *syncing) unreadVariables(e Edit, edits []Edit) (notes []Note) {
	if e.ID.Kind != "ConfigMap" || !values.Differs(e.Before.Tree, e.After.Tree, values.Path{}.Key("data")) {
		return nil
	}
	for _, o := range s.objectsBeside(s.After, e.ID, "envFrom") {
		id := s.After.Place(o.ID)
		restarts := slices.ContainsFunc(edits, func(other Edit) bool {
			return other.ID == id && (other.Change == manifest.Added || restart(s.changeOf(other)) != nil)
		})
		keepsRunning := id.Group == "apps" && !restarts && !hasReloader(o.Tree)
		if keepsRunning && workload.TakesVariablesFrom(o, e.ID.Name) {
			message := "the pods of " + workload.NameOf(id) + " read it only when they start, and nothing restarts them"
			next := "after the sync, run kubectl rollout restart " + workload.NameOf(id) + " -n " + cmp.Or(id.Namespace, "default")
			if workload.HoldOf(o).Setting != "" { // A restart would leave the held pods alone.
				next = deletePods
			}
			notes = append(notes, e.note(RuleNoRestart, finding.Info, message, finding.Prose(next)))
		}
	}
	return notes
}

// hasReloader reports whether a workload asks Stakater's Reloader to restart it.
func hasReloader(tree object) bool {
	for name := range kubefields.NestedMap(tree, "metadata", "annotations") {
		if strings.Contains(name, "reloader.stakater.com/") {
			return true
		}
	}
	return false
}
