package overrides

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// WantedBy returns what a subcommand of set makes of some targets. If only its app was named, it passes over a workload
// that lacks the field or the container, or that the change spares.
func WantedBy(change workload.Change, targets []Target) (wanted []Wanted, err error) {
	lacking := errors.New("there is no workload to change; name a custom resource as KIND/NAME, or check -n")
	for _, t := range targets {
		if t.IsSecret() {
			wanted = append(wanted, Wanted{Target: t, refusal: ofSecret})
			continue
		}
		if t.isSparedBy(change) {
			lacking = fmt.Errorf("%s belongs on every node, and nothing else has the field; to change it anyway, name it as the target", t.Name())
			continue
		}
		after, err := change.Wanted(t.Object)
		if err != nil {
			lacking = fmt.Errorf("%s: %w", t.Name(), err)
			if !t.isOfApp {
				return nil, lacking
			}
			continue
		}
		w := Wanted{Target: t, want: keysearch.Want{ID: t.Object.ID, Before: t.Object.Tree, After: after}}
		if name := secretAmong(t.app.detector, change.Literals); name != "" {
			w.refusal = name + " seems to be a secret, which git would hold in plaintext; put it into a Secret, and use --from-secret " + name + "=SECRET/KEY"
		}
		wanted = append(wanted, w)
	}
	if wanted == nil {
		return nil, lacking
	}
	return wanted, nil
}

func (t Target) isSparedBy(change workload.Change) bool { return t.isOfApp && change.Spares(t.Object) }

// AddPassedOver lists the targets that a change spares, unless they share a key with one that it does not spare.
func (c *ObjectChange) AddPassedOver(change workload.Change, targets []Target) {
	for _, t := range targets {
		if t.isSparedBy(change) && !slices.Contains(c.Others, t.objectName()) {
			c.PassedOver = append(c.PassedOver, t.objectName())
		}
	}
}

// secretAmong returns the name of a variable whose value the scan takes for a secret, or "".
func secretAmong(detector *secret.Detector, variables map[string]string) string {
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		hits := detector.Scan(map[string]any{"env": []any{map[string]any{"name": name, "value": variables[name]}}})
		if slices.ContainsFunc(hits, func(hit secret.Hit) bool { return hit.Finding().Severity == finding.Error }) {
			return detector.MaskPath(values.Path{}.Key(name))[0].Key
		}
	}
	return ""
}
