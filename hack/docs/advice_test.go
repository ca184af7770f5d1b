package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestAdviceMarksItsCommands fails for a command that is written as prose in a next step or an error. It would lack the flags
// of the run, such as --context, and could then act on another cluster.
func TestAdviceMarksItsCommands(t *testing.T) {
	// The controller has no such flags.
	isChecked := regexp.MustCompile(`^(?:internal|pkg|plugin)/`).MatchString
	isExempt := regexp.MustCompile(`^internal/(?:controller|test)/|_test\.go$|/testdata/`).MatchString
	repo := os.DirFS("../..")
	err := fs.WalkDir(repo, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".go" {
			return err
		}
		if !isChecked(name) || isExempt(name) {
			return nil
		}
		source, err := fs.ReadFile(repo, name)
		for _, text := range unmarkedCommands(t, source) {
			t.Errorf("%s: use finding.Command for %s", name, text)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestUnmarkedCommandsAreFound(t *testing.T) {
	const source = `package p
		var a = fmt.Errorf("it failed; see kubectl get pods")
		var b = Finding{Message: "see kubectl apl status", Next: "run kubectl apl validate"}
		var c = Finding{Next: "run " + finding.Command("kubectl apl validate")}`
	want := []string{`"it failed; see kubectl get pods"`, `"run kubectl apl validate"`}
	if diff := cmp.Diff(want, unmarkedCommands(t, []byte(source))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// advisedCommand matches a command after the words that advise it.
var advisedCommand = regexp.MustCompile(`(?:^"|(?:check|run|see|use|:) )kubectl (?:annotate|apl|auth|create|delete|describe|get|logs|patch|scale|wait) [a-z]`)

// unmarkedCommands returns the strings of a Go file that advise a command in a field Next, an error or a text of advice.
func unmarkedCommands(t *testing.T, source []byte) (found []string) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	makesAdvice := []string{"errors.New", "fmt.Errorf", "finding.Advicef", "finding.Errorf", "finding.Prose"}
	ast.PreorderStack(file, nil, func(node ast.Node, stack []ast.Node) bool {
		text, isLiteral := node.(*ast.BasicLit)
		if !isLiteral || !advisedCommand.MatchString(text.Value) {
			return true
		}
		isAdvice := false
		for _, parent := range stack { // The innermost call or field decides.
			switch parent := parent.(type) {
			case *ast.CallExpr:
				isAdvice = slices.Contains(makesAdvice, types.ExprString(parent.Fun))
			case *ast.KeyValueExpr:
				isAdvice = types.ExprString(parent.Key) == "Next"
			}
		}
		if isAdvice {
			found = append(found, text.Value)
		}
		return true
	})
	return found
}
