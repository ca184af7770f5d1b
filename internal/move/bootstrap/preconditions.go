package bootstrap

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// checkPreconditions adds findings for anything that blocks the plan or would interfere with its result.
func (p *Plan) checkPreconditions(ctx context.Context, files []string) error {
	for i := range p.Objects {
		if o := &p.Objects[i]; o.app != nil && o.app.skipReason == "" {
			p.overlaps(o.app, files)
			if o.Sync == SyncAuto && (o.app.live == nil || !o.app.live.Automated()) {
				p.twoOwners(o.app, files)
			}
		}
	}
	p.operator()
	p.project()
	p.preflight()
	if p.in.Unseen != "" {
		p.add(finding.Finding{Rule: RuleUnseen, Severity: finding.Warning,
			Message: "cannot check other namespaces for overlapping Applications: " + p.in.Unseen,
			Next:    "rerun with permission to list Applications in all namespaces"})
	}
	return p.notPushed(ctx, files)
}

// overlaps adds an error for each other Application that syncs some of f's files. Two Applications that own one object
// keep taking it from each other.
func (p *Plan) overlaps(f *folderApp, files []string) {
	for _, other := range p.in.Applications {
		if other.Name() == f.Name && other.Namespace() == f.Namespace {
			continue
		}
		for _, d := range other.Directories() {
			if !d.Overlaps(f.Directory()) || d.Filtered() && !shareFile(d, f.Directory(), files) {
				continue
			}
			next := "remove the path from " + other.Name() + " (path, directory.recurse or directory.exclude)"
			if f.root {
				next += ", or pass --root-app=" + other.Name()
			}
			p.add(finding.Finding{Rule: preflight.RuleOverlap, Severity: finding.Error, App: f.Name, Next: finding.Prose(next),
				Message: fmt.Sprintf("Application %s in namespace %s syncs %s, which overlaps with %s (%s)",
					other.Name(), other.Namespace(), cmp.Or(d.Path, "the root"), f.Name, f.Path)})
			break
		}
	}
}

// shareFile reports whether any of the files passes the include and exclude patterns of both directories.
func shareFile(d, folder argocd.Directory, files []string) bool {
	return slices.ContainsFunc(files, func(file string) bool { return d.Takes(file) && folder.Takes(file) })
}

// operator adds findings if apl-operator would revert the plan. For each folder in its checkout, apl-operator reapplies
// the gitops Application with auto-sync enabled, so manual sync would not last.
func (p *Plan) operator() {
	o := liveapps.CheckOperator(p.in.Facts.Operator, p.in.Applications...)
	writes := slices.ContainsFunc(p.Objects, func(o Object) bool { return o.app != nil && o.pending() })
	if !writes || !o.Active {
		return
	}
	f := finding.Finding{Rule: RuleOperator, Severity: finding.Warning, Next: "pause it: " + o.Pause}
	f.Message = o.Message("") + "; every five minutes it restores " + argocd.StallOption + " and auto-sync"
	manual := slices.ContainsFunc(p.Objects, func(o Object) bool { return o.pending() && o.Sync == SyncManual })
	if manual && !p.options.AcceptOperator {
		f.Severity = finding.Error
		f.Message += ", so the first sync would not wait for you"
		f.Next += "; or pass --accept-operator"
	}
	p.add(f)
	if p.RootApp != argocd.RootApp {
		p.add(finding.Finding{Rule: RuleOperator, Severity: finding.Warning, App: p.RootApp,
			Message: fmt.Sprintf("apl-operator will create %s for %s, which overlaps with root app %s",
				argocd.RootApp, rootFolder(), p.RootApp),
			Next: "omit --root-app, or keep apl-operator paused"})
	}
}

// project checks that the default AppProject exists and permits the values repo.
func (p *Plan) project() {
	const name = "default"
	projects := p.in.Facts.Projects
	if projects.Unknown != "" || p.Pending() == 0 {
		return
	}
	at := slices.IndexFunc(projects.List, func(project argocd.Project) bool { return project.Name == name })
	switch {
	case at < 0:
		p.add(finding.Finding{Rule: RuleProject, Severity: finding.Warning,
			Message: "AppProject default not found, so Applications will show InvalidSpecError",
			Next:    "check that Argo CD is running; it creates the project at startup"})
	case !projects.List[at].Permits(p.ValuesRepo.URL):
		f := finding.Finding{Rule: preflight.RuleProject, Severity: finding.Error, Next: "add the URL to spec.sourceRepos of AppProject default",
			Message: fmt.Sprintf("AppProject default does not permit the values repo %s", p.ValuesRepo.URL)}
		if projects.Inherited {
			f.Severity, f.Message = finding.Warning, f.Message+" (globalProjects in argocd-cm not checked)"
		}
		p.add(f)
	}
}

// preflight adds the preflight findings that also apply to bootstrap: the Argo CD version, access to the values repo,
// and checks that could not run. If the plan leaves the root app unchanged, it adds preflight.RuleRootStalls too.
func (p *Plan) preflight() {
	rules := []string{preflight.RuleVersion, preflight.RuleRepo, preflight.RuleUnknown}
	for i := range p.Objects {
		if o := &p.Objects[i]; o.app != nil && o.app.root && !o.pending() {
			rules = append(rules, preflight.RuleRootStalls)
		}
	}
	for _, f := range p.preflightFindings {
		if slices.Contains(rules, f.Rule) {
			p.add(f)
		}
	}
}

// stalls reports whether the live root app can get stuck: it has argocd.StallOption, and argocd-cm has no workaround.
func (p *Plan) stalls() bool {
	return slices.ContainsFunc(p.preflightFindings, func(f finding.Finding) bool { return f.Rule == preflight.RuleRootStalls })
}

// notPushed warns about folders that are in HEAD but not in the remote-tracking branch. Argo CD reads the remote.
func (p *Plan) notPushed(ctx context.Context, files []string) error {
	var folders []string
	for i := range p.Objects {
		if o := &p.Objects[i]; o.pending() && o.app != nil && hasFileIn(files, o.From) {
			folders = append(folders, o.From)
		}
	}
	if len(folders) == 0 {
		return nil
	}
	tracked, known, err := p.in.Repo.TrackedFiles(ctx, layout.ManifestsDir)
	if err != nil {
		return err
	}
	folders = slices.DeleteFunc(folders, func(folder string) bool { return !known || hasFileIn(tracked, folder) })
	if len(folders) == 0 {
		return nil
	}
	p.add(finding.Finding{Rule: RuleNotPushed, Severity: finding.Warning,
		Message: "not pushed: " + strings.Join(folders, ", ") + "; their Applications will show ComparisonError",
		Next:    "push, or fetch if already pushed"})
	return nil
}

var _ Cluster = (*cluster.Client)(nil)
