package remove

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// checkPreconditions adds findings for anything that would recreate the Application or block its deletion. If the
// Application is already being deleted, only checkPlatformApp can block the plan.
func (p *Plan) checkPreconditions(ctx context.Context) error {
	if !p.checkPlatformApp() {
		return nil
	}
	severity := finding.Error
	if p.live.Deleting() {
		severity = finding.Warning
	}
	if err := p.checkGit(ctx, severity); err != nil {
		return err
	}
	isAbandoned := false
	if p.in.Abandoned != nil {
		_, isAbandoned, _ = p.in.Abandoned(p.id)
	}
	if _, hasValues, _ := p.in.Repo.HeadFile(layout.ManagedFile(p.id)); isAbandoned && hasValues { // Only advice depends on this file.
		p.leftoverFolder = layout.ValueFolder(p.id)
	}
	known := isAbandoned || p.checkGates(severity)
	if err := p.checkParents(ctx, severity); err != nil {
		return err
	}
	if !isAbandoned {
		if err := p.checkOperator(ctx, severity, known); err != nil {
			return err
		}
	}
	p.checkFieldManagers()
	if p.options.Orphan {
		return nil
	}
	if p.live.DestinationNamespace() == p.in.Namespace && p.live.Release() == "argocd" {
		p.add(severity, RuleItself, "Argo CD cannot delete itself", "pass --orphan, then delete its resources yourself")
	}
	p.checkDataLoss()
	return p.checkProject(ctx, severity)
}

// checkPlatformApp reports whether the Application is the requested platform app, and adds an error if not.
func (p *Plan) checkPlatformApp() bool {
	class, reason := p.live.Class()
	id, err := p.live.ID()
	owner, owned := p.live.Owner()
	switch {
	case owned:
		p.add(finding.Error, RuleOwner, "ApplicationSet "+owner+" owns it and would recreate it",
			"remove it from the ApplicationSet")
	case class != argocd.Platform:
		p.add(finding.Error, RuleNotPlatform, "not a platform app: "+reason, "ask its owner to remove it")
	case err != nil:
		p.add(finding.Error, RuleNotPlatform, err.Error(), "remove it with kubectl")
	case p.id.Release != "" && id != p.id:
		p.add(finding.Error, RuleOtherApp, fmt.Sprintf("Application %s is app %s, not %s", p.name, id, p.id),
			"check the app name")
	default:
		p.App, p.id = id.String(), id
		return true
	}
	return false
}

// checkGit adds a finding if the Application file is still in the work tree, in HEAD or on the remote branch.
func (p *Plan) checkGit(ctx context.Context, severity finding.Severity) error {
	path := layout.Application{Name: p.name}.Path()
	_, work, err := p.in.Repo.ReadFile(path)
	if err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	_, head, err := p.in.Repo.HeadFile(path)
	if err != nil {
		return fmt.Errorf("read %s in HEAD: %w", path, err)
	}
	pushed, known, err := p.in.Repo.TrackedFiles(ctx, layout.ApplicationsDir)
	if err != nil {
		return err
	}
	if !known && p.live != nil {
		p.add(finding.Warning, RuleUnseen, "cannot check the remote for the Application file: no fetched upstream",
			"run "+finding.Command("git fetch")+" and retry")
	}
	var places []string
	next := "remove it (" + finding.Command("git rm") + "), commit and push"
	if work {
		places = append(places, "the work tree")
	}
	if head {
		places = append(places, "HEAD")
	}
	if slices.Contains(pushed, path) {
		if places = append(places, "the remote branch (as last fetched)"); !head {
			next = "push the removal, or fetch if that was done elsewhere"
		}
	}
	if len(places) > 0 {
		p.Findings = append(p.Findings, finding.Finding{Rule: RuleInGit, Severity: severity, App: p.App, File: path,
			Message: "the Application file is still in " + strings.Join(places, ", ") + "; the root app would recreate it",
			Next:    next})
	}
	return nil
}

// checkGates adds a finding for each Gate that reports the app as enabled. It returns true if any Gate knows the app.
func (p *Plan) checkGates(severity finding.Severity) (known bool) {
	for _, gate := range p.in.Gates {
		on, ok, why := gate(p.id)
		known = known || ok
		if ok && on {
			p.add(severity, RuleGate, "the app is still enabled: "+why, "disable it in the platform settings first")
		}
	}
	if known || p.in.AlwaysInstalled == nil {
		return known
	}
	_, known, why := p.in.AlwaysInstalled(p.id)
	if known {
		p.add(severity, RuleGate, "the app is still enabled: "+why, "keep the app; if your platform lacks it, pass --releases (helmfile list --output json)")
	}
	return known
}

