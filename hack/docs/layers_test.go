package main

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

const module = "github.com/kubectl-apl/kubectl-apl/"

// TestEveryPackageHasALayer checks that the tree, depguard and the picture of the architecture agree.
func TestEveryPackageHasALayer(t *testing.T) {
	repo := os.DirFS("../..")
	var lint struct {
		Linters struct {
			Settings struct {
				Depguard struct {
					Rules map[string]struct{ Deny []struct{ Pkg string } }
				}
			}
		}
	}
	config, errConfig := fs.ReadFile(repo, ".golangci.yml")
	page, errPage := fs.ReadFile(repo, "docs/design/architecture.md")
	if err := errors.Join(errConfig, errPage, yaml.Unmarshal(config, &lint)); err != nil {
		t.Fatal(err)
	}
	layers := map[string]string{}
	for _, line := range regexp.MustCompile(`- &(\w+) "!\$\{config-path\}/\{(.*)\}/\*\.go"`).FindAllStringSubmatch(string(config), -1) {
		layer := line[1]
		var importable, denied []string
		for dir := range strings.SplitSeq(line[2], ",") {
			if layers[dir] += layer; layer != "nouns" && layer != "tests" && !strings.HasPrefix(dir, "cmd/") {
				importable = append(importable, module+dir+"$")
			}
		}
		for _, entry := range lint.Linters.Settings.Depguard.Rules[layer].Deny {
			denied = append(denied, entry.Pkg)
		}
		if diff := cmp.Diff(slices.Sorted(slices.Values(importable)), slices.Sorted(slices.Values(denied))); diff != "" {
			t.Errorf("rule %s of .golangci.yml must deny the packages of that layer (-want +got):\n%s", layer, diff)
		}
	}
	if diff := cmp.Diff(packagesOf(t, repo), slices.Sorted(maps.Keys(layers))); diff != "" {
		t.Errorf("rule no-layer of .golangci.yml must list every package (-tree +listed):\n%s", diff)
	}
	if diff := cmp.Diff(layers, pictured(string(page))); diff != "" {
		t.Errorf("the picture in docs/design/architecture.md differs from .golangci.yml (-linter +picture):\n%s", diff)
	}
}

func packagesOf(t *testing.T, repo fs.FS) (dirs []string) {
	for _, top := range []string{"cmd", "config", "internal", "pkg", "plugin", "webhook"} {
		err := fs.WalkDir(repo, top, func(name string, _ fs.DirEntry, err error) error {
			if path.Ext(name) == ".go" && !strings.Contains(name, "/testdata/") {
				dirs = append(dirs, path.Dir(name))
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	slices.Sort(dirs)
	return slices.Compact(dirs)
}

// pictured returns the layer of each package in the first picture of a page. A row has the columns layer, pkg/ and
// internal/; a name that starts with "./" is relative to the root.
func pictured(page string) map[string]string {
	layers, layer := map[string]string{}, ""
	for _, row := range strings.Split(strings.Split(page, "```")[1], "\n")[2:] {
		cells := strings.Split(row, "|")
		if len(cells) < 4 {
			continue
		}
		if name := strings.TrimSpace(cells[0]); name != "" {
			layer = name
		}
		for i, top := range []string{"pkg/", "internal/"} {
			for name := range strings.FieldsSeq(cells[i+1]) {
				dir, rooted := strings.CutPrefix(name, "./")
				if !rooted {
					dir = top + name
				}
				layers[dir] += layer
			}
		}
	}
	return layers
}
