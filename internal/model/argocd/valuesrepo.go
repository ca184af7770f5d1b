package argocd

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// ValuesRepo is a git repo and revision from which Argo CD syncs manifests.
type ValuesRepo struct {
	// URL may contain credentials. Use String to display it, and never encode it.
	URL      string `json:"-"`
	Revision string
	// Applications lists the sorted names of the Applications that sync from the repo.
	Applications []string
}

// String returns "URL at revision", without credentials.
func (r ValuesRepo) String() string { return RedactURL(r.URL) + " at " + r.Revision }

// ValuesRepos returns the repos and revisions from which the gitops Applications sync env/manifests, sorted and without
// duplicates. More than one result means that the Applications disagree. URLs are compared as by SameRepo.
func ValuesRepos(apps []*Application) []ValuesRepo {
	type key struct{ repo, revision string }
	found := map[key]*ValuesRepo{}
	for _, a := range apps {
		if class, _ := a.Class(); class != GitOps {
			continue
		}
		sources, _, err := a.sources()
		if err != nil {
			continue // invalid sources sync nothing
		}
		for _, s := range sources {
			if !underManifests(s.Path) || s.RepoURL == "" {
				continue
			}
			k := key{normalURL(s.RepoURL), ShortRevision(s.TargetRevision)}
			r, ok := found[k]
			if !ok {
				r = &ValuesRepo{URL: s.RepoURL, Revision: revision(s.TargetRevision)}
				found[k] = r
			}
			r.URL, r.Revision = min(r.URL, s.RepoURL), min(r.Revision, revision(s.TargetRevision))
			if !slices.Contains(r.Applications, a.Name()) {
				r.Applications = append(r.Applications, a.Name())
			}
		}
	}
	out := make([]ValuesRepo, 0, len(found))
	for _, r := range found {
		slices.Sort(r.Applications)
		out = append(out, *r)
	}
	slices.SortFunc(out, func(a, b ValuesRepo) int {
		return cmp.Or(cmp.Compare(a.URL, b.URL), cmp.Compare(a.Revision, b.Revision))
	})
	return out
}

// Find returns the named Application in Argo CD's namespace, and reports whether it exists.
func Find(apps []*Application, name string) (*Application, bool) {
	i := slices.IndexFunc(apps, func(a *Application) bool { return a.Name() == name && a.Namespace() == Namespace })
	if i < 0 {
		return nil, false
	}
	return apps[i], true
}

func underManifests(folder string) bool {
	folder = path.Clean("/" + folder)[1:]
	return folder == layout.ManifestsDir || strings.HasPrefix(folder, layout.ManifestsDir+"/")
}

// revision returns target, or Argo CD's default HEAD if target is empty.
func revision(target string) string { return cmp.Or(target, "HEAD") }

func sameRepo(a, b string) bool { return normalURL(a) == normalURL(b) }

// normalURL implements NormalURL, following Argo CD's NormalizeGitURL.
func normalURL(url string) string {
	url = strings.ToLower(strings.TrimSpace(url))
	if user, rest, ok := strings.Cut(url, "@"); ok && !strings.ContainsAny(user, ":/") {
		url = user + "@" + strings.Replace(rest, ":", "/", 1) // git@host:path
	}
	url = strings.TrimSuffix(url, ".git")
	return strings.TrimPrefix(url, "ssh://")
}

// Syncs reports whether the Application syncs a folder of a git repo. That is the case if a source's path is the
// folder, or is a parent folder and the source sets directory.recurse.
func (a *Application) Syncs(folder string) bool {
	sources, _, err := a.sources()
	if err != nil {
		return false // invalid sources sync nothing
	}
	return slices.ContainsFunc(sources, func(s Source) bool {
		at := path.Clean("/" + s.Path)[1:]
		recurse, _ := child(s.tree, "directory")["recurse"].(bool)
		return s.Chart == "" && (at == folder || recurse && (at == "" || strings.HasPrefix(folder, at+"/")))
	})
}
