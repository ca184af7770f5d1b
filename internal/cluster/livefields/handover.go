package livefields

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxConflicts limits how often HandOver reads an object again because someone else has just changed it.
const maxConflicts = 10

// HandOver gives Argo CD what overrides have removed and Helm still has, so that the next sync removes it. A field moves from
// Helm's entry of managedFields to Argo CD's, and an object gets the tracking annotation. No value changes, and no sync starts.
// The removals are by the names of the Applications in a namespace.
//
// A second call does nothing. HandOver goes on after an object has failed, and returns the errors. For each Application that
// it has changed something of, it also returns a masked text that names the objects and fields.
func HandOver(ctx context.Context, client *cluster.Client, namespace string, removals map[string]Removals) (handed map[string]string, failed error) {
	applications, err := client.Applications(ctx, cluster.ListOptions{Namespace: namespace})
	if err != nil {
		return nil, err
	}
	for _, a := range applications {
		failed = errors.Join(failed, endTakeover(ctx, client, a))
	}
	if len(removals) == 0 || len(applications) == 0 {
		return nil, failed
	}
	checker, err := NewChecker(ctx, client, namespace)
	if err != nil {
		return nil, errors.Join(failed, err)
	}
	handed = map[string]string{}
	checks, err := checker.checksOf(applications, removals)
	for _, check := range checks {
		what, err := check.handOver(ctx)
		if err != nil {
			masked := finding.MessageOf(err).Reworded(check.mask(err.Error()))
			failed = errors.Join(failed, finding.Errorf("%s", masked))
		} else if what != "" {
			name := check.application.Name()
			handed[name] = phrase.Join("; ", handed[name], check.mask(what))
		}
	}
	return handed, errors.Join(failed, err)
}

// handOver patches the object. It names what it has handed over, or returns "".
func (c removalCheck) handOver(ctx context.Context) (string, error) {
	for conflicts := 0; ; conflicts++ {
		leftovers, err := c.leftovers(ctx)
		at := slices.IndexFunc(leftovers, func(l leftover) bool { return l.remedy == byHandOver })
		if err != nil || at < 0 {
			return "", err
		}
		left := leftovers[at]
		change := cluster.Add(c.trackingID(left), "metadata", "annotations", argocd.TrackingID)
		if len(left.fields) > 0 {
			change = cluster.Add(left.movedToArgoCD(), "metadata", "managedFields")
		}
		isUnchanged := cluster.Test(kubefields.NestedString(left.live, "metadata", "resourceVersion"), "metadata", "resourceVersion")
		_, err = c.cluster.PatchObject(ctx, left.live, []cluster.Operation{isUnchanged, change}, cluster.WriteOptions{Manager: cluster.FieldManager})
		isStale := errors.Is(err, cluster.ErrChanged) || errors.Is(err, cluster.ErrNotFound)
		if !isStale || conflicts == maxConflicts {
			return left.String(), err
		}
	}
}

// trackingID returns the annotation that a sync would have given an object. A cluster-scoped one gets the app's namespace.
func (c appCheck) trackingID(left leftover) string {
	id := left.Object
	return fmt.Sprintf("%s:%s/%s:%s/%s", c.application.Name(), id.Group, id.Kind, cmp.Or(id.Namespace, c.application.DestinationNamespace()), id.Name)
}

// movedToArgoCD returns the managedFields of the live object, in which Argo CD has the kept fields in place of Helm. If Argo CD
// has not applied the object yet, it gets an entry with only those fields.
func (k Kept) movedToArgoCD() []managedfields.Entry {
	entries := managedfields.Of(k.live)
	kept := fieldpath.NewSet()
	for _, f := range k.fields {
		kept.Insert(f.elements)
	}
	moved := kept
	for i, e := range entries {
		if e.IsHelm() {
			entries[i].Fields = e.Fields.RecursiveDifference(kept)
			moved = moved.Union(e.Fields.Difference(entries[i].Fields))
		}
	}
	if !slices.ContainsFunc(entries, managedfields.Entry.IsSync) {
		entries = append(entries, managedfields.New(managedfields.ArgoCDManager, kubefields.NestedString(k.live, "apiVersion")))
	}
	sync := &entries[slices.IndexFunc(entries, managedfields.Entry.IsSync)]
	sync.Fields = sync.Fields.Union(moved)
	return entries
}

// endTakeover removes the annotations that release b4f57be9 has put on an Application. While argocd.MigrationManager stands,
// each sync takes all of Helm's fields over. That annotation stays if the record does not say that it is ours.
func endTakeover(ctx context.Context, client *cluster.Client, a *argocd.Application) error {
	text := a.Annotation(argocd.TakenOver)
	if text == "" {
		return nil
	}
	var record struct {
		IsOpen bool `json:"open"`
	}
	_ = json.Unmarshal([]byte(text), &record) // A damaged record claims nothing.
	patch := cluster.ReplaceMetadata("annotations", argocd.TakenOver, text, "")
	if record.IsOpen && a.Annotation(argocd.MigrationManager) == managedfields.HelmManager {
		patch = append(patch, cluster.ReplaceMetadata("annotations", argocd.MigrationManager, managedfields.HelmManager, "")...)
	}
	err := cluster.PatchApplication(client, a, patch...)(ctx, cluster.WriteOptions{Manager: cluster.FieldManager})
	if errors.Is(err, cluster.ErrChanged) || errors.Is(err, cluster.ErrNotFound) { // Another run has been faster.
		return nil
	}
	return err
}
