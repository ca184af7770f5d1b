package mask

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const generated = "q8W7e6R5t4/+&"

func testContents() Contents {
	return NewContents([]string{generated, "walnut", "postgres", "two words", "level: info\nurl: https://h.test/k3j4h5g6f7\n", "db://app:ferry@db", "true", "482193"})
}

func TestConcealFindsEncodings(t *testing.T) {
	b64 := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
	for _, text := range []string{generated, "walnut", "two words"} {
		for name, form := range map[string]string{
			"as it is":       text,
			"as a flag":      "--login=" + text,
			"in a URL":       "db://app:" + url.QueryEscape(text) + "@db",
			"base64":         b64(text),
			"base64, twice":  b64(b64(text)),
			"basic auth":     "Basic " + b64("app:"+text),
			"base32":         base32.StdEncoding.EncodeToString([]byte(text)),
			"hex":            hex.EncodeToString([]byte(text)),
			"JSON":           `{"a":"` + strings.ReplaceAll(text, "a", `\u0061`) + `"}`,
			"a part of hash": fmt.Sprintf("job-%.5x", sha256.Sum256([]byte(text))),
		} {
			if got := testContents().Conceal(form); got != "***" {
				t.Errorf("%s: got %q", name, got)
			}
		}
	}
}

func TestConceal(t *testing.T) {
	for name, c := range map[string]struct{ value, want any }{
		"a token of a longer secret, in any case": {"x/K3J4H5G6F7", "***"},
		"the password of a URL":                   {"ferry", "***"},
		"a number":                                {482193.0, "***"},
		"a word of a longer secret is no secret":  {"info", "info"},
		"a key of JSON names a setting":           {`{"postgres": 1}`, `{"postgres": 1}`},
		"a keyword is none":                       {"true", "true"},
		"a word in an image or a host is a name":  {[]any{"postgres:16", "a/postgres", "postgres.db"}, []any{"postgres:16", "a/postgres", "postgres.db"}},
		"a word takes only its line":              {"a: 1\nuser: postgres\nb: 2", "a: 1\n***\nb: 2"},
		"a key is masked for a token, not a word": {map[string]any{"k3j4h5g6f7": 1, "postgres": 2}, map[string]any{"***": 1, "postgres": 2}},
	} {
		if diff := cmp.Diff(c.want, testContents().Conceal(c.value)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestHideInMessage(t *testing.T) {
	for text, want := range map[string]string{
		"Job shop/run-k3j4h5g6f7-1 fails":            "Job shop/run-***-1 fails",
		"got " + generated + ", want less":           "got ***, want less",
		"a default of 482193.":                       "a default of ***.",
		"got (cThXN2U2UjV0NC8rJg==)":                 "got (***)",
		`the chart postgres rejects "walnut" or "x"`: `the chart postgres rejects *** or "x"`,
	} {
		if got := testContents().HideInMessage(text); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestQuotedNamesKeepPlainWords(t *testing.T) {
	for _, text := range []string{
		`Deployment "postgres" has the unknown field spec.a`,
		`the chart "postgres" fails to render`,
		`the app refers to ConfigMap "a", Secret "postgres"`,
		`a new value for the keys "a", "walnut" and "postgres"`,
		`the kustomization in "postgres" cannot be rendered`,
	} {
		if got := testContents().HideInMessage(text); got != text {
			t.Errorf("got %q, want it unchanged", got)
		}
		if got := testContents().HideInLibraryError(text); strings.Contains(got, "postgres") {
			t.Errorf("the error of a library keeps a secret: %q", got)
		}
	}
	for text, want := range map[string]string{
		`Deployment "a": Invalid value "walnut"`:      `Deployment "a": Invalid value ***`,
		`it fails with "the chart \"walnut\" is bad"`: `it fails with ***`,
		`the chart "my walnut" fails`:                 `the chart *** fails`,
		`Job "run-k3j4h5g6f7-1" fails`:                `Job "run-***-1" fails`,
		`the key "482193" is unknown`:                 `the key "***" is unknown`,
	} {
		if got := testContents().HideInMessage(text); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTokensLeaveNames(t *testing.T) {
	const names = "oauth2proxy cluster01 v1alpha1 v1.25.3-alpine3.20 insecureSkipVerify podAntiAffinity 10485760 7777Mi admin@example.com"
	if got := Tokens(names); len(got) > 0 {
		t.Errorf("got %q", got)
	}
}
