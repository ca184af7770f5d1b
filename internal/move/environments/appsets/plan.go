// Package appsets moves Applications from one ApplicationSet to another without deleting any. Only one order is safe: delete
// the old set with --cascade=orphan, then reconcile the new one. Each run reads its progress from the cluster.
package appsets

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/move/environments"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

const (
	apiVersion = argocd.APIVersion
	kind       = "ApplicationSet"

	ruleMissing   = "adopt-not-generated"
	ruleChanges   = "adopt-changes"
	ruleObjects   = "adopt-objects"
	rulePrunes    = "adopt-prunes"
	ruleOwner     = "adopt-owner"
	ruleProject   = "adopt-project"
	ruleUnproven  = "adopt-unproven"
	ruleValueFile = "adopt-value-file"
)

// Input holds the arguments of New, including the names of the old and the new ApplicationSet.
type Input struct {
	environments.Renderer // Renderer.Repos also fetches the repos of git generators

	Client    *cluster.Client
	Namespace string
	Old, New  string
	Manifest  map[string]any // the new set, to be applied; nil if it is already live
	Worker    string         // the executable that runs Kustomize; see runner.New

	AcceptUnreadValues bool // only warn about value files that the new set does not read
}

// Plan describes how Applications are transferred from one ApplicationSet to another.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `AdoptPlan`.
	Kind string `json:"kind"`
	// Old is the name of the old ApplicationSet.
	Old string `json:"old"`
	// New is the name of the new ApplicationSet.
	New string `json:"new"`
	// Applications lists the Applications that get a new owner.
	Applications []string `json:"applications"`
	// Compared compares each Application under the old and the new ApplicationSet.
	Compared []Compared `json:"compared,omitempty"`
	// Steps lists the writes to the cluster.
	Steps []Step `json:"steps"`
	// Findings lists the problems and notes that the checks have found.
	Findings []finding.Finding `json:"findings"`

	in       Input
	old, new object
	uids     map[string]string // by Application name
	loader   *render.Loader
	repos    *fetched
}

// New reads the cluster, and checks that the new set can take over.
func New(ctx context.Context, in Input) (*Plan, error) {
	p := &Plan{APIVersion: migrate.APIVersion, Kind: "AdoptPlan", Old: in.Old, New: in.New, in: in, uids: map[string]string{}}
	p.Applications, p.Steps, p.Findings = []string{}, []Step{}, []finding.Finding{}
	workers := runner.New(in.Worker)
	defer workers.Close()
	p.loader = &render.Loader{Helm: in.Helm, KubeVersion: in.KubeVersion, APIVersions: in.APIVersions, Namespace: in.Namespace, Kustomize: workers}
	p.repos = &fetched{store: in.Repos, charts: in.Charts, roots: map[string]*os.Root{}}
	defer p.repos.close()
	names, err := p.readSets(ctx)
	if err != nil {
		return nil, err
	}
	live, _, err := in.Client.Everywhere(ctx, in.Namespace, nil) // the old set's parent app may be in any namespace
	if err != nil {
		return nil, err
	}
	generated, err := p.generate(ctx)
	if err != nil {
		p.add(ruleMissing, finding.Error, "", "cannot tell what "+p.New+" generates: "+err.Error(), "correct the ApplicationSet, or adopt by hand")
		return p, nil // The error is reported as a finding.
	}
	adopted := 0
	for _, a := range live {
		next := generated[a.Name()]
		switch owner, owned := a.Owner(); {
		case a.Namespace() != in.Namespace || next == nil && owner != p.Old:
		case owner == p.New:
			adopted++
		case next == nil:
			p.add(ruleMissing, finding.Error, a.Name(), p.New+" does not generate this Application", finding.Prose("add it to "+p.New+" under the same name"))
		case owned && owner != p.Old:
			p.add(ruleOwner, finding.Warning, a.Name(), "it stays with ApplicationSet "+owner, "adopt from that ApplicationSet too")
		default:
			p.Applications, p.uids[a.Name()] = append(p.Applications, a.Name()), a.UID()
			p.checkChanges(a, next)
			p.Compared = append(p.Compared, p.compare(ctx, a, next))
		}
	}
	if p.old == nil && adopted+len(p.Applications) == 0 {
		return nil, p.notFound(p.Old, names)
	}
	if err := p.checkProjects(ctx, generated); err != nil {
		return nil, err
	}
	if p.old != nil {
		p.checkParents(live)
		p.Steps = append(p.Steps, Step{Text: "delete ApplicationSet " + p.Old + " with --cascade=orphan",
			write: step{Name: "orphan", Write: p.orphan}, proof: p.orphaned})
	}
	if p.old != nil || len(p.Applications) > 0 {
		p.Steps = append(p.Steps, Step{Text: "have ApplicationSet " + p.New + " take the Applications",
			write: step{Name: "adopt", Write: p.reconcile}, proof: p.adopted})
	}
	return p, ctx.Err()
}

