package relations

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/argoproject"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// definedProject is an AppProject, with the condition under which it is the one that Argo CD has.
type definedProject struct {
	argoproject.Project
	condition string
}

// projectsInGit returns the projects that the Argo CD of an app gets from git on one side: from the apps of its own group
// if they have the name, or else from any app, or else from plain files.
func (x *index) projectsInGit(ctx context.Context, p *graph.Pair, s *graph.Side, name string) (found []definedProject) {
	var own, others []definedProject
	for _, owner := range x.Pairs {
		if !x.groups.mayShareArgoCD(p, owner) || !x.mentions(owner, argoproject.Kind) {
			continue
		}
		objects := x.objectsOf(ctx, owner, s)
		if x.groups.shareArgoCD(p, owner) {
			own = append(own, projectsAmong(objects, name, "")...)
		} else {
			others = append(others, projectsAmong(objects, name, doubtOfOwner(owner))...)
		}
	}
	switch {
	case own != nil:
		return own
	case others != nil:
		return others
	}
	for _, file := range x.filesWith(s, argoproject.Kind) {
		found = append(found, projectsAmong(objectsInFile(s, file), name, "if the cluster uses the AppProject in "+file)...)
	}
	return found
}

// projectsAmong returns the projects of a name, or all if the name is empty.
func projectsAmong(objects []manifest.Object, name, condition string) (found []definedProject) {
	for _, o := range objects {
		p, isProject := argoproject.Of(o)
		// Argo CD creates the project default, and to apply a manifest without a spec leaves its rules as they are.
		keepsDefault := p.Name == "default" && len(p.Spec) == 0
		isAskedFor := name == "" || p.Name == name
		if isProject && isAskedFor && !keepsDefault {
			found = append(found, definedProject{p, condition})
		}
	}
	return found
}

// projectsOf returns the definitions of an app's project on one side. That of git wins over that of the cluster.
func (x *index) projectsOf(ctx context.Context, p *graph.Pair, s *graph.Side, name string) []definedProject {
	if found := x.projectsInGit(ctx, p, s, name); found != nil {
		return found
	}
	recorded, isKnown := x.Judge.Cluster.Project(name)
	if !isKnown || x.prunesProject(p, name) != nil {
		return nil
	}
	return []definedProject{{Project: recorded}}
}

// prunesProject returns the risk with which the change deletes a project of an app's Argo CD, or nil.
func (x *index) prunesProject(p *graph.Pair, name string) *syncrisk.Risk {
	for _, owner := range x.Pairs {
		if x.synced[owner] == nil || !x.groups.mayShareArgoCD(p, owner) {
			continue
		}
		for _, o := range x.synced[owner].Objects {
			isProject := argoproject.Is(o.ID) && o.ID.Name == name
			if isProject && o.Change == manifest.Removed && len(o.Risks) > 0 {
				return &o.Risks[0]
			}
		}
	}
	return nil
}

// notPermitted finds what an app's project refuses in the work tree, and did not in the base.
func (x *index) notPermitted(ctx context.Context, p *graph.Pair) (problems []Problem) {
	name := p.After.App.Project()
	isMoved := p.Before.Destination() == nil || !samePlaceInProject(p.Before.App, p.After.App)
	objects := x.added(p)
	if p.After.Guessed || (!isMoved && !x.changedProjects()[name] && objects == nil) {
		return nil
	}
	now := x.projectsOf(ctx, p, x.Apps.Work, name)
	if now == nil {
		return x.missingProject(ctx, p, name)
	}
	var earlier []definedProject
	if p.Before.Destination() != nil {
		earlier = x.projectsOf(ctx, p, x.Apps.Base, p.Before.App.Project())
	}
	hasSameRules := slices.EqualFunc(earlier, now, func(a, b definedProject) bool { return argoproject.SameObjectRules(a.Project, b.Project) })
	if isMoved || !hasSameRules {
		all := x.objectsOf(ctx, p, x.Apps.Work)
		objects = slices.Concat(all, slices.DeleteFunc(objects, func(o manifest.Object) bool { return o.Tree != nil }))
	}
	problems = x.refusedByAll(ctx, p, p.After, now, objects)
	if problems == nil && mayRefuseMore(earlier, now) {
		return unlessRendered(ctx, p, phrase.Named("the stricter AppProject", name))
	}
	if problems == nil || earlier == nil {
		return problems
	}
	before := x.objectsOf(ctx, p, x.Apps.Base)
	old := x.refusedByAll(ctx, p, p.Before, earlier, before)
	return slices.DeleteFunc(problems, func(problem Problem) bool {
		return slices.ContainsFunc(old, func(other Problem) bool { return other.Risk.Reason == problem.Risk.Reason })
	})
}

