package plugin_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// This file reads scripts and Go tests, to find out what they assert.

const modulePath = "github.com/kubectl-apl/kubectl-apl/"

// assertion says how well a test asserts a rule.
type assertion int

const (
	notAsserted assertion = iota
	asserted
	// assertedOfSharedCheck means that the rule stops the hook or the CI job.
	assertedOfSharedCheck
)

var (
	// scriptComment matches a line up to its comment, which starts at a # outside quotes.
	scriptComment = regexp.MustCompile(`^((?:[^'#]|'[^']*')*)#.*`)
	scriptRun     = regexp.MustCompile(`^(! )?(exits|exec|heed|terminal) `)
	stoppedGate   = regexp.MustCompile(`^exits 1 kubectl-apl (diff .*--fail-on[ =]harm|validate .*--staged)( |$)`)
)

// hasWord reports whether a text has a rule or a flag, and not only a longer one.
func hasWord(text, word string) bool {
	return regexp.MustCompile(`(^|[^\w-])` + regexp.QuoteMeta(word) + `($|[^\w-])`).MatchString(text)
}

// scriptStep is a line of a script that runs a command, with the texts that its output must have.
type scriptStep struct{ command, expected string }

// stepsOf returns the steps of a script. A heed also expects its advice of the step before it.
func stepsOf(script []byte) []scriptStep {
	archive := txtar.Parse(script)
	steps := []scriptStep{{}}
	for line := range strings.SplitSeq(string(archive.Comment), "\n") {
		line = strings.TrimSpace(scriptComment.ReplaceAllString(line, "$1"))
		last := &steps[len(steps)-1]
		switch verb, rest, _ := strings.Cut(line, " "); verb {
		case "stdout", "stderr", "heed":
			if !strings.HasPrefix(rest, "-count=0 ") {
				last.expected += rest + "\n"
			}
		case "cmp":
			for _, file := range archive.Files {
				if rest == "stdout "+file.Name || rest == "stderr "+file.Name {
					last.expected += string(file.Data)
				}
			}
		}
		if scriptRun.MatchString(line) {
			steps = append(steps, scriptStep{command: line})
		}
	}
	return steps
}

// sourceTree reads the files of the module.
type sourceTree struct {
	files fs.FS
	// constants holds the string constants of each folder that has been read, without those of its tests.
	constants map[string]map[string]string
}

func newSourceTree(files fs.FS) *sourceTree {
	return &sourceTree{files: files, constants: map[string]map[string]string{}}
}

// assertionOf finds a test, given as in ruleTest, and returns how it asserts a rule.
func (s *sourceTree) assertionOf(test, rule string) (assertion, error) {
	if name, function, isGo := strings.Cut(test, " "); isGo {
		return s.assertionOfFunction(name, function, rule)
	}
	script, err := fs.ReadFile(s.files, test)
	found := notAsserted
	for _, step := range stepsOf(script) {
		switch {
		case !hasWord(step.expected, rule):
		case stoppedGate.MatchString(step.command):
			return assertedOfSharedCheck, nil
		default:
			found = asserted
		}
	}
	return found, err
}

// assertionOfFunction does the work of assertionOf for a Go test.
func (s *sourceTree) assertionOfFunction(name, function, rule string) (assertion, error) {
	file, err := s.parse(name)
	if err != nil {
		return notAsserted, err
	}
	i := slices.IndexFunc(file.Decls, func(d ast.Decl) bool {
		f, isFunction := d.(*ast.FuncDecl)
		return isFunction && f.Name.Name == function && strings.HasPrefix(function, "Test")
	})
	if i < 0 {
		return notAsserted, fmt.Errorf("%s has no test %s", name, function)
	}
	local := constantsIn(file.Decls[i])
	expectsRule := func(within ast.Node) bool {
		return slices.ContainsFunc(expectedValues(within), func(value ast.Node) bool {
			return hasWord(strings.Join(s.textsOf(value, file, path.Dir(name), local), " "), rule)
		})
	}
	for node := range ast.Preorder(file.Decls[i]) {
		call, isCall := node.(*ast.CallExpr)
		if isCall && slices.Contains([]string{"runHarmCases", "runGateCases"}, nameOfNode(call.Fun)) && expectsRule(call) {
			return assertedOfSharedCheck, nil
		}
	}
	if expectsRule(file.Decls[i]) {
		return asserted, nil
	}
	return notAsserted, nil
}

