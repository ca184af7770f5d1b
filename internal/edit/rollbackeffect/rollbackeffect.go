// Package rollbackeffect previews what a rollback does to the objects of its apps. It is apart from package move, so
// that apl-controller does not link the preview.
package rollbackeffect

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
	"github.com/kubectl-apl/kubectl-apl/internal/move/rollback"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Result describes the rollback of each selected Application, and how the rollback changes the apps' objects.
type Result struct {
	*rollback.Plan
	// Effect shows how the apps' objects change. It is present if the rollback changes an app's values or its chart.
	Effect *result.Report `json:"effect,omitempty"`
}

// Preview compares the apps that a plan changes with their inline form. The options say where charts are found.
// What cannot be compared is part of the result, so only the end of ctx is an error.
func Preview(ctx context.Context, deps move.Deps, in rollback.Input, plan *rollback.Plan, options source.Options, helm helmversion.Major) (Result, error) {
	planned := Result{Plan: plan}
	repo, isClone := in.Repo.(*gitrepo.Repo)
	if !isClone || plan.Refused() {
		return planned, nil
	}
	before, after := map[string][]byte{}, map[string][]byte{}
	var names []string
	for _, a := range plan.Apps {
		changes := slices.ContainsFunc(a.Findings, func(f finding.Finding) bool { return f.Rule == "rollback-values" || f.Rule == "rollback-chart" })
		if a.Action != rollback.Restore || !changes {
			continue
		}
		id, _ := app.Parse(a.App) // A plan has only valid IDs.
		committed := headFiles(repo, layout.ManagedFile(id), layout.CustomFile(id), layout.ApplicationFile(id))
		inline, err := asFiles(ctx, id, inlineForm(in, a.Application), committed[layout.ApplicationFile(id)])
		if err != nil {
			planned.add(result.Unknown(result.App{Name: a.App}, result.CauseOther, err))
			continue
		}
		maps.Copy(before, committed)
		maps.Copy(after, inline)
		names = append(names, a.Application)
	}
	if len(names) > 0 {
		options.Dir = repo.Root()
		effect, err := previewFiles(ctx, deps, options, helm, names, before, after)
		if err != nil {
			effect = result.Unknown(result.App{Name: finding.Count(len(names), "app")}, result.CauseOther, err)
		}
		planned.add(effect)
	}
	return planned, ctx.Err()
}

// Brought returns the risks and the findings of the effect, for package decision. It leaves out the apps that were not compared: a
// rollback returns to what has run before, and has to work while the charts' host is down.
func (r Result) Brought() []finding.Finding {
	if r.Effect == nil {
		return nil
	}
	return slices.DeleteFunc(r.Effect.Brought(), func(f finding.Finding) bool { return f.Rule == decision.RuleUnchecked })
}

// add puts a report in the place of the result's effect, with the apps that the effect had.
func (r *Result) add(effect *result.Report) {
	if r.Effect != nil {
		effect.Apps = append(effect.Apps, r.Effect.Apps...)
	}
	r.Effect = effect
}

// headFiles returns those of the files that HEAD has. The plan has reported one that cannot be read.
func headFiles(repo *gitrepo.Repo, paths ...string) map[string][]byte {
	files := map[string][]byte{}
	for _, path := range paths {
		if text, found, _ := repo.HeadFile(path); found {
			files[path] = text
		}
	}
	return files
}

// asFiles returns the three files with which a moved app renders as its inline form does. The inline Application itself
// cannot take the place of the file: the preview knows the root app only from the files of moved apps.
func asFiles(ctx context.Context, id app.ID, inline *argocd.Application, applicationFile []byte) (map[string][]byte, error) {
	if applicationFile == nil || inline == nil {
		return nil, errors.New("git no longer has its Application file")
	}
	chart, err := inline.ChartSource()
	if err != nil {
		return nil, err
	}
	applicationFile, _, err = argocd.WithChart(applicationFile, chart.Path, chart.TargetRevision)
	if err != nil {
		return nil, err
	}
	user, known := synced.InlineValues(ctx, id, inline)
	if !known {
		return nil, errors.New("its inline values cannot be read from the Application alone")
	}
	return map[string][]byte{
		layout.ApplicationFile(id): applicationFile, layout.ManagedFile(id): []byte(phrase.JSON(user)), layout.CustomFile(id): []byte("{}"),
	}, nil
}

// inlineForm returns the named Application as a rollback restores it, or nil.
func inlineForm(in rollback.Input, name string) *argocd.Application {
	if i := slices.IndexFunc(in.Entries, func(e backup.Entry) bool { return e.Application.Name() == name }); i >= 0 {
		return in.Entries[i].Application
	}
	live, found := argocd.Find(in.Live, name)
	if !found {
		return nil
	}
	release, _ := applied.Of(live)
	return release.Inline
}

// previewFiles compares the named apps in two versions of the work tree, as the cluster's Argo CD renders them.
func previewFiles(ctx context.Context, d move.Deps, options source.Options, helm helmversion.Major, names []string, before, after map[string][]byte) (*result.Report, error) {
	client, err := d.Cluster()
	if err != nil {
		return nil, err
	}
	major, err := d.ResolveHelm(ctx, helm, nil, client, nil)
	if err != nil {
		return nil, err
	}
	repo, err := source.OpenEdit(ctx, options, before, after)
	if err != nil {
		return nil, err
	}
	defer repo.Close()
	return preview.Run(ctx, repo, preview.Request{
		Apps: names, Helm: major, Schemas: schema.NewCache(nil), Detector: secret.New(), Server: &apicheck.Server{}, Worker: d.Worker,
		IsRollback: true,
		Cluster:    d.ClusterFacts(ctx, facts.Flags{}),
		Progress:   d.Progress,
	})
}
