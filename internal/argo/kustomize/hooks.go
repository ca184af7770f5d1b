package kustomize

import (
	"encoding/json"
	"errors"
	_ "unsafe" // It allows go:linkname.

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/types"
)

// The library has no hooks, so this file changes two of its internal tables. Both are keyed by the kind of a transformer.
// A build that is not ours works as before. The tests of the limits and the warnings fail if a table goes away.

//go:linkname factories sigs.k8s.io/kustomize/api/internal/plugins/builtinhelpers.TransformerFactories
var factories map[int]factory //nolint:gochecknoglobals // It is the library's variable.

//go:linkname configurators sigs.k8s.io/kustomize/api/internal/target.transformerConfigurators
var configurators map[int]configurator //nolint:gochecknoglobals // It is the library's variable.

type (
	factory      func() resmap.TransformerPlugin
	configurator func(t *target, kind int, create factory, fieldSpecs *byte) ([]resmap.Transformer, error)
	// target has the layout of the start of the library's KustTarget.
	target struct{ kustomization *types.Kustomization }
)

// installHooks must run once, before the first build.
func installHooks() {
	jsonpatch.AccumulatedCopySizeLimit = maxCopied
	for kind, create := range factories {
		factories[kind] = func() resmap.TransformerPlugin { return &step{plugin: create()} }
	}
	for kind, configure := range configurators {
		configurators[kind] = func(t *target, kind int, create factory, fieldSpecs *byte) ([]resmap.Transformer, error) {
			if err := restoreDeprecated(t.kustomization); err != nil {
				return nil, err
			}
			return configure(t, kind, create, fieldSpecs)
		}
	}
}

// budgetFile is a path of no snapshot. A transformer can reach its build only by reading, so the error has the budget.
const budgetFile = "/kubectl-apl/budget"

type budgetError struct{ budget *budget }

func (budgetError) Error() string { return budgetFile + " is not a file" }

// budgetOf returns the budget of the build that a transformer belongs to, or nil if that build is not ours.
func budgetOf(helpers *resmap.PluginHelpers) *budget {
	_, err := helpers.Loader().Load(budgetFile)
	carrier, _ := errors.AsType[budgetError](err)
	return carrier.budget
}

// deprecatedKey is the annotation that has the deprecated fields of a kustomization while the library loads it.
const deprecatedKey = "kubectl-apl/deprecated"

// hideDeprecated moves the fields for which the library would write a warning to os.Stderr, in each build and without a
// file name. It replaces the metadata, which the library ignores.
//
//nolint:staticcheck // Kustomize still reads these fields.
func hideDeprecated(k *types.Kustomization) error {
	hidden, err := json.Marshal(types.Kustomization{
		CommonLabels: k.CommonLabels, PatchesJson6902: k.PatchesJson6902, PatchesStrategicMerge: k.PatchesStrategicMerge, Vars: k.Vars,
	})
	k.MetaData = &types.ObjectMeta{Annotations: map[string]string{deprecatedKey: string(hidden)}}
	k.CommonLabels = nil
	k.PatchesJson6902 = nil
	k.PatchesStrategicMerge = nil
	k.Vars = nil
	return err
}

// restoreDeprecated moves them back. The library uses none of them before it configures the transformers.
func restoreDeprecated(k *types.Kustomization) error {
	if k.MetaData == nil || k.MetaData.Annotations[deprecatedKey] == "" {
		return nil
	}
	hidden := k.MetaData.Annotations[deprecatedKey]
	k.MetaData = nil
	return json.Unmarshal([]byte(hidden), k)
}