// expectedValues returns the fields want, rule and says of a table's rows, and the last argument of each fixture.Same.
func expectedValues(within ast.Node) (expected []ast.Node) {
	for node := range ast.Preorder(within) {
		switch n := node.(type) {
		case *ast.KeyValueExpr:
			if slices.Contains([]string{"want", "rule", "says"}, nameOfNode(n.Key)) {
				expected = append(expected, n.Value)
			}
		case *ast.CallExpr:
			if nameOfNode(n.Fun) == "fixture.Same" {
				expected = append(expected, n.Args[len(n.Args)-1])
			}
		}
	}
	return expected
}

// nameOfNode returns the text of a plain or a qualified name, and "" for any other node.
func nameOfNode(node ast.Node) string {
	switch n := node.(type) {
	case *ast.Ident:
		return n.Name
	case *ast.SelectorExpr:
		return nameOfNode(n.X) + "." + n.Sel.Name
	}
	return ""
}

// textsOf returns the strings that a part of a file has, as literals or as constants. dir is the file's folder.
func (s *sourceTree) textsOf(within ast.Node, file *ast.File, dir string, local map[string]string) (texts []string) {
	ast.Inspect(within, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.BasicLit:
			texts = append(texts, textOfLiteral(n))
		case *ast.Ident:
			texts = append(texts, local[n.Name], s.constantsOf(dir)[n.Name])
		case *ast.SelectorExpr:
			for _, imported := range file.Imports {
				if other, isOurs := strings.CutPrefix(textOfLiteral(imported.Path), modulePath); isOurs && path.Base(other) == nameOfNode(n.X) {
					texts = append(texts, s.constantsOf(other)[n.Sel.Name])
				}
			}
			return nameOfNode(n.X) == ""
		}
		return true
	})
	return texts
}

// textsBelow returns the strings that the code below some folders has, without that of its tests.
func (s *sourceTree) textsBelow(dirs ...string) (map[string]bool, error) {
	texts := map[string]bool{}
	for _, dir := range dirs {
		err := fs.WalkDir(s.files, dir, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || !isProductCode(name) {
				return err
			}
			file, err := s.parse(name)
			if err != nil {
				return err
			}
			for _, text := range s.textsOf(file, file, path.Dir(name), nil) {
				texts[text] = true
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return texts, nil
}

func isProductCode(name string) bool {
	return strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
}

// constantsOf returns the string constants of the package in a folder.
func (s *sourceTree) constantsOf(dir string) map[string]string {
	if s.constants[dir] == nil {
		var files []ast.Node
		names, _ := fs.Glob(s.files, dir+"/*.go") // The pattern is valid.
		for _, name := range group.Where(names, isProductCode) {
			if file, err := s.parse(name); err == nil { // The compiler reports an error.
				files = append(files, file)
			}
		}
		s.constants[dir] = constantsIn(files...)
	}
	return s.constants[dir]
}

// constantsIn returns the names that are declared with a string literal.
func constantsIn(nodes ...ast.Node) map[string]string {
	constants := map[string]string{}
	for _, within := range nodes {
		for node := range ast.Preorder(within) {
			if spec, isSpec := node.(*ast.ValueSpec); isSpec {
				for i, value := range spec.Values {
					constants[spec.Names[i].Name] = textOfLiteral(value)
				}
			}
		}
	}
	return constants
}

// textOfLiteral returns "" for anything but a string literal.
func textOfLiteral(value ast.Expr) string {
	literal, isLiteral := value.(*ast.BasicLit)
	if !isLiteral {
		return ""
	}
	text, _ := strconv.Unquote(literal.Value) // A number gives "".
	return text
}

func (s *sourceTree) parse(name string) (*ast.File, error) {
	text, err := fs.ReadFile(s.files, name)
	if err != nil {
		return nil, err
	}
	return parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
}
