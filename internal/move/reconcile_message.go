package move

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// The limits of a commit message's body.
const (
	maxApps     = 100
	maxKeys     = 10  // of an app
	maxWarnings = 3   // of an app
	maxText     = 200 // characters of a key, a warning or a quoted subject
)

// unattended writes the commit message for a run of Reconcile that no person watches.
type unattended struct {
	*reviewer
	history commit.History
}

// appChange is what a commit does to one app. Its texts are safe to print.
type appChange struct {
	id       app.ID
	verb     string
	from, to string // the chart's revisions, if they differ
	keys     []string
	objects  []string // the keys, with those in an object of an -artifacts release cut to its name
	repo     string   // the values repo and branch, if the app follows them to another place
}

// message returns the commit message for a plan that is not written yet. It names keys, but never values.
// Package history parses its last paragraph.
func (u *unattended) message(ctx context.Context, plan *reconcile.Plan) (string, error) {
	detector := secret.New()
	files := map[string]gitrepo.Change{}
	for _, c := range plan.Changes() {
		files[c.Path] = c
	}
	var changes []appChange
	var held []string
	var body strings.Builder
	for _, a := range plan.Apps {
		if a.Action == reconcile.Blocked {
			held = append(held, a.App)
		}
		if len(a.Files) == 0 {
			continue
		}
		change := u.describe(a, files, detector)
		changes = append(changes, change)
		if len(changes) <= maxApps {
			change.write(&body, a.Findings, detector)
		}
	}
	if changes == nil {
		return commit.SkipCI(plan.GuardAction() + "\n"), nil
	}
	if more := len(changes) - maxApps; more > 0 {
		fmt.Fprintf(&body, "* and %d more\n", more)
	}
	if i := slices.IndexFunc(changes, appChange.followsRepo); i >= 0 {
		fmt.Fprintf(&body, "\nThe values repo has moved to %s.\n", changes[i].repo)
	}
	if plan.Guard != nil {
		fmt.Fprintf(&body, "\n%s, in %s.\n", plan.GuardAction(), plan.Guard.Path)
	}
	if len(held) > 0 {
		fmt.Fprintf(&body, "\nHeld back: %s. See kubectl apl status.\n", phrase.List(held, maxKeys))
	}
	body.WriteString(plan.Trailers()) // It cannot come last, because of package history.
	cause, err := u.settingsCommit(ctx)
	if err != nil {
		return "", err
	}
	if cause.ID != "" {
		fmt.Fprintf(&body, "\nFollows settings commit %s\n  by %s: %s\n", cause.ID, inert(detector.Mask(cause.Author)), inert(detector.Mask(cause.Subject)))
	}
	return commit.SkipCI(subject(changes) + "\n\n" + body.String()), nil
}

// describe compares an app's files with their planned content.
func (u *unattended) describe(a reconcile.App, files map[string]gitrepo.Change, detector *secret.Detector) appChange {
	id, _ := app.Parse(a.App) // a plan has only valid ids
	switch a.Action {
	case reconcile.Remove:
		return appChange{id: id, verb: "remove"}
	case reconcile.Add:
		return appChange{id: id, verb: "restore"}
	}
	var planned []gitrepo.Change
	for _, f := range a.Files {
		planned = append(planned, files[f.Path])
	}
	before := u.readApp(id, u.workTreeFile, nil)
	after := u.readApp(id, u.workTreeFile, planned)
	c := appChange{id: id, verb: "update"}
	from := before.source.TargetRevision
	to := after.source.TargetRevision
	if !argocd.SameRevision(from, to) {
		c.verb = direction(from, to)
		c.from = inert(from)
		c.to = inert(to)
	}
	trees := [][2]map[string]any{{before.managed.Values, after.managed.Values}, {before.custom.Values, after.custom.Values}}
	skipped := []string{after.source.At + ".targetRevision"}
	if before.application != nil && after.application != nil {
		was := valuesRef(before.application)
		now := valuesRef(after.application)
		if was.RepoURL != now.RepoURL || was.TargetRevision != now.TargetRevision {
			c.repo = inert(argocd.ValuesRepo{URL: now.RepoURL, Revision: now.TargetRevision}.String())
			skipped = append(skipped, now.At+".repoURL", now.At+".targetRevision")
		}
		trees = append(trees, [2]map[string]any{before.application.Object(), after.application.Object()})
	}
	for _, tree := range trees {
		for _, change := range artifactapps.Changes(id, tree[0], tree[1], maxKeys+len(skipped)+1) { // the last one shows that there are more
			change.Object = detector.Mask(change.Object)
			key := inert(change.Text(detector.MaskPath))
			if slices.Contains(skipped, key) || slices.Contains(c.keys, key) {
				continue
			}
			c.keys = append(c.keys, key)
			if object := cmp.Or(inert(change.Object), key); !slices.Contains(c.objects, object) {
				c.objects = append(c.objects, object)
			}
		}
	}
	if c.followsRepo() && c.verb == "update" && len(c.keys) == 0 {
		c.verb = "follow the values repo"
	}
	return c
}

func (c appChange) followsRepo() bool { return c.repo != "" }

// valuesRef returns the source from which an Application reads its value files, or the zero Source.
func valuesRef(a *argocd.Application) argocd.Source {
	sources, _, _ := a.Sources() // invalid sources have none
	for _, s := range sources {
		if s.Ref == layout.ValuesRef {
			return s
		}
	}
	return argocd.Source{}
}

// write adds the app's entry to the body of a message.
func (c appChange) write(body *strings.Builder, findings []finding.Finding, detector *secret.Detector) {
	fmt.Fprintf(body, "* %s: %s", c.id, c.verb)
	if c.from != c.to {
		fmt.Fprintf(body, " from %s to %s", c.from, c.to)
	}
	lines := slices.Clone(c.keys)
	if len(lines) > maxKeys {
		lines = append(lines[:maxKeys], "and more keys")
	}
	warnings := slices.DeleteFunc(slices.Clone(findings), func(f finding.Finding) bool { return f.Severity != finding.Warning })
	for _, f := range warnings[:min(len(warnings), maxWarnings)] {
		switch f.Rule { // These messages can have values.
		case overridestate.RuleStale:
			f.Message = "the override hides a change of the platform"
		case overridestate.RuleConflict:
			f.Message = "the override holds back a change of the platform"
		}
		lines = append(lines, "warning ("+f.Rule+"): "+inert(phrase.Join(": ", f.Path, detector.Mask(f.Message))))
	}
	for _, line := range lines {
		body.WriteString("\n  - " + line)
	}
	body.WriteString("\n")
}

// settingsCommit returns a person's newest commit that changed anything in env/ besides values and manifests.
func (u *unattended) settingsCommit(ctx context.Context) (commit.Commit, error) {
	files, err := u.repo.List("env")
	if err != nil {
		return commit.Commit{}, err
	}
	folders := map[string]bool{layout.AppsDir: true} // it may just have been deleted
	for _, file := range files {
		folders["env/"+strings.Split(file, "/")[1]] = true
	}
	delete(folders, layout.ValuesDir)
	delete(folders, layout.ManifestsDir)
	return u.history.LastChangeExcept(ctx, liveapps.OperatorCommitSubject, slices.Sorted(maps.Keys(folders))...)
}

// inert shortens a user's text to one line, in which a git host finds no mention and no reference to an issue.
func inert(text string) string {
	const gap = "\u200b" // a zero-width space
	return strings.NewReplacer("@", "@"+gap, "#", "#"+gap, "://", ":"+gap+"//").Replace(phrase.Cut(phrase.Printable(text), maxText))
}
