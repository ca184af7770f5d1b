package settingschange_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/settingschange"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// files holds texts by path. In an edit, the text gone removes the file.
type files map[string]string

const (
	gone = "\x00"

	harborSettings    = "env/apps/harbor.yaml"
	harborApplication = "env/manifests/namespaces/argocd/applications/harbor-harbor.yaml"
	harborManaged     = "env/values/harbor/harbor/values.managed.yaml"
	harborCustom      = "env/values/harbor/harbor/values.custom.yaml"
)

// spec returns a settings file with the given lines below spec, the first of them in line 3.
func spec(lines ...string) string {
	return "kind: AplApp\nspec:\n  " + strings.Join(lines, "\n  ") + "\n"
}

// platform returns a values repo in which Harbor has moved to git, and its database has not.
func platform(t *testing.T) files {
	t.Helper()
	id := app.ID{Namespace: "harbor", Release: "harbor"}
	form := argocd.Form{ID: id, ValuesRepoURL: "https://git.example.test/values.git", ValuesRevision: "live"}
	object, _, err := argocd.Made(id, "https://git.example.test/core.git", "charts/harbor", "v1").Build(form)
	if err != nil {
		t.Fatal(err)
	}
	text, err := values.Marshal(object)
	if err != nil {
		t.Fatal(err)
	}
	return files{
		layout.SettingsFile:           spec("version: v1"),
		layout.VersionsFile:           spec("specVersion: 7"),
		harborSettings:                spec("enabled: true", "memory: 1Gi"),
		"env/teams/red/settings.yaml": spec("managedMonitoring: {grafana: true, alertmanager: false}"),
		harborApplication:             string(text),
		harborManaged:                 "limits: {memory: 1Gi}\n",
		harborCustom:                  "{}\n",
	}
}

func (f files) with(edits files) files {
	edited := maps.Clone(f)
	maps.Copy(edited, edits)
	maps.DeleteFunc(edited, func(_, text string) bool { return text == gone })
	return edited
}

func (f files) fs() fs.FS {
	tree := fstest.MapFS{}
	for name, text := range f {
		tree[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return tree
}

func change(base, edits files) settingschange.Change {
	return settingschange.Change{Base: base.fs(), Work: base.with(edits).fs(), Paths: slices.Sorted(maps.Keys(edits))}
}

func follow(t *testing.T, base, edits files, core settingschange.Core) *settingschange.Result {
	t.Helper()
	result, err := settingschange.Follow(t.Context(), change(base, edits), core)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// smallCore is a platform with Harbor, its database and a release for each team. It has the tags v1 and v2, and the
// branch main.
type smallCore struct {
	runs   []map[string][]byte // the ENV_DIR of each run
	err    error
	server release.APIServer
}

func (c *smallCore) APIServer() release.APIServer { return c.server }

func (c *smallCore) Files(_ context.Context, revision string, tagOnly bool) (fs.FS, error) {
	switch {
	case revision == "v1", revision == "main" && !tagOnly:
		return files{"values-changes.yaml": "changes: [{version: 7, deletions: [apps.old]}]"}.fs(), nil
	case revision == "v2":
		return files{"values-changes.yaml": "changes: [{version: 7, deletions: [apps.old]}, " +
			"{version: 8, relocations: [{apps.harbor.memory: apps.harbor.limit}], customFunctions: [moveClaims]}]"}.fs(), nil
	}
	return nil, fmt.Errorf("no tag %s", revision)
}

func (c *smallCore) Helmfile(_ context.Context, _ fs.FS, envFiles map[string][]byte) (*release.Registry, release.Managed, error) {
	c.runs = append(c.runs, envFiles)
	settings, err := values.DecodeObject("", envFiles["values-repo.yaml"])
	if err != nil {
		return nil, release.Managed{}, err
	}
	if c.err != nil {
		return nil, release.Managed{}, c.err
	}
	harbor := kubefields.NestedMap(settings, "apps", "harbor")
	written := files{}
	var listed []map[string]any
	add := func(namespace, name, chart string, installed bool, managed map[string]any) {
		listed = append(listed, map[string]any{"namespace": namespace, "name": name, "chart": "../charts/" + chart, "installed": installed, "enabled": true})
		text, _ := json.Marshal(managed) // The values come from YAML.
		written[namespace+"-"+name+".yaml"] = string(text)
	}
	limits := map[string]any{"limits": map[string]any{"memory": harbor["memory"]}}
	add("harbor", "harbor", "harbor", harbor["enabled"] == true, values.Merge(limits, kubefields.NestedMap(harbor, "_rawValues")))
	add("harbor", "harbor-otomi-db", "otomi-db", harbor["enabled"] == true, map[string]any{"name": fmt.Sprint("db-", harbor["database"])})
	for team := range kubefields.NestedMap(settings, "teamConfig") {
		add("team-"+team, "team-ns-"+team, "team-ns", true, map[string]any{"team": team})
	}
	text, _ := json.Marshal(listed)
	registry, err := release.ParseRegistry("list", text)
	return registry, release.NewManaged(written.fs()), err
}

func paths(listed []settingschange.File) []string {
	var names []string
	for _, file := range listed {
		names = append(names, file.Path)
	}
	return names
}

// deletions returns the deleted releases, each with a question mark if it has a condition.
func deletions(result *settingschange.Result) string {
	var names []string
	for _, d := range result.Deleted {
		name := d.ID.Release
		if d.Condition != "" {
			name += "?"
		}
		names = append(names, name)
	}
	return strings.Join(names, " ")
}
