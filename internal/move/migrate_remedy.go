package move

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// FixRootApp decides whether Migrate keeps the root app from stalling before it pushes. The zero value does not.
type FixRootApp struct {
	Wanted bool
	// Ask, if not nil, lets a person decide. It gets a phrase that says what would be done.
	Ask func(ctx context.Context, action string) (bool, error)
}

const (
	argoSettingsFile = layout.AppsDir + "/argocd.yaml"
	remedyOption     = "ignoreResourceStatusField: none"
)

var errNeedsCluster = errors.New("it needs the cluster, or a recording for a dry run; leave out -f")

// remedy is the planned way to get remedyOption into argocd-cm.
type remedy struct {
	current map[string]string // the data of argocd-cm
	options string            // the wanted compare options
	// settings is the wanted content of argoSettingsFile. It is nil if no app owns the options, and a patch will last.
	settings []byte
}

// restartsArgoCD reports whether the remedy goes through Argo CD's chart, which restarts the pods for a new argocd-cm.
func (r *remedy) restartsArgoCD() bool { return r.settings != nil }

// action describes the remedy in words that can follow "This will".
func (r *remedy) action() string {
	if r.settings == nil {
		return "patch " + remedyOption + " into argocd-cm"
	}
	return "push " + remedyOption + " as a raw value in " + argoSettingsFile + ", which restarts Argo CD, and wait until argocd-cm has it"
}

func isStallWarning(f finding.Finding) bool { return f.Rule == preflight.RuleRootStalls }

// chooseRemedy decides whether this run changes argocd-cm to keep the root app from stalling. It returns that change, or
// nil. The user asks for it with --fix-root-app, or agrees to a prompt.
//
// If only a later run can make the change, chooseRemedy sets m.isRemedyOffered.
func (m *migration) chooseRemedy(ctx context.Context, plan *migrate.Plan) (*remedy, error) {
	if m.hasFixedArgoCD() { // A push takes the version from a recording, but gives the preflight none of its facts.
		plan.Preflight = slices.DeleteFunc(plan.Preflight, isStallWarning)
	}
	warningIndex := slices.IndexFunc(plan.Preflight, isStallWarning)
	if warningIndex < 0 {
		return nil, nil
	}
	fix := m.request.FixRootApp
	r, err := m.planRemedy(ctx)
	switch {
	case err != nil && fix.Wanted:
		return nil, fmt.Errorf("--fix-root-app: %w", err)
	case err != nil: // The warning keeps its command to run by hand.
		m.isRemedyOffered = errors.Is(err, errNeedsCluster) && m.write.DryRun
		return nil, ctx.Err()
	case fix.Wanted && !plan.Held(): // A held plan must not be written.
		return r, nil
	case m.write.DryRun, plan.Held(), !m.write.Push, fix.Ask == nil: // Only a later run can make the change.
		m.isRemedyOffered = true
		warning := &plan.Preflight[warningIndex]
		warning.Next = "add --fix-root-app to --push, which prevents that first; or " + warning.Next
		return nil, nil
	}
	agreed, err := fix.Ask(ctx, r.action())
	if err != nil || !agreed {
		return nil, err
	}
	return r, nil
}

func (m *migration) hasFixedArgoCD() bool {
	return argoversion.IsKnownToHave(cmp.Or(m.input.ArgoCD, m.input.DeployedArgoCD), argoversion.SyncLeavesStatus)
}

// whyNoRemedy says why a remedy that the user has asked for is not needed. It returns "" in any other case.
func (m *migration) whyNoRemedy(plan *migrate.Plan) string {
	switch {
	case !m.request.FixRootApp.Wanted, slices.ContainsFunc(plan.Preflight, isStallWarning):
		return ""
	case m.hasFixedArgoCD():
		return "the root app does not stall on Argo CD " + m.input.ArgoCD
	}
	return "no setting is known to stall the root app"
}

