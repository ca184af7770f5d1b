package view

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// exceptions returns the entries of .apl.yaml that unblock a plan, ready to paste: one list that leaves the blocked apps
// out, and one that accepts their secrets.
func exceptions(plan *migrate.Plan) report.Group {
	var exclude, secrets []string
	for _, a := range plan.Apps {
		if a.Action != migrate.Blocked || a.App == "" || blockedBy(a, "not-movable") {
			continue
		}
		var rule string
		for _, f := range a.Findings {
			if f.Severity != finding.Error {
				continue
			}
			rule = cmp.Or(rule, f.Rule)
			isSecret := strings.HasPrefix(f.Rule, "secret-") && f.Rule != secret.RuleUnscanned
			hasWholePath := f.Path != "" && !strings.Contains(f.Path, urlmask.Mask)
			if isSecret && hasWholePath {
				secrets = appendNew(secrets, entry(a.App, "path: "+scalar(f.Path), "rule: "+f.Rule, "reason: accepted in plaintext"))
			}
		}
		exclude = appendNew(exclude, entry(a.App, "reason: blocked by "+rule))
	}
	g := report.Group{Title: "TO PASTE INTO " + layout.ConfigFile + ", AND COMMIT"}
	add := func(head string, entries []string) {
		if len(entries) > 0 {
			g.Diff = append(g.Diff, strings.Split(head+"\n"+strings.Join(entries, "\n"), "\n")...)
		}
	}
	add("exclude: # leave these apps as they are", exclude)
	add("secrets: # or commit these values in plaintext", secrets)
	return g
}

func blockedBy(a migrate.App, rule string) bool {
	return slices.ContainsFunc(a.Findings, func(f finding.Finding) bool { return f.Rule == rule })
}

func appendNew(list []string, item string) []string {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}

func entry(app string, fields ...string) string {
	return strings.Join(append([]string{"- app: " + app}, fields...), "\n  ")
}

var dottedPath = regexp.MustCompile(`^[A-Za-z][\w-]*(\.[\w-]+|\[\d+\])+$`)

func scalar(text string) string {
	if dottedPath.MatchString(text) {
		return text
	}
	quoted, _ := json.Marshal(text) // a string always encodes
	return string(quoted)
}
