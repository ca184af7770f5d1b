package secret

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
)

// This file knows the Secrets with which Argo CD registers a repo or a cluster. Many of them have no credentials.

// argoSettings holds the keys of such a Secret that only say what is registered.
const argoSettings = "name server url type project namespaces clusterResources shard enableOCI enableLfs insecure"

// splitArgoSettings returns the settings in the stringData of such a Secret, and its other keys. Any other Secret has no settings.
func splitArgoSettings(secret, data map[string]any) (settings, others map[string]any) {
	metadata, _ := secret["metadata"].(map[string]any)
	labels, _ := metadata["labels"].(map[string]any)
	if labels["argocd.argoproj.io/secret-type"] == nil {
		return nil, data
	}
	settings, others = map[string]any{}, maps.Clone(data)
	for key, value := range data {
		if slices.Contains(strings.Fields(argoSettings), key) || (key == "config" && hasOnlySwitches(value)) {
			settings[key] = value
			delete(others, key)
		}
	}
	return settings, others
}

// hasOnlySwitches reports whether the config of a cluster is JSON whose values are all booleans.
func hasOnlySwitches(config any) bool {
	text, _ := config.(string)
	var sections map[string]map[string]bool
	return json.Unmarshal([]byte(text), &sections) == nil
}
