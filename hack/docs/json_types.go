package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"io/fs"
	"reflect"
	"slices"
	"strings"
)

// section describes a struct as it is printed.
type section struct {
	Name string
	Rows []row
	decl *declaration
	// output is the first output that contains the type.
	output *section
	doc    string
}

// row describes a field. Its type is a prefix, such as "list of ", and either a section or a JSON type.
type row struct {
	Name    string
	Prefix  string
	Section *section
	Scalar  string
	Doc     string
	values  []string
}

// Doc returns the type's comment, which starts with the name of the section.
func (s *section) Doc() string { return "`" + s.Name + "` " + s.doc }

// Anchor returns the fragment that GitHub gives to the heading of the section.
func (s *section) Anchor() string { return strings.ToLower(strings.ReplaceAll(s.Name, ".", "")) }

// describer collects the sections of the page, and all that is wrong with their comments.
type describer struct {
	source   source
	sections map[*declaration]*section
	ordered  []*section
	problems []error
}

// describeTypes returns a section for each output, followed by those of the types that it is the first to contain.
// It also sets the Section of each output.
func describeTypes(files fs.FS, outputs []output) ([]*section, error) {
	d := describer{source: source{files, map[string]map[string]*declaration{}}, sections: map[*declaration]*section{}}
	for i, o := range outputs {
		decl, err := d.source.find(o.goType)
		if err != nil {
			return nil, err
		}
		s := &section{Name: cmp.Or(o.name, o.Kind), decl: decl}
		s.output, outputs[i].Section, d.sections[decl] = s, s, s
	}
	for _, o := range outputs {
		d.fill(o.Section)
	}
	d.nameSections()
	return d.ordered, errors.Join(d.problems...)
}

func (d *describer) fill(s *section) {
	d.ordered = append(d.ordered, s)
	s.doc = d.comment(s.decl.doc, s.decl.name, s.decl.String())
	s.Rows = d.rows(s.decl, s.output)
}

// nameSections names a type as in Go. If several types have that name, each gets the name of its output as a prefix.
func (d *describer) nameSections() {
	uses := map[string]int{}
	for _, s := range d.ordered {
		uses[cmp.Or(s.Name, s.decl.name)]++
	}
	anchors := map[string]*section{}
	for _, s := range d.ordered {
		if s.Name == "" {
			s.Name = strings.ToUpper(s.decl.name[:1]) + s.decl.name[1:]
			if uses[s.decl.name] > 1 {
				s.Name = s.output.Name + "." + s.Name
			}
		}
		if other := anchors[s.Anchor()]; other != nil {
			d.problems = append(d.problems, fmt.Errorf("%s and %s get the same heading; rename one", other.decl, s.decl))
		}
		anchors[s.Anchor()] = s
	}
}

// rows returns the printed fields of a struct, with those of its embedded structs.
func (d *describer) rows(decl *declaration, output *section) (rows []row) {
	fields, ok := decl.expr.(*ast.StructType)
	if !ok {
		d.problems = append(d.problems, fmt.Errorf("%s is not a struct", decl))
		return nil
	}
	for _, field := range fields.Fields.List {
		var tag string
		if field.Tag != nil {
			tag = reflect.StructTag(strings.Trim(field.Tag.Value, "`")).Get("json")
		}
		if tag == "-" {
			continue
		}
		if len(field.Names) == 0 {
			for _, r := range d.embeddedRows(decl, field.Type, tag, output) {
				if !slices.ContainsFunc(rows, func(outer row) bool { return outer.Name == r.Name }) {
					rows = append(rows, r)
				}
			}
		}
		for _, name := range field.Names {
			if !name.IsExported() {
				continue
			}
			jsonName, _, _ := strings.Cut(tag, ",")
			r := row{Name: cmp.Or(jsonName, name.Name)}
			d.setType(&r, decl, field.Type, output)
			r.Doc = withValues("`"+r.Name+"` "+d.comment(field.Doc, name.Name, decl.String()+"."+name.Name), r.values)
			rows = append(slices.DeleteFunc(rows, func(embedded row) bool { return embedded.Name == r.Name }), r)
		}
	}
	return rows
}

// embeddedRows returns the printed fields of a struct that a declaration embeds with the given JSON tag.
func (d *describer) embeddedRows(in *declaration, expr ast.Expr, tag string, output *section) []row {
	embedded, err := d.source.find(in.qualify(expr))
	if err != nil {
		d.problems = append(d.problems, err)
		return nil
	}
	if tag != "" {
		d.problems = append(d.problems, fmt.Errorf("%s embeds a struct with a JSON tag; name the field", in))
		return nil
	}
	return d.rows(embedded, output)
}

// setType gives the row the JSON type of an expression in a declaration.
func (d *describer) setType(r *row, in *declaration, expr ast.Expr, output *section) {
	switch e := expr.(type) {
	case *ast.StarExpr:
		d.setType(r, in, e.X, output)
		return
	case *ast.ArrayType:
		r.Prefix += "list of "
		d.setType(r, in, e.Elt, output)
		return
	case *ast.MapType:
		r.Prefix += "map of "
		d.setType(r, in, e.Value, output)
		return
	}
	name := in.qualify(expr)
	r.Scalar = cmp.Or(scalarOf(bareName(expr)), scalarOf(name))
	if r.Scalar != "" {
		return
	}
	decl, err := d.source.find(name)
	if err == nil && decl.marshals && !marshalsAsDeclared(name) {
		err = fmt.Errorf("%s has its own JSON; add it to scalarOf or marshalsAsDeclared in hack/docs", name)
	}
	if err != nil {
		d.problems = append(d.problems, fmt.Errorf("field %s of %s: %w", r.Name, in, err))
		return
	}
	if _, isStruct := decl.expr.(*ast.StructType); !isStruct {
		r.values = decl.values
		d.setType(r, decl, decl.expr, output)
		return
	}
	r.Section = d.sections[decl]
	if r.Section == nil {
		r.Section = &section{decl: decl, output: output}
		d.sections[decl] = r.Section
		d.fill(r.Section)
	}
}

// comment returns the first paragraph of a doc comment on one line, without the Go name that it must start with.
func (d *describer) comment(doc *ast.CommentGroup, name, location string) string {
	paragraph, _, _ := strings.Cut(doc.Text(), "\n\n")
	text, ok := strings.CutPrefix(strings.Join(strings.Fields(paragraph), " "), name+" ")
	if !ok {
		d.problems = append(d.problems, fmt.Errorf("%s is printed as JSON, so it needs a doc comment that starts with %q", location, name))
	}
	return text
}

// withValues adds the constants of a field's type to its comment, unless the comment has them all. A comment that says
// "is one of" has its own list, because the field takes other values than its type.
func withValues(doc string, values []string) string {
	isMissing := func(value string) bool { return !strings.Contains(doc, "`"+value+"`") }
	if strings.Contains(doc, " is one of ") || !slices.ContainsFunc(values, isMissing) {
		return doc
	}
	return doc + " Possible values: `" + strings.Join(values, "`, `") + "`."
}
