package move

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// remedyMessage must not contain [ci skip]: apl-operator has to start a round for this commit.
const remedyMessage = "Let Argo CD compare the status of resources\n\n" +
	"Written by kubectl apl migrate. Without " + remedyOption + ", the root app\n" +
	"writes stale status into the Applications that it syncs, and stops.\n"

// applyRemedy returns once argocd-cm has the option, with a sentence that says how it got there.
func (m *migration) applyRemedy(ctx context.Context, r *remedy) (string, error) {
	if r.settings == nil {
		if err := m.patchOptions(ctx, r); err != nil {
			return "", err
		}
		return "Patched " + remedyOption + " into argocd-cm.", nil
	}
	changes, err := m.settingsChange(r)
	if err != nil {
		return "", err
	}
	inputs := []string{layout.SettingsFile, argoSettingsFile}
	if _, err := m.commit(ctx, commit.Plan{Changes: changes, Message: remedyMessage, Inputs: inputs}); err != nil {
		return "", err
	}
	if err := m.awaitOptions(ctx); err != nil {
		return "", fmt.Errorf("%s is pushed: %w", argoSettingsFile, err)
	}
	return "Pushed " + remedyOption + " in " + argoSettingsFile + ", and argocd-cm has it.", nil
}

// excuseOwnSync drops the warning that Argo CD's own app is syncing, because the remedy has started that sync.
func excuseOwnSync(plan *migrate.Plan) {
	for i := range plan.Apps {
		if a := &plan.Apps[i]; a.Application == argocd.OwnApplication {
			a.Findings = slices.DeleteFunc(a.Findings, func(f finding.Finding) bool { return f.Rule == "app-syncing" })
		}
	}
}

// checkWritable returns an error if git or the backup would refuse the plan, so that the remedy is not applied in vain.
func (m *migration) checkWritable(ctx context.Context, plan *migrate.Plan) error {
	if err := m.request.Backup.checkUnused(plan); err != nil {
		return err
	}
	_, err := commit.Apply(ctx, m.repo, commit.Plan{Changes: plan.Changes(), DryRun: true})
	return err
}

// settingsChange returns the change to commit, or none if an earlier run has committed it.
func (m *migration) settingsChange(r *remedy) ([]gitrepo.Change, error) {
	committed, _, err := m.repo.HeadFile(argoSettingsFile)
	if err != nil || slices.Equal(committed, r.settings) {
		return nil, err
	}
	return []gitrepo.Change{{Path: argoSettingsFile, Data: r.settings}}, nil
}

// patchOptions fails if the data of argocd-cm has changed since it was read.
func (m *migration) patchOptions(ctx context.Context, r *remedy) error {
	patch := []cluster.Operation{cluster.Test(r.current, "data"), cluster.Add(r.options, "data", argocd.CompareOptionsKey)}
	if len(r.current) == 0 { // The API server omits empty data, and lets a missing field equal null.
		patch = []cluster.Operation{cluster.Test(nil, "data"), cluster.Add(map[string]string{argocd.CompareOptionsKey: r.options}, "data")}
	}
	configMap := map[string]any{
		"apiVersion": "v1",
		"kind":       "ConfigMap",
		"metadata":   map[string]any{"name": argocd.SettingsConfigMap, "namespace": m.Namespace},
	}
	_, err := m.client.PatchObject(ctx, configMap, patch, cluster.WriteOptions{Manager: cluster.FieldManager})
	return err
}

func (m *migration) awaitOptions(ctx context.Context) error {
	var pending string
	done, err := cluster.Wait(ctx, m.write.Timeout, func() (bool, error) {
		var err error
		pending, err = m.pendingOptions(ctx)
		if err != nil {
			return false, err
		}
		if pending != "" {
			m.Progress(synced.Waiting+pending, 0, 0)
		}
		return pending == "", nil
	})
	if err != nil || done {
		return err
	}
	return fmt.Errorf("%w after %s %s%s", synced.ErrTimeout, m.write.Timeout, synced.Waiting, pending)
}

// pendingOptions says who has yet to pass the option on to argocd-cm. It returns "" once the option is there.
func (m *migration) pendingOptions(ctx context.Context) (string, error) {
	configMap, err := m.client.ConfigMap(ctx, m.Namespace, argocd.SettingsConfigMap)
	if err != nil || argocd.KeepsStatus(configMap.Data[argocd.CompareOptionsKey]) {
		return "", err
	}
	owner, err := m.client.Application(ctx, m.Namespace, argocd.OwnApplication)
	switch {
	case err != nil:
		return "", err
	case !argocd.KeepsStatus(argocd.InlineCompareOptions(owner)):
		return "apl-operator has not written the new setting to " + argocd.OwnApplication + " yet", nil
	case !owner.Automated():
		return argocd.OwnApplication + " has the new setting, but its auto-sync is off; sync it", nil
	}
	return argocd.OwnApplication + " has not synced the new setting to argocd-cm yet", nil
}
