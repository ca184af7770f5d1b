package output

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestDigest(t *testing.T) {
	t.Parallel()
	const (
		note   = "data:\n  at: one\n  level: info\nkind: ConfigMap\n"
		secret = "kind: Secret\nmetadata:\n  name: login\nstringData:\n  password: one\n"
	)
	for name, tc := range map[string]struct {
		text, word string
		standIns   []string
		counts     bool
	}{
		"a field":                     {text: note, word: "one", counts: true},
		"a random field":              {text: note, word: "one", standIns: []string{"data.at"}},
		"a field beside a random one": {text: note, word: "info", standIns: []string{"data.at"}, counts: true},
		"the data of a Secret":        {text: secret, word: "one"},
		"the name of a Secret":        {text: secret, word: "login", counts: true},
	} {
		before := Document{Text: tc.text, StandIns: tc.standIns}
		after := Document{Text: strings.Replace(tc.text, tc.word, "other", 1), StandIns: tc.standIns}
		fixture.Same(t, "whether the digest covers "+name, before.Digest() != after.Digest(), tc.counts)
	}
}

func TestDigestIgnoresWhatIsNotPrinted(t *testing.T) {
	t.Parallel()
	printed := Document{Text: "data:\n  pin: '***'\n"}
	withSecret := printed
	withSecret.Source = "moved.yaml"
	withSecret.Plain.Tree = fixture.Tree(t, "{data: {pin: '1234'}}")
	fixture.Same(t, "the digest", withSecret.Digest(), printed.Digest())
}

func TestEachCRDOfAFileHasItsDigest(t *testing.T) {
	t.Parallel()
	const first, second = "kind: CustomResourceDefinition\nmetadata:\n  name: a\n", "kind: CustomResourceDefinition\nmetadata:\n  name: b\n"
	a := App{Name: "shop"}
	fixture.Same(t, "the YAML", a.YAML(Document{Text: first + "---\n" + second}), a.YAML(Document{Text: first})+a.YAML(Document{Text: second}))
}
