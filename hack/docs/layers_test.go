package main

import (
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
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

// TestLinterPathsExist fails for a path in .golangci.yml that matches no file, since its rule would stop applying in silence.
func TestLinterPathsExist(t *testing.T) {
	repo := os.DirFS("../..")
	settings, err := fs.ReadFile(repo, ".golangci.yml")
	if err != nil {
		t.Fatal(err)
	}
	paths := regexp.MustCompile(`"!?\*\*/(\w+/[^"]+)"`).FindAllSubmatch(settings, -1)
	if len(paths) == 0 {
		t.Fatal("found no path")
	}
	for _, match := range paths {
		if found, _ := fs.Glob(repo, string(match[1])); len(found) == 0 {
			t.Errorf("no file matches %s", match[1])
		}
	}
}

func TestLayersAreEnforced(t *testing.T) {
	const page = "| folder | its job |\n|---|---|\n| upper | a |\n| lower | b |\n| gone | c |\n| pkg | d |\n\n| other | e |\n"
	importing := func(name string) *fstest.MapFile {
		return &fstest.MapFile{Data: []byte(`package p; import _ "` + module + name + `"`)}
	}
	repo := fstest.MapFS{
		"plugin/a.go": importing("internal/upper"), "internal/upper/a.go": importing("pkg/low/inner"), "internal/other/a.go": importing("pkg/low"),
		"pkg/low/a.go": importing("plugin"), "pkg/low/inner/a.go": importing("internal/lower/deep"),
		"internal/lower/deep/a.go": importing("internal/upper"), "internal/lower/a_test.go": importing("plugin"),
	}
	want := []string{
		"internal/gone is in the table of folders, but has no Go files",
		"internal/lower/deep imports internal/upper, which is above it",
		"internal/other needs a place in the table of folders",
		"pkg/low imports plugin, which is above it",
		"pkg/low/inner imports internal/lower/deep, which is above it",
	}
	if diff := cmp.Diff(want, checkLayers(readLayers(page), readImports(t, repo))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// readLayers returns the row of each folder of internal/ and of pkg/ in the table of folders, counted from 1.
func readLayers(page string) map[string]int {
	_, table, _ := strings.Cut(page, "| folder | its job |\n|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	rows := map[string]int{}
	for i, row := range strings.Split(table, "\n") {
		folder := strings.TrimSpace(strings.Split(row, "|")[1])
		if folder != "pkg" {
			folder = "internal/" + folder
		}
		rows[folder] = i + 1
	}
	return rows
}

// folderOf returns the name under which the table has a package. It returns "" for one that stands above the table: a program, or
// a helper of tests.
func folderOf(dir string) string {
	parts := strings.Split(dir, "/")
	switch {
	case parts[0] == "pkg":
		return "pkg"
	case parts[0] == "internal" && parts[1] != "test":
		return "internal/" + parts[1]
	}
	return ""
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
		imports[dir] = slices.Clip(imports[dir]) // A package that has only tests needs a place too.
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
func checkLayers(rows map[string]int, imports map[string][]string) []string {
	problems := map[string]bool{}
	unused := maps.Clone(rows)
	for dir, imported := range imports {
		folder := folderOf(dir)
		delete(unused, folder)
		if folder != "" && rows[folder] == 0 {
			problems[folder+" needs a place in the table of folders"] = true
		}
		for _, other := range imported {
			if rows[folderOf(other)] < rows[folder] {
				problems[dir+" imports "+other+", which is above it"] = true
			}
		}
	}
	for folder := range unused {
		problems[folder+" is in the table of folders, but has no Go files"] = true
	}
	return slices.Sorted(maps.Keys(problems))
}
