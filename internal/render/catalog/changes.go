package catalog

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// Changes lists the ConfigMaps to apply, keep and delete in order to publish a catalog. Each list is sorted by name.
type Changes struct {
	Apply  []*corev1.ConfigMap // new or changed
	Same   []*corev1.ConfigMap
	Delete []corev1.ConfigMap // as read from the cluster
}

// Key returns the key of a chart's bundle. Sources with the same key refer to the same chart.
func Key(source chart.Source) string { return keyOf(source).String() }

// Compare returns the changes that turn the live ConfigMaps into the wanted ones. It compares a bundle by its content,
// however that is compressed.
//
// It deletes unwanted ConfigMaps that have Label, with two exceptions. A chart's ConfigMaps stay if its key is in the
// kept argument, which lists the charts that could not be fetched. The ConfigMaps of managed values stay if the managed
// argument is false.
func Compare(live []corev1.ConfigMap, wanted []*corev1.ConfigMap, kept []string, managed bool) Changes {
	var c Changes
	there := make(map[string]*corev1.ConfigMap, len(live))
	for i := range live {
		there[live[i].Name] = &live[i]
	}
	names := map[string]bool{}
	for _, w := range withLiveCompression(slices.Collect(maps.Values(there)), wanted) {
		names[w.Name] = true
		if o := there[w.Name]; o != nil && upToDate(o, w) {
			c.Same = append(c.Same, w)
		} else {
			c.Apply = append(c.Apply, w)
		}
	}
	for _, o := range live {
		switch {
		case o.Labels[Label] == "", names[o.Name]: // not part of a catalog, or still wanted
		case slices.Contains(kept, o.Annotations[keyAnnotation]):
		case o.Labels[Label] == LabelManaged && !managed:
		default:
			c.Delete = append(c.Delete, o)
		}
	}
	slices.SortFunc(c.Delete, func(a, b corev1.ConfigMap) int { return strings.Compare(a.Name, b.Name) })
	return c
}

// upToDate reports whether o has all the wanted labels and annotations, and exactly the wanted data.
func upToDate(o, wanted *corev1.ConfigMap) bool {
	has := func(all, some map[string]string) bool {
		for k, v := range some {
			if all[k] != v {
				return false
			}
		}
		return true
	}
	return len(o.Data) == 0 && maps.EqualFunc(o.BinaryData, wanted.BinaryData, bytes.Equal) &&
		has(o.Labels, wanted.Labels) && has(o.Annotations, wanted.Annotations)
}

// Row describes one published bundle for display.
type Row struct {
	Chart     string   `json:"chart"`
	Version   string   `json:"version,omitempty"`
	Source    string   `json:"source"` // the chart's source, without credentials
	Revision  string   `json:"revision,omitempty"`
	HasSchema bool     `json:"schema"`
	Apps      []string `json:"apps"`
	Bytes     int      `json:"bytes"` // size after compression
	Parts     int      `json:"parts"`
}

// NewRow describes chart c, given the apps that use it and the ConfigMaps that store it.
func NewRow(c Chart, apps []string, objects []*corev1.ConfigMap) Row {
	k := keyOf(c.Source)
	row := Row{Chart: c.Interface.Name, Version: c.Interface.Version, Source: c.Source.String(), Revision: k.revision,
		HasSchema: hasSchema(c.Interface), Apps: apps, Parts: len(objects)}
	for _, o := range objects {
		row.Bytes += len(o.BinaryData[dataKey])
	}
	return row
}
