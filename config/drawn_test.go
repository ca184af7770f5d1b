//go:build apiserver

package config_test

import (
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

func names() []string {
	return []string{"harbor-harbor", "harbor", "team-harbor", "team-a-web", "gitops-x", "a-b-c"}
}

// drawnApplication draws an Application that a rule may have a word for: of few namespaces, names and files, so that they meet. All of them are such
// that the API server takes them.
func drawnApplication() *rapid.Generator[map[string]any] {
	return rapid.Custom(func(t *rapid.T) map[string]any {
		pick := func(label string, list ...string) string { return rapid.SampledFrom(list).Draw(t, label) }
		name := pick("name", append(names(), "harbor-harbor")...)
		metadata := map[string]any{"namespace": "argocd", "name": name}
		if label := pick("label", "managed", "managed", "managed", "", "generic-gitops", "team-gitops", "x"); label != "" {
			metadata["labels"] = map[string]any{"otomi.io/app": label}
		}
		spec := map[string]any{"project": pick("project", "default", "default", "team-a")}
		spec["destination"] = map[string]any{}
		if namespace := pick("destination", "harbor", "harbor", "harbor", "team", "team-a", "a-b", "a", "", "Harbor"); namespace != "" {
			spec["destination"] = map[string]any{"namespace": namespace}
		}
		if rapid.IntRange(0, 9).Draw(t, "source") == 0 {
			spec["source"] = drawnSource(t)
		}
		if rapid.IntRange(0, 9).Draw(t, "sources") > 0 {
			list := []any{drawnSource(t)}
			if rapid.Bool().Draw(t, "repo") {
				list = append(list, map[string]any{"repoURL": "https://git.example.test/values.git", "ref": "values"})
			}
			if rapid.IntRange(0, 4).Draw(t, "more") == 0 {
				list = append(list, drawnSource(t))
			}
			spec["sources"] = list
		}
		return map[string]any{"apiVersion": argocd.APIVersion, "kind": argocd.Kind, "metadata": metadata, "spec": spec}
	})
}

func drawnSource(t *rapid.T) map[string]any {
	chance := func(label string, of int) bool { return rapid.IntRange(1, of).Draw(t, label) == 1 }
	source := map[string]any{"repoURL": rapid.SampledFrom([]string{"https://git.example.test/apl-core.git", "oci://r.example.test/x"}).Draw(t, "repo")}
	if !chance("no path", 8) {
		source["path"] = "charts/harbor"
	}
	if chance("chart", 8) {
		source["chart"] = "harbor"
	}
	if chance("ref", 8) {
		source["ref"] = rapid.SampledFrom([]string{"", "values", "other"}).Draw(t, "ref name")
	}
	if chance("no helm", 8) {
		return source
	}
	helm := map[string]any{}
	source["helm"] = helm
	if !chance("no release", 6) {
		helm["releaseName"] = rapid.SampledFrom([]string{"harbor", "harbor", "harbor", "web", "c", "b-c", "", "Harbor"}).Draw(t, "release")
	}
	if chance("tolerant", 10) {
		helm["ignoreMissingValueFiles"] = rapid.Bool().Draw(t, "tolerates")
	}
	if chance("values", 6) {
		helm["values"] = "a: 1\n"
	}
	if !chance("no files", 8) {
		helm["valueFiles"] = drawnFiles(t)
	}
	return source
}

// drawnFiles draws a list of value files: a right one, one with a few changes, or any.
func drawnFiles(t *rapid.T) []any {
	folders := []string{"harbor/harbor", "harbor/harbor", "harbor/harbor", "team-a/web", "a/b-c", "a-b/c", "team/harbor", "harbor/web"}
	folder := rapid.SampledFrom(folders).Draw(t, "folder")
	managed, custom := "$values/env/values/"+folder+"/values.managed.yaml", "$values/env/values/"+folder+"/values.custom.yaml"
	if rapid.Bool().Draw(t, "right") {
		return []any{managed, custom}
	}
	entries := []string{
		managed, custom, managed, custom,
		"$value/env/values/" + folder + "/values.managed.yaml", "$values/env/values/" + folder + "/values.*.yaml", "$values/env/values/" + folder,
		"$values//env/values/" + folder + "/values.custom.yaml", "$values/env/./values//" + folder + "/values.custom.yaml", custom + "/",
		"env/values/" + folder + "/values.managed.yaml", "$values/env/values/harbor/harbor/x/../values.managed.yaml",
		"$values/env/teams/a/values.custom.yaml", "$values/env/teams/a/web.managed.yaml",
		"values.yaml", "values.custom.yaml", "../values.custom.yaml", "", "/", "https://example.test/values.yaml",
	}
	out := []any{}
	for _, entry := range rapid.SliceOfN(rapid.SampledFrom(entries), 0, 4).Draw(t, "files") {
		out = append(out, entry)
	}
	return out
}
