package catalog

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Input is the content to publish.
type Input struct {
	// Namespace is the namespace of the ConfigMaps. It defaults to the constant Namespace.
	Namespace string
	// Charts has one entry per source. Sources that differ only in credentials or spelling count as one.
	Charts []Chart
	// Managed holds the apps' managed values. They share a bundle with Config, the text of .apl.yaml. That bundle is
	// omitted if both fields are empty.
	Managed []Managed
	Config  []byte
}

// Chart is a chart and the source from which Applications load it.
type Chart struct {
	Source    chart.Source
	Interface chart.Interface
}

// Managed is the body of an app's values.managed.yaml.
type Managed struct {
	App  app.ID
	Text []byte
}

// Encode returns the ConfigMaps that store the input, sorted by name. The result is deterministic, does not depend on
// the order of the input, and can be read back by a Store. Encode fails if a limit is exceeded, if two different charts
// have the same source, or if an app is listed twice.
func Encode(in Input) ([]*corev1.ConfigMap, error) {
	namespace := cmp.Or(in.Namespace, Namespace)
	var out []*corev1.ConfigMap
	seen := map[string]string{} // the digest of each bundle, by key
	for _, c := range in.Charts {
		k := keyOf(c.Source)
		ordered := sortSubcharts(c.Interface)
		data, err := pack(bundleJSON{Key: k.String(), Chart: &ordered,
			Source: &sourceJSON{Repo: k.repo, Path: k.path, Chart: k.chart, Revision: k.revision}})
		if err != nil {
			return nil, fmt.Errorf("publish %s: %w", c.Source, err)
		}
		sum := digest(data)
		if before, twice := seen[k.String()]; twice {
			if before != sum {
				return nil, fmt.Errorf("publish %s: two different charts have this source", c.Source)
			}
			continue
		}
		if seen[k.String()] = sum; len(seen) > maxBundles {
			return nil, fmt.Errorf("more than %d charts", maxBundles)
		}
		parts, err := split(bundle{key: k.String(), label: LabelChart, name: c.Interface.Name, version: c.Interface.Version}, data)
		if err != nil {
			return nil, fmt.Errorf("publish %s: %w", c.Source, err)
		}
		out = append(out, parts...)
	}
	parts, err := in.encodeManaged()
	if err != nil {
		return nil, fmt.Errorf("publish managed values: %w", err)
	}
	out = append(out, parts...)
	for _, part := range out {
		part.Namespace = namespace
	}
	slices.SortFunc(out, func(a, b *corev1.ConfigMap) int { return cmp.Compare(a.Name, b.Name) })
	return out, nil
}

// sortSubcharts sorts subcharts recursively by name and version, because Helm's loader returns them in random order.
func sortSubcharts(i chart.Interface) chart.Interface {
	subcharts := make([]chart.Interface, 0, len(i.Subcharts))
	for _, sub := range i.Subcharts { // the recursion is no deeper than the chart's folders
		subcharts = append(subcharts, sortSubcharts(sub))
	}
	slices.SortStableFunc(subcharts, func(a, b chart.Interface) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Version, b.Version))
	})
	i.Subcharts = subcharts
	return i
}

func (in Input) encodeManaged() ([]*corev1.ConfigMap, error) {
	if len(in.Managed) == 0 && len(in.Config) == 0 {
		return nil, nil
	}
	apps := slices.SortedFunc(slices.Values(in.Managed), func(a, b Managed) int { return app.Compare(a.App, b.App) })
	w := bundleJSON{Key: managedKey, Config: string(in.Config)}
	for i, a := range apps {
		if i > 0 && a.App == apps[i-1].App {
			return nil, fmt.Errorf("app %s is given twice", a.App)
		}
		w.Managed = append(w.Managed, appJSON{App: a.App.String(), Text: string(a.Text)})
	}
	data, err := pack(w)
	if err != nil {
		return nil, err
	}
	return split(bundle{key: managedKey, label: LabelManaged}, data)
}