// mayRefuseMore reports whether a project had a definition that permits more objects than each of its present ones.
func mayRefuseMore(earlier, now []definedProject) bool {
	return slices.ContainsFunc(earlier, func(old definedProject) bool {
		return !slices.ContainsFunc(now, func(present definedProject) bool { return !present.MayRefuseMore(old.Project) })
	})
}

// samePlaceInProject reports whether a project judges two Applications alike. Both sides share one whose file has not changed.
func samePlaceInProject(a, b *argocd.Application) bool {
	return a == b || placeInProject(a) == placeInProject(b)
}

// placeInProject returns all that a project checks of an Application's spec.
func placeInProject(a *argocd.Application) string {
	destination := kubefields.NestedMap(a.Object(), "spec", "destination")
	return phrase.JSON([]any{a.Project(), a.RepoURLs(), destination, syncrules.PolicyOf(a).CreatesNamespace})
}

// refusedByAll returns the refusals of the mildest definition of a project, since the cluster may have any of them.
func (x *index) refusedByAll(ctx context.Context, p *graph.Pair, n *graph.Node, definitions []definedProject, objects []manifest.Object) (mildest []Problem) {
	for i, definition := range definitions {
		if problems := x.refusedBy(ctx, p, n, definition, objects); i == 0 || len(problems) < len(mildest) {
			mildest = problems
		}
	}
	return mildest
}

func (x *index) refusedBy(ctx context.Context, p *graph.Pair, n *graph.Node, rules definedProject, objects []manifest.Object) (problems []Problem) {
	add := func(o manifest.Object, refusal argoproject.Refusal, condition string) {
		condition = phrase.Join(", ", rules.condition, condition, x.doubtOfInheritance(), p.AwaitedSync())
		risk := newRisk(syncrisk.Refused, refusal.At, refusal.Message, "", condition)
		problems = append(problems, Problem{Pair: p, Object: o, Risk: risk, Blocks: "once the project " + rules.Name + " permits the sync"})
	}
	for _, refusal := range rules.RefusesApp(n.App, x.Judge.ArgoCD) {
		add(manifest.Object{}, refusal, "")
	}
	if problems != nil { // Argo CD does not get to the objects.
		return problems
	}
	for _, o := range objects {
		if refusal := x.Judge.RefusalBy(ctx, rules.Project, n.App, o.ID); refusal != nil {
			add(o, *refusal, x.awaitedStart(p))
		}
	}
	namespace := manifest.ID{Kind: "Namespace", Name: n.App.DestinationNamespace()}
	if !syncrules.PolicyOf(n.App).CreatesNamespace || namespace.Name == "" {
		return problems
	}
	refusal := x.Judge.RefusalBy(ctx, rules.Project, n.App, namespace)
	if refusal == nil || x.hadNamespace(p, namespace.Name) {
		return problems
	}
	// Argo CD leaves a namespace that exists alone, unless the app manages its metadata.
	if managedNamespace(n).Tree == nil && x.neighbourCreates(ctx, p, namespace) {
		return problems
	}
	refusal.At = values.Path{}.Key("spec").Key("syncPolicy").Key("syncOptions")
	refusal.Message += ", which " + syncrules.CreateNamespaceOption + " needs"
	add(manifest.Object{}, *refusal, x.doubtOfNamespace(p, namespace.Name))
	return problems
}

