package releases

import (
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
)

// Images holds the containers that an app has in a commit.
type Images struct {
	preview.NamedApp
	Containers []promotion.Container
	// Hide masks the app's secrets in a name or an image.
	Hide func(string) string
}

// ImagesAt renders the app that APP@REV means, and returns its containers.
func ImagesAt(ctx context.Context, apps *preview.Apps, name string, detector *secret.Detector) (*Images, error) {
	app, err := apps.OneAtRevision(ctx, name)
	if err != nil {
		return nil, err
	}
	v := newVersion(app, app.Commit)
	containers, err := v.containers(ctx)
	if err != nil {
		return nil, fmt.Errorf("%s: %s", app.Title(), v.problem(ctx))
	}
	return &Images{NamedApp: app, Containers: containers, Hide: secretsOf(ctx, detector, v).hideInName}, nil
}
