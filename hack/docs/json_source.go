package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"strconv"
	"strings"
)

const modulePrefix = "github.com/kubectl-apl/kubectl-apl/"

// source finds the types of this module. It parses each package on first use, which is much cheaper than
// type-checking the packages and their imports.
type source struct {
	files    fs.FS
	packages map[string]map[string]*declaration // by folder, and then by the name of the type
}

// declaration is a named type.
type declaration struct {
	dir  string
	name string
	doc  *ast.CommentGroup
	expr ast.Expr
	file *ast.File
	// values holds the string constants of the type.
	values []string
	// marshals is true if the type has a method that replaces its JSON.
	marshals bool
}

func (d *declaration) String() string { return d.dir + "." + d.name }

// find returns the type with a name such as pkg/finding.Report.
func (s *source) find(qualified string) (*declaration, error) {
	dir, name, _ := strings.CutLast(qualified, ".")
	if s.packages[dir] == nil {
		types, err := parseTypes(s.files, dir)
		if err != nil {
			return nil, err
		}
		s.packages[dir] = types
	}
	if d := s.packages[dir][name]; d != nil && d.expr != nil {
		return d, nil
	}
	return nil, fmt.Errorf("type %s is not in this module", qualified)
}

// qualify returns the argument of find for a type that the declaration refers to by name.
func (d *declaration) qualify(expr ast.Expr) string {
	switch e := expr.(type) {
	case *ast.StarExpr:
		return d.qualify(e.X)
	case *ast.Ident:
		return d.dir + "." + e.Name
	case *ast.SelectorExpr:
		qualifier := fmt.Sprint(e.X)
		for _, spec := range d.file.Imports {
			dir := strings.TrimPrefix(strings.Trim(spec.Path.Value, `"`), modulePrefix)
			name := path.Base(dir)
			if spec.Name != nil {
				name = spec.Name.Name
			}
			if name == qualifier {
				return dir + "." + e.Sel.Name
			}
		}
	}
	return fmt.Sprintf("%s.%T", d.dir, expr)
}

func parseTypes(files fs.FS, dir string) (map[string]*declaration, error) {
	names, err := fs.Glob(files, dir+"/*.go")
	if err != nil {
		return nil, fmt.Errorf("list package %s: %w", dir, err)
	}
	types := map[string]*declaration{}
	// A constant or a method can come before its type.
	named := func(name string) *declaration {
		if types[name] == nil {
			types[name] = &declaration{dir: dir, name: name}
		}
		return types[name]
	}
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		text, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, fmt.Errorf("read package %s: %w", dir, err)
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return nil, fmt.Errorf("parse package %s: %w", dir, err)
		}
		for _, decl := range file.Decls {
			switch decl := decl.(type) {
			case *ast.GenDecl:
				addSpecs(named, file, decl)
			case *ast.FuncDecl:
				method := decl.Name.Name
				if decl.Recv != nil && (method == "MarshalText" || strings.HasPrefix(method, "MarshalJSON")) {
					named(bareName(decl.Recv.List[0].Type)).marshals = true
				}
			}
		}
	}
	return types, nil
}

// addSpecs records the types and the string constants of a declaration.
func addSpecs(named func(string) *declaration, file *ast.File, decl *ast.GenDecl) {
	for _, spec := range decl.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			d := named(spec.Name.Name)
			d.doc, d.expr, d.file = decl.Doc, spec.Type, file
			if spec.Doc != nil {
				d.doc = spec.Doc
			}
		case *ast.ValueSpec:
			if decl.Tok != token.CONST || spec.Type == nil {
				continue
			}
			if literal, ok := spec.Values[0].(*ast.BasicLit); ok && literal.Kind == token.STRING {
				value, _ := strconv.Unquote(literal.Value) // The parser has accepted it.
				d := named(bareName(spec.Type))
				d.values = append(d.values, value)
			}
		}
	}
}

// bareName returns T for the types T and *T, and "" for any other.
func bareName(expr ast.Expr) string {
	switch e := expr.(type) {
	case *ast.StarExpr:
		return bareName(e.X)
	case *ast.Ident:
		return e.Name
	}
	return ""
}
