package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

// TestDesignNamesExist fails for a Go name or a Go file in docs/design that the code does not have.
func TestDesignNamesExist(t *testing.T) {
	// These belong to Helm, Kubernetes or git, or are placeholders, and our code never spells them.
	foreign := []string{"fullnameOverride", "mergeMaps", "resource.Builder", "vX.Y.Z"}
	for _, problem := range unknownNames(t, os.DirFS("../.."), foreign) {
		t.Errorf("%s is not in the code; correct the page, or list the name as foreign in this test", problem)
	}
}

func TestUnknownNames(t *testing.T) {
	files := fstest.MapFS{
		"shop/cart.go": {Data: []byte(`package shop
			// positionOf is gone.
			type Cart struct{ Items int }
			func (c *Cart) isFull() bool { return os.Getenv("spec.maxItems") != "" }`)},
		"docs/design/a.md": {Data: []byte("`shop.Cart` `shop.Cart.Items` `Cart.isFull()` `os.Getenv` `spec.maxItems` `cart.go` `mergeMaps` `--fetch`\n" +
			"`positionOf` `shop.Items` `Cart.Getenv` `store.Cart` `shop/till.go`")},
	}
	want := []string{"a.md: positionOf", "a.md: shop.Items", "a.md: Cart.Getenv", "a.md: store.Cart", "a.md: shop/till.go"}
	if diff := cmp.Diff(want, unknownNames(t, files, []string{"mergeMaps"})); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
}

var (
	spanOfCode = regexp.MustCompile("`([^`\n]+)`")
	dottedName = regexp.MustCompile(`^[A-Za-z]\w*(\.[A-Za-z]\w*)*$`)
	goFileName = regexp.MustCompile(`^[\w/*]+\.go$`)
	anyWord    = regexp.MustCompile(`\w+`)
)

// unknownNames returns "PAGE: NAME" for each name in docs/design that is neither in the code nor foreign.
func unknownNames(t *testing.T, files fs.FS, foreign []string) (unknown []string) {
	t.Helper()
	code := readGoNames(t, files)
	eachFile(t, files, []string{"docs/design/*.md"}, func(page, text string) {
		for _, match := range spanOfCode.FindAllStringSubmatch(text, -1) {
			if name := strings.TrimSuffix(match[1], "()"); !slices.Contains(foreign, name) && code.lacks(name) {
				unknown = append(unknown, path.Base(page)+": "+name)
			}
		}
	})
	return unknown
}

// goNames holds what the Go files spell outside their comments.
type goNames struct {
	files []string
	// words holds each identifier, and each word of a string, such as a field of Kubernetes.
	words map[string]bool
	// pairs holds each PACKAGE.NAME and TYPE.MEMBER that is declared or used.
	pairs map[string]bool
}

// lacks reports whether a text looks like a Go name or a Go file, and is none. A name without both cases could be any word.
func (g goNames) lacks(name string) bool {
	if goFileName.MatchString(name) {
		return !g.hasFile(name)
	}
	hasBothCases := name != strings.ToLower(name) && name != strings.ToUpper(name)
	if !dottedName.MatchString(name) || !hasBothCases {
		return false
	}
	parts := strings.Split(name, ".")
	isQualified := slices.ContainsFunc(parts, ast.IsExported) // Otherwise it can be the path of a field in YAML.
	for i, part := range parts {
		isStrayMember := isQualified && i > 0 && !g.pairs[parts[i-1]+"."+part]
		if !g.words[part] || isStrayMember {
			return true
		}
	}
	return false
}

// hasFile reports whether a pattern matches the end of a file's path.
func (g goNames) hasFile(pattern string) bool {
	depth := strings.Count(pattern, "/") + 1
	return slices.ContainsFunc(g.files, func(file string) bool {
		steps := strings.Split(file, "/")
		matches, _ := path.Match(pattern, path.Join(steps[max(len(steps)-depth, 0):]...)) // goFileName allows no bad pattern.
		return matches
	})
}

func readGoNames(t *testing.T, files fs.FS) goNames {
	t.Helper()
	code := goNames{words: map[string]bool{}, pairs: map[string]bool{}}
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && strings.HasPrefix(entry.Name(), "."):
			return fs.SkipDir
		case path.Ext(name) != ".go" || name == "hack/docs/names_test.go": // This file spells names that do not exist.
			return nil
		}
		source, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		code.files = append(code.files, name)
		code.add(file)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return code
}

func (g goNames) add(file *ast.File) {
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.Ident:
			g.words[node.Name] = true
		case *ast.BasicLit:
			for _, word := range anyWord.FindAllString(node.Value, -1) {
				g.words[word] = true
			}
		case *ast.SelectorExpr:
			if owner, isName := node.X.(*ast.Ident); isName {
				g.addPairs(owner, node.Sel)
			}
		case *ast.ValueSpec:
			g.addPairs(file.Name, node.Names...)
		case *ast.TypeSpec:
			g.addPairs(file.Name, node.Name)
			g.addMembers(node)
		case *ast.FuncDecl:
			g.addPairs(ownerOf(node, file), node.Name)
		}
	}
}

func (g goNames) addPairs(owner *ast.Ident, names ...*ast.Ident) {
	for _, name := range names {
		g.pairs[owner.Name+"."+name.Name] = true
	}
}

// addMembers adds the fields of a struct, or the methods of an interface.
func (g goNames) addMembers(spec *ast.TypeSpec) {
	for node := range ast.Preorder(spec.Type) {
		if field, isField := node.(*ast.Field); isField {
			g.addPairs(spec.Name, field.Names...)
		}
	}
}

// ownerOf returns the type of a method, or the package of a function.
func ownerOf(function *ast.FuncDecl, file *ast.File) *ast.Ident {
	if function.Recv != nil {
		for node := range ast.Preorder(function.Recv.List[0].Type) {
			if name, isName := node.(*ast.Ident); isName {
				return name
			}
		}
	}
	return file.Name
}
