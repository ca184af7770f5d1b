package settingschange

import (
	"io/fs"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// defaultChartsURL is the operator's default for APPS_REPO_URL.
const defaultChartsURL = "https://github.com/linode/apl-core.git"

// InlineFile is the File of the Applications that are not in git: the folder from which the operator computes them.
const InlineFile = "env"

// applicationFile is the Application of an app that has moved to git.
type applicationFile struct {
	path        string
	text        []byte
	application *argocd.Application
}

// repos holds the repos that the operator names in its Applications.
type repos struct {
	charts string
	values valuesRepo // empty if no app has moved
}

type valuesRepo struct{ url, revision string }

// readApplications finds the Applications in git, by name. The preview itself reports a file that cannot be read.
func (s *side) readApplications() {
	s.inGit = map[string]applicationFile{}
	entries, _ := fs.ReadDir(s.fs, layout.ApplicationsDir) // The folder is missing until an app has moved.
	for _, entry := range entries {
		name := layout.ApplicationsDir + "/" + entry.Name()
		if !inventory.IsManifest(name) {
			continue
		}
		text, err := fs.ReadFile(s.fs, name)
		if err != nil {
			continue
		}
		object, err := values.DecodeObject(name, text)
		if err != nil {
			continue
		}
		if application, err := argocd.New(object); err == nil {
			s.inGit[application.Name()] = applicationFile{path: name, text: text, application: application}
		}
	}
}

// repos returns the repos that most of the moved apps name.
func (s *side) repos() repos {
	charts := map[string]int{}
	valuesRepos := map[valuesRepo]int{}
	found := repos{charts: defaultChartsURL}
	for _, name := range slices.Sorted(maps.Keys(s.inGit)) {
		application := s.inGit[name].application
		url, revision, hasValues := application.ValuesSource()
		chart, err := application.ChartSource()
		if err != nil || !hasValues || chart.Path == "" {
			continue
		}
		charts[chart.RepoURL]++
		if charts[chart.RepoURL] > charts[found.charts] {
			found.charts = chart.RepoURL
		}
		repo := valuesRepo{url: url, revision: revision}
		valuesRepos[repo]++
		if valuesRepos[repo] > valuesRepos[found.values] {
			found.values = repo
		}
	}
	return found
}

// readsManaged reports whether the Application takes its values from the managed file of a release.
func (f applicationFile) readsManaged(id app.ID) bool {
	chart, err := f.application.ChartSource()
	valueFiles, _ := chart.Helm()["valueFiles"].([]any)
	return err == nil && slices.Contains(valueFiles, any(layout.ValueFiles(id)[0]))
}

// inlineApplication returns the Application that the operator writes for a release.
func (r *round) inlineApplication(id app.ID, chartsURL string) *argocd.Application {
	computed := r.releases[id]
	application := argocd.Made(id, chartsURL, computed.chart, r.version)
	at := values.Path{}.Key("spec").Key("source").Key("helm").Key("values")
	values.Put(application.Object(), at, string(computed.text))
	application.File = InlineFile
	return application
}
