package migrate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// findValuesRepo determines the URL and revision at which Argo CD reads the values repo. It returns an error if they
// are unknown, or if the gitops Applications disagree.
func (p *planner) findValuesRepo(plan *Plan) error {
	data, found, err := p.in.Repo.ReadFile(layout.SettingsFile)
	if err != nil {
		return fmt.Errorf("read %s: %w", layout.SettingsFile, err)
	}
	var settings argocd.Settings
	if found {
		if settings, err = argocd.ReadSettings(data); err != nil {
			return err
		}
	}
	p.platform = settings.Version
	if p.settings, err = valuefile.Settings(p.in.Repo); err != nil {
		return err
	}
	flags := argocd.ValuesRepo{URL: p.options.ValuesRepoURL, Revision: p.options.ValuesRevision}
	choice, err := argocd.ChooseValuesRepo(p.in.Applications, flags, settings.Repo)
	if err != nil {
		return err
	}
	plan.ValuesRepo = ValuesRepo{URL: choice.URL, Revision: choice.Revision, Source: choice.Source}
	plan.Findings = append(plan.Findings, choice.Findings...)
	p.form = argocd.Form{ValuesRepoURL: choice.URL, ValuesRevision: choice.Revision}
	p.gitHost = inventory.GitHosts(choice.URL, p.in.Applications, p.in.Repo.ReadFile)
	return nil
}

// readsFormerRepo reports whether a migrated app has been left behind by a move of the values repo. Its Application file
// is then in the repo that the gitops Applications read, but the live Application reads another repo or branch.
func (d *decision) readsFormerRepo() bool {
	if _, moved := d.source.InNewForm(); !moved {
		return false
	}
	_, hasFile, _ := d.in.Repo.HeadFile(layout.ApplicationFile(d.id)) // A file that cannot be read counts as missing.
	return hasFile && slices.ContainsFunc(argocd.ValuesRepos(d.in.Applications), func(repo argocd.ValuesRepo) bool {
		return d.inValuesRepo(argocd.Source{RepoURL: repo.URL, TargetRevision: repo.Revision})
	})
}

// warnOfFormerRepo warns if a migrated app reads its values from another repo or branch than the wanted form does.
func (d *decision) warnOfFormerRepo(wanted argocd.Form) {
	if d.source.Moved(wanted) {
		return
	}
	form, _ := d.source.InNewForm()
	former := argocd.ValuesRepo{URL: form.ValuesRepoURL, Revision: form.ValuesRevision}
	d.add(finding.Finding{Rule: "values-repo-other", Severity: finding.Warning,
		Message: "the Application still reads its values from " + former.String(),
		Next:    finding.Command("kubectl apl reconcile --push") + ", unless apl-controller runs"})
}

// rootApp describes the Application that will sync the Application files after the push.
func (p *planner) rootApp() RootApp {
	name := cmp.Or(p.options.RootApp, DefaultRootApp)
	root := RootApp{Name: name}
	live, found := argocd.Find(p.in.Applications, name)
	root.Live = found
	switch {
	case found && live.Syncs(layout.ApplicationsDir):
		root.Note = "It exists and adopts the Applications after the push."
	case found:
		root.Note = "It does not sync " + layout.ApplicationsDir + ", so it cannot adopt the Applications."
	case name == DefaultRootApp:
		root.Note = "It does not exist yet. After the push, apl-operator creates it."
	default:
		root.Note = "It does not exist. Run kubectl apl bootstrap."
	}
	return root
}
