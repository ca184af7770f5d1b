// Command typecheck type-checks the packages of this module, with their tests, for other operating systems. It finds a missing
// build tag in seconds, whereas go vet would first compile every dependency for each system.
//
// Usage: go run ./hack/typecheck GOOS...
package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: typecheck GOOS...")
		os.Exit(2)
	}
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(systems []string) error {
	root, err := os.Getwd()
	if err != nil {
		return err
	}
	var failures []error
	for _, system := range systems {
		problems, err := check(root, system)
		if err != nil {
			return fmt.Errorf("load the packages for %s: %w", system, err)
		}
		if len(problems) > 0 {
			const format = "%s\nthis code does not compile with GOOS=%s; give each file the build tags of the code that it uses"
			failures = append(failures, fmt.Errorf(format, strings.Join(problems, "\n"), system))
		}
	}
	return errors.Join(failures...)
}

// check returns the errors that the module in the folder root has on an operating system, each as "file:line:column: message".
func check(root, system string) ([]string, error) {
	inRoot := root + string(filepath.Separator)
	config := &packages.Config{
		// With NeedDeps, the dependencies are read from their source, and nothing is compiled.
		Mode:  packages.NeedImports | packages.NeedDeps | packages.NeedTypes | packages.NeedTypesSizes,
		Dir:   root,
		Env:   append(os.Environ(), "GOOS="+system, "CGO_ENABLED=0"),
		Tests: true,
		ParseFile: func(files *token.FileSet, name string, source []byte) (*ast.File, error) {
			file, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
			if err == nil && !strings.HasPrefix(name, inRoot) {
				dropBodies(file)
			}
			return file, err
		},
	}
	own, err := packages.Load(config, "./...")
	if err != nil {
		return nil, err
	}
	var problems []string
	for _, pkg := range own {
		if strings.HasSuffix(pkg.ID, ".test") {
			continue // Go generates the main package of a test outside the module, so that package has lost its bodies.
		}
		for _, problem := range pkg.Errors {
			problems = append(problems, strings.TrimPrefix(problem.Error(), inRoot))
		}
	}
	slices.Sort(problems)
	return slices.Compact(problems), nil // A package is checked with and without its tests.
}

// dropBodies removes the body of each function in a file of a dependency. Our packages need only the declarations, and the
// bodies would take most of the time. The dependency then has errors, such as unused imports, which check ignores.
func dropBodies(file *ast.File) {
	for _, declaration := range file.Decls {
		if function, isFunction := declaration.(*ast.FuncDecl); isFunction {
			function.Body = nil
		}
	}
}
