package remove

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Rule IDs of the findings in a Plan.
const (
	RuleNotPlatform = "remove-not-platform"
	RuleOtherApp    = "remove-other-app"
	RuleOwner       = "remove-owner"
	RuleInGit       = "remove-in-git"
	RuleGate        = "remove-gate-on"
	RuleRootApp     = "remove-root-app"
	RuleOperator    = "remove-operator"
	RuleWriter      = "remove-writer"
	RuleProject     = "remove-project"
	RuleItself      = "remove-argocd"
	RuleData        = "remove-data"
	RuleUnseen      = "remove-unseen"
	RuleLeft        = "remove-left"
	RuleStuck       = "remove-stuck"
	RuleUnknown     = "remove-unknown"
)

// ErrApp means that Options.App is neither namespace/releaseName nor a valid Application name.
var ErrApp = errors.New("invalid app name")

// ErrNamespace means that Input.Namespace is not argocd.Namespace. In any other namespace, every app would seem to be
// deleted already.
var ErrNamespace = errors.New("the platform's Applications are in namespace " + argocd.Namespace)

// New plans the removal of an app and writes nothing. Failed preconditions are findings of the plan. New returns an
// error if the name or the namespace is invalid, or if the repo or the cluster cannot be read.
func New(ctx context.Context, in Input, options Options) (*Plan, error) {
	options.RootApp = cmp.Or(options.RootApp, argocd.RootApp)
	p := &Plan{
		APIVersion: APIVersion, Kind: Kind, Resources: []Count{}, Data: []Resource{}, Steps: []Step{}, Left: []Resource{},
		in: in, options: options,
	}
	if in.Namespace != argocd.Namespace {
		return nil, fmt.Errorf("invalid namespace %s: %w; omit --namespace", in.Namespace, ErrNamespace)
	}
	if err := p.parseApp(); err != nil {
		return nil, err
	}
	live, err := liveapps.Get(ctx, in.Cluster, in.Namespace, p.name)
	if err != nil {
		return nil, err
	}
	p.live = live
	if err := p.decide(ctx); err != nil {
		return nil, err
	}
	return p, nil
}

func (p *Plan) parseApp() error {
	p.App, p.name = p.options.App, p.options.App
	if strings.Contains(p.options.App, "/") {
		id, err := app.Parse(p.options.App)
		if err != nil {
			return err
		}
		p.id, p.name = id, id.Name()
	}
	p.Application = p.name
	if _, ok := layout.Parse(layout.Application{Name: p.name}.Path()); !ok {
		return fmt.Errorf("%q: %w; use namespace/releaseName or the Application's name", p.options.App, ErrApp)
	}
	return nil
}

// warnUnknown warns that the app name may be mistyped. It is silent if the app has value files, which a removal keeps.
func (p *Plan) warnUnknown(ctx context.Context) error {
	checkRepo := p.id != (app.ID{}) && p.in.Repo != nil
	if checkRepo {
		for _, path := range []string{layout.ManagedFile(p.id), layout.CustomFile(p.id)} {
			_, found, err := p.in.Repo.ReadFile(path)
			if err != nil {
				return fmt.Errorf("read %s: %w", path, err)
			}
			if found {
				return nil
			}
		}
	}
	if hint := liveapps.Suggest(ctx, p.in.Cluster, p.in.Namespace, p.App); checkRepo || hint != "" {
		p.add(finding.Warning, RuleUnknown, "app not found"+hint, "check the name: namespace/releaseName")
	}
	return nil
}

// decide sets the plan's action, findings and steps from p.live.
func (p *Plan) decide(ctx context.Context) error {
	p.Findings = []finding.Finding{}
	p.rootAppErrors = 0
	if p.live == nil {
		p.Action, p.Reason = Gone, "there is no Application "+p.name
		if err := p.warnUnknown(ctx); err != nil {
			return err
		}
		return p.checkGit(ctx, finding.Warning)
	}
	p.countResources()
	p.Action, p.Reason = Remove, "delete with its resources"
	switch {
	case p.options.Orphan:
		p.Action, p.Reason = Orphan, "delete and keep its resources"
	case p.live.Deleting():
		p.Action, p.Reason = Going, "already being deleted"
	}
	if err := p.checkPreconditions(ctx); err != nil {
		return err
	}
	if at := slices.IndexFunc(p.Findings, func(f finding.Finding) bool { return f.Severity == finding.Error }); at >= 0 {
		p.Action, p.Reason = Refused, p.Findings[at].Message
		return nil
	}
	p.Steps = []Step{}
	if _, text := p.prepare(p.live); text != "" {
		p.Steps = append(p.Steps, Step{Name: Prepare, Text: text})
	}
	if !p.live.Deleting() {
		p.Steps = append(p.Steps, Step{Name: Delete, Text: "delete the Application"})
	}
	p.Steps = append(p.Steps, Step{Name: Wait, Text: "wait until it is gone"})
	return nil
}

// countResources fills p.Resources and p.Data from the Application's status.
func (p *Plan) countResources() {
	counts := map[string]int{}
	p.Data = []Resource{}
	for _, r := range p.live.Resources() {
		counts[kindName(r.ObjectRef)]++
		if losesData(r.ObjectRef) {
			p.Data = append(p.Data, Resource{Kind: kindName(r.ObjectRef), Namespace: r.Namespace, Name: r.Name})
		}
	}
	p.Resources = []Count{}
	for kind, n := range counts {
		p.Resources = append(p.Resources, Count{kind, n})
	}
	slices.SortFunc(p.Resources, func(a, b Count) int { return cmp.Compare(a.Kind, b.Kind) })
	slices.SortFunc(p.Data, func(a, b Resource) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
}

// Losses returns a warning for each resource whose data the removal deletes, for package decision.
func (p *Plan) Losses() (found []finding.Finding) {
	if p.Action != Remove {
		return nil
	}
	for _, r := range p.Data {
		kind, _, _ := strings.Cut(r.Kind, ".")
		found = append(found, finding.Finding{Rule: RuleData, Severity: finding.Warning, Lost: decision.LostObject(r.Namespace, kind, r.Name)})
	}
	return found
}

func kindName(ref argocd.ObjectRef) string { return strings.TrimSuffix(ref.Kind+"."+ref.Group, ".") }

// losesData reports whether deleting an object loses data or deletes other objects. It is false for StatefulSets,
// because their claims stay. It is false for CRDs, because Argo CD never deletes them (see its shouldBeDeleted).
func losesData(ref argocd.ObjectRef) bool {
	kind := artifact.GroupKind{Group: ref.Group, Kind: ref.Kind}
	return kind.HoldsData() && kind != artifact.CRDKind() || kind == artifact.GroupKind{Group: "argoproj.io", Kind: "Application"}
}
