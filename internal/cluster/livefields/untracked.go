package livefields

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Lister lists the metadata of the objects of a kind. cluster.Client implements it.
type Lister interface {
	ListMetadata(ctx context.Context, group, kind string) ([]cluster.Metadata, error)
}

// FindUntracked returns the workloads that the installer has made for an app, and that the app no longer renders, by the names of the
// Applications. Argo CD prunes only what it has synced, and from 3.6 on it syncs no app that the installer has left as git has it.
// It needs neither a clone nor a chart. A kind that may not be listed is left out.
func FindUntracked(ctx context.Context, from Lister, applications []*argocd.Application) (map[string]Leftovers, error) {
	found := map[string]Leftovers{}
	for _, kind := range []string{"DaemonSet", "Deployment", "StatefulSet"} {
		workloads, err := from.ListMetadata(ctx, "apps", kind)
		if err != nil && !errors.Is(err, cluster.ErrForbidden) && !errors.Is(err, cluster.ErrUnserved) {
			return nil, err
		}
		for _, workload := range workloads {
			a := formerOwner(workload, applications)
			if a == nil {
				continue
			}
			left := found[a.Name()]
			left.causes = append(left.causes, kind+" "+workload.Namespace+"/"+workload.Name+", which Argo CD does not track")
			left.commands = append(left.commands, finding.Command("kubectl delete", strings.ToLower(kind), workload.Name, "-n", workload.Namespace))
			found[a.Name()] = left
		}
	}
	return found, nil
}

// formerOwner returns the moved app whose Helm release has made a workload that no Application renders or tracks, or nil.
func formerOwner(workload cluster.Metadata, applications []*argocd.Application) *argocd.Application {
	annotations := workload.Annotations
	isKept := annotations["helm.sh/resource-policy"] == "keep" || strings.Contains(annotations[argocd.SyncOptionsAnnotation], syncrules.NeverPrune)
	hasOtherOwner := workload.Owned || annotations[argocd.TrackingID] != ""
	if isKept || hasOtherOwner || workload.Deleting {
		return nil
	}
	i := slices.IndexFunc(applications, func(a *argocd.Application) bool {
		isOfRelease := annotations["meta.helm.sh/release-name"] == a.Release() && annotations["meta.helm.sh/release-namespace"] == a.DestinationNamespace()
		if !isOfRelease || a.Remote() {
			return false
		}
		_, isMoved := a.InNewForm()
		return isMoved && a.Reported().Sync == "Synced" && len(a.Resources()) > 0
	})
	id := manifest.ID{Group: workload.Group, Kind: workload.Kind, Namespace: workload.Namespace, Name: workload.Name}
	if i < 0 || rendererOf(id, applications) != "" {
		return nil
	}
	return applications[i]
}
