package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// planApp reads an Application and its objects, and recomputes the app's action, findings and pending steps.
func (p *Plan) planApp(ctx context.Context, a *App) error {
	a.Findings, a.adoptBlockers, a.pending = []finding.Finding{}, nil, nil
	live, err := p.in.Cluster.Application(ctx, p.in.Namespace, a.Application)
	if errors.Is(err, cluster.ErrNotFound) {
		a.markGone("the Application is gone")
		return nil
	}
	if err != nil {
		return err
	}
	a.live = live
	if live.Deleting() && len(live.CascadeFinalizers()) == 0 {
		a.markGone("the Application is being deleted; its resources stay")
		return nil
	}
	a.Action, a.Reason = HandOver, ""
	p.checkOld(a)
	if err := p.readObjects(ctx, a); err != nil {
		return err
	}
	if err := p.checkAdopters(ctx, a); err != nil {
		return err
	}
	if a.pending = p.pendingSteps(a); a.Action == HandOver {
		a.Reason = a.summary()
	}
	a.Steps = slices.Clone(a.done)
	for _, s := range a.pending {
		a.Steps = append(a.Steps, Step{Name: s.Name, Text: s.Text})
	}
	return nil
}

func (a *App) markGone(reason string) {
	a.Action, a.Reason, a.Steps = Done, reason, slices.Clone(a.done)
	if len(a.done) > 0 {
		a.Reason = "handed over: " + a.summary()
	}
}

// checkOld refuses an old Application if a parent would recreate it, or if it is being deleted with its resources.
func (p *Plan) checkOld(a *App) {
	live := a.live
	annotations := map[string]string{}
	for _, key := range argocd.TrackingAnnotations() {
		annotations[key] = live.Annotation(key)
	}
	owner := p.Tracking.Owner(live.Labels(), annotations)
	set, owned := live.Owner()
	_, moved := live.InNewForm()
	switch {
	case live.Deleting():
		a.refuse(RuleDeleting, "the Application is being deleted with its resources",
			finding.Prose("to keep them, remove these finalizers now: "+strings.Join(live.CascadeFinalizers(), ", ")))
	case owned:
		a.refuse(RuleOwned, fmt.Sprintf("ApplicationSet %s would recreate the Application", set),
			"change the template of the ApplicationSet")
	case moved:
		a.refuse(RuleOwned, "the release has moved to git as an app, and the root app would recreate its Application",
			"roll it back first: "+artifactapps.TakeBack())
	case owner != "" && owner != a.Application:
		a.refuse(RuleOwned, fmt.Sprintf("Application %s syncs the Application and would recreate it", owner),
			finding.Prose("remove it from "+owner))
	}
	if !live.Compared() {
		a.add(finding.Warning, RuleStatus, "check that -o wide lists all of its resources",
			"the Application has not been compared with its source, so resources may be missed")
	}
}

// readObjects fills a.Objects with the objects that the Application's status lists or that scanTracked found.
func (p *Plan) readObjects(ctx context.Context, a *App) error {
	var refs []argocd.ObjectRef
	for _, r := range a.live.Resources() {
		refs = append(refs, r.ObjectRef)
	}
	refs = append(refs, p.tracked[a.Application]...)
	a.Objects = []Object{}
	seen := map[argocd.ObjectRef]bool{}
	for _, ref := range refs {
		o := Object{ref: ref}
		meta, err := p.in.Cluster.Metadata(ctx, ref)
		switch {
		case errors.Is(err, cluster.ErrNotFound), errors.Is(err, cluster.ErrUnserved):
			o.State = Gone
		case err != nil:
			return fmt.Errorf("read the resources of %s: %w", a.App, err)
		default:
			o.ref, o.meta = meta.ObjectRef, meta // the status can list a cluster-scoped object with a namespace
		}
		if seen[o.ref] {
			continue
		}
		seen[o.ref] = true
		o.Group, o.Kind, o.Namespace, o.Name = o.ref.Group, o.ref.Kind, o.ref.Namespace, o.ref.Name
		if o.State != Gone {
			p.classify(a, &o)
		}
		a.Objects = append(a.Objects, o)
	}
	slices.SortFunc(a.Objects, compareObjects)
	p.checkObjects(a)
	return nil
}

