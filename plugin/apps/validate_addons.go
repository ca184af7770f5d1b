package apps

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// checkValuesRepo checks the platform's files, and then the add-ons as the apps of any Argo CD repository. names holds files,
// folders and apps.
func (o *validateOptions) checkValuesRepo(ctx context.Context, in check.Input, tree *repotree.Tree, names []string) (*check.Result, error) {
	files, err := tree.Repo(ctx)
	if err != nil {
		return nil, err
	}
	if err := refuseAddOnFlags(&o.Command, files); err != nil {
		return nil, err
	}
	if !inventory.HasAddOns(files.Files) {
		return o.checkPlatform(ctx, in, tree, names)
	}
	if o.skipRender {
		o.Warn("--skip-render: only the Applications of add-ons are checked")
		return o.checkPlatform(ctx, in, tree, names)
	}
	workTree, err := repotree.Open(o.ConfigDir()) // With --staged, tree is a copy of env/.
	if err != nil {
		return nil, err
	}
	defer workTree.Close()
	ofPlatform, ofAddOns := o.splitNames(ctx, workTree, names)
	result := &check.Result{}
	if len(names) == 0 || len(ofPlatform) > 0 {
		result, err = o.checkPlatform(ctx, in, tree, ofPlatform)
		if err != nil {
			return nil, err
		}
	}
	if len(names) == 0 || len(ofAddOns) > 0 {
		err = o.checkAddOns(ctx, in, workTree, ofAddOns, result)
	}
	return result, err
}

// splitNames returns the arguments that the check of the platform takes, and those for the add-ons. A path is for both, and so
// is the Application of an add-on.
func (o *validateOptions) splitNames(ctx context.Context, tree *repotree.Tree, names []string) (ofPlatform, ofAddOns []string) {
	finder := &repoOptions{Command: o.Command, charts: o.charts, skipCharts: o.skipCharts, schemaDir: o.schemaDir, argo: o.argo}
	for _, name := range names {
		if _, err := tree.Within(name); !errors.Is(err, fs.ErrNotExist) {
			ofPlatform = append(ofPlatform, name)
			ofAddOns = append(ofAddOns, name)
			continue
		}
		listed, _ := finder.listApps(ctx, tree, []string{name}, "") // The check of the platform reports an unknown name.
		for _, addOn := range listed.addOns {
			ofAddOns = append(ofAddOns, addOn.App)
			if inventory.IsAddOnFile(addOn.File) {
				ofPlatform = append(ofPlatform, filepath.Join(tree.Dir, addOn.File))
			}
		}
		if len(listed.addOns) == 0 || len(listed.ids) > 0 {
			ofPlatform = append(ofPlatform, name)
		}
	}
	return ofPlatform, ofAddOns
}

// checkAddOns adds the findings and the counts of the add-ons to a result. The check of the platform has read their Applications
// too. It alone decides on their secrets, and a line that has failed there is not reported again.
func (o *validateOptions) checkAddOns(ctx context.Context, in check.Input, tree *repotree.Tree, names []string, result *check.Result) error {
	found, err := o.checkApps(ctx, tree, in.Config, names)
	if err != nil {
		return err
	}
	isNew := func(f finding.Finding) bool {
		isSecretOfApplication := f.Rule == check.RuleSecret && inventory.IsAddOnFile(f.File)
		hasFailed := slices.ContainsFunc(result.Findings, func(known finding.Finding) bool {
			return known.Severity == finding.Error && known.File == f.File && known.Line == f.Line
		})
		return !isSecretOfApplication && !hasFailed
	}
	added := group.Where(found.Findings, isNew)
	o.addOnFindings = append(o.addOnFindings, added...)
	result.Findings = append(result.Findings, added...)
	result.Checked = append(result.Checked, found.Checked...)
	result.Rendered += found.Rendered
	result.Objects.Add(found.Objects)
	return nil
}

// rulesOfValuesRepo describes the rules of a values repo, and the further ones of the add-ons' findings.
func (o *validateOptions) rulesOfValuesRepo() []finding.Rule {
	var described []finding.Rule
	all := slices.Concat(check.Rules(), rulesOf(slices.Concat(o.addOnFindings, o.lowerOld())))
	for _, same := range group.By(all, func(rule finding.Rule) string { return rule.ID }) {
		described = append(described, same[0])
	}
	return described
}
