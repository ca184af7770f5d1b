package kustomize

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/kustomize/api/pkg/util"
	"sigs.k8s.io/kustomize/api/types"
)

// Options is spec.source.kustomize of an Application.
type Options struct {
	NamePrefix                string            `json:"namePrefix,omitempty"`
	NameSuffix                string            `json:"nameSuffix,omitempty"`
	Images                    []string          `json:"images,omitempty"`
	CommonLabels              map[string]string `json:"commonLabels,omitempty"`
	Version                   string            `json:"version,omitempty"`
	CommonAnnotations         map[string]string `json:"commonAnnotations,omitempty"`
	ForceCommonLabels         bool              `json:"forceCommonLabels,omitempty"`
	ForceCommonAnnotations    bool              `json:"forceCommonAnnotations,omitempty"`
	Namespace                 string            `json:"namespace,omitempty"`
	CommonAnnotationsEnvsubst bool              `json:"commonAnnotationsEnvsubst,omitempty"`
	Replicas                  []Replicas        `json:"replicas,omitempty"`
	Patches                   []types.Patch     `json:"patches,omitempty"`
	Components                []string          `json:"components,omitempty"`
	IgnoreMissingComponents   bool              `json:"ignoreMissingComponents,omitempty"`
	LabelWithoutSelector      bool              `json:"labelWithoutSelector,omitempty"`
	KubeVersion               string            `json:"kubeVersion,omitempty"`
	APIVersions               []string          `json:"apiVersions,omitempty"`
	LabelIncludeTemplates     bool              `json:"labelIncludeTemplates,omitempty"`
}

// Replicas sets the replicas of a workload.
type Replicas struct {
	Name  string             `json:"name"`
	Count intstr.IntOrString `json:"count"`
}

// Substitute replaces variables in the fields in which Argo CD does.
func (o *Options) Substitute(replace func(string) string) {
	for i, image := range o.Images {
		o.Images[i] = replace(image)
	}
	for key, value := range o.CommonLabels {
		o.CommonLabels[key] = replace(value)
	}
	if o.CommonAnnotationsEnvsubst {
		for key, value := range o.CommonAnnotations {
			o.CommonAnnotations[key] = replace(value)
		}
	}
}

// ErrDependsOnVersion is the error of Edit for labels that kustomize edit refuses in 5.7.1, and takes in 5.8.
var ErrDependsOnVersion = errors.New("commonLabels has several labels without a selector, which some versions of Kustomize refuse; set forceCommonLabels")

// Edit changes a kustomization as Argo CD does with kustomize edit. It leaves out Components, which depend on the
// files. An error starts with the name of the option.
func (o *Options) Edit(k *types.Kustomization) error {
	k.NamePrefix = cmp.Or(o.NamePrefix, k.NamePrefix)
	k.NameSuffix = cmp.Or(o.NameSuffix, k.NameSuffix)
	k.Namespace = cmp.Or(o.Namespace, k.Namespace)
	k.Patches = append(k.Patches, o.Patches...)
	if err := o.setImages(k); err != nil {
		return err
	}
	if err := o.setReplicas(k); err != nil {
		return err
	}
	if err := o.addLabels(k); err != nil {
		return err
	}
	return addPairs(&k.CommonAnnotations, o.CommonAnnotations, o.ForceCommonAnnotations, "Annotations")
}

// setImages replaces the entry for each image as a whole. An asterisk keeps a part of the old one.
func (o *Options) setImages(k *types.Kustomization) error {
	if len(o.Images) == 0 {
		return nil
	}
	old := map[string]types.Image{}
	for _, image := range slices.Backward(k.Images) { // Of two entries for an image, the first one stays.
		old[image.Name] = image
	}
	all := maps.Clone(old)
	for i, entry := range o.Images {
		key, value, renames := strings.Cut(entry, "=")
		if !renames {
			key, value = "", entry
		}
		name, tag, digest := util.SplitImageName(value)
		if name == entry {
			return fmt.Errorf("images[%d] has no new name, tag or digest", i)
		}
		image := types.Image{Name: cmp.Or(key, name), NewTag: tag, Digest: digest}
		if key != "" {
			image.NewName = name
		}
		image.NewName = orKept(image.NewName, old[image.Name].NewName)
		image.NewTag = orKept(image.NewTag, old[image.Name].NewTag)
		image.Digest = orKept(image.Digest, old[image.Name].Digest)
		all[image.Name] = image
	}
	k.Images = byName(all)
	return nil
}

func orKept(part, old string) string {
	if part == "*" {
		return old
	}
	return part
}

func byName[T any](entries map[string]T) (sorted []T) {
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		sorted = append(sorted, entries[name])
	}
	return sorted
}

func (o *Options) setReplicas(k *types.Kustomization) error {
	if len(o.Replicas) == 0 {
		return nil
	}
	all := map[string]types.Replica{}
	for _, entry := range slices.Backward(k.Replicas) {
		all[entry.Name] = entry
	}
	for i, entry := range o.Replicas {
		count, err := strconv.ParseInt(entry.Count.String(), 10, 64)
		if err != nil {
			return fmt.Errorf("replicas[%d].count is not an integer", i)
		}
		all[entry.Name] = types.Replica{Name: entry.Name, Count: count}
	}
	k.Replicas = byName(all)
	return nil
}

func (o *Options) addLabels(k *types.Kustomization) error {
	switch {
	case len(o.CommonLabels) == 0:
		return nil
	case o.LabelIncludeTemplates && !o.LabelWithoutSelector:
		return errors.New("labelIncludeTemplates needs labelWithoutSelector")
	case !o.LabelWithoutSelector:
		return addPairs(&k.CommonLabels, o.CommonLabels, o.ForceCommonLabels, "Labels") //nolint:staticcheck // kustomize edit still sets it.
	}
	i := slices.IndexFunc(k.Labels, func(l types.Label) bool { return !l.IncludeSelectors && l.IncludeTemplates == o.LabelIncludeTemplates })
	if i < 0 {
		if len(o.CommonLabels) > 1 && !o.ForceCommonLabels {
			return ErrDependsOnVersion
		}
		i = len(k.Labels)
		k.Labels = append(k.Labels, types.Label{IncludeTemplates: o.LabelIncludeTemplates})
	}
	return addPairs(&k.Labels[i].Pairs, o.CommonLabels, o.ForceCommonLabels, "Labels")
}

// addPairs adds labels or annotations. The kind is the end of the names of their options.
func addPairs(to *map[string]string, pairs map[string]string, force bool, kind string) error {
	for _, key := range slices.Sorted(maps.Keys(pairs)) {
		if _, isSet := (*to)[key]; isSet && !force {
			return fmt.Errorf("common%s has %q, which the kustomization sets too; set forceCommon%s", kind, key, kind)
		}
		value := pairs[key]
		if len(value) > 1 && value[0] == '"' && value[len(value)-1] == '"' { // The command line drops these quotes.
			value = value[1 : len(value)-1]
		}
		if *to == nil {
			*to = map[string]string{}
		}
		(*to)[key] = value
	}
	return nil
}