// generate returns the Applications of the new set, by name. The ApplicationSet controller cannot provide this list:
// while another set owns the Applications, it reports only the first.
func (p *Plan) generate(ctx context.Context) (map[string]*argocd.Application, error) {
	list, err := appset.Generate(ctx, p.new, func(ctx context.Context, url, revision string) (fs.FS, error) {
		checkout, err := p.repos.Repo(ctx, url, revision)
		return checkout.Files, err
	})
	apps := map[string]*argocd.Application{}
	for _, a := range list {
		apps[a.Name()] = a
	}
	return apps, err
}

// readSets finds both sets, and returns the names of all sets. The old set may be gone when a run resumes.
func (p *Plan) readSets(ctx context.Context) (names []string, err error) {
	if p.new = p.in.Manifest; p.new != nil {
		manifest := &unstructured.Unstructured{Object: p.new}
		if manifest.GetKind() != kind || cmp.Or(manifest.GetNamespace(), p.in.Namespace) != p.in.Namespace {
			return nil, fmt.Errorf("%s is not an ApplicationSet of namespace %s; check the file, and -n", p.New, p.in.Namespace)
		}
		manifest.SetNamespace(p.in.Namespace)
		p.New = manifest.GetName()
	}
	sets, err := p.in.Client.Objects(ctx, "argoproj.io", kind, cluster.ListOptions{Namespace: p.in.Namespace})
	for _, set := range sets {
		name := kubefields.NestedString(set, "metadata", "name")
		switch names = append(names, name); {
		case name == p.Old:
			p.old = set
		case name == p.New && kubefields.NestedString(set, "metadata", "deletionTimestamp") != "":
			return nil, fmt.Errorf("ApplicationSet %s is being deleted; wait until it is gone, and create it again", name)
		case name == p.New && p.new == nil:
			p.new = set
		}
	}
	switch {
	case err != nil:
	case p.Old == p.New:
		err = errors.New("OLD and NEW have the same name; to change an ApplicationSet in place, just apply it")
	case p.new == nil:
		err = p.notFound(p.New, names)
	}
	return names, err
}

func (p *Plan) notFound(name string, known []string) error {
	return fmt.Errorf("ApplicationSet %q not found in namespace %s%s", name, p.in.Namespace, phrase.Suggest(name, known))
}

func (p *Plan) add(rule string, severity finding.Severity, app, message string, next finding.Advice) {
	p.Findings = append(p.Findings, finding.Finding{Rule: rule, Severity: severity, App: app, Message: message, Next: next})
}

