package mask_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestPlainWordsStayInNames(t *testing.T) {
	texts := secret.Texts{"ledger", "neo4j", "hunter2x"}
	for text, want := range map[string]struct{ inName, inSentence string }{
		"ledger":                       {"ledger", "***"},
		"books/ledger-api":             {"books/ledger-api", "books/ledger-api"},
		"neo4j.memory":                 {"neo4j.memory", "neo4j.memory"},
		"n-hunter2x":                   {"n-***", "n-***"},
		`"ledger" is weak, as ledger.`: {`"ledger" is weak, as ledger.`, `"***" is weak, as ***.`},
		"redis://me:ledger@db":         {"redis://me:ledger@db", "redis://me:***@db"},

		"kubectl apl values ledger --set ledger.a=ledger": {
			"kubectl apl values ledger --set ledger.a=ledger", "kubectl apl values ledger --set ledger.a=***",
		},
	} {
		if got := mask.HideInName(texts, text); got != want.inName {
			t.Errorf("the name %s: got %s, want %s", text, got, want.inName)
		}
		if got := mask.HideInSentence(texts, text); got != want.inSentence {
			t.Errorf("the sentence %s: got %s, want %s", text, got, want.inSentence)
		}
	}
}

func TestLines(t *testing.T) {
	const pem = "-----BEGIN " + "EC PRIVATE KEY-----\nMHcCAQEEIIrYSSNQFaA2Hwf1duRSxKtL\n-----END EC PRIVATE KEY-----"
	for name, test := range map[string]struct {
		key, text string
		// want is "" if the whole text is masked.
		want string
	}{
		"one line has the secret":            {"config", "rows = 500\npassword = Xk29abcd\n", "rows = 500\n***\n"},
		"a document has it":                  {"config", "db:\n  password: Xk29abcd\n  host: db\n", "db:\n***\n  host: db\n"},
		"a block has it":                     {"config", "password: |\n  Xk29abcd\n  and more\nrows: 5\n", "password: |\n***\n***\nrows: 5\n"},
		"a key has several lines":            {"config", "rows = 500\n" + pem + "\nend", "rows = 500\n***\n***\n***\nend"},
		"another value's secret is repeated": {"config", "rows = 500\nuse Qm48zzRt here\n", "rows = 500\n***\n"},
		"the key makes all of it a secret":   {"password", "first line\npassword = Xk29abcd\n", ""},
		"there is only one line":             {"config", "rows=500 password=Xk29abcd", ""},
	} {
		masker := mask.New(secret.New(), map[string]any{test.key: test.text, "token": "Qm48zzRt"})
		got, hasLines := masker.Lines(values.Path{}.Key(test.key), test.text)
		if hasLines != (test.want != "") || (hasLines && got != test.want) {
			t.Errorf("%s: got %q and %t, want %q", name, got, hasLines, test.want)
		}
	}
}
