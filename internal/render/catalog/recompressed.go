package catalog

import (
	"bytes"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// withLiveCompression returns the wanted ConfigMaps. A bundle whose content is published already gets the compressed
// bytes of the live one. Go 1.26 and 1.27 compress the same text differently, so a plugin and a controller of two
// releases would otherwise take turns in rewriting each bundle.
func withLiveCompression(live, wanted []*corev1.ConfigMap) []*corev1.ConfigMap {
	liveParts := partsByKey(live)
	for key, parts := range partsByKey(wanted) {
		if !hasSameContent(liveParts[key], parts) {
			continue
		}
		belongs := func(o *corev1.ConfigMap) bool { return o.Annotations[keyAnnotation] == key }
		first := slices.IndexFunc(wanted, belongs)
		template := wanted[first]
		wanted = slices.DeleteFunc(slices.Clone(wanted), belongs)
		wanted = slices.Insert(wanted, first, withParts(template, liveParts[key])...)
	}
	return wanted
}

// partsByKey returns the valid parts of each bundle, by their numbers.
func partsByKey(objects []*corev1.ConfigMap) map[string]map[int]part {
	bundles := map[string]map[int]part{}
	for _, o := range objects {
		p, err := readPart(o)
		if err != nil {
			continue // Its bundle is incomplete, and is written again.
		}
		if bundles[p.key] == nil {
			bundles[p.key] = map[int]part{}
		}
		bundles[p.key][p.number] = p
	}
	return bundles
}

// hasSameContent reports whether a live bundle is whole, and holds the wanted text in other compressed bytes.
func hasSameContent(live, wanted map[int]part) bool {
	liveData, sum, isWhole := join(live)
	wantedData, _, _ := join(wanted)
	if !isWhole || bytes.Equal(liveData, wantedData) || digest(liveData) != sum {
		return false
	}
	liveText, err := inflate(liveData)
	if err != nil {
		return false
	}
	wantedText, err := inflate(wantedData)
	return err == nil && bytes.Equal(liveText, wantedText)
}

// withParts returns a copy of a bundle's ConfigMap for each part of a whole bundle.
func withParts(template *corev1.ConfigMap, parts map[int]part) []*corev1.ConfigMap {
	var objects []*corev1.ConfigMap
	for number := 1; number <= parts[1].of; number++ {
		o := template.DeepCopy()
		parts[number].writeTo(o)
		objects = append(objects, o)
	}
	return objects
}
