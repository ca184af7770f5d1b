package rollback

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// actionDisabled is the action for a disabled app, of which only the value files are left.
const actionDisabled Action = "disabled"

// disabledApps returns the apps that have value files in HEAD, but neither an Application file nor an Application. If
// those files stayed, the app would return to git as soon as it is enabled again. A backup limits the rollback to its
// own apps, so there are none with a backup.
func (p *Plan) disabledApps(ctx context.Context) ([]app.ID, error) {
	repo, ok := p.in.Repo.(*gitrepo.Repo)
	if !ok || !p.withoutBackup() {
		return nil, nil
	}
	files, err := repo.HeadFiles(ctx, "env")
	if err != nil {
		return nil, fmt.Errorf("list the value files in HEAD: %w", err)
	}
	_, ids := inventory.AppsWithValues(files)
	isLive := func(id app.ID) bool {
		return slices.ContainsFunc(p.in.Live, func(live *argocd.Application) bool {
			liveID, _ := live.ID() // an Application without an ID can still match by its name
			return liveID == id || live.Name() == id.Name()
		})
	}
	return slices.DeleteFunc(ids, isLive), nil
}

// nameDeletedKeys warns of every override in the app's value files, which the rollback is about to delete.
func (p *Plan) nameDeletedKeys(a *App) error {
	if err := p.nameCustomKeys(a); err != nil {
		return err
	}
	path := layout.ManagedFile(a.id)
	text, _, err := p.in.Repo.HeadFile(path)
	if err != nil {
		return fmt.Errorf("read %s in HEAD: %w", path, err)
	}
	a.warnOfRemovedKeys(phrase.Strings(valuefile.OmittedKeys(string(text))))
	return nil
}

// nameCustomKeys warns of every key in the app's custom file.
func (p *Plan) nameCustomKeys(a *App) error {
	path := layout.CustomFile(a.id)
	text, _, err := p.in.Repo.HeadFile(path)
	if err != nil {
		return fmt.Errorf("read %s in HEAD: %w", path, err)
	}
	warning := finding.Finding{Rule: ruleValues, Severity: finding.Warning, File: path, Next: finding.Prose(a.keepAdvice())}
	custom, err := values.Parse(path, text)
	if err != nil {
		warning.Message = "the custom file is deleted, and its keys cannot be listed: it is not valid YAML"
		warning.Next = finding.Prose("read it first; " + a.keepAdvice())
		a.add(warning)
		return nil //nolint:nilerr // a broken file must not prevent the way back
	}
	if len(custom.Values) == 0 {
		return nil
	}
	detector := secret.New()
	var keys []string
	for _, leaf := range values.Leaves(custom.Values, nil) {
		keys = append(keys, detector.MaskPath(leaf.Path).String())
	}
	warning.Message = "the custom file is deleted with its values: " + strings.Join(keys, ", ")
	a.add(warning)
	return nil
}