// checkChanges refuses a change that would recreate the workloads, and warns about any other change.
func (p *Plan) checkChanges(live, next *argocd.Application) {
	target := func(a *argocd.Application) string {
		where, release := "", a.Name()
		if a.Remote() {
			where = " of " + kubefields.NestedString(a.Object(), "spec", "destination", "server") + kubefields.NestedString(a.Object(), "spec", "destination", "name")
		}
		sources, _, _ := a.Sources() // empty on an error
		if i := slices.IndexFunc(sources, argocd.Source.Renders); i >= 0 {
			release = cmp.Or(kubefields.NestedString(sources[i].Helm(), "releaseName"), release)
		}
		return "release " + release + " in namespace " + a.DestinationNamespace() + argocd.RedactURL(where)
	}
	if target(live) != target(next) {
		p.add(ruleChanges, finding.Error, live.Name(), target(live)+" would become "+target(next), finding.Prose("keep both the same in "+p.New))
		return
	}
	if syncrules.PolicyOf(next).Prunes && !syncrules.PolicyOf(live).Prunes {
		p.add(rulePrunes, finding.Warning, live.Name(), p.New+" turns pruning on, so the next sync deletes what the app no longer renders",
			finding.Prose("see what that is with argocd app diff "+finding.ShellQuote(live.Name())))
	}
	before, after := kubefields.NestedMap(argocd.NormalizeSpec(live.Object()), "spec"), kubefields.NestedMap(argocd.NormalizeSpec(next.Object()), "spec")
	changed := slices.DeleteFunc(values.Keys(before, after), func(key string) bool { return values.Equal(before[key], after[key]) })
	if len(changed) > 0 {
		p.add(ruleChanges, finding.Warning, live.Name(), p.New+" changes spec."+strings.Join(changed, ", spec."), "check that this is intended")
	}
}

// checkProjects refuses an Application whose new AppProject does not exist. The ApplicationSet controller skips such an
// Application, so it would be left without an owner.
func (p *Plan) checkProjects(ctx context.Context, generated map[string]*argocd.Application) error {
	if len(p.Applications) == 0 {
		return nil
	}
	projects, err := p.in.Client.Projects(ctx, p.in.Namespace)
	if err != nil {
		return err
	}
	if projects.Unknown != "" {
		p.add(ruleProject, finding.Warning, "", "cannot check the AppProjects of "+p.New+": "+projects.Unknown, "check that they exist")
		return nil
	}
	for _, name := range p.Applications {
		wanted := cmp.Or(generated[name].Project(), "default")
		if !slices.ContainsFunc(projects.List, func(project argocd.Project) bool { return project.Name == wanted }) {
			p.add(ruleProject, finding.Error, name, p.New+" names AppProject "+wanted+", which does not exist", "create the AppProject first, or correct the ApplicationSet")
		}
	}
	return nil
}

// checkParents reports any owner or Application that would cascade-delete the old set, or recreate it.
func (p *Plan) checkParents(live []*argocd.Application) {
	old := &unstructured.Unstructured{Object: p.old}
	if old.GetDeletionTimestamp() != nil && slices.Contains(old.GetFinalizers(), "foregroundDeletion") {
		p.add(ruleOwner, finding.Error, "", p.Old+" is already being deleted with its Applications", "check which Applications are left")
	}
	for _, owner := range old.GetOwnerReferences() {
		p.add(ruleOwner, finding.Error, "", p.Old+" is owned by "+owner.Kind+" "+owner.Name, "release it from that owner first")
	}
	tracker, _, _ := strings.Cut(old.GetAnnotations()[argocd.TrackingID], ":")
	for _, a := range live {
		lists := slices.ContainsFunc(a.Resources(), func(r argocd.Resource) bool {
			return r.Kind == kind && r.Name == p.Old && r.Namespace == p.in.Namespace
		})
		switch {
		case !lists && a.Name() != cmp.Or(tracker, old.GetLabels()[argocd.DefaultInstanceLabel]):
		case a.Automated() || a.Syncing():
			p.add(ruleOwner, finding.Error, a.Name(), "this Application syncs "+p.Old+", and would prune or recreate it",
				"turn off its auto-sync first: "+argocd.EndAutomation(a.Namespace(), a.Name()))
		default:
			p.add(ruleOwner, finding.Warning, a.Name(), "this Application manages "+p.Old,
				finding.Prose("after the adoption, remove "+p.Old+" from its source before it syncs again"))
		}
	}
}
