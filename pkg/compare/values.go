// Package compare owns the question where the repo and the cluster differ: in the values of an app, path by path, and in its objects. What it
// returns is fit to be seen: secrets are masked, so that one can see that they change, and what cannot be compared is a finding, never equal. It
// changes nothing on either side.
package compare

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// The rules of what keeps an app from being compared.
const (
	// RuleUnsynced: Argo CD has applied nothing of the app yet, so that it has no values in the cluster.
	RuleUnsynced = "live-not-synced"
	// RuleCommit: the cluster has the values of a commit that the clone does not have.
	RuleCommit = "live-commit-missing"
)

// Commits reads files of commits; gitrepo.Repo does. The error wraps gitrepo.ErrNoCommit where the clone does not have the commit.
type Commits interface {
	FileAt(ctx context.Context, commit, path string) (data []byte, found bool, err error)
}

// Comparer compares apps. It is not for use by more than one goroutine at a time.
type Comparer struct {
	// Detector finds the secrets that are masked.
	Detector *secret.Detector
	// Commits is the clone of the values repo, for apps whose values are in git already; nil where the repo is in no git repository.
	Commits Commits
	// Releases reads the Helm release of an app whose Application holds no values; nil without a cluster.
	Releases live.Releases
	// Charts finds value files that are not in the values repo; nil where no charts are at hand.
	Charts live.Charts
	// Helm is the major version that reads the live values and renders; "" is 3.
	Helm helm.Major
}

// Values is how the values of an app differ.
type Values struct {
	// Differences are sorted by path.
	Differences []Difference
	// Source is how the chart differs, or the options that it is rendered with; nil where they do not, or the repo has no Application of the app.
	Source *Object
	// Findings of severity error say why the values cannot be compared, or not all of them; others what is to be known of the live ones.
	Findings []finding.Finding
}

// Compared tells whether the values could be compared at all.
func (v Values) Compared() bool { return !finding.HasError(v.Findings) }

// Values tells at which paths the values that the repo gives an app differ from those that it has in the cluster. Values are those that people and
// the platform supply; the chart's defaults are on neither side. What says the same to Helm is no difference, and lists are compared whole. The error
// is for a cluster, or a clone, that cannot be read.
func (c *Comparer) Values(ctx context.Context, repo inventory.App, application *argocd.Application) (Values, error) {
	r := &reading{Comparer: c, id: repo.ID}
	doc, err := r.live(ctx, application)
	if err != nil {
		return Values{}, err
	}
	r.repo(repo)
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

// repo tells why the two value files of the repo are not what its Application would give the app.
func (r *reading) repo(repo inventory.App) {
	if repo.Application != nil {
		if _, reads := repo.Application.InNewForm(); !reads {
			r.fail(argocd.RuleValueFiles, repo.Application.File+": the Application must read exactly the app's two value files",
				"fix it; see kubectl apl validate")
		}
	}
	for _, file := range []struct {
		path string
		doc  *values.Document
	}{{layout.ManagedFile(repo.ID), repo.Managed}, {layout.CustomFile(repo.ID), repo.Custom}} {
		if file.doc == nil {
			r.fail(check.RuleFileMissing, "Argo CD cannot render the app: missing "+file.path,
				"run kubectl apl migrate "+repo.ID.String())
		}
	}
}

// reading is the reading of one app's live values.
type reading struct {
	*Comparer
	id       app.ID
	findings []finding.Finding
	// applied is the Application whose values are the live ones.
	applied *argocd.Application
}

func (r *reading) add(f finding.Finding) {
	f.App = r.id.String()
	r.findings = append(r.findings, f)
}

// ofLive keeps what there is to say of live values. Most warnings are for those who move them; here one matters: that they are of an old Helm release.
func (r *reading) ofLive(f finding.Finding) {
	if f.Severity == finding.Error || f.Rule == live.RuleRelease {
		r.add(f)
	}
}

func (r *reading) fail(rule, message, next string) {
	r.add(finding.Finding{Rule: rule, Severity: finding.Error, Message: message, Next: next})
}

// live reads the live values; nil where they cannot be told, which is a finding then. Those of an Application that reads its values from git are what
// Argo CD applied last, which can be an older form of it, with the values inline.
func (r *reading) live(ctx context.Context, application *argocd.Application) (*values.Document, error) {
	r.applied = application
	doc, err := r.inline(ctx, application)
	if !errors.Is(err, live.ErrInRepo) {
		return doc, err
	}
	deployed, ok := application.Deployed()
	if !ok {
		r.fail(RuleUnsynced, "live values unknown: the app has not synced yet", "check kubectl apl status "+r.id.String())
		return nil, nil
	}
	r.applied = deployed.Application
	doc, err = r.inline(ctx, deployed.Application)
	if !errors.Is(err, live.ErrInRepo) {
		return doc, err
	}
	return r.atCommit(ctx, deployed.Commit)
}

// inline reads the values that an Application holds, or its Helm release. The error is live.ErrInRepo where git has them.
func (r *reading) inline(ctx context.Context, application *argocd.Application) (*values.Document, error) {
	places := live.Places{Application: application, Charts: r.Charts}
	doc, err := live.Reader{
		Application: application, ID: r.id, Add: r.ofLive, File: places.File, Releases: r.Releases, Helm: r.Helm,
	}.Values(ctx)
	var unreadable live.UnreadableError
	if errors.As(err, &unreadable) {
		f := finding.Finding{Rule: "values-parse", Severity: finding.Error, Message: err.Error(), Next: "fix the live values"}
		var at *values.Error
		if errors.As(err, &at) {
			f.File, f.Line, f.Column, f.Message = at.Name, at.Line, at.Column, at.Message
		}
		r.add(f)
		return nil, nil
	}
	return doc, err
}

// atCommit reads the two value files as a commit of the clone has them.
func (r *reading) atCommit(ctx context.Context, commit string) (*values.Document, error) {
	const fetch = "run git fetch, and check that --repo is the repo that Argo CD syncs"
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
