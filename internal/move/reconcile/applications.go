package reconcile

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// applicationFile is an Application file in the repo. application is nil if the file is invalid.
type applicationFile struct {
	path        string
	text        []byte
	application *argocd.Application
	unreadable  *readError
}

// readApplications reads the Application files of platform apps. An invalid file blocks only its own app, which is
// identified by the file name.
func (p *planner) readApplications() error {
	paths, err := p.in.Repo.List(layout.ApplicationsDir)
	if err != nil {
		return err
	}
	p.files = map[app.ID]*applicationFile{}
	for _, path := range paths {
		if !inventory.IsApplication(path) {
			continue
		}
		text, found, err := p.in.Repo.ReadFile(path)
		if err != nil {
			p.addUnreadable(&readError{path, err})
			continue
		}
		if !found {
			continue
		}
		file, id, err := readApplication(path, text)
		switch {
		case err != nil:
			f := finding.Finding{Rule: ruleOtherFile, Severity: finding.Warning, File: path, Message: err.Error(),
				Next: "fix the file; it stops Argo CD from syncing the whole folder"}
			if at, ok := errors.AsType[*values.Error](err); ok {
				f.Line, f.Column, f.Message = at.Line, at.Column, at.Message
			}
			p.plan.Findings = append(p.plan.Findings, f)
			if id, ok := appOfFile(p, path); ok {
				p.files[id] = &applicationFile{path: path, text: text}
			}
		case file != nil:
			p.files[id] = file
		}
	}
	return nil
}

// addUnreadable records an Application file that cannot be read. If it belongs to no release, it only warns.
func (p *planner) addUnreadable(err *readError) {
	if id, ok := appOfFile(p, err.path); ok {
		p.files[id] = &applicationFile{path: err.path, unreadable: err}
		return
	}
	f := err.finding()
	f.Severity = finding.Warning
	p.plan.Findings = append(p.plan.Findings, f)
}

// appOfFile returns the ID of the release whose Application file has the given path.
func appOfFile(p *planner, path string) (app.ID, bool) {
	for r := range p.in.Registry.All() {
		if layout.ApplicationFile(r.ID) == path {
			return r.ID, true
		}
	}
	return app.ID{}, false
}

// readApplication parses an Application file. It returns nil for an Application that is not a platform app.
func readApplication(path string, text []byte) (*applicationFile, app.ID, error) {
	object, err := values.DecodeObject(path, text)
	if err != nil {
		return nil, app.ID{}, err
	}
	a, err := argocd.New(object)
	if err != nil {
		return nil, app.ID{}, err
	}
	if class, _ := a.Class(); class != argocd.Platform {
		return nil, app.ID{}, nil
	}
	id, err := a.ID()
	switch {
	case err != nil:
		return nil, app.ID{}, err
	case layout.ApplicationFile(id) != path:
		return nil, app.ID{}, fmt.Errorf("the Application of %s must be in %s", id, layout.ApplicationFile(id))
	}
	return &applicationFile{path: path, text: text, application: a}, id, nil
}

// readRepos determines the values repo and the charts repo for new Application files. Unless the root app or the options
// give them, they come from the existing files. If those use several charts repos, the most common one wins.
func (p *planner) readRepos() error {
	charts := map[string]int{}
	repos := map[string]argocd.ValuesRepo{}
	for _, file := range p.files {
		if file.application == nil {
			continue
		}
		if chart, err := file.application.ChartSource(); err == nil && chart.Path != "" {
			charts[chart.RepoURL]++
		}
		if url, revision, ok := file.application.ValuesSource(); ok {
			repo := argocd.ValuesRepo{URL: url, Revision: strings.TrimPrefix(revision, "refs/heads/")}
			repos[repo.String()] = repo
		}
	}
	p.charts = cmp.Or(p.options.ChartsURL, mostCommon(charts))
	names := slices.Sorted(maps.Keys(repos))
	repo := p.in.ValuesRepo
	if repo.URL == "" && len(names) == 1 {
		repo = repos[names[0]]
	}
	p.form = argocd.Form{ValuesRepoURL: cmp.Or(p.options.ValuesURL, repo.URL), ValuesRevision: cmp.Or(p.options.ValuesRevision, repo.Revision)}
	if p.unattended() { // it has no flags to resolve a conflict, which then blocks only an app that needs a new file
		return nil
	}
	if len(names) > 1 && (p.form.ValuesRepoURL == "" || p.form.ValuesRevision == "") {
		return fmt.Errorf("the Application files use different values repos: %s; set --values-repo-url and --values-revision", strings.Join(names, "; "))
	}
	for _, url := range []string{p.charts, p.form.ValuesRepoURL} {
		if url == "" {
			continue
		}
		if err := argocd.CheckRepoURL(url); err != nil {
			return err
		}
		if shown := argocd.RedactURL(url); shown != url {
			return fmt.Errorf("the URL %s contains credentials; remove them", shown)
		}
	}
	return nil
}

// mostCommon returns the key with the highest count. On a tie, it returns the one that sorts first.
func mostCommon(counts map[string]int) string {
	best := ""
	for text, n := range counts {
		if n > counts[best] || n == counts[best] && text < best {
			best = text
		}
	}
	return best
}
