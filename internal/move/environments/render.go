package environments

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Renderer holds the dependencies for rendering an environment as its Application does.
type Renderer struct {
	Helm        helmversion.Major // the Helm version that parses the value files
	Charts      check.Charts      // nil skips the checks that need a chart
	Checkout    check.Charts      // a local copy of the default chart's repo and revision; may be nil
	Repos       *chart.Store      // fetches the gitops repos of Flight environments
	Detector    *secret.Detector
	Checker     cause.Checker // judges the rendered objects; it needs a Server if Charts is set
	KubeVersion string
	APIVersions []string
	Schemas     *schema.Cache // resolves the remote references of schemas
	SkipRender  bool          // makes Validate check the values without rendering
}

type valueFile struct {
	name   string
	text   []byte
	cached bool // true if the text comes from an earlier fetch, in offline mode
}

// valueFiles reads an environment's value files, lowest precedence first. The names match those in config/charts.
func (f *Fleet) valueFiles(ctx context.Context, r Renderer, e *Environment) ([]valueFile, error) {
	if e.Tier == ground {
		return readOptional(filepath.Dir(e.declared.file.doc.Name), "",
			"glidepath/base.yaml", "glidepath/envs/"+e.Name+".yaml", "glidepath/envs/"+e.Name+".release.yaml")
	}
	if e.gitopsRepo() != "" {
		return f.gitopsValues(ctx, r, e)
	}
	return readOptional(e.tenantsRepo, "", path.Join(TenantsDir, e.App, e.Name, "values.yaml"))
}

// gitopsRepo returns the URL of the repo that holds the values of a Flight environment, or "".
func (e *Environment) gitopsRepo() string {
	url, _ := e.identityValue("gitopsRepoUrl").(string)
	return url
}

// clusterOf returns the cluster's name as the environment's ApplicationSet has it. If neither the defaults nor
// identity.yaml give it, the flight chart gets it from its Application, and the request says what it is.
func (f *Fleet) clusterOf(e *Environment) string {
	if e.Tier == ground {
		return f.cluster
	}
	own, _ := e.identityValue("cluster").(string)
	return cmp.Or(f.cluster, own, e.Cluster)
}

// gitopsValues reads the value files in an app's gitops repo. It uses a clone below f.Apps, or else fetches the repo.
func (f *Fleet) gitopsValues(ctx context.Context, r Renderer, e *Environment) ([]valueFile, error) {
	cluster, url := f.clusterOf(e), e.gitopsRepo()
	if cluster == "" {
		return nil, errors.New("the cluster's name is unknown; set clusterName in " + f.Defaults + ", or check that the repository in --tenants names the cluster")
	}
	dir, shown, cached := filepath.Join(f.Apps, repoName(url)), "", false
	if !f.hasClone(repoName(url)) {
		located, err := r.Repos.Repo(ctx, chart.Source{RepoURL: url, Revision: "HEAD"})
		if err != nil {
			return nil, err
		}
		dir, shown, cached = located.Dir(), argocd.RedactURL(url), located.Note() != ""
	}
	if folder := path.Join(cluster, e.Name, "configmap"); e.identityValue("configMapGenerator") == true {
		if entries, _ := fs.ReadDir(os.DirFS(dir), folder); len(entries) == 0 { // git has no empty folders
			return nil, fmt.Errorf("configMapGenerator is true, but %s has no folder %s", argocd.RedactURL(url), folder)
		}
	}
	files, err := readOptional(dir, shown,
		path.Join(cluster, "base.yaml"), path.Join(cluster, e.Name, "values.yaml"), path.Join(cluster, e.Name, "release.yaml"))
	for i := range files {
		files[i].cached = cached
	}
	return files, err
}

// readOptional reads the files that exist, as Argo CD does with ignoreMissingValueFiles. If url is set, it replaces dir
// in the files' names.
func readOptional(dir, url string, names ...string) (files []valueFile, err error) {
	for _, name := range names {
		shown := filepath.Join(dir, name)
		if url != "" {
			shown = url + "/" + name
		}
		switch text, err := readFile(dir, name); {
		case err == nil:
			files = append(files, valueFile{name: shown, text: text})
		case !errors.Is(err, fs.ErrNotExist):
			return nil, fmt.Errorf("%s: %w", shown, err)
		case misnamed(dir, name) != "":
			shown = strings.TrimSuffix(shown, path.Base(name)) + filepath.Base(misnamed(dir, name))
			return nil, fmt.Errorf("%s is ignored by Argo CD; rename it to %s", shown, path.Base(name))
		}
	}
	return files, nil
}

func (f *Fleet) rendering(r Renderer, e *Environment, layers []*values.Document) chart.Rendering {
	out := chart.Rendering{Release: e.Application(), Namespace: "app-" + e.Application(), KubeVersion: r.KubeVersion, APIVersions: r.APIVersions}
	for _, doc := range layers {
		out.Values = values.Merge(out.Values, doc.Values)
	}
	if f.identityValues {
		out.Values = values.Merge(out.Values, map[string]any{"appName": e.App, "envName": e.Name, "cluster": f.clusterOf(e)})
	}
	return out
}

// each calls do(i, e) for all environments in the list, in parallel. It returns the findings in list order.
func each(ctx context.Context, list []*Environment, do func(i int, e *Environment) []finding.Finding) ([]finding.Finding, error) {
	found := make([][]finding.Finding, len(list))
	err := concurrent.Each(ctx, list, func(i int, e *Environment) { found[i] = do(i, e) })
	return slices.Concat(found...), err
}
