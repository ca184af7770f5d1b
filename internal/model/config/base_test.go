package config_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
)

func TestNoWeakerThan(t *testing.T) {
	const excluded = "exclude: [{app: shop/web, reason: r}]"
	rule := func(id, severity string) string {
		return fmt.Sprintf("rules: [{rule: %s, severity: %q, reason: r}]", id, severity)
	}
	for name, tc := range map[string]struct {
		base, change, want string
		isWeaker           bool
	}{
		"a new exclusion waits":           {change: excluded, isWeaker: true},
		"an old exclusion stays":          {base: excluded, change: excluded, want: "shop/web"},
		"a removed exclusion ends":        {base: excluded},
		"a new lower severity waits":      {change: rule("values-secret", "off"), isWeaker: true},
		"an old lower severity stays":     {base: rule("stray-file", "info"), change: rule("stray-file", "info"), want: "stray-file=info"},
		"it cannot fall further":          {base: rule("stray-file", "warning"), change: rule("stray-file", "off"), want: "stray-file=warning", isWeaker: true},
		"it can rise":                     {base: rule("stray-file", "off"), change: rule("stray-file", "warning"), want: "stray-file=warning"},
		"a new error counts at once":      {change: rule("unknown-key", "error"), want: "unknown-key=error"},
		"a removed error stays":           {base: rule("unknown-key", "error"), want: "unknown-key=error", isWeaker: true},
		"a misspelled rule can be undone": {base: rule("unknown-kee", "error")},
		"a new secret is accepted":        {change: "secrets: [{app: shop/web, path: a, rule: secret-named-key, reason: r}]", want: "a"},
	} {
		t.Run(name, func(t *testing.T) {
			parse := func(text string) *config.Config {
				parsed, err := config.Parse(".apl.yaml", []byte(text))
				if err != nil {
					t.Fatal(err)
				}
				return parsed
			}
			strict, isWeaker := parse(tc.change).NoWeakerThan(parse(tc.base))
			var entries []string
			for _, e := range strict.Exclude {
				entries = append(entries, e.App.String())
			}
			for id, severity := range config.SeveritiesOf(strict) {
				if severity != "" {
					entries = append(entries, id+"="+string(severity))
				}
			}
			for _, e := range strict.Secrets {
				entries = append(entries, e.Path)
			}
			if got := strings.Join(entries, " "); got != tc.want || isWeaker != tc.isWeaker {
				t.Errorf("got %q, %t; want %q, %t", got, isWeaker, tc.want, tc.isWeaker)
			}
		})
	}
}
