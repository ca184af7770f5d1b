package handover

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// checkAdopters checks the Applications that take over the objects. Each must exist and sync the objects' files. Files
// that Argo CD has not read yet cause only a warning, because the handover waits for them.
func (p *Plan) checkAdopters(ctx context.Context, a *App) error {
	for _, name := range adopters(a.objectsIn(Waiting, Adopted)) {
		live, err := p.in.Cluster.Application(ctx, p.in.Namespace, name)
		if errors.Is(err, cluster.ErrNotFound) {
			a.adoptBlockers = append(a.adoptBlockers, a.finding(finding.Error, RuleMissing, "push the files, then run "+
				finding.Command("kubectl apl bootstrap"),
				fmt.Sprintf("Application %s not found; it must sync %s", name, shortList(a.filesOf(name)))))
			continue
		}
		if err != nil {
			return err
		}
		p.checkAdopter(a, live)
	}
	return nil
}

// adopters returns the sorted names of the Applications that adopt the objects.
func adopters(objects []*Object) (names []string) {
	for _, o := range objects {
		names = append(names, o.Adopter)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// filesOf returns the sorted paths of the files that an adopting Application must sync.
func (a *App) filesOf(adopter string) (files []string) {
	for _, o := range a.Objects {
		if o.Adopter == adopter {
			files = append(files, o.File)
		}
	}
	slices.Sort(files)
	return slices.Compact(files)
}

func (p *Plan) checkAdopter(a *App, live *argocd.Application) {
	name := live.Name()
	see := finding.Advicef("see its conditions: %s",
		finding.Command("kubectl get applications.argoproj.io", name, "-n", p.in.Namespace, "-o", "yaml"))
	if live.Deleting() {
		a.refuse(RuleAdopter, fmt.Sprintf("the adopting Application %s is being deleted", name),
			"find out why, then recreate it: "+finding.Command("kubectl apl bootstrap"))
		return
	}
	if problem := p.files.broken[name]; problem != "" {
		a.refuse(RuleUnreadable, "an invalid file stops the folder from syncing: "+problem, "fix the file and push")
	}
	if left := p.notSynced(live, a.filesOf(name)); len(left) > 0 {
		a.refuse(RuleAdopter, fmt.Sprintf("Application %s does not sync %s of branch %s", name, shortList(left), p.files.upstream.Branch),
			"check its path, branch, recurse, include and exclude, or run "+finding.Command("kubectl apl bootstrap"))
	}
	listed := map[argocd.ObjectRef]argocd.Resource{}
	for _, r := range live.Resources() {
		listed[r.ObjectRef] = r
		global := r.ObjectRef
		global.Namespace = "" // the status can list a cluster-scoped object with a namespace
		if _, ok := listed[global]; !ok {
			listed[global] = r
		}
	}
	var unknown, dropped []string
	for _, o := range a.objectsIn(Waiting, Adopted) {
		if o.Adopter != name {
			continue
		}
		switch r, ok := listed[o.ref]; {
		case ok && r.Gone:
			dropped = append(dropped, o.String())
		case ok:
			o.listed = &r.ObjectRef
		case o.State == Waiting:
			unknown = append(unknown, o.String())
			o.Why += ", and " + name + " has not read its file yet"
		}
	}
	slices.Sort(dropped)
	if len(dropped) > 0 {
		a.refuse(RuleAdopter, fmt.Sprintf("Application %s would prune resources missing from git: %s", name, shortList(dropped)),
			"push their files, then refresh: "+refreshCommand(p.in.Namespace, name))
	}
	switch {
	case len(unknown) == 0:
	case !live.Compared():
		a.add(finding.Warning, RuleAdopter, see, "Application %s has not been compared with git", name)
	default:
		a.add(finding.Warning, RuleAdopter, "push; the handover waits until Argo CD has read them",
			"Application %s has not read the files of %s yet", name, shortList(unknown))
	}
}

// notSynced returns those of the given files that the Application does not sync from the upstream branch.
func (p *Plan) notSynced(live *argocd.Application, files []string) (left []string) {
	for _, f := range files {
		takes := func(d argocd.Directory) bool {
			return d.Takes(f) && (d.Revision == "HEAD" || argocd.SameRevision(d.Revision, "refs/heads/"+p.files.upstream.Branch))
		}
		if !slices.ContainsFunc(live.Directories(), takes) {
			left = append(left, f)
		}
	}
	return left
}

// refreshCommand returns the kubectl command that makes Argo CD compare an Application with git.
func refreshCommand(namespace, name string) finding.Advice {
	return finding.Command("kubectl annotate applications.argoproj.io", name, "-n", namespace, "argocd.argoproj.io/refresh=normal", "--overwrite")
}