func compareObjects(x, y Object) int {
	return cmp.Or(cmp.Compare(x.Namespace, y.Namespace), cmp.Compare(x.Kind, y.Kind), cmp.Compare(x.Name, y.Name), cmp.Compare(x.Group, y.Group))
}

// classify sets the state of an existing object, with its owner, adopter and file.
func (p *Plan) classify(a *App, o *Object) {
	o.Owner = p.Tracking.Owner(o.meta.Labels, o.meta.Annotations)
	files := p.files.byRef[o.ref]
	if len(files) == 0 {
		switch o.State = Kept; {
		case o.Owner != "" && !p.Tracking.Owns(a.Application, o.meta.Labels, o.meta.Annotations):
			o.State, o.Why = Other, "owned by Application "+o.Owner
		case o.ref.Group == "" && o.ref.Kind == "Secret":
			o.Why = "plain Secrets stay out of git"
		case app.IsTeam(o.ref.Namespace):
			o.Why = "in a team namespace"
		default:
			o.Why = "no file in the values repo"
		}
		return
	}
	o.File, o.Adopter, o.State = files[0].path, files[0].adopter, Waiting
	if len(files) > 1 {
		a.refuse(RuleTwoFiles, fmt.Sprintf("%s is defined in both %s and %s", o, files[0].path, files[1].path),
			"remove one and push")
	}
	switch {
	case o.meta.Deleting:
		o.Why = "being deleted"
	case p.Tracking.Owns(o.Adopter, o.meta.Labels, o.meta.Annotations):
		o.State = Adopted
	case o.Owner == "":
		o.Why = "not owned by any Application"
	default:
		o.Why = "owned by Application " + o.Owner
	}
}

func (a *App) objectsIn(states ...State) (list []*Object) {
	for i := range a.Objects {
		if slices.Contains(states, a.Objects[i].State) {
			list = append(list, &a.Objects[i])
		}
	}
	return list
}

// checkObjects adds findings for objects that have no file, no longer exist, or whose file is not pushed.
func (p *Plan) checkObjects(a *App) {
	write := "run " + finding.Command("kubectl apl artifacts") + ", push, and retry"
	var unfiled []*Object
	filed := len(a.objectsIn(Adopted)) + len(a.objectsIn(Waiting))
	for _, o := range a.objectsIn(Kept) {
		if !(o.ref.Group == "" && o.ref.Kind == "Secret") && !app.IsTeam(o.ref.Namespace) {
			unfiled = append(unfiled, o)
		}
	}
	switch {
	case len(unfiled) == 0:
	case filed == 0:
		a.refuse(RuleNoFile, fmt.Sprintf("none of its resources has a file in the values repo: %s", shortList(phrase.Strings(unfiled))),
			write)
	default:
		a.add(finding.Warning, RuleNoFile, "to manage them in git, "+write,
			"resources without a file stay but are no longer managed: %s", shortList(phrase.Strings(unfiled)))
	}
	if gone := a.objectsIn(Gone); len(gone) > 0 {
		a.add(finding.Info, RuleGone, "", "listed in the Application's status but not found: %s", shortList(phrase.Strings(gone)))
	}
	var unpushed []string
	for _, o := range a.objectsIn(Waiting, Adopted) {
		if p.files.unpushed[o.File] && !slices.Contains(unpushed, o.File) {
			unpushed = append(unpushed, o.File)
		}
	}
	if slices.Sort(unpushed); len(unpushed) > 0 {
		a.adoptBlockers = append(a.adoptBlockers, a.finding(finding.Error, RuleUnpushed, "run "+finding.Command("git push")+" and retry",
			fmt.Sprintf("not pushed to %s: %s", p.files.upstream, shortList(unpushed))))
	}
}

func (a *App) summary() string {
	var parts []string
	for _, state := range []State{Adopted, Waiting, Kept, Other, Gone} {
		if n := len(a.objectsIn(state)); n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, state))
		}
	}
	if len(parts) == 0 {
		return "no objects"
	}
	return strings.Join(parts, ", ")
}
