package cli

import (
	"context"
	"io"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// RepoApps offers the apps that have value files in the values repo. The argument points to the value of --repo.
func RepoApps(dir *string) appSource {
	return func(ctx context.Context) ([]app.ID, bool) {
		return inventory.Repo{Files: repoFiles(ctx, *dir)}.Apps(), false
	}
}

func repoFiles(ctx context.Context, dir string) []string {
	tree, err := OpenTree(dir)
	if err != nil {
		return nil
	}
	defer tree.Close()
	repo, _ := tree.Repo(ctx) // empty on an error
	return repo.Files
}

// ClusterApps offers the platform apps in the cluster that meet all conditions.
func ClusterApps(connection *Connection, conditions ...func(*argocd.Application) bool) appSource {
	return func(ctx context.Context) ([]app.ID, bool) {
		client, err := connection.nonInteractiveClient()
		if err != nil {
			return nil, false
		}
		live, err := client.Applications(ctx, cluster.ListOptions{Namespace: connection.Namespace()})
		if err != nil {
			return nil, false
		}
		return platformApps(live, conditions), false
	}
}

// FileApps offers the platform apps in the files of -f that meet all conditions. It never reads standard input. If -f
// is given, the result is final, so the cluster is not contacted.
func FileApps(filenames *[]string, conditions ...func(*argocd.Application) bool) appSource {
	return func(ctx context.Context) ([]app.ID, bool) {
		var read []*argocd.Application
		files := slices.DeleteFunc(slices.Clone(*filenames), func(name string) bool { return name == "-" })
		_ = EachInput(ctx, "-f", files, nil, func(name string, r io.Reader) error {
			_, _ = argocd.Read(name, r, func(a *argocd.Application) error { read = append(read, a); return nil })
			return nil // keep the Applications that were read before an error
		})
		return platformApps(read, conditions), len(*filenames) > 0
	}
}

func platformApps(all []*argocd.Application, conditions []func(*argocd.Application) bool) []app.ID {
	for _, condition := range conditions {
		all = slices.DeleteFunc(all, func(a *argocd.Application) bool { return !condition(a) })
	}
	return inventory.PlatformApps(all)
}

// WithoutFile filters a source to the apps that have no Application file in the values repo at *dir.
func WithoutFile(dir *string, from appSource) appSource {
	return func(ctx context.Context) ([]app.ID, bool) {
		ids, final := from(ctx)
		files := repoFiles(ctx, *dir)
		return slices.DeleteFunc(ids, func(id app.ID) bool { return slices.Contains(files, layout.ApplicationFile(id)) }), final
	}
}

// RegistryApps offers the platform's releases in the file of --releases. If the artifacts argument is true, it offers
// only the -artifacts releases. Otherwise it offers all the others.
func RegistryApps(file *string, artifacts bool) appSource {
	return func(context.Context) ([]app.ID, bool) {
		if *file == "" {
			return nil, false
		}
		registry, err := ReadRegistry(*file)
		if err != nil {
			return nil, true
		}
		var ids []app.ID
		for r := range registry.All() {
			if r.Artifacts() == artifacts && !app.IsTeam(r.ID.Namespace) {
				ids = append(ids, r.ID)
			}
		}
		return ids, true
	}
}
