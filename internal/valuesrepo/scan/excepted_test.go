package scan_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

func TestWhatCountsAsTheValue(t *testing.T) {
	const file = "ini: |\n  level: info\n  password: changeme\n"
	for name, tc := range map[string]struct {
		path, rule, inGit, update string
		changed                   bool
	}{
		"other quotes":             {"password", secret.RuleNamedKey, "password: changeme", "password: 'changeme'", false},
		"a number":                 {"password", secret.RuleNamedKey, "password: 1234", "password: 1235", true},
		"a URL":                    {"url", secret.RuleURLPassword, "url: redis://:changeme@a", "url: redis://:warm-kettle-19@a", true},
		"beside an embedded value": {"ini#password", secret.RuleNamedKey, file, file + "  port: 80\n", false},
		"an embedded value":        {"ini#password", secret.RuleNamedKey, file, "ini: |\n  level: info\n  password: warm-kettle-19\n", true},
		"a second comment":         {".", secret.RuleAssignment, "# password: hunter2\na: 1", "# password: hunter2\na: 1\n# password: warm-kettle-19\n", true},
		"a later document":         {"password", secret.RuleNamedKey, "password: changeme", "a: 1\n---\npassword: warm-kettle-19\n", true},
		"beside a secret key":      {`["***"]`, secret.RuleURLPassword, "https://a:hunter2@b: 1", "https://a:hunter2@b: 1\nc: 1", false},
		"a secret key":             {`["***"]`, secret.RuleURLPassword, "https://a:hunter2@b: 1", "https://a:warm-kettle-19@b: 1", true},
	} {
		t.Run(name, func(t *testing.T) {
			id := app.ID{Namespace: "shop", Release: "web"}
			guard := scan.Guard{
				Config: &config.Config{Secrets: []config.Exception{{App: id, Path: tc.path, Rule: tc.rule}}}, Detector: secret.New(),
				Read: func(path string) ([]byte, bool, error) {
					if path != layout.CustomFile(id) {
						return nil, false, nil
					}
					return []byte(tc.inGit), true, nil
				},
			}
			result, err := guard.Check(t.Context(), scan.Update{App: id, Text: []byte(tc.update)})
			if err != nil || (len(result.Changed) > 0) != tc.changed {
				t.Errorf("got %+v, %v", result, err)
			}
		})
	}
}

func TestOnlyTheHeaderHasMoves(t *testing.T) {
	plain, _ := valuefile.Managed([]byte("a: 1\n"), valuefile.Inputs{Version: "v1"})
	moved := scan.Moves{"a to b"}.AddTo(plain)
	if _, inputs, intact := valuefile.ReadManaged(moved); !intact || inputs.Version != "v1" || len(scan.ReadMoves(string(moved))) != 1 {
		t.Errorf("the file does not read back:\n%s", moved)
	}
	inBody, _ := valuefile.Managed(moved, valuefile.Inputs{})
	if moves := scan.ReadMoves(string(inBody)); moves != nil {
		t.Errorf("the values have set %v", moves)
	}
}
