package secretvalues

import (
	"strings"
	"testing"
)

func TestWithoutChart(t *testing.T) {
	const generated = "q8W7e6R5t4"
	for name, tc := range map[string]struct {
		key, value string
		want       bool
	}{
		"a token":                 {"hook", generated, true},
		"a token in a URL":        {"ping", "https://beat.example.test/" + generated, true},
		"a token in a script":     {"run", "curl -H 'X-Id: " + generated + "'\n", true},
		"a token in a query":      {"next", "/out?to=%2Fin%3Fid%3D" + generated, true},
		"a token as a key":        {generated, "admin", true},
		"an encoded URL":          {"next", "/out?to=https%3A%2F%2Fconsole.example.test%2Foauth2", false},
		"a duration":              {"renewBefore", "8760h0m0s", false},
		"a checksum":              {"checksum/config", generated, false},
		"an image with a digest":  {"helper", "example.test/nop-" + generated + ":v1@sha256:" + strings.Repeat("a1", 32), false},
		"the name of one setting": {"s3ForcePathStyle", "on", false},
	} {
		leaks := Leaks{Custom: Suspects(map[string]any{tc.key: tc.value})}
		if leaks.IsEmpty() {
			t.Errorf("%s: the value does not look generated, so the case shows nothing", name)
		}
		if got := !leaks.WithoutChart().IsEmpty(); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