// neighbourCreates reports whether another app creates a Namespace, and its project may permit that.
func (x *index) neighbourCreates(ctx context.Context, p *graph.Pair, namespace manifest.ID) bool {
	for _, other := range x.neighbours(p) {
		if x.createsNamespace(ctx, other, namespace.Name) && x.mayPermit(ctx, other, namespace) {
			return true
		}
	}
	return false
}

// mayPermit reports whether the project of an app is unknown, or has a definition that permits an object.
func (x *index) mayPermit(ctx context.Context, p *graph.Pair, id manifest.ID) bool {
	definitions := x.projectsOf(ctx, p, x.Apps.Work, p.After.App.Project())
	for _, definition := range definitions {
		if x.Judge.RefusalBy(ctx, definition.Project, p.After.App, id) == nil {
			return true
		}
	}
	return definitions == nil
}

// awaitedStart returns the condition of a problem that only a sync meets, if the change starts none.
func (x *index) awaitedStart(p *graph.Pair) string {
	if s := x.synced[p]; s != nil && s.Starts() {
		return ""
	}
	return syncrisk.NextSync
}

func (x *index) doubtOfInheritance() string {
	if x.Judge.Cluster.GlobalProjects || (!x.Judge.Cluster.AllProjects && x.filesWith(x.Apps.Work, "globalProjects") != nil) {
		return syncrisk.UnlessInherited
	}
	return ""
}

// missingProject reports a project that the change deletes, or that an app gets although nothing is known of it.
func (x *index) missingProject(ctx context.Context, p *graph.Pair, name string) []Problem {
	refuse := func(reason string, next finding.Advice, condition string) []Problem {
		risk := newRisk(syncrisk.Refused, values.Path{}.Key("spec").Key("project"), reason, next, condition)
		return []Problem{{Pair: p, Risk: risk, Blocks: "once the project " + name + " exists"}}
	}
	if pruned := x.prunesProject(p, name); pruned != nil && name != "default" {
		return refuse("the change deletes the AppProject "+name, "", pruned.Condition)
	}
	if name == "default" || (p.Before.Destination() != nil && p.Before.App.Project() == name) {
		return nil
	}
	known := x.knownProjects(ctx, p)
	meant := intended(name, known)
	switch {
	case slices.Contains(known, name):
		return nil
	case x.Judge.Cluster.AllProjects:
		return refuse("the cluster has no AppProject "+phrase.Quote(name), finding.Prose(question(meant)), p.AwaitedSync())
	case meant != "":
		return refuse("the repository defines no AppProject "+phrase.Quote(name), finding.Prose(question(meant)), "unless the cluster has it")
	case len(known) > 1:
		message := "the repository defines no AppProject " + phrase.Quote(name) + ", so the app does not sync unless that project exists in the cluster"
		return []Problem{newNote(p, RuleUnknownProject, finding.Info, message, "")}
	}
	return nil
}

// knownProjects returns the names of the projects that git or the cluster has, or that apps of the base use.
func (x *index) knownProjects(ctx context.Context, p *graph.Pair) []string {
	names := []string{"default"}
	for _, known := range x.projectsInGit(ctx, p, x.Apps.Work, "") {
		names = append(names, known.Name)
	}
	for _, known := range x.Judge.Cluster.Projects {
		names = append(names, known.Name)
	}
	for _, other := range x.Pairs {
		if other.Before.Destination() != nil && !x.Judge.Cluster.AllProjects && x.groups.mayShareArgoCD(p, other) {
			names = append(names, other.Before.App.Project())
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func question(meant string) string {
	if meant == "" {
		return ""
	}
	return "did you mean " + meant + "?"
}

// doubtOfOwner returns the condition under which the app that applies a project exists, or "".
func doubtOfOwner(owner *graph.Pair) string {
	root := owner.Root()
	if root.Node().Guessed {
		return "if an Application applies " + root.Node().File + " as assumed"
	}
	return root.Doubt
}
