package move

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const ruleHelmSetting = "helm-setting"

// helmRecord is the paragraph of the commit message for the change of .apl.yaml.
const helmRecord = "\nRecords helm: 4 in " + layout.ConfigFile + ", for the commands that read no cluster.\n"

// planHelmSetting makes the commands that read no cluster use the Helm that the move has found, if the platform's charts point to the
// other one. It adds helm: 4 to .apl.yaml, or else warns of the difference. Helm 3 is never recorded, because the setting would hide a
// later upgrade of Argo CD.
func (m *migration) planHelmSetting(ctx context.Context, plan *migrate.Plan) error {
	found := m.foundHelm()
	if found == helmversion.Auto || m.request.Unattended {
		return nil
	}
	text, _, err := m.repo.ReadFile(layout.ConfigFile)
	if err != nil {
		return fmt.Errorf("read %s: %w", layout.ConfigFile, err)
	}
	deployed := HelmOf(helmversion.OfArgoCD, m.deployedArgoCD())
	offline := cmp.Or(helmIn(text), deployed)
	needsSetting := deployed != found && !followsArgoCD(text, found) // A killed run can have left it in the work tree alone.
	if offline == found && !needsSetting {
		return nil
	}
	change, obstacle := m.helmChange(ctx, plan, found, text)
	switch {
	case obstacle == nil:
		m.configChanges = []gitrepo.Change{change}
		plan.Summary.Files++
		plan.Findings = append(plan.Findings, finding.Finding{Rule: ruleHelmSetting, Severity: finding.Info, File: layout.ConfigFile,
			Message: "the move records helm: 4 in " + layout.ConfigFile + ", for the commands that read no cluster"})
	case offline != found && !found.Is4():
		plan.Findings = append(plan.Findings, finding.Finding{Rule: ruleHelmSetting, Severity: finding.Warning, File: layout.ConfigFile,
			Message: "the cluster's Argo CD runs Helm 3, but commands that read no cluster will use Helm 4",
			Next:    finding.Advicef("write argocd: %s in %s, in place of any helm:, and commit it", m.input.ArgoCD, layout.ConfigFile)})
	case offline != found:
		plan.Findings = append(plan.Findings, finding.Finding{Rule: ruleHelmSetting, Severity: finding.Warning, File: layout.ConfigFile,
			Message: fmt.Sprintf("other commands will not use Helm 4 until %s has helm: 4; %v", layout.ConfigFile, obstacle),
			Next:    finding.Advicef("write helm: 4 in %s, and commit it", layout.ConfigFile)})
	}
	return ctx.Err()
}

// foundHelm returns the Helm that Argo CD runs, or helmversion.Auto if that is unknown. Without Argo CD's version, a request for
// Helm 4 stands for it.
func (m *migration) foundHelm() helmversion.Major {
	if _, err := argoversion.Parse(m.input.ArgoCD); err == nil {
		return HelmOf(helmversion.OfArgoCD, m.input.ArgoCD)
	}
	if m.request.Helm == helmversion.V4 {
		return helmversion.V4
	}
	return helmversion.Auto
}

// helmChange returns .apl.yaml with helm: 4, or the reason why this run leaves the file alone. It starts from the
// committed text, so that it also commits what a killed run or --no-commit has left in the work tree.
func (m *migration) helmChange(ctx context.Context, plan *migrate.Plan, found helmversion.Major, inWorkTree []byte) (gitrepo.Change, error) {
	committed, _, err := m.repo.HeadFile(layout.ConfigFile)
	if err != nil {
		return gitrepo.Change{}, errors.New("its committed text cannot be read")
	}
	edited, err := withHelm4(committed)
	isWritten := yamltext.SameText(inWorkTree, edited)
	switch {
	case err != nil:
		return gitrepo.Change{}, err
	case !isWritten && !yamltext.SameText(inWorkTree, committed):
		return gitrepo.Change{}, errors.New("it has uncommitted changes")
	case !found.Is4() || !m.helm.Is4():
		return gitrepo.Change{}, errors.New("this run uses another Helm than Argo CD")
	case plan.Summary.Files == 0, isWritten && m.write.NoCommit:
		return gitrepo.Change{}, errors.New("this run has nothing to commit")
	}
	change := gitrepo.Change{Path: layout.ConfigFile, Data: edited}
	// The setting must not stop a move that git would accept without it.
	if err := m.repo.Check(ctx, []gitrepo.Change{change}, m.write.NoCommit); err != nil {
		return gitrepo.Change{}, errors.New("git would refuse the file")
	}
	return change, nil
}

// withHelm4 adds helm: 4 to the text of .apl.yaml, and keeps its other bytes. It never replaces a value.
func withHelm4(text []byte) ([]byte, error) {
	errByHand := errors.New("it cannot be edited in place")
	doc, err := values.Parse(layout.ConfigFile, text)
	if err != nil {
		return nil, errByHand
	}
	if doc.Values["helm"] != nil {
		return nil, errors.New("migrate replaces no value that you have set")
	}
	edited, err := values.Revise(layout.ConfigFile, text, values.Merge(doc.Values, map[string]any{"helm": float64(4)}))
	if err != nil || !helmIn(edited).Is4() {
		return nil, errByHand
	}
	return edited, nil
}

// helmIn returns the Helm version that a text of .apl.yaml sets. An invalid text sets none.
func helmIn(text []byte) helmversion.Major {
	parsed, err := config.Parse(layout.ConfigFile, text)
	if err != nil {
		return helmversion.Auto
	}
	return parsed.Helm
}

// followsArgoCD reports whether a text of .apl.yaml already gives a Helm by its version of Argo CD.
func followsArgoCD(text []byte, helm helmversion.Major) bool {
	parsed, err := config.Parse(layout.ConfigFile, text)
	return err == nil && parsed.HelmFollowsArgoCD && parsed.Helm == helm
}
