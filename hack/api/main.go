// Command api fails if an exported signature outside internal/ names a type from internal/. Users cannot import such a
// type, and it could no longer be moved or changed. The argument is a file with the names that were released that way.
package main

import (
	"context"
	"errors"
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: api FILE")
		os.Exit(2)
	}
	if err := check(context.Background(), ".", os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// check returns an error for each name of the module in dir that exposes an internal type, unless the file lists it.
func check(ctx context.Context, dir, file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	released := strings.Fields(string(text))
	packages, err := load(ctx, dir)
	if err != nil {
		return err
	}
	var problems []error
	for _, pkg := range packages {
		for _, s := range signatures(pkg) {
			if internal := internalPackage(s.of); internal != "" && !slices.Contains(released, s.name) {
				problems = append(problems, fmt.Errorf("%s names a type of %s; unexport it, or use a public type", s.name, internal))
			}
		}
	}
	return errors.Join(problems...)
}

func isInternal(path string) bool { return slices.Contains(strings.Split(path, "/"), "internal") }

// load returns the packages that other modules can import.
func load(ctx context.Context, dir string) (packages []*types.Package, err error) {
	list := func(args ...string) ([]string, error) {
		cmd := exec.CommandContext(ctx, "go", append([]string{"list"}, args...)...)
		cmd.Dir = dir
		cmd.Stderr = os.Stderr
		out, err := cmd.Output()
		if err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		return strings.FieldsFunc(string(out), func(r rune) bool { return r == '\n' }), nil
	}
	paths, err := list("-f", `{{if and .GoFiles (ne .Name "main")}}{{.ImportPath}}{{end}}`, "./...")
	if err != nil {
		return nil, err
	}
	paths = slices.DeleteFunc(paths, isInternal)
	files, err := list(append([]string{"-export", "-f", "{{.Export}}"}, paths...)...)
	if err != nil {
		return nil, err
	}
	compiled := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(files[slices.Index(paths, path)])
	})
	for _, path := range paths {
		pkg, err := compiled.Import(path)
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
		packages = append(packages, pkg)
	}
	return packages, nil
}

// signature is the type of an exported name.
type signature struct {
	name string
	of   types.Type
}

func signatures(pkg *types.Package) (all []signature) {
	for _, name := range pkg.Scope().Names() {
		object := pkg.Scope().Lookup(name)
		if !object.Exported() {
			continue
		}
		name = pkg.Path() + "." + name
		declared, isType := object.(*types.TypeName)
		if isType && !declared.IsAlias() {
			all = append(all, members(name, object.Type())...)
		} else {
			all = append(all, signature{name, types.Unalias(object.Type())})
		}
	}
	return all
}

// members returns the exported fields and methods of a defined type, and its definition if that has neither.
func members(name string, defined types.Type) (all []signature) {
	receiver := types.Type(types.NewPointer(defined))
	switch underlying := defined.Underlying().(type) {
	case *types.Struct:
		all = fields(name, underlying)
	case *types.Interface:
		receiver = defined
	default:
		all = []signature{{name, underlying}}
	}
	for method := range types.NewMethodSet(receiver).Methods() {
		if method.Obj().Exported() {
			all = append(all, signature{name + "." + method.Obj().Name(), method.Type()})
		}
	}
	return all
}

// fields includes the fields that an unexported struct passes on by being embedded.
func fields(name string, of *types.Struct) (all []signature) {
	for field := range of.Fields() {
		embedded, isStruct := field.Type().Underlying().(*types.Struct)
		switch {
		case field.Exported():
			all = append(all, signature{name + "." + field.Name(), field.Type()})
		case field.Embedded() && isStruct:
			all = append(all, fields(name, embedded)...)
		}
	}
	return all
}

// internalPackage returns an internal package that a type names when it is written out, or "".
func internalPackage(t types.Type) (path string) {
	types.TypeString(t, func(pkg *types.Package) string {
		if isInternal(pkg.Path()) {
			path = pkg.Path()
		}
		return ""
	})
	return path
}
