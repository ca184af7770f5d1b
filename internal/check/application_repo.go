package check

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// misplaced checks that the file is named after its app.
func (r *run) misplaced(a *applicationFile) []placed {
	if a.id == (app.ID{}) || a.path == layout.ApplicationFile(a.id) || r.duplicated[a.path] {
		return nil
	}
	return shape(values.PathOf("metadata", "name"), "the Application is in the wrong file", gitMove(a.path, layout.ApplicationFile(a.id)))
}

// clusterFields warns about fields that the API server or a controller sets, because Argo CD would reapply them from
// git on every sync. It also warns if the annotation argocd.RefreshPaths omits the value files.
func (a *applicationFile) clusterFields() []placed {
	var out []placed
	warn := func(at values.Path, message string) {
		out = append(out, asWarnings(shape(at, message, "remove it"))...)
	}
	for _, at := range []values.Path{
		values.PathOf("status"), values.PathOf("operation"),
		values.PathOf("metadata", "creationTimestamp"), values.PathOf("metadata", "deletionTimestamp"), values.PathOf("metadata", "generation"), values.PathOf("metadata", "managedFields"),
		values.PathOf("metadata", "ownerReferences"), values.PathOf("metadata", "resourceVersion"), values.PathOf("metadata", "selfLink"), values.PathOf("metadata", "uid"),
	} {
		if v, _ := values.Lookup(a.app.Object(), at); v != nil {
			warn(at, "this field is set by the cluster and does not belong in git")
		}
	}
	for _, key := range a.app.Records() {
		warn(values.PathOf("metadata", "annotations", key), "this annotation records live state and does not belong in git")
	}
	if hooks := a.app.HookFinalizers(); len(hooks) > 0 {
		warn(values.PathOf("metadata", "finalizers"), "Argo CD manages "+strings.Join(hooks, " and ")+" itself; every sync would add it back")
	}
	paths := a.app.Annotation(argocd.RefreshPaths)
	if want := argocd.WatchValueFiles(paths, a.id); a.id != (app.ID{}) && want != paths {
		out = append(out, asWarnings(shape(values.PathOf("metadata", "annotations", argocd.RefreshPaths),
			"these paths omit the value files, so Argo CD may miss changes to them", finding.Prose("append "+strings.TrimPrefix(want, paths))))...)
	}
	return out
}

// secretsOf finds literal secrets in the whole file.
func (r *run) secretsOf(a *applicationFile) []finding.Finding {
	if a.doc == nil || a.id == (app.ID{}) {
		return nil
	}
	return secretFindings(RuleArtifactSecret, a.path, "app: "+a.id.String(), 0, r.scanner.Values(a.id, a.path, a.doc, a.above))
}

// credentials reports repo URLs that contain a user or password. It skips URLs that the secret scan has reported.
func credentials(s *subject, secrets []finding.Finding) []placed {
	var out []placed
	for i, source := range s.sources {
		at, shown := s.at(i).Key("repoURL"), argocd.RedactURL(source.RepoURL)
		known := slices.ContainsFunc(secrets, func(f finding.Finding) bool { return f.Path == at.String() })
		if shown != source.RepoURL && !known && len(out) < maxFaults {
			out = append(out, errorAt(at, RuleArtifactSecret, "possible credentials in URL "+shown, "move them to an Argo CD repository Secret"))
		}
	}
	return out
}

// commonValuesRepo returns the values repo that the most Applications refer to. On a tie, the first in file order wins.
// It returns the zero ValuesRepo if no Application refers to a values repo.
func (r *run) commonValuesRepo() argocd.ValuesRepo {
	var repos []argocd.ValuesRepo
	var counts []int
	for _, a := range r.applications {
		if !a.bound {
			continue
		}
		s := a.subject()
		repo, _, ok := s.readsFrom()
		if !ok {
			continue
		}
		i := slices.IndexFunc(repos, repo.Same)
		if i < 0 {
			i, repos, counts = len(repos), append(repos, repo), append(counts, 0)
		}
		counts[i]++
	}
	if len(repos) == 0 {
		return argocd.ValuesRepo{}
	}
	return repos[slices.Index(counts, slices.Max(counts))]
}

// readsFrom returns the repo that holds the value files, and the path of the Application source that names this repo.
// ok is false unless there is exactly one such source.
func (s *subject) readsFrom() (repo argocd.ValuesRepo, at values.Path, ok bool) {
	if len(s.refs) != 1 || s.refs[0] == s.chart || s.sources[s.refs[0]].RepoURL == "" {
		return repo, nil, false
	}
	source := s.sources[s.refs[0]]
	return argocd.ValuesRepo{URL: source.RepoURL, Revision: source.TargetRevision}, s.at(s.refs[0]), true
}

// otherRepo warns if the Application reads its values from a different repo or revision than most others.
func (r *run) otherRepo(s *subject) []placed {
	repo, at, ok := s.readsFrom()
	if !ok || r.valuesRepo.Same(repo) {
		return nil
	}
	key := "repoURL"
	if r.valuesRepo.Same(argocd.ValuesRepo{URL: repo.URL, Revision: r.valuesRepo.Revision}) {
		key = "targetRevision"
	}
	return asWarnings(shape(at.Key(key), fmt.Sprintf("values are read from %s; most other Applications use %s", repo, r.valuesRepo), "use the same repo and revision"))
}

// missingFiles reports entries of helm.valueFiles whose file does not exist. subject.valueFiles checks the list itself.
func (r *run) missingFiles(s *subject) []placed {
	u := r.unitOf(s.id)
	if s.chart < 0 || u == nil {
		return nil
	}
	list, _ := s.sources[s.chart].Helm()["valueFiles"].([]any)
	var out []placed
	for slot, entry := range layout.ValueFiles(s.id) {
		i := slices.Index(list, any(entry))
		if i < 0 || [...]bool{u.managed, u.custom}[slot] {
			continue
		}
		_, file, _ := strings.Cut(entry, "/")
		what := " not found"
		if r.has(file) {
			what = " is neither a regular file nor a link to one in the repo"
		}
		at := s.at(s.chart).Key("helm").Key("valueFiles").Index(i)
		next := [...]finding.Advice{"run " + finding.Command("kubectl apl reconcile"), "create the file; if you have no overrides, it can contain just a comment"}[slot]
		if j := slices.IndexFunc(r.strays, func(f File) bool { return f.Path != file && meantValueFile(f.Path) == file }); j >= 0 {
			next = "rename the similar file: " + gitMove(r.strays[j].Path, file)
		}
		r.missing.Store(file, true)
		out = append(out, errorAt(at, RuleFileMissing, file+what+": Argo CD cannot sync the app", next))
	}
	return out
}

// has reports whether the repo has a file or link at the path.
func (r *run) has(file string) bool {
	_, there := slices.BinarySearch(r.paths, file)
	return there
}
