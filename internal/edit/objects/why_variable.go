package objects

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// variableIn returns the name of the variable that a typed path can mean, or "". That is NAME, or env[name=NAME] with or
// without its value. A name can have dots, which the path has read as several keys.
func variableIn(typed treediff.Path) string {
	keys := itempath.Key(typed)
	if len(keys) == len(typed) {
		var names []string
		for _, step := range keys {
			names = append(names, step.Key)
		}
		return strings.Join(names, ".")
	}
	item, rest := typed[len(keys)].Item, itempath.String(typed[len(keys)+1:])
	isInEnv := keys.String() == "env" && (rest == "" || rest == "value")
	if isInEnv && len(item) == 1 && item[0].Name == "name" {
		return item[0].Value
	}
	return ""
}

// whyVariable finds the keys that set a variable in the first container that has it, which is the default one if that does. It
// follows envFrom and configMapKeyRef to a ConfigMap of the same app. It returns nil if no container is known to have the variable.
func (t Target) whyVariable(ctx context.Context, name string) (*FieldOrigin, error) {
	layout, hasPods := workload.LayoutOf(t.Object, t.part())
	if !hasPods {
		return nil, nil
	}
	mayInherit := false
	for _, container := range layout.Containers() {
		if at := layout.ListedVariable(container, name); at != nil {
			return t.whyListedVariable(ctx, name, itempath.ByIdentity(t.Object.Tree, itempath.Of(at)))
		}
		variable, isInherited := layout.Inherits(container, name, t.dataOf)
		if isInherited {
			return t.whyInConfigMap(ctx, variable)
		}
		mayInherit = mayInherit || variable.MayBeOverridden
	}
	isUsualName := name == strings.ToUpper(name)
	if !mayInherit || !isUsualName {
		return nil, nil
	}
	result, err := t.why(ctx, treediff.Path{{Key: name}})
	if err != nil {
		return nil, err
	}
	result.Notes = append(result.Notes, "The variable may come from envFrom, which refers to a Secret or to a ConfigMap outside this app.")
	return result, nil
}

// whyListedVariable finds the keys that set an item of env.
func (t Target) whyListedVariable(ctx context.Context, name string, item treediff.Path) (*FieldOrigin, error) {
	source := kubefields.NestedMap(treediff.At(t.Object.Tree, item), "valueFrom")
	if source == nil {
		return t.why(ctx, append(item, treediff.Step{Key: "value"}))
	}
	variable := workload.Inherited{
		Variable: name, ConfigMap: kubefields.NestedString(source, "configMapKeyRef", "name"), Key: kubefields.NestedString(source, "configMapKeyRef", "key"),
	}
	if t.dataOf(variable.ConfigMap)[variable.Key] != nil {
		return t.whyInConfigMap(ctx, variable)
	}
	return t.why(ctx, append(item, treediff.Step{Key: "valueFrom"}))
}

// whyInConfigMap finds the keys that set a variable in its ConfigMap.
func (t Target) whyInConfigMap(ctx context.Context, variable workload.Inherited) (*FieldOrigin, error) {
	result, err := t.configMap(variable.ConfigMap).why(ctx, treediff.Path{{Key: "data"}, {Key: variable.Key}})
	if err != nil {
		return nil, err
	}
	result.Notes = append(result.Notes, t.inheritedNote(variable))
	return result, nil
}
