package main

import (
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

const module = "github.com/kubectl-apl/kubectl-apl/"

// TestLayers holds the imports of every package to the table in docs/design/architecture.md.
func TestLayers(t *testing.T) {
	repo := os.DirFS("../..")
	page, err := fs.ReadFile(repo, "docs/design/architecture.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range checkLayers(readLayers(string(page)), readImports(t, repo)) {
		t.Error(problem)
	}
}

// TestServersLinkNoPreview keeps the preview, and with it Jsonnet and Kustomize, out of the programs that run in a cluster.
func TestServersLinkNoPreview(t *testing.T) {
	imports := readImports(t, os.DirFS("../.."))
	importer := map[string]string{}
	for open := []string{"cmd/apl-controller", "cmd/apl-webhook"}; len(open) > 0; open = open[1:] {
		for _, imported := range imports[open[0]] {
			if importer[imported] == "" {
				importer[imported] = open[0]
				open = append(open, imported)
			}
		}
	}
	if importer["internal/check/syncrisk"] == "" {
		t.Fatal("found no import of internal/check/syncrisk, which both programs have")
	}
	for imported, by := range importer {
		if strings.HasPrefix(imported, "internal/preview") || imported == "internal/render/runner" {
			t.Errorf("%s imports %s", by, imported)
		}
	}
}

func TestLayersAreEnforced(t *testing.T) {
	const page = "```\nlayer | pkg/ | internal/\n--+--+--\nupper | ./plugin |\n | gone | twice\n--+--+--\nlower | low | twice\n```"
	importing := func(name string) *fstest.MapFile {
		return &fstest.MapFile{Data: []byte(`package p; import _ "` + module + name + `"`)}
	}
	repo := fstest.MapFS{
		"plugin/a.go": importing("pkg/low"), "pkg/low/a.go": importing("plugin"), "internal/new/a.go": importing("pkg/low"),
		"internal/twice/a.go": importing("pkg/low"), "internal/twice/a_test.go": importing("plugin"),
	}
	want := []string{
		"internal/new needs a place in the table of layers",
		"internal/twice is in the table of layers twice",
		"pkg/gone is in the table of layers, but has no Go files",
		"pkg/low (lower) imports plugin, which is in the higher layer upper",
	}
	if diff := cmp.Diff(want, checkLayers(readLayers(page), readImports(t, repo))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// layer is a row of the table. The top layer has the depth 1.
type layer struct {
	name  string
	depth int
}

// readLayers returns the layers of each package in the first picture of a page. A row has the columns layer, pkg/ and
// internal/; a name that starts with "./" is relative to the root.
func readLayers(page string) map[string][]layer {
	layers := map[string][]layer{}
	var current layer
	for _, row := range strings.Split(strings.Split(page, "```")[1], "\n")[2:] {
		cells := strings.Split(row, "|")
		if len(cells) < 3 {
			continue
		}
		if name := strings.TrimSpace(cells[0]); name != "" {
			current = layer{name, current.depth + 1}
		}
		for i, top := range []string{"pkg/", "internal/"} {
			for name := range strings.FieldsSeq(cells[i+1]) {
				dir, rooted := strings.CutPrefix(name, "./")
				if !rooted {
					dir = top + name
				}
				layers[dir] = append(layers[dir], current)
			}
		}
	}
	return layers
}

// readImports returns the packages of this module that each package imports, under any build tag and without its tests.
func readImports(t *testing.T, repo fs.FS) map[string][]string {
	t.Helper()
	imports := map[string][]string{}
	read := func(name string, _ fs.DirEntry, _ error) error {
		if path.Ext(name) != ".go" || strings.Contains(name, "/testdata/") {
			return nil
		}
		dir := path.Dir(name)
		imports[dir] = slices.Clip(imports[dir]) // A package that has only tests needs a layer too.
		if strings.HasSuffix(name, "_test.go") {
			return nil
		}
		text, err := fs.ReadFile(repo, name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, spec := range file.Imports {
			if imported, isOwn := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), module); isOwn {
				imports[dir] = append(imports[dir], imported)
			}
		}
		return nil
	}
	for _, top := range []string{"cmd", "config", "internal", "pkg", "plugin", "webhook"} {
		if err := fs.WalkDir(repo, top, read); err != nil {
			t.Fatal(err)
		}
	}
	return imports
}

// checkLayers returns each way in which the table and the imports disagree, sorted.
func checkLayers(layers map[string][]layer, imports map[string][]string) []string {
	problems := map[string]bool{}
	for dir, places := range layers {
		if len(places) > 1 {
			problems[dir+" is in the table of layers twice"] = true
		}
		if _, exists := imports[dir]; !exists {
			problems[dir+" is in the table of layers, but has no Go files"] = true
		}
	}
	for dir, imported := range imports {
		if layers[dir] == nil {
			problems[dir+" needs a place in the table of layers"] = true
			continue
		}
		own := layers[dir][0]
		for _, other := range imported {
			if layers[other] != nil && layers[other][0].depth < own.depth {
				problems[dir+" ("+own.name+") imports "+other+", which is in the higher layer "+layers[other][0].name] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(problems))
}