// checkParents checks that no parent would recreate the Application: neither the root app nor the one that tracks it.
func (p *Plan) checkParents(ctx context.Context, severity finding.Severity) error {
	names := []string{p.options.RootApp}
	if by := p.live.TrackedBy(); by != "" && by != p.options.RootApp {
		names = append(names, by)
	}
	for _, name := range names {
		parent, err := p.in.Cluster.Application(ctx, p.in.Namespace, name)
		if errors.Is(err, cluster.ErrNotFound) {
			if name != argocd.RootApp && name == p.options.RootApp {
				p.add(severity, RuleRootApp, "root app "+name+" not found", "check --root-app")
			}
			continue
		}
		if err != nil {
			return err
		}
		child := parent.Child(p.in.Namespace, p.name)
		switch {
		case child.Listed && !child.Gone:
			p.rootAppErrors++
			p.add(severity, RuleRootApp, "Application "+name+" still sees it in git and would recreate it",
				"push the file's removal, then wait or refresh: "+
					finding.Command("kubectl annotate applications.argoproj.io", name, "-n", p.in.Namespace, "argocd.argoproj.io/refresh=normal"))
		case parent.Syncing():
			p.rootAppErrors++
			p.add(severity, RuleRootApp, "Application "+name+" is syncing and may recreate it", "wait for the sync to finish")
		}
	}
	return nil
}

// checkOperator adds a finding if apl-operator is active. The operator applies the Applications of all installed
// releases about every five minutes.
func (p *Plan) checkOperator(ctx context.Context, severity finding.Severity, gated bool) error {
	o, err := liveapps.ReadOperator(ctx, p.in.Cluster, p.in.Namespace)
	if err != nil || !o.Active {
		return err
	}
	if gated {
		p.add(finding.Warning, RuleOperator, o.Message("")+"; it recreates apps that are enabled in its checkout",
			"push the commit that disables the app")
		return nil
	}
	next := "disable the app in the settings, or pass --releases (helmfile list --output json); or pause it: " + o.Pause
	if p.options.AcceptOperator {
		severity, next = finding.Warning, ""
	} else {
		next += "; or pass --accept-operator"
	}
	p.add(severity, RuleOperator, o.Message("")+"; it recreates the app if it is still enabled", next)
	return nil
}

// checkFieldManagers warns about unknown field managers of the spec, such as a pipeline. Such a tool may recreate the
// Application.
func (p *Plan) checkFieldManagers() {
	known := []string{cluster.FieldManager, "apl-operator", managedfields.ArgoCDManager, "argocd-application-controller", "argocd-server", "kubectl-edit", "kubectl-patch"}
	var names []string
	for _, m := range p.live.FieldManagers("spec") {
		if !slices.Contains(known, m.Name) && !slices.Contains(names, m.Name) {
			names = append(names, m.Name)
		}
	}
	if len(names) > 0 {
		slices.Sort(names)
		p.add(finding.Warning, RuleWriter, "field manager "+strings.Join(names, ", ")+" may recreate the Application",
			"remove the Application from that tool")
	}
}

// checkDataLoss warns if the deletion loses data, or if the Application's resources are unknown.
func (p *Plan) checkDataLoss() {
	if len(p.Data) > 0 {
		p.add(finding.Warning, RuleData, "deleting the listed resources loses data or dependent resources",
			"back them up, or keep them with --orphan")
	}
	if len(p.Resources) == 0 {
		p.add(finding.Warning, RuleUnseen, "resources unknown: the Application has not been compared with git",
			"see "+finding.Command("kubectl get all -n", p.live.DestinationNamespace()))
	}
}

// checkProject requires the AppProject to exist. Without it, Argo CD deletes nothing and the deletion hangs.
func (p *Plan) checkProject(ctx context.Context, severity finding.Severity) error {
	projects, err := p.in.Cluster.Projects(ctx, p.in.Namespace)
	if err != nil {
		return err
	}
	if projects.Unknown != "" {
		p.add(finding.Warning, RuleUnseen, "cannot check that AppProject "+p.live.Project()+" exists: "+projects.Unknown, "")
	}
	if projectMissing(projects, p.live.Project()) {
		p.add(severity, RuleProject, "AppProject "+p.live.Project()+" not found, so the deletion would hang",
			"recreate it, or keep the resources with --orphan")
	}
	return nil
}

func projectMissing(projects cluster.Projects, name string) bool {
	return projects.Unknown == "" && !slices.ContainsFunc(projects.List, func(p argocd.Project) bool { return p.Name == name })
}