// planRemedy plans how to add remedyOption to Argo CD's compare options in argocd-cm. If an Application manages these
// options, the change goes through git. Otherwise it is a patch. An error says why this run cannot make the change.
func (m *migration) planRemedy(ctx context.Context) (*remedy, error) {
	current, err := m.readArgoSettings(ctx)
	if err != nil {
		return nil, err
	}
	options := argocd.WithStatus(current[argocd.CompareOptionsKey])
	r := &remedy{current: current, options: argocd.CompareOptionsText(options)}
	owner := argocd.CompareOptionsOwner(m.input.Applications)
	if owner == nil {
		return r, nil
	}
	if err := m.checkRawValueArrives(ctx, owner); err != nil {
		return nil, err
	}
	r.settings, err = m.settingsWith(r.options)
	if err != nil {
		return nil, err
	}
	return r, nil
}

// readArgoSettings returns the data of argocd-cm, from the cluster or from a recording of it.
func (m *migration) readArgoSettings(ctx context.Context) (map[string]string, error) {
	if m.client == nil {
		if m.input.Cluster == nil || m.write.Push {
			return nil, errNeedsCluster
		}
		// A recording has only the compare options. They are enough for a plan that is not pushed.
		return map[string]string{argocd.CompareOptionsKey: m.input.Cluster.ArgoCD.CompareOptions}, nil
	}
	configMap, err := m.client.ConfigMap(ctx, m.Namespace, argocd.SettingsConfigMap)
	if err != nil {
		return nil, err
	}
	return configMap.Data, nil
}

// checkRawValueArrives checks that a setting pushed to git will reach argocd-cm. The setting goes under _rawValues in
// argoSettingsFile, and apl-operator passes it on. owner is the Application that manages argocd-cm.
func (m *migration) checkRawValueArrives(ctx context.Context, owner *argocd.Application) error {
	const byHand = "; leave out the flag, and run the command that the plan gives for " + preflight.RuleRootStalls
	switch {
	case owner.HasSources(): // Only a migrated Application has spec.sources.
		return errors.New("argocd/argocd has already moved" + byHand)
	case kubefields.NestedMap(owner.Object(), "spec", "source", "helm")["valuesObject"] != nil:
		return errors.New("argocd/argocd has a valuesObject, which hides the values of apl-operator" + byHand)
	case !liveapps.CheckOperator(m.input.Cluster.Operator).Active:
		return errors.New("apl-operator is not running, and would not apply the setting" + byHand)
	}
	committed, err := m.repo.HeadFiles(ctx, layout.ApplicationsDir)
	if err != nil {
		return err
	}
	pushed, _, err := m.repo.TrackedFiles(ctx, layout.ApplicationsDir)
	if err != nil {
		return err
	}
	isUnpushed := func(file string) bool { return !slices.Contains(pushed, file) }
	if slices.ContainsFunc(committed, isUnpushed) { // Application files must arrive after the setting.
		return errors.New("an unpushed commit has Application files, which would be pushed with the setting; drop that commit with git reset, and run again")
	}
	return nil
}

// settingsWith returns the text of argoSettingsFile in HEAD, with the given compare options added under _rawValues.
func (m *migration) settingsWith(options string) ([]byte, error) {
	text, found, err := m.repo.HeadFile(argoSettingsFile)
	if err != nil {
		return nil, fmt.Errorf("read %s in HEAD: %w", argoSettingsFile, err)
	}
	if !found {
		text = []byte("kind: AplApp\nmetadata:\n  name: argocd\n")
	}
	settings, err := values.Parse(argoSettingsFile, text)
	if err != nil {
		return nil, err
	}
	added := map[string]any{}
	values.Put(added, values.Path{}.Key("spec").Key("_rawValues").Key("configs").Key("cm").Key(argocd.CompareOptionsKey), options)
	return values.Revise(argoSettingsFile, text, values.Merge(settings.Values, added))
}
