package platform

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/drift"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

const ociScheme = "oci://"

// readCharts loads the old and the new chart into the input, and returns the folder or chart name of each.
func (o *schemaDiffOptions) readCharts(ctx context.Context, in *drift.Input, old, new string) (names []string, err error) {
	store, err := o.charts.Store()
	if err != nil {
		return nil, err
	}
	sides := []struct {
		arg    string
		source *drift.Source
	}{
		{arg: old, source: &in.Old},
		{arg: new, source: &in.New},
	}
	for _, side := range sides {
		located, name, err := o.locate(ctx, store, side.arg)
		if err != nil {
			return nil, err
		}
		loaded, err := located.LoadFor(o.Helm)
		if err != nil {
			return nil, err
		}
		if note := located.Note(); note != "" {
			o.Warn("%s", note)
		}
		*side.source = drift.Source{Chart: loaded, Origin: located.Origin()}
		names = append(names, name)
	}
	return names, nil
}

// locate finds or fetches the chart that arg names. It also returns the base name of the chart or its folder.
func (o *schemaDiffOptions) locate(ctx context.Context, store *chart.Store, arg string) (*chart.Located, string, error) {
	if rest, ok := strings.CutPrefix(arg, ociScheme); ok {
		source, err := ociSource(rest)
		if err != nil {
			return nil, "", err
		}
		located, err := store.Locate(ctx, source)
		return located, source.Chart, err
	}
	if _, err := os.Stat(arg); err == nil {
		located, err := store.Open(ctx, arg)
		return located, folderName(arg), err
	}
	name, version, versioned := strings.Cut(arg, "@")
	switch {
	case versioned && (name == "" || version == ""):
		return nil, "", fmt.Errorf("chart %q: expected NAME@VERSION", argocd.RedactURL(arg))
	case versioned && o.chartRepo != "":
		located, err := store.Locate(ctx, inRepository(o.chartRepo, name, version))
		return located, path.Base(name), err
	case versioned && o.charts.Dir != "":
		located, err := store.AtHand(ctx, chart.Source{Chart: name, Revision: version})
		return located, path.Base(name), err
	case versioned:
		return nil, "", fmt.Errorf("chart %q: pass --chart-repo URL or --charts DIR", argocd.RedactURL(arg))
	case o.charts.Dir != "":
		located, err := store.AtHand(ctx, chart.Source{Path: arg})
		return located, folderName(arg), err
	}
	return nil, "", fmt.Errorf("%w at %s: name a folder, a .tgz, NAME@VERSION with --chart-repo, or %sHOST/PATH/NAME@VERSION", chart.ErrNotFound, argocd.RedactURL(arg), ociScheme)
}

// ociSource parses HOST/PATH/NAME@VERSION, which is a chart reference without its oci:// prefix.
func ociSource(rest string) (chart.Source, error) {
	at := strings.LastIndex(rest, "@")
	slash := strings.LastIndex(rest, "/")
	lacksHost := slash <= 0
	lacksName := at < slash+2
	lacksVersion := at == len(rest)-1
	if lacksHost || lacksName || lacksVersion {
		return chart.Source{}, fmt.Errorf("chart %s: expected %sHOST/PATH/NAME@VERSION", argocd.RedactURL(ociScheme+rest), ociScheme)
	}
	return inRepository(ociScheme+rest[:slash], rest[slash+1:at], rest[at+1:]), nil
}

// inRepository returns the source of a chart in a repository or registry, whose URL is written as for Helm.
func inRepository(url, name, version string) chart.Source {
	if strings.HasPrefix(url, ociScheme) {
		url = strings.TrimSuffix(url, "/") + "/" + name
	}
	return chart.Source{RepoURL: url, Chart: name, Revision: version}
}

// folderName returns the base name of a chart's folder, to match against source.path. It returns "" for a .tgz.
func folderName(arg string) string {
	if strings.HasSuffix(arg, ".tgz") {
		return ""
	}
	absolute, err := filepath.Abs(arg)
	if err != nil {
		return filepath.Base(arg)
	}
	return filepath.Base(absolute)
}

// compare compares the old chart with the new one. If there is a values repo, it also checks the apps that use them.
// It finds these apps by the charts' own names, and by the given folder names.
func (o *schemaDiffOptions) compare(ctx context.Context, in drift.Input, folders []string) (*drift.Report, error) {
	if o.inOtherRepo {
		return drift.Compare(ctx, in)
	}
	if _, err := cli.FindRepo(o.Repo.Dir); err != nil && o.Repo.Dir == "" { // Without --repo, the values repo is optional.
		if len(o.wanted) > 0 {
			return nil, fmt.Errorf("--app: %w", err)
		}
		return drift.Compare(ctx, in)
	}
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err != nil {
		return nil, err
	}
	defer tree.Close()
	repo, err := tree.Repo(ctx)
	if err != nil {
		return nil, err
	}
	in.Repo = true
	chartNames := drift.Names(in.Old.Chart, in.New.Chart, folders...)
	in.Apps, in.Unread, err = drift.Users(repo, chartNames, o.wanted)
	if errors.Is(err, inventory.ErrNoApp) {
		return nil, fmt.Errorf("--app: %w; its Application file is not below %s", err, tree.Dir)
	}
	if err != nil {
		return nil, err
	}
	known, err := o.ReadRepoFacts(ctx, facts.Flags{KubeVersion: in.KubeVersion}.Facts(), nil, tree)
	if err != nil {
		return nil, err
	}
	// Check the rendered objects as the API server would, with the CRDs of the cluster and of the repo.
	definitions := &cause.Repo{Files: repo, Cluster: facts.Cluster{KubeVersion: known.KubeVersion}}
	const isForThisCluster = true // so a kind that the cluster does not serve is refused
	server := known.Server(&apicheck.Server{}, isForThisCluster)
	in.Checker = definitions.Checker(server, known)
	return drift.Compare(ctx, in)
}
