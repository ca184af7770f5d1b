package objecthistory

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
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

// relativeRevision matches an APP@REV that counts back from HEAD or from a branch. It captures where the count starts.
var relativeRevision = regexp.MustCompile(`@([^@~^]*)[~^][~^\d]*$`)

// CheckNotRepeated returns an error if APP@REV counts back over an unpushed commit that has already gone back to such a revision.
// Typed a second time, shop@HEAD~1 names the release that the first run has taken back.
func (i *Images) CheckNotRepeated(ctx context.Context, repo *gitrepo.Repo, typed string) error {
	match := relativeRevision.FindStringSubmatch(typed)
	log := repo.FileLog()
	if match == nil || log == nil {
		return nil
	}
	head, err := repo.Head()
	if err != nil || !slices.Contains([]string{"", "HEAD", head.Branch}, match[1]) {
		return err
	}
	last, err := log.LastChangeBelow(ctx, log.Head, ".")
	if err != nil || !strings.Contains(last.Message, " from "+i.Name()+"@") {
		return err
	}
	if unpushed, err := repo.Outgoing(ctx); err != nil || len(unpushed) == 0 {
		return err
	}
	const format = "your unpushed rollback (commit %.10s) has moved HEAD, so %s no longer means the same commit.\n" +
		"To roll back further, specify a commit ID.\nTo push the rollback, run %s"
	return finding.Errorf(format, last.ID, typed, finding.Command("git push"))
}
