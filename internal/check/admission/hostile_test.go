//go:build long

package admission

import (
	"encoding/base64"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
)

// fill repeats what make makes until a text is as large as one that is submitted can be.
func fill(head, tail string, piece func(i int) string) string {
	var b strings.Builder
	b.WriteString(head)
	for i := 0; b.Len()+len(tail)+200 < maxText; i++ {
		b.WriteString(piece(i))
	}
	return b.String() + tail
}

// hostileTexts are made to keep the webhook busy.
func hostileTexts() map[string]string {
	same := func(text string) func(int) string { return func(int) string { return text } }
	words := keywords()
	keyword := func(i int) string { return fmt.Sprintf("%s: %dk ", words[i%len(words)], i) }
	nested := ""
	for i := range 1400 {
		nested += strings.Repeat(" ", i) + "a:\n"
	}
	return map[string]string{
		"keywords":            fill("a: '", "'\n", keyword),
		"keywords in lines":   fill("a: |\n", "", func(i int) string { return "  " + keyword(i) + "\n" }),
		"keywords in values":  fill("", "", func(i int) string { return fmt.Sprintf("k%d: '%s'\n", i, keyword(i)) }),
		"keywords in keys":    fill("", "", func(i int) string { return fmt.Sprintf("? %s%d\n: x1\n", words[i%len(words)], i) }),
		"keywords in comment": fill("a: 1\n", "", func(i int) string { return "# " + keyword(i) + "\n" }),
		"comments":            fill("a: 1\n", "", func(i int) string { return fmt.Sprintf("a%d: 1 # %s\n", i, keyword(i)) }),
		"noted secrets":       fill("", "", func(i int) string { return fmt.Sprintf("a%d: 1 # password: warm-kettle-%d\n", i, i) }),
		"secrets":             fill("", "", func(i int) string { return fmt.Sprintf("password%d: warm-kettle-%d\n", i, i) }),
		"wrong keys":          fill("", "", func(i int) string { return fmt.Sprintf("%d%s: 1\n", i, strings.Repeat("x", 60)) }),
		"wrong items":         fill("tokens:\n", "", same("- a\n")),
		"twice":               fill("", "", same("a: 1\n")),
		"documents":           fill("a: 1\n", "", same("---\n")),
		"flow":                fill("a: ", "", same("[")),
		"closed flow":         "a: " + strings.Repeat("[", 9000) + strings.Repeat("]", 9000) + "\n",
		"nested":              nested + strings.Repeat(" ", 1400) + "b: 1\n",
		"bomb": "a: &a [x,x,x,x,x,x,x,x,x]\nb: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]\nc: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]\nd: &d [*c,*c,*c,*c,*c,*c,*c,*c,*c]\n" +
			"e: &e [*d,*d,*d,*d,*d,*d,*d,*d,*d]\nf: &f [*e,*e,*e,*e,*e,*e,*e,*e,*e]\ng: &g [*f,*f,*f,*f,*f,*f,*f,*f,*f]\nh: [*g,*g,*g,*g,*g,*g,*g,*g,*g]\n",
		"large bomb":        fill("a: &a '"+strings.Repeat("x", 500_000)+"'\nb:\n", "", same("- *a\n")),
		"merges":            fill("a: &a {b: 1}\n", "", func(i int) string { return fmt.Sprintf("c%d: {<<: [*a, *a, *a]}\n", i) }),
		"quotes":            fill("a: ", "", same("'")),
		"backslashes":       fill(`a: "`, `"`, same(`\\`)),
		"base64":            "a: " + strings.Repeat(base64.StdEncoding.EncodeToString([]byte("level: debug, api_key: none, 0123456789 ")), maxText/60) + "\n",
		"one word":          "api_token: " + strings.Repeat("x9K", maxText/4) + "\n",
		"as":                "host: " + strings.Repeat("a", maxText-100) + "\n",
		"documents in text": fill("a: |\n", "", same("  password: {{ x }}\n  ---\n")),
		"equals":            fill("a: '", "'\n", same("level=debug,")),
		"urls":              fill("a: '", "'\n", same("http://a:")),
		"numbers":           fill("a: [", "1]\n", same("1e300,")),
	}
}

// keywords are words that call the dearest of gitleaks' rules.
func keywords() []string {
	return strings.Fields(`accesstoken adafruit airtable algolia asana atlassian auth beamer bitbucket bittrex codecov coinbase confluent contentful datadog discord
		doppler droneci dropbox etsy facebook fastly finicity finnhub flickr freshbooks github_pat gitter glpat heroku hubspot intercom jfrog key kraken kucoin launchdarkly linear
		linkedin lob looker mailchimp mailgun mapbox mattermost messagebird netlify newrelic nytimes okta passwd password plaid secret sendbird sentry sidekiq snyk sourcegraph
		squarespace sumo telegr token travis twitch twitter yandex zendesk`)
}

