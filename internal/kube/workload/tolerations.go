package workload

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// toleration is an argument of set toleration. An empty key stands for all keys.
type toleration struct{ key, value, effect string }

func parseTolerations(arguments []string, _ Flags) (edits []edit, err error) {
	effects := []string{"NoSchedule", "PreferNoSchedule", "NoExecute"}
	for _, text := range arguments {
		taint, removes := strings.CutSuffix(text, "-")
		entry, effect, hasColon := strings.Cut(taint, ":")
		key, value, _ := strings.Cut(entry, "=")
		isOfAllKeys := entry == "" && hasColon
		isOfOneKey := len(slices.Concat(validation.IsQualifiedName(key), validation.IsValidLabelValue(value))) == 0
		hasEffect := slices.Contains(effects, effect) || (removes && effect == "")
		if !hasEffect || (!isOfAllKeys && !isOfOneKey) {
			return nil, fmt.Errorf("%s: expected KEY[=VALUE]:EFFECT, or :EFFECT for every key, in which EFFECT is one of %s", text, strings.Join(effects, ", "))
		}
		t := toleration{key, value, effect}
		if removes {
			edits = append(edits, edit{apply: t.remove})
		} else {
			edits = append(edits, edit{apply: t.add})
		}
	}
	return edits, nil
}

// add keeps all other tolerations. A node has one taint for a key and an effect, but a pod needs a toleration for each value.
func (t toleration) add(p place) {
	wanted := map[string]any{"operator": "Exists", "effect": t.effect}
	if t.key != "" {
		wanted["key"] = t.key
	}
	if t.value != "" {
		wanted["operator"] = "Equal"
		wanted["value"] = t.value
	}
	items, _ := p.get().([]any)
	i := slices.IndexFunc(items, func(item any) bool {
		operator := cmp.Or(kubefields.NestedString(item, "operator"), "Equal")
		return t.names(item) && operator == wanted["operator"]
	})
	if i < 0 {
		p.put(append(items, wanted))
		return
	}
	// The first toleration that fits a taint says when a pod is evicted, so a second one would not lift its time limit.
	delete(kubefields.NestedMap(items[i]), "tolerationSeconds")
}

func (t toleration) remove(p place) { p.setItem(t.names, nil) }

// names reports whether an item has the argument's key, and the value and the effect if the argument has them.
func (t toleration) names(item any) bool {
	fits := func(name, typed string) bool { return typed == "" || kubefields.NestedString(item, name) == typed }
	return kubefields.NestedString(item, "key") == t.key && fits("value", t.value) && fits("effect", t.effect)
}
