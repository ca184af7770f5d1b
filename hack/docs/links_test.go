package main

import (
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"net/url"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/text"
)

// TestLinks checks the relative links of the documentation, and the design pages that Go comments name.
func TestLinks(t *testing.T) {
	for _, link := range brokenLinks(t, os.DirFS("../..")) {
		t.Errorf("broken link in %s", link)
	}
}

func TestBrokenLinks(t *testing.T) {
	files := fstest.MapFS{
		"README.md": {Data: []byte("# Top\n[a](#top) [b](#gone) [c](docs/) [d](https://example.test/x) `[e](code.md)`\n" +
			"[f](docs/design/a.md#the---all-flag) [g](docs/design/a.md#twice-1) [h](docs/design/a.md#code)\n")},
		"CONTRIBUTING.md": {Data: []byte("![a](gone.png) [b][ref]\n\n[ref]: ../outside.md\n")},
		"docs/design/a.md": {Data: []byte("# The `--all` flag!\n# Twice\n# Twice\n```\n# code\n```\n\n" +
			"| a |\n|---|\n| [a](../../README.md#top) [b](gone.md) [c](/README.md) |\n")},
		"pkg/a.go": {Data: []byte("// See docs/design/a.md, docs/design/gone.md.\npackage a\nconst s = `docs/design/string.md`\n")},
	}
	want := []string{
		"CONTRIBUTING.md: gone.png",
		"CONTRIBUTING.md: ../outside.md",
		"README.md: #gone",
		"README.md: docs/design/a.md#code",
		"docs/design/a.md: gone.md",
		"pkg/a.go: /docs/design/gone.md",
	}
	if diff := cmp.Diff(want, brokenLinks(t, files)); diff != "" {
		t.Errorf("broken links (-want +got):\n%s", diff)
	}
}

// brokenLinks returns "file: link" for each link that leads nowhere.
func brokenLinks(t *testing.T, files fs.FS) (broken []string) {
	t.Helper()
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		var links []string
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			if entry.Name() == "testdata" || name != "." && strings.HasPrefix(entry.Name(), ".") {
				return fs.SkipDir
			}
		case path.Ext(name) == ".go":
			links, err = commentLinks(files, name)
		case name == "README.md", name == "CONTRIBUTING.md", name == "CHANGELOG.md", strings.HasPrefix(name, "docs/") && path.Ext(name) == ".md":
			links, _, err = readMarkdown(files, name)
		}
		for _, link := range links {
			if !resolves(files, name, link) {
				broken = append(broken, name+": "+link)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return broken
}

// resolves reports whether the file and heading of a link exist. External links are not checked.
func resolves(files fs.FS, from, link string) bool {
	u, err := url.Parse(link)
	target := from
	switch {
	case err != nil:
		return false
	case u.Scheme != "" || u.Host != "":
		return true
	case path.IsAbs(u.Path):
		target = path.Join(".", u.Path)
	case u.Path != "":
		target = path.Join(path.Dir(from), u.Path)
	}
	if u.Fragment == "" || path.Ext(target) != ".md" {
		_, err = fs.Stat(files, target)
		return err == nil
	}
	_, anchors, err := readMarkdown(files, target)
	return err == nil && anchors[u.Fragment]
}

var designPage = regexp.MustCompile(`docs/design/[\w-]+\.md(#[\w-]+)?`)

// commentLinks returns the design pages that a Go file's comments name, as links from the repository's root.
func commentLinks(files fs.FS, name string) (links []string, err error) {
	source, err := fs.ReadFile(files, name)
	if err != nil || !designPage.Match(source) {
		return nil, err
	}
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.ParseComments)
	if err != nil {
		return nil, err
	}
	for _, group := range file.Comments {
		for _, page := range designPage.FindAllString(group.Text(), -1) {
			links = append(links, "/"+page)
		}
	}
	return links, nil
}

var notInAnchor = regexp.MustCompile(`[^\pL\pN_ -]`)

// readMarkdown returns a page's links, and the anchors that GitHub gives its headings.
func readMarkdown(files fs.FS, name string) (links []string, anchors map[string]bool, err error) {
	source, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, nil, err
	}
	anchors = map[string]bool{}
	page := goldmark.New(goldmark.WithExtensions(extension.Table)).Parser().Parse(text.NewReader(source))
	err = ast.Walk(page, func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		switch node := node.(type) {
		case *ast.Link:
			links = append(links, string(node.Destination))
		case *ast.Image:
			links = append(links, string(node.Destination))
		case *ast.Heading:
			title := notInAnchor.ReplaceAllString(strings.ToLower(plainText(node, source)), "")
			base := strings.ReplaceAll(title, " ", "-")
			anchor := base
			for n := 1; anchors[anchor]; n++ {
				anchor = fmt.Sprintf("%s-%d", base, n)
			}
			anchors[anchor] = true
		}
		return ast.WalkContinue, nil
	})
	return links, anchors, err
}

// plainText returns a node's text without markup.
func plainText(node ast.Node, source []byte) string {
	if leaf, ok := node.(*ast.Text); ok {
		return string(leaf.Value(source))
	}
	var out strings.Builder
	for child := node.FirstChild(); child != nil; child = child.NextSibling() {
		out.WriteString(plainText(child, source))
	}
	return out.String()
}
