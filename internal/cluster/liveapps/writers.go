package liveapps

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/imageupdater"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const ruleWriter = "application-writer"

// OtherWriters warns about each controller that is configured to write to an Application. After the migration, such a
// controller and the root app would undo each other's changes. Controllers that already appear in managedFields are
// found by the preflight check instead. The client may be nil.
func OtherWriters(ctx context.Context, client *cluster.Client, applications []*argocd.Application) (out []finding.Finding) {
	updaters, err := imageUpdaters(ctx, client)
	if err != nil && !errors.Is(err, cluster.ErrUnserved) {
		out = append(out, finding.Finding{Rule: ruleWriter, Severity: finding.Info,
			Message: "cannot tell whether Argo CD Image Updater writes to these apps: " + err.Error()})
	}
	for _, a := range applications {
		id, _ := a.ID() // on an error the ID is empty, but the message still names the Application
		warn := func(writer string) {
			out = append(out, finding.Finding{Rule: ruleWriter, Severity: finding.Warning, App: id.String(),
				Message: fmt.Sprintf("%s updates Application %s; after the move, the root app undoes such changes", writer, a.Name()),
				Next:    "have it write to the app's values.custom.yaml in git, or turn it off for this app"})
		}
		if a.Annotation(imageupdater.ImageList) != "" {
			warn("Argo CD Image Updater")
		}
		if a.Annotation("kargo.akuity.io/authorized-stage") != "" {
			warn("Kargo")
		}
		for _, u := range updaters {
			if u.Selects(a) {
				warn("Argo CD Image Updater (ImageUpdater " + u.Metadata.Name + ")")
			}
		}
	}
	return out
}

func imageUpdaters(ctx context.Context, client *cluster.Client) ([]imageupdater.Resource, error) {
	if client == nil {
		return nil, nil
	}
	objects, err := client.Objects(ctx, imageupdater.Group, imageupdater.Kind, cluster.ListOptions{})
	if err != nil {
		return nil, err
	}
	return imageupdater.Decode(objects)
}
