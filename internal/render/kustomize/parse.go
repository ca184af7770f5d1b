package kustomize

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/provider"
	"sigs.k8s.io/kustomize/api/types"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"
	"sigs.k8s.io/kustomize/kyaml/yaml/merge2"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

var (
	unknownField = regexp.MustCompile(`unknown field "[^"\n]*"`)
	wrongType    = regexp.MustCompile(`Go struct field \w*\.(\S+) of type`)
)

// Parse decodes a kustomization, and moves the fields that have newer names.
func Parse(name string, text []byte) (*types.Kustomization, error) {
	if err := limit.YAML(string(text)); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	k := &types.Kustomization{}
	if err := k.Unmarshal(text); err != nil {
		return nil, explainInvalid(name, text, err)
	}
	k.FixKustomization()
	if problems := k.EnforceFields(); len(problems) > 0 {
		return nil, &values.Error{Name: name, Line: 1, Message: strings.Join(problems, "; ")}
	}
	return k, nil
}

func explainInvalid(name string, text []byte, cause error) error {
	if _, err := values.DecodeObject(name, text); err != nil {
		return err
	}
	message := "the kustomization is invalid: " + masked(cause, [][]byte{text})
	if field := unknownField.FindString(cause.Error()); field != "" {
		message = "the kustomization has the " + field
	} else if m := wrongType.FindStringSubmatch(cause.Error()); m != nil {
		message = m[1] + " has the wrong type"
	}
	return &values.Error{Name: name, Line: 1, Message: message}
}

// parseReplacements decodes a file that has one replacement, or a list of them. An invalid file has none: the build reports it.
func parseReplacements(text []byte) []types.Replacement {
	var list []types.Replacement
	if yaml.Unmarshal(text, &list) == nil {
		return list
	}
	var one types.Replacement
	if yaml.Unmarshal(text, &one) == nil {
		return []types.Replacement{one}
	}
	return nil
}

// Plugin is the configuration of a generator, a transformer or a validator.
type Plugin struct {
	APIVersion, Kind, Name string
	// YAML is the text that the library decodes.
	YAML []byte
}

// IsInline reports whether an entry that can be a path holds objects instead.
func IsInline(entry string) bool {
	if !strings.Contains(entry, "kind") {
		return false
	}
	_, err := Plugins([]byte(entry))
	return err == nil
}

// Plugins decodes the configurations in a text.
func Plugins(text []byte) ([]Plugin, error) {
	if err := checkText(text); err != nil {
		return nil, err
	}
	nodes, err := provider.NewDepProvider().GetResourceFactory().RNodesFromBytes(text)
	if err != nil {
		return nil, WithoutValues(err, text)
	}
	var plugins []Plugin
	for _, node := range nodes {
		p := Plugin{APIVersion: node.GetApiVersion(), Kind: node.GetKind(), Name: node.GetName()}
		p.YAML, err = node.MarshalJSON()
		if err != nil {
			return nil, WithoutValues(err, text)
		}
		p.YAML, err = yaml.JSONToYAML(p.YAML)
		if err != nil {
			return nil, WithoutValues(err, text)
		}
		plugins = append(plugins, p)
	}
	return plugins, nil
}

// IsBuiltIn reports whether the library has the plugin's code.
func (p Plugin) IsBuiltIn() bool { return p.APIVersion == konfig.BuiltinPluginApiVersion }

// IsChart reports whether the plugin is the built-in one that runs Helm.
func (p Plugin) IsChart() bool { return p.IsBuiltIn() && p.Kind == "HelmChartInflationGenerator" }

// Chart is an entry of helmCharts with the helmGlobals beside it, or the configuration of a plugin that IsChart.
type Chart struct {
	types.HelmGlobals
	types.HelmChart
}

// Chart decodes the configuration of a plugin that IsChart.
func (p Plugin) Chart() (chart Chart, err error) {
	if yaml.Unmarshal(p.YAML, &chart) != nil {
		return Chart{}, p.wrongType()
	}
	return chart, nil
}

func (p Plugin) wrongType() error { return fmt.Errorf("a field of the %q has the wrong type", p.Kind) }

// Inputs is what a built-in plugin reads.
type Inputs struct {
	// Parsed holds the paths of the files that it parses as YAML.
	Parsed []string
	// Data holds the entries of a generator.
	Data types.KvPairSources
	// Inline holds the patches that it has as text.
	Inline []string
}

// Inputs returns what a built-in plugin reads. It decodes the fields of all of them as they do, so in any case.
func (p Plugin) Inputs() (Inputs, error) {
	var fields struct {
		Path, TargetFilePath, Patch, Patches, JSONOp string
		Paths, Files, Envs, Literals                 []string
		Replacements                                 []struct{ Path string }
	}
	if err := yaml.Unmarshal(p.YAML, &fields); err != nil {
		return Inputs{}, p.wrongType()
	}
	in := Inputs{
		Parsed: []string{fields.Path, fields.TargetFilePath},
		Data:   types.KvPairSources{EnvSources: fields.Envs, FileSources: fields.Files, LiteralSources: fields.Literals},
		Inline: []string{fields.Patch, fields.Patches, fields.JSONOp},
	}
	for _, entry := range fields.Paths {
		if IsInline(entry) {
			in.Inline = append(in.Inline, entry)
		} else {
			in.Parsed = append(in.Parsed, entry)
		}
	}
	for _, replacement := range fields.Replacements {
		in.Parsed = append(in.Parsed, replacement.Path)
	}
	return in, nil
}

// The ways in which valuesInline and the value file of a chart are combined.
const (
	inlineWins = "override"
	fileWins   = "merge"
	onlyInline = "replace"
)

// ChartValues returns the first value file that Helm gets for a chart: its valuesFile, combined with valuesInline.
func ChartValues(chart types.HelmChart, file []byte) (text []byte, err error) {
	switch mode := chart.ValuesMerge; {
	case mode != "" && mode != inlineWins && mode != fileWins && mode != onlyInline:
		return nil, fmt.Errorf("valuesMerge must be %s, %s or %s", fileWins, inlineWins, onlyInline)
	case len(chart.ValuesInline) == 0:
		return file, nil
	case mode == onlyInline:
		return yaml.Marshal(chart.ValuesInline)
	}
	if err := checkText(file); err != nil {
		return nil, err
	}
	text, err = UseLibrary(false, func() ([]byte, error) { return mergeValues(chart, file) })
	if err != nil {
		inline := []byte(fmt.Sprint(chart.ValuesInline))
		return nil, errors.New("valuesInline cannot be merged with the value file: " + masked(err, [][]byte{file, inline}))
	}
	return text, nil
}

func mergeValues(chart types.HelmChart, file []byte) ([]byte, error) {
	below, err := kyaml.Parse(string(file))
	if err != nil {
		return nil, err
	}
	above, err := kyaml.FromMap(chart.ValuesInline)
	if err != nil {
		return nil, err
	}
	if chart.ValuesMerge == fileWins {
		below, above = above, below
	}
	merged, err := merge2.Merge(above, below.Copy(), kyaml.MergeOptions{})
	if err != nil {
		return nil, err
	}
	tree, err := merged.Map()
	if err != nil {
		return nil, err
	}
	return yaml.Marshal(tree)
}

// ReadsValuesFile reports whether ChartValues needs the file.
func ReadsValuesFile(chart types.HelmChart) bool {
	return len(chart.ValuesInline) == 0 || chart.ValuesMerge != onlyInline
}

// ValuesFileWins reports whether ChartValues lays the file over valuesInline.
func ValuesFileWins(chart types.HelmChart) bool { return chart.ValuesMerge == fileWins }
