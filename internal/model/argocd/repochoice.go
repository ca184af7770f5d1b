package argocd

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Settings holds the fields of env/settings/otomi.yaml that Applications depend on. Missing fields are empty.
type Settings struct {
	// Version is the platform version.
	Version string
	// Repo is spec.git, which may be a stale leftover from an older platform version.
	Repo ValuesRepo
}

// ReadSettings parses the content of env/settings/otomi.yaml. A parse error includes the position.
func ReadSettings(data []byte) (Settings, error) {
	tree, err := values.DecodeObject(layout.SettingsFile, data)
	if err != nil {
		return Settings{}, err
	}
	spec := child(tree, "spec")
	git := child(spec, "git")
	return Settings{Version: text(spec, "version"), Repo: ValuesRepo{URL: text(git, "repoUrl"), Revision: text(git, "branch")}}, nil
}

// FromFlags and FromGitOps are values of RepoChoice.Source.
const (
	FromFlags  = "flags"
	FromGitOps = "the live gitops Applications"
)

// RuleRepoDiffers reports that the settings or the gitops Applications name a values repo other than the chosen one.
const RuleRepoDiffers = "values-repo-differs"

// RepoChoice is the result of ChooseValuesRepo. Its URL contains no credentials.
type RepoChoice struct {
	URL, Revision string
	// Source names where the choice came from: FromFlags, FromGitOps or layout.SettingsFile. If the flags gave only the
	// URL or only the revision, it names both origins.
	Source string
	// Findings warns if the settings or the gitops Applications name a different repo.
	Findings []finding.Finding
}

// FromSettings reports whether the URL or the revision came from the settings file alone.
func (c RepoChoice) FromSettings() bool { return strings.HasSuffix(c.Source, layout.SettingsFile) }

// ChooseValuesRepo chooses the URL and revision from which Argo CD reads the values repo. It prefers the flags, then
// the live gitops Applications, then the settings. Empty fields count as unset.
//
// It fails if the gitops Applications disagree and the flags do not settle the choice. It also fails if the URL or
// revision is missing or invalid, or if the URL contains credentials, which would be committed.
func ChooseValuesRepo(apps []*Application, flags, settings ValuesRepo) (RepoChoice, error) {
	choice := RepoChoice{URL: flags.URL, Revision: flags.Revision, Source: FromFlags}
	live, err := choice.live(apps)
	if err != nil {
		return RepoChoice{}, err
	}
	fallback, source := live, FromGitOps
	if live.URL == "" {
		fallback, source = settings, layout.SettingsFile
	}
	if choice.URL == "" || choice.Revision == "" {
		if choice.Source = source; choice.URL != "" || choice.Revision != "" {
			choice.Source = FromFlags + " and " + source
		}
	}
	choice.URL, choice.Revision = cmp.Or(choice.URL, fallback.URL), cmp.Or(choice.Revision, fallback.Revision)
	if choice.URL == "" || choice.Revision == "" {
		return RepoChoice{}, errors.New("unknown values repo URL or branch: no gitops-* Application, " +
			"and no spec.git in " + layout.SettingsFile + "; set --values-repo-url and --values-revision")
	}
	if err := errors.Join(CheckRepoURL(choice.URL), CheckRevision(choice.Revision)); err != nil {
		return RepoChoice{}, fmt.Errorf("values repo (from %s): %w; set --values-repo-url and --values-revision", choice.Source, err)
	}
	if RedactURL(choice.URL) != choice.URL {
		return RepoChoice{}, fmt.Errorf("values repo URL %s has credentials that would be committed; "+
			"set --values-repo-url without them", RedactURL(choice.URL))
	}
	choice.warnOfOther(live, finding.Finding{Message: "the live gitops Applications sync a different values repo"})
	choice.warnOfOther(settings, finding.Finding{Message: "the settings name a different values repo", File: layout.SettingsFile, Path: "spec.git"})
	return choice, nil
}

// live returns the repo that the gitops Applications agree on, or the zero value.
func (c *RepoChoice) live(apps []*Application) (ValuesRepo, error) {
	found := ValuesRepos(apps)
	switch len(found) {
	case 0:
		return ValuesRepo{}, nil
	case 1:
		return found[0], nil
	}
	var list []string
	for _, r := range found {
		list = append(list, fmt.Sprintf("%s (%s)", r, strings.Join(r.Applications, ", ")))
	}
	message := "the live gitops Applications sync different values repos: " + strings.Join(list, "; ")
	if c.URL == "" || c.Revision == "" {
		return ValuesRepo{}, errors.New(message + "; set --values-repo-url and --values-revision")
	}
	c.Findings = append(c.Findings, finding.Finding{Rule: RuleRepoDiffers, Severity: finding.Warning, Message: message})
	return ValuesRepo{}, nil
}

// warnOfOther adds the finding as a warning if the given repo differs from the chosen one.
func (c *RepoChoice) warnOfOther(other ValuesRepo, f finding.Finding) {
	if other.URL == "" || other.URL == c.URL && SameRevision(other.Revision, c.Revision) {
		return
	}
	f.Rule, f.Severity = RuleRepoDiffers, finding.Warning
	f.Message += fmt.Sprintf(", %s; generated Applications use %s at %s (from %s)", other, c.URL, c.Revision, c.Source)
	if c.Source != FromFlags {
		f.Next = "if that is the wrong repo, set --values-repo-url and --values-revision"
	}
	c.Findings = append(c.Findings, f)
}
