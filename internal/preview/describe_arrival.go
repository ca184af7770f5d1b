package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// noteArrival adds what the values and the owner of a changed app show of a change that does not reach the cluster.
func (c *description) noteArrival() {
	if c.Pair.Before == nil || c.Pair.After == nil || len(c.Objects) == 0 {
		return
	}
	c.noteUnapplied()
	c.PairCharts(func(before, after *rendered.Release) {
		layers := slices.Concat(after.Defaults, after.Layers)
		for _, key := range newNulls(before, after) {
			layer := layers[rendered.Origin(layers, key)]
			f := finding.Finding{Severity: finding.Warning, App: c.Name, File: layer.File, Line: layer.Line(key), Path: c.mask.Hide(c.detector.MaskPath(key).String())}
			switch {
			case layer.Field == render.FieldValuesObject && !c.Pair.KeepsNulls() && comesBack(after, key):
				f.Rule = syncrisk.RuleNullDropped
				f.Message = "unless the Application is applied server-side, this null is dropped and the value stays"
				f.Next = "move the null to a value file, or apply the Application with ServerSideApply=true"
			case c.isHelmAssumed && staysUnderHelm4(after, key):
				f.Rule = syncrisk.RuleNullByHelm
				f.Message = "Helm 4, which Argo CD uses since 3.5, drops this null, and the value then stays"
				f.Next = "set helm: in .apl.yaml to the version that Argo CD runs, or move the null to a value file"
			default:
				continue
			}
			c.Findings = append(c.Findings, f)
		}
	})
}

// noteUnapplied says so if the change is in the manifest of a root that does not apply itself.
func (c *description) noteUnapplied() {
	root := c.Pair
	if root.HasSetAsOwner() && !root.SameSpec() {
		root = root.Owner
	}
	if root.SameSpec() || !root.IsUnapplied() {
		return
	}
	c.Findings = append(c.Findings, finding.Finding{
		Rule: syncrisk.RuleUnapplied, Severity: finding.Info, App: c.Name, File: root.After.File, Line: root.After.Line,
		Message: "no parent app syncs the changed Application, so you may have to apply it by hand",
		Next:    "run " + finding.Command("kubectl apply -f", root.After.File) + ", or pass its parent Application to this command with -f",
	})
}

// maxNulls limits the nulls that are checked for a chart, since each check merges all its values.
const maxNulls = 20

// newNulls returns the keys outside lists that a change sets to null.
func newNulls(before, after *rendered.Release) (keys []values.Path) {
	old := before.Listed()
	for _, leaf := range values.Leaves(after.Listed(), nil) {
		if leaf.Value == nil && values.At(old, leaf.Path) != nil && len(keys) < maxNulls {
			keys = append(keys, leaf.Path)
		}
	}
	return keys
}

// comesBack reports whether a key would have a value without the valuesObject.
func comesBack(r *rendered.Release, key values.Path) bool {
	var others object
	for _, layer := range r.Layers {
		if layer.Field != render.FieldValuesObject {
			others = values.Merge(others, layer.Values)
		}
	}
	effective, _ := r.Chart.Effective(others) // After an error, no key has a value.
	return !values.IsEmpty(values.At(effective, key))
}

// staysUnderHelm4 reports whether a null removes the value of a key only with Helm 3.
func staysUnderHelm4(r *rendered.Release, key values.Path) bool {
	isRemoved := func(major helmversion.Major) bool {
		loaded, err := r.Chart.For(major)
		if err != nil {
			return true
		}
		effective, _ := loaded.Effective(r.Values) // After an error, no key has a value.
		return values.IsEmpty(values.At(effective, key))
	}
	return isRemoved(helmversion.V3) && !isRemoved(helmversion.V4)
}
