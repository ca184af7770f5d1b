package handover

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// step is a handover step in the form that cluster.StepRunner runs. The Adopt step has no Write, because it only waits.
type step = cluster.Step[StepName]

// pendingSteps returns the remaining steps for an app. Run only the first, then read the cluster again.
func (p *Plan) pendingSteps(a *App) (list []step) {
	add := func(name StepName, text string, write cluster.Write) {
		list = append(list, step{Name: name, Text: text, Write: write})
	}
	var unprotected []*Object
	for _, o := range a.objectsIn(Kept) {
		if _, done := argocd.ProtectObject(o.meta.Annotations[argocd.SyncOptionsAnnotation]); !done {
			unprotected = append(unprotected, o)
		}
	}
	if len(unprotected) > 0 {
		add(Mark, "set Prune=false,Delete=false on "+shortList(phrase.Strings(unprotected)), p.mark(unprotected))
	}
	policy := kubefields.NestedMap(a.live.Object(), "spec", "syncPolicy")
	if automated := policy["automated"]; automated != nil { // even with enabled: false, which older Argo CD ignores
		add(Hold, "remove spec.syncPolicy.automated", cluster.PatchApplication(p.in.Cluster, a.live,
			cluster.Test(automated, "spec", "syncPolicy", "automated"), cluster.Remove("spec", "syncPolicy", "automated")))
	}
	if text := a.waitCondition(); text != "" {
		add(Adopt, "wait until "+text, nil)
	}
	if cascade := a.live.CascadeFinalizers(); len(cascade) > 0 {
		add(Release, "remove finalizer "+strings.Join(cascade, ", ")+" to keep the resources",
			p.dropFinalizers(a.live, policy))
	}
	add(Delete, "delete the Application", func(ctx context.Context, options cluster.WriteOptions) error {
		return p.in.Cluster.DeleteApplication(ctx, a.live, options)
	})
	return list
}

// waitCondition returns a description of what the Adopt step waits for, or "" if it need not wait.
func (a *App) waitCondition() string {
	var parts []string
	waiting := a.objectsIn(Waiting)
	if len(waiting) == 1 {
		parts = append(parts, "1 object is tracked by "+waiting[0].Adopter)
	} else if len(waiting) > 1 {
		parts = append(parts, fmt.Sprintf("%d objects are tracked by %s", len(waiting), strings.Join(adopters(waiting), ", ")))
	}
	if a.live.Syncing() {
		parts = append(parts, "the running sync has ended")
	}
	return strings.Join(parts, ", and ")
}

// dropFinalizers removes the cascade finalizers. It tests the whole syncPolicy, so it fails if auto-sync is back on.
func (p *Plan) dropFinalizers(live *argocd.Application, policy map[string]any) cluster.Write {
	var operations []cluster.Operation
	if policy != nil {
		operations = append(operations, cluster.Test(policy, "spec", "syncPolicy"))
	}
	all, cascade := live.Finalizers(), live.CascadeFinalizers()
	operations = append(operations, cluster.Test(all, "metadata", "finalizers"))
	left := slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(cascade, name) })
	if len(left) == 0 {
		operations = append(operations, cluster.Remove("metadata", "finalizers"))
	} else {
		operations = append(operations, cluster.Add(left, "metadata", "finalizers"))
	}
	return cluster.PatchApplication(p.in.Cluster, live, operations...)
}

// mark returns a write that sets Prune=false,Delete=false on the objects. Each patch tests the whole annotations map,
// because the sync options annotation may be absent.
func (p *Plan) mark(objects []*Object) cluster.Write {
	return func(ctx context.Context, options cluster.WriteOptions) error {
		for _, o := range objects {
			operations := []cluster.Operation{cluster.Test(o.meta.UID, "metadata", "uid")}
			if o.meta.Annotations == nil {
				operations = append(operations, cluster.Test(nil, "metadata", "annotations"), cluster.Add(map[string]string{}, "metadata", "annotations"))
			} else {
				operations = append(operations, cluster.Test(o.meta.Annotations, "metadata", "annotations"))
			}
			value, _ := argocd.ProtectObject(o.meta.Annotations[argocd.SyncOptionsAnnotation])
			operations = append(operations, cluster.Add(value, "metadata", "annotations", argocd.SyncOptionsAnnotation))
			if _, err := p.in.Cluster.PatchMetadata(ctx, o.ref, operations, options); err != nil {
				return err
			}
		}
		return nil
	}
}