// No text keeps the webhook busy, nor is there much left of it afterwards. The limit is generous: a machine can be slow; what it took is in the log.
func TestHostileTexts(t *testing.T) {
	s := published(t, "replicas: 1\nhost: a\n", `{"additionalProperties":false,"properties":{"replicas":{"type":"integer"},"tokens":{"items":{"oneOf":[{"type":"integer"},{"enum":["b","c"]}]}},
		"host":{"type":"string","pattern":"^(a|aa)+$"}}}`)
	v := Values{App: harbor(), Application: application(t, good()), Catalog: s.catalog(t)}
	j := judge()
	j.Budget = 0
	j.Prepare(t.Context(), v.Catalog)
	before := runtime.NumGoroutine()
	for name, text := range hostileTexts() {
		t.Run(name, func(t *testing.T) {
			v.Text = text
			began := time.Now()
			verdict := j.Values(t.Context(), v)
			took := time.Since(began)
			t.Logf("%d bytes took %v: %d denied, %d warnings: %s", len(text), took, len(verdict.Denied), len(verdict.Warnings), verdict.Message(300))
			if took > 5*time.Minute {
				t.Errorf("it took %v", took)
			}
		})
	}
	settled(t, before)
}

// settled waits until no more goroutines are left than before.
func settled(t *testing.T, before int) {
	t.Helper()
	for began := time.Now(); runtime.NumGoroutine() > before; time.Sleep(time.Millisecond) {
		if time.Since(began) > 5*time.Minute {
			t.Fatalf("%d goroutines are left, there were %d", runtime.NumGoroutine(), before)
		}
	}
}

// wideSchema is that of case D13: 6 MB, of 60,000 parts.
func wideSchema() string {
	keys := strings.TrimSuffix(strings.Repeat(`"p%d":{"type":["string","null"],"description":"`+strings.Repeat("x", 40)+`"},`, 20), ",")
	var b strings.Builder
	b.WriteString(`{"$schema":"http://json-schema.org/draft-07/schema#","properties":{`)
	for i := range 3000 {
		numbers := make([]any, 20)
		for n := range numbers {
			numbers[n] = n
		}
		fmt.Fprintf(&b, `"k%d":{"type":"object","additionalProperties":false,"properties":{`+keys+`}},`, append([]any{i}, numbers...)...)
	}
	return strings.TrimSuffix(b.String(), ",") + "}}"
}

// A schema that takes too long is answered by the policy, and works on for nobody.
func TestHostileSchemas(t *testing.T) {
	deep := "x: 1"
	for range 60 {
		deep = "a: {" + deep + "}"
	}
	for name, test := range map[string]struct {
		schema, text string
		then         string // what is said once the schema is compiled and there is time
	}{
		"wide": {wideSchema(), "k1: {p1: 2}\n", "k1.p1: expected string or null, but got number"},
		"recursive": {`{"$schema":"http://json-schema.org/draft-07/schema#","definitions":{"n":{"oneOf":[{"properties":{"a":{"$ref":"#/definitions/n"}}},
			{"properties":{"a":{"$ref":"#/definitions/n"}}}]}},"$ref":"#/definitions/n"}`, deep, ""},
		"errors": {`{"properties":{"l":{"items":{"anyOf":[{"type":"string","pattern":"^(a+)+$"},{"enum":[` + strings.Repeat(`"`+strings.Repeat("y", 100)+`",`, 999) + `1]}]}}}}`,
			"l:\n" + strings.Repeat("- "+strings.Repeat("a", 500)+"b\n", 2000), "does not match the pattern"},
	} {
		t.Run(name, func(t *testing.T) {
			v := Values{App: harbor(), Text: test.text, Application: application(t, good()), Catalog: published(t, "", test.schema).catalog(t)}
			before := runtime.NumGoroutine()
			j := judge()
			j.Unevaluable, j.Budget = PolicyDeny, time.Nanosecond
			if got := j.Values(t.Context(), v); len(got.Denied) != 1 || got.Denied[0].Rule != check.RuleSchemaUnusable {
				t.Errorf("got %v", got)
			}
			j.Prepare(t.Context(), v.Catalog)
			j.Budget = time.Minute
			began := time.Now()
			got := j.Values(t.Context(), v)
			t.Logf("it took %v: %s", time.Since(began), got.Message(300))
			if len(got.Denied) == 0 || !strings.Contains(got.Message(1<<20), test.then) {
				t.Errorf("got %v", got)
			}
			settled(t, before)
		})
	}
}
