package migrate

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Parts holds the other plans that go into the same commit as the apps. A part is nil if it was not requested or has no
// content.
type Parts struct {
	// Artifacts is the plan for the objects of the `<app>-artifacts` releases. It is present only with `--all`.
	Artifacts *publish.Plan `json:"artifacts,omitempty"`
	// Settings is the plan for `env/settings/apps.yaml`. It is present only with `--all`.
	Settings *settings.Plan `json:"settings,omitempty"`
}

// GitOpsApp is an Application that syncs a folder that the commit changes.
type GitOpsApp struct {
	// Name is the name of the Application.
	Name string `json:"name"`
	// Folder is the folder that the Application syncs.
	Folder string `json:"folder"`
	// Live is true if the Application exists in the cluster.
	//
	// That is, in Input.Applications.
	Live bool `json:"live"`
}

// PartRefused reports whether any part is refused.
func (p Parts) PartRefused() bool { return len(p.RefusedParts()) > 0 }

// RefusedParts returns the names of the refused parts. None of their files are written.
func (p Parts) RefusedParts() (names []string) {
	if p.Artifacts != nil && p.Artifacts.Refused() {
		names = append(names, "artifacts")
	}
	if p.Settings != nil && p.Settings.Refused() {
		names = append(names, "settings")
	}
	return names
}

func (p Parts) changes() (out []gitrepo.Change) {
	if p.Settings != nil && !p.Settings.Refused() {
		for _, c := range p.Settings.Changes() {
			out = append(out, gitrepo.Change{Path: c.Path, Data: c.Data, Delete: c.Delete})
		}
	}
	if p.Artifacts != nil {
		out = append(out, p.Artifacts.Changes()...)
	}
	return out
}

// subject returns a phrase for each part that has changes, for the commit's subject.
func (p Parts) subject() (out []string) {
	if p.Artifacts != nil && len(p.Artifacts.Changes()) > 0 {
		out = append(out, finding.Count(len(p.Artifacts.Changes()), "artifact"))
	}
	if p.Settings != nil && !p.Settings.Refused() && len(p.Settings.Changes()) > 0 {
		out = append(out, "the apps' settings")
	}
	return out
}

// message returns the parts' section of the commit body.
func (p Parts) message() string {
	var b strings.Builder
	if p.Artifacts != nil && len(p.Artifacts.Changes()) > 0 {
		b.WriteString("\nArtifacts, one object a file:\n" + p.Artifacts.Body())
	}
	if p.Settings != nil && !p.Settings.Refused() && len(p.Settings.Changes()) > 0 {
		b.WriteString("\n" + p.Settings.Subject() + "\n" + p.Settings.Body())
	}
	return b.String()
}

func (p *planner) planParts(ctx context.Context, plan *Plan) (err error) {
	written := map[string][]byte{}
	for _, c := range plan.Changes() {
		written[c.Path] = c.Data
	}
	if plan.Parts, err = p.in.Parts(ctx, written); err != nil {
		return err
	}
	plan.GitOps = p.gitOps(plan.Changes())
	return nil
}

// gitOps returns the Applications that sync the folders of the changed files, sorted by name.
func (p *planner) gitOps(changes []gitrepo.Change) []GitOpsApp {
	out := []GitOpsApp{}
	for _, c := range changes {
		name, folder := argocd.FolderAppOf(c.Path)
		if name == "" || slices.ContainsFunc(out, func(a GitOpsApp) bool { return a.Name == name }) {
			continue
		}
		_, live := argocd.Find(p.in.Applications, name)
		out = append(out, GitOpsApp{Name: name, Folder: cmp.Or(folder, "global"), Live: live})
	}
	slices.SortFunc(out, func(a, b GitOpsApp) int { return cmp.Compare(a.Name, b.Name) })
	return out
}

// checkArtifactOwners reports -artifacts Applications that still auto-sync objects that the plan writes to git. Within
// seconds of the push, a second Application can sync the new files. Two owners can delete and recreate an object.
func (p *planner) checkArtifactOwners(plan *Plan) {
	if plan.Parts.Artifacts == nil || plan.Parts.Artifacts.Refused() {
		return
	}
	filed := map[app.ID]bool{}
	for _, r := range plan.Parts.Artifacts.Releases {
		if id, err := app.Parse(r.App); err == nil {
			filed[id] = slices.ContainsFunc(r.Objects, func(o publish.Object) bool { return o.File != "" && o.Action != publish.Refused })
		}
	}
	var owners []string
	for _, a := range p.in.Applications {
		id, err := a.ID()
		class, _ := a.Class()
		if err == nil && class == argocd.Platform && filed[id] && a.Automated() {
			owners = append(owners, a.Name())
		}
	}
	if len(owners) == 0 {
		return
	}
	slices.Sort(owners)
	hold := "pause apl-operator and run " + finding.Command("kubectl apl migrate --artifacts --hold")
	f := finding.Finding{Rule: "artifacts-two-owners", Severity: finding.Warning,
		Message: "auto-sync of " + phrase.List(owners, 3) + " can delete and recreate their resources after the push",
		Next:    "before the push: " + hold}
	if p.options.Push {
		f.Severity = finding.Error
		f.Next = "commit without --push; then " + hold
	}
	plan.addPreflight(f)
}

// addPreflight inserts a preflight finding after the existing findings of the same severity.
func (p *Plan) addPreflight(f finding.Finding) {
	at := slices.IndexFunc(p.Preflight, func(other finding.Finding) bool { return moreSevere(f.Severity, other.Severity) })
	if at < 0 {
		at = len(p.Preflight)
	}
	p.Preflight = slices.Insert(p.Preflight, at, f)
}

func moreSevere(a, b finding.Severity) bool {
	order := []finding.Severity{finding.Error, finding.Warning, finding.Info}
	return slices.Index(order, a) < slices.Index(order, b)
}
