package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/clusterguard"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/helmfileinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// findAPIServer returns the addresses of the API server from the cluster, or else from the recording that .apl.yaml names. It takes
// none from another cluster than the guard's, because a network policy with those would cut the platform off from its API server.
func (c *Command) findAPIServer(ctx context.Context) (release.APIServer, error) {
	if _, hasFile := c.ownEnvDir(); hasFile {
		return release.APIServer{}, fmt.Errorf("%s of ENV_DIR lacks them; add them and _derived.kubeApiPort, or unset ENV_DIR", helmfileinput.File)
	}
	if c.flagValue("restore") == "true" {
		return release.APIServer{}, finding.Errorf("the new cluster has none yet; install it without this preparation, and then run %s",
			finding.Command("kubectl apl reconcile --push --wait"))
	}
	repo, err := c.OpenRepo()
	if err != nil {
		return release.APIServer{}, err
	}
	guarded, _, err := clusterguard.Read(repo.ReadFile)
	if err != nil {
		return release.APIServer{}, err
	}
	server, errCluster := c.liveAPIServer(ctx, guarded)
	if errCluster == nil {
		return server, nil
	}
	settings, err := move.ReadConfig(repo)
	if err != nil {
		return release.APIServer{}, err
	}
	recorded, err := recording.ReadNamed(settings.Recording, func(name string) ([]byte, error) {
		text, found, err := repo.ReadFile(name)
		if err == nil && !found {
			return nil, fs.ErrNotExist
		}
		return text, err
	})
	if err != nil {
		return release.APIServer{}, err
	}
	server = recorded.Known().APIServer
	if server.IsKnown() && !clusterguard.Differ(guarded, recorded.Facts.UID) {
		return server, nil
	}
	return release.APIServer{}, finding.Errorf("no recording has them, and the cluster does not tell: %w; or use a new recording, from %s",
		errCluster, finding.Command("kubectl apl record DIR"))
}

// liveAPIServer asks the cluster for the addresses of its API server. guarded is the uid in the guard, or "".
func (c *Command) liveAPIServer(ctx context.Context, guarded string) (release.APIServer, error) {
	if c.Connection == nil {
		return release.APIServer{}, move.ErrNoCluster
	}
	client, err := c.Connection.Client()
	if err != nil {
		return release.APIServer{}, err
	}
	uid, err := client.NamespaceUID(ctx, clusterguard.Namespace)
	if err != nil {
		return release.APIServer{}, err
	}
	if clusterguard.Differ(guarded, uid) {
		return release.APIServer{}, errors.New(clusterguard.OtherCluster + "; check --context, or leave out --helmfile after a reinstall")
	}
	server, err := client.APIServer(ctx)
	if err != nil {
		return release.APIServer{}, err
	}
	if !server.IsKnown() {
		return release.APIServer{}, errors.New("its Service kubernetes has no ready endpoint; check --context")
	}
	if guarded == "" || uid == "" { // Nothing shows that the context is that of this platform.
		c.Warn("helmfile gets the addresses of the API server from the cluster %s", client.Host())
	}
	return server, nil
}
