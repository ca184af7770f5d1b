package changeset_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

type files = previewtest.Files

const (
	configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}\n"
	settings  = "size: large\n"
)

func open(t *testing.T, base, change files) *source.Repo {
	t.Helper()
	return previewtest.Open(t, source.Options{}, base, change)
}

func TestDeployable(t *testing.T) {
	base := files{
		"chart/Chart.yaml":           "name: chart\n",
		"overlay/kustomization.yaml": "configMapGenerator: [{name: a, envs: [conf/app.env]}]\n",
		"old/map.yaml":               configMap,
	}
	for scenario, tc := range map[string]struct {
		file, text string
		want       bool
	}{
		"a manifest":                             {"web/map.yaml", configMap, true},
		"a manifest that the change removes":     {"old/map.yaml", previewtest.Removed, true},
		"a manifest that the change empties":     {"old/map.yaml", "", true},
		"a manifest in JSON":                     {"web/map.json", `{"apiVersion": "v1", "kind": "ConfigMap"}`, true},
		"a manifest in JSON and UTF-16":          {"web/map.json", asUTF16(`{"apiVersion": "v1", "kind": "ConfigMap"}`), true},
		"a manifest in a dot folder":             {".deploy/map.yaml", configMap, true},
		"a manifest in docs":                     {"docs/map.yaml", configMap, true},
		"a manifest among the settings of CI":    {".github/map.yaml", configMap, false},
		"YAML of no known tool":                  {"envs/prod.yml", settings, true},
		"an empty YAML file":                     {"envs/prod.yaml", "", false},
		"YAML in a dot file":                     {".yamllint.yaml", settings, false},
		"values in a dot file":                   {".values.yaml", settings, true},
		"YAML with the name of another tool":     {"mkdocs.yml", "site_name: a\n", false},
		"YAML in the folder of another tool":     {"ops/group_vars/all.yaml", settings, false},
		"YAML with the first key of OpenAPI":     {"api/spec.yaml", "openapi: 3.0.0\n", false},
		"a playbook":                             {"site.yaml", "- hosts: all\n", false},
		"JSON of no known meaning":               {"renovate.json", "{}", false},
		"the JSON that generators often read":    {"clusters/prod/config.json", "{}", true},
		"config.json in a dot folder":            {".docker/config.json", "{}", false},
		"a schema outside a chart":               {"values.schema.json", "{}", false},
		"source code":                            {"main.go", "package main\n", false},
		"a Jsonnet library":                      {"lib/a.libsonnet", "{}", true},
		"a template of Helmfile":                 {"helmfile.yaml.gotmpl", settings, true},
		"an override file of Argo CD":            {"web/.argocd-source.yaml", "helm: {}\n", true},
		"a kustomization without an extension":   {"web/Kustomization", "resources: []\n", true},
		"a file that a kustomization names":      {"overlay/conf/app.env", "A=1\n", true},
		"a file that no kustomization names":     {"overlay/conf/other.env", "A=1\n", false},
		"any file of a chart":                    {"chart/files/app.conf", "a = 1\n", true},
		"a dot file of a chart":                  {"chart/.editorconfig", "root = true\n", false},
		"the .helmignore of a chart":             {"chart/.helmignore", "*.bak\n", true},
		"the README of a chart":                  {"chart/README.md", "Text.\n", false},
		"a license without an extension":         {"chart/LICENSE", "Text.\n", false},
		"documentation that quotes a manifest":   {"web/guide.rst", configMap, false},
		"a name that only starts like a license": {"chart/license-server.conf", "a = 1\n", true},
	} {
		t.Run(scenario, func(t *testing.T) {
			want := map[string]bool{}
			if tc.want {
				want[tc.file] = true
			}
			changes := changeset.New(open(t, base, files{tc.file: tc.text}))
			if diff := cmp.Diff([]string{tc.file}, changes.Paths); diff != "" {
				t.Errorf("changed files (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(want, changes.Deployable()); diff != "" {
				t.Errorf("deployable files (-want +got):\n%s", diff)
			}
		})
	}
}

// asUTF16 encodes an ASCII text as PowerShell writes it.
func asUTF16(text string) string {
	return "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00"
}

// Only a clone can have links and submodules. A clone that merely lies in the work tree is not deployed.
func TestDeployableLinksAndSubmodules(t *testing.T) {
	clone := gittest.New(t)
	clone.Commit(t, files{"web/map.yaml": configMap, "main.go": "package main\n", ".gitmodules": "[submodule \"a\"]\npath = vendored\n"})
	fixture.Check(t, os.Symlink("web", filepath.Join(clone.Dir, "to-folder")))
	fixture.Check(t, os.Symlink("main.go", filepath.Join(clone.Dir, "to-code")))
	clone.Git(t, "clone", "-q", ".", "vendored")
	clone.Git(t, "clone", "-q", ".", "scratch")
	repo, err := source.Open(t.Context(), source.Options{Dir: clone.Dir, Base: "main"})
	fixture.Check(t, err)
	defer repo.Close()

	changes := changeset.New(repo)
	if diff := cmp.Diff([]string{"scratch", "to-code", "to-folder", "vendored"}, changes.Paths); diff != "" {
		t.Errorf("changed files (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff(map[string]bool{"to-folder": true, "vendored": true}, changes.Deployable()); diff != "" {
		t.Errorf("deployable files (-want +got):\n%s", diff)
	}
}

func TestTouch(t *testing.T) {
	for scenario, tc := range map[string]struct {
		change files
		path   string
		want   bool
	}{
		"the file itself":                      {files{"web/main.go": "a"}, "web/main.go", true},
		"a file deep below the folder":         {files{"web/a/b/main.go": "a"}, "web", true},
		"a folder whose name starts alike":     {files{"web-old/a.yaml": configMap, "website/a.yaml": configMap}, "web", false},
		"only documentation below the folder":  {files{"web/README.md": "a"}, "web", false},
		"documentation before another file":    {files{"web/README.md": "a", "web/map.yaml": configMap}, "web", true},
		"documentation that is named itself":   {files{"web/README.md": "a"}, "web/README.md", true},
		"the root, with a deployable file":     {files{"web/map.yaml": configMap}, ".", true},
		"the root, without a deployable file":  {files{"main.go": "a"}, ".", false},
		"a file that is written with its text": {files{"kept/map.yaml": configMap}, "kept", false},
	} {
		t.Run(scenario, func(t *testing.T) {
			changes := changeset.New(open(t, files{"kept/map.yaml": configMap}, tc.change))
			if got := changes.Touch(tc.path); got != tc.want {
				t.Errorf("Touch(%q) = %t, want %t", tc.path, got, tc.want)
			}
		})
	}
}

func TestClusters(t *testing.T) {
	const secret = "{apiVersion: v1, kind: Secret, metadata: {labels: {argocd.argoproj.io/secret-type: cluster}}}\n"
	for scenario, tc := range map[string]struct {
		change files
		want   bool
	}{
		"a new cluster Secret":                  {files{"new.yaml": secret}, true},
		"a removed cluster Secret":              {files{"old.yaml": previewtest.Removed}, true},
		"a label in quotes":                     {files{"values.json": `{"argocd.argoproj.io/secret-type" : "cluster"}`}, true},
		"the Secret of a repository":            {files{"new.yaml": strings.Replace(secret, "cluster", "repository", 1)}, false},
		"a cluster Secret in documentation":     {files{"README.md": secret}, false},
		"a change beside the Secret that stays": {files{"map.yaml": configMap}, false},
	} {
		t.Run(scenario, func(t *testing.T) {
			changes := changeset.New(open(t, files{"old.yaml": secret}, tc.change))
			if got := changes.Clusters(); got != tc.want {
				t.Errorf("Clusters() = %t, want %t", got, tc.want)
			}
		})
	}
}
