// Package compare finds the differences between a values repo and a cluster, in each app's values or in its rendered
// objects. It modifies neither side. Results are safe to print: secrets are masked, and changed secrets are marked.
// Anything that cannot be compared is reported as a finding, never as equal.
package compare

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Rule IDs of the findings that prevent an app from being compared.
const (
	// RuleUnsynced means that Argo CD has not synced the app yet, so it has no live values.
	RuleUnsynced = "live-not-synced"
	// RuleCommit means that the value files of the synced commit cannot be read from the clone.
	RuleCommit = "live-commit-missing"
)

// Commits reads files from git commits. gitrepo.Repo implements it. The error wraps gitrepo.ErrNoCommit if the clone
// lacks the commit.
type Commits interface {
	FileAt(ctx context.Context, commit, path string) (data []byte, found bool, err error)
}

// Comparer compares apps. It is not safe for concurrent use.
type Comparer struct {
	// Detector finds the secrets to mask.
	Detector *secret.Detector
	// Commits reads the synced values of migrated apps. It is nil if the values repo is not a git clone.
	Commits Commits
	// Releases reads the Helm release of an Application without values. It is nil if there is no cluster.
	Releases live.Releases
	// Charts finds value files outside the values repo. It is nil if no charts are available.
	Charts live.Charts
	// Helm is the major version of Helm used to parse values and render charts. The default is 3.
	Helm helmversion.Major
}

// Values is the result of comparing the values of one app.
type Values struct {
	// Differences are sorted by path.
	Differences []Difference
	// Source holds the differences in the chart or its rendering options. It is nil if there are none, or if the repo has
	// no Application for the app.
	Source *Object
	// Findings holds the errors that prevented the comparison, and warnings about the live values.
	Findings []finding.Finding
}

// Compared reports whether the values could be compared.
func (v Values) Compared() bool { return !finding.HasError(v.Findings) }

// Values compares an app's user-supplied values in the repo with its live values. Chart defaults are not included.
// Values that Helm treats alike are equal, and lists are compared whole. Values returns an error if the cluster or the
// clone cannot be read.
func (c *Comparer) Values(ctx context.Context, repo inventory.App, application *argocd.Application) (Values, error) {
	r := &appReader{Comparer: c, id: repo.ID}
	doc, err := r.live(ctx, application)
	if err != nil {
		return Values{}, err
	}
	r.checkRepo(repo)
	out := Values{Findings: r.findings}
	if doc == nil || !out.Compared() {
		return out, nil
	}
	out.Differences = c.differences(doc.Values, repo.User())
	if repo.Application != nil {
		out.Source = c.source(r.applied, repo.Application)
	}
	return out, nil
}

// checkRepo adds an error if a value file is missing, or if the Application does not read exactly the app's two files.
func (r *appReader) checkRepo(repo inventory.App) {
	if repo.Application != nil {
		if _, reads := repo.Application.InNewForm(); !reads {
			r.fail(argocd.RuleValueFiles, repo.Application.File+": helm.valueFiles must list only values.managed.yaml and values.custom.yaml",
				"correct the file; for details, run "+finding.Command("kubectl apl validate"))
		}
	}
	for _, file := range []struct {
		path string
		doc  *values.Document
	}{{layout.ManagedFile(repo.ID), repo.Managed}, {layout.CustomFile(repo.ID), repo.Custom}} {
		if file.doc == nil {
			r.fail(check.RuleFileMissing, "Argo CD cannot render the app: missing "+file.path,
				"run "+finding.Command("kubectl apl migrate", repo.ID.String()))
		}
	}
}

// appReader reads the live values of one app and collects findings.
type appReader struct {
	*Comparer
	id       app.ID
	findings []finding.Finding
	// applied is the Application that supplies the live values.
	applied *argocd.Application
}

func (r *appReader) add(f finding.Finding) {
	f.App = r.id.String()
	r.findings = append(r.findings, f)
}

// addLive records a finding about the live values if it is an error, or a warning that they come from an old Helm
// release. Other warnings matter only to a migration.
func (r *appReader) addLive(f finding.Finding) {
	if f.Severity == finding.Error || f.Rule == live.RuleRelease {
		r.add(f)
	}
}

func (r *appReader) fail(rule, message string, next finding.Advice) {
	r.add(finding.Finding{Rule: rule, Severity: finding.Error, Message: message, Next: next})
}

// live returns the live values. If they are unknown, it adds a finding and returns nil. If the Application reads its
// values from git, the source that Argo CD last synced is used. That source may be older and have inline values.
func (r *appReader) live(ctx context.Context, application *argocd.Application) (*values.Document, error) {
	r.applied = application
	doc, err := r.inline(ctx, application)
	if !errors.Is(err, live.ErrInRepo) {
		return doc, err
	}
	deployed, ok := application.Deployed()
	if !ok {
		r.fail(RuleUnsynced, "live values unknown: the app has not synced yet", "check "+
			finding.Command("kubectl apl status", r.id.String()))
		return nil, nil
	}
	r.applied = deployed.Application
	doc, err = r.inline(ctx, deployed.Application)
	if !errors.Is(err, live.ErrInRepo) {
		return doc, err
	}
	return r.atCommit(ctx, deployed.Commit)
}

// inline reads the values from an Application or its Helm release. It returns live.ErrInRepo if they are in git.
func (r *appReader) inline(ctx context.Context, application *argocd.Application) (*values.Document, error) {
	places := live.Places{Application: application, Charts: r.Charts}
	doc, err := live.Reader{
		Application: application, ID: r.id, Add: r.addLive, File: places.File, Releases: r.Releases, Helm: r.Helm,
	}.Values(ctx)
	if _, ok := errors.AsType[live.UnreadableError](err); ok {
		f := finding.Finding{Rule: "values-parse", Severity: finding.Error, Message: err.Error(), Next: "fix the live values"}
		if at, ok := errors.AsType[*values.Error](err); ok {
			f.File, f.Line, f.Column, f.Message = at.Name, at.Line, at.Column, at.Message
		}
		r.add(f)
		return nil, nil
	}
	return doc, err
}

// atCommit reads and merges the two value files of a commit in the clone.
func (r *appReader) atCommit(ctx context.Context, commit string) (*values.Document, error) {
	fetch := "run " + finding.Command("git fetch") + ", and check that --repo is the repo that Argo CD syncs"
	if r.Commits == nil {
		r.fail(RuleCommit, fmt.Sprintf("cannot read synced commit %.10s: the values repo is not a git clone", commit),
			"pass a clone with --repo")
		return nil, nil
	}
	var layers []*values.Document
	for _, path := range []string{layout.ManagedFile(r.id), layout.CustomFile(r.id)} {
		data, found, err := r.Commits.FileAt(ctx, commit, path)
		switch {
		case errors.Is(err, gitrepo.ErrNoCommit):
			r.fail(RuleCommit, fmt.Sprintf("synced commit %.10s not found in the clone", commit), fetch)
			return nil, nil
		case err != nil:
			return nil, fmt.Errorf("read %s of commit %.10s: %w", path, commit, err)
		case !found:
			r.fail(RuleCommit, fmt.Sprintf("synced commit %.10s has no %s", commit, path), fetch)
			return nil, nil
		}
		doc, err := valuesinput.For(r.Helm).Parse(path, data)
		if err != nil {
			r.fail("values-parse", fmt.Sprintf("at synced commit %.10s: %v", commit, err), "fix it and sync the app")
			return nil, nil
		}
		layers = append(layers, doc)
	}
	return values.Overlay(r.id.String(), layers...), nil
}
