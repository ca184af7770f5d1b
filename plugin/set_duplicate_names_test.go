package plugin_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

// fleetOfFolders returns the file of a set with an app for each NAME=FOLDER.
func fleetOfFolders(apps ...string) previewtest.Files {
	var elements []string
	for _, app := range apps {
		name, folder, _ := strings.Cut(app, "=")
		elements = append(elements, "{name: "+name+", folder: "+folder+", server: 'https://kubernetes.default.svc'}")
	}
	return previewtest.Files{"apps/fleet.yaml": strings.NewReplacer(
		"{clusters: {selector: {matchLabels: {tier: edge}}}}", "{list: {elements: ["+strings.Join(elements, ", ")+"]}}", "web-{{name}}", "{{name}}",
	).Replace(fleetOf(folderSource("'{{folder}}'")))}
}

// threeOverlays returns the overlays shop, blue and green of one base, without Applications.
func threeOverlays() previewtest.Files {
	files := overlayFiles()
	for _, name := range []string{"shop", "blue", "green"} {
		files[name+"/kustomization.yaml"] = "namespace: " + name + "\nresources: [../base]\n"
	}
	return files
}

func TestEditBesideADuplicateName(t *testing.T) {
	t.Parallel()
	known := func(folder string) previewtest.Files {
		return previewtest.Files{"apps/own.yaml": teamApplication("own", folderSource(folder))}
	}
	for name, tc := range map[string]struct {
		files         previewtest.Files
		app           string
		code          int
		want, changed string
	}{
		"another app of the set":      {nil, "shop", 0, "^OK", "shop/kustomization.yaml"},
		"the folder of one duplicate": {nil, "blue", 0, "^Warning.*it generates mail twice", "blue/kustomization.yaml"},
		"an app that has that folder": {known("blue"), "own", 0, "^Warning.*it generates mail twice", "blue/kustomization.yaml"},
		"the folder of both is shared": {
			previewtest.Join(known("blue"), fleetOfFolders("mail=blue", "mail=blue")), "own", 1, "^Refused.*--file blue/kustomization.yaml", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRemoteRepo(t, previewtest.Join(threeOverlays(), fleetOfFolders("shop=shop", "mail=blue", "mail=green"), tc.files))
			r.expect(t, "set image deployment/web main=shop:v3 --write --no-commit --offline --app "+tc.app, tc.code, tc.want)
			fixture.Same(t, "the changed files", strings.TrimSpace(gittest.Repo{Dir: r.dir}.Git(t, "diff", "--name-only")), tc.changed)
			r.expect(t, "validate --offline", 1, "it generates mail twice")
		})
	}
}

func TestDiffOfASetWithADuplicateName(t *testing.T) {
	t.Parallel()
	valid, twice := fleetOfFolders("shop=shop", "mail=blue"), fleetOfFolders("shop=shop", "mail=blue", "mail=green")
	for name, tc := range map[string]struct {
		base, change previewtest.Files
		want         string
	}{
		"a new duplicate removes no app": {valid, twice, "fleet=failed"},
		"another app is added":           {fleetOfFolders("mail=blue", "mail=green"), twice, "fleet=failed shop=added"},
		"another app is removed":         {twice, fleetOfFolders("mail=blue", "mail=green"), "fleet=failed shop=removed"},
		"another app changes":            {twice, previewtest.Files{"shop/kustomization.yaml": "resources: [../base]\n"}, "shop=changed"},
		"a folder of a duplicate":        {twice, previewtest.Files{"blue/kustomization.yaml": "resources: [../base]\n"}, "blue=changed fleet=not-compared"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRemoteRepo(t, previewtest.Join(threeOverlays(), tc.base))
			r.writeAll(t, tc.change)
			var diff result.Report
			_, out, _ := runMain(t, "diff", "--base", "HEAD", "--repo", r.dir, "-o", "json")
			fixture.Check(t, json.Unmarshal([]byte(out), &diff))
			var results []string
			for _, a := range diff.Apps {
				if a.MayBeAffected() && a.Name != "root" {
					results = append(results, a.Name+"="+string(a.Result))
				}
			}
			fixture.Same(t, "the results", strings.Join(results, " "), tc.want)
		})
	}
}
