package recording

import (
	"bytes"
	"cmp"
	"path/filepath"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// OutsideGit returns the Applications that a preview cannot find by itself: those that no other one applies, directly or
// through a set, and those whose owner reads none of their git repos.
func OutsideGit(applications []*argocd.Application) []*argocd.Application {
	type resource struct{ kind, namespace, name string }
	owners := map[resource]*argocd.Application{}
	for _, a := range applications {
		for _, r := range kubefields.Nested[[]any](a.Object(), "status", "resources") {
			if kubefields.NestedString(r, "group") == "argoproj.io" && !a.Remote() {
				owners[resource{kubefields.NestedString(r, "kind"), kubefields.NestedString(r, "namespace"), kubefields.NestedString(r, "name")}] = a
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(applications), func(a *argocd.Application) bool {
		owner := owners[resource{argocd.Kind, a.Namespace(), a.Name()}]
		for _, reference := range kubefields.Nested[[]any](a.Object(), "metadata", "ownerReferences") {
			owner = cmp.Or(owner, owners[resource{kubefields.NestedString(reference, "kind"), a.Namespace(), kubefields.NestedString(reference, "name")}])
		}
		if owner == nil || owner == a {
			return false
		}
		own := gitRepos(a)
		return len(own) == 0 || slices.ContainsFunc(gitRepos(owner), func(url string) bool { return slices.Contains(own, url) })
	})
}

func gitRepos(a *argocd.Application) (urls []string) {
	sources, _, _ := a.Sources() // Invalid sources read nothing.
	for _, s := range sources {
		if s.Chart == "" {
			urls = append(urls, argocd.NormalURL(s.RepoURL))
		}
	}
	return urls
}

// KnownWithRoots is like Known, and adds the Applications that a preview cannot find by itself.
func (c *Cluster) KnownWithRoots() (facts.Cluster, error) {
	known := c.Known()
	known.Applications = map[string][]*argocd.Application{}
	if c == nil {
		return known, nil
	}
	var all []*argocd.Application
	_, err := argocd.Read(filepath.Join(c.name, ApplicationsFile), bytes.NewReader(c.applications), func(a *argocd.Application) error {
		all = append(all, a)
		return nil
	})
	known.Applications[c.name] = OutsideGit(all)
	return known, err
}
