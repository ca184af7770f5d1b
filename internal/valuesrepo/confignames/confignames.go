// Package confignames finds misspelt app names in .apl.yaml, and misspellings of that file's name. Such a typo silently
// disables a setting: excluding docs/wikki does not protect docs/wiki.
package confignames

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// UnknownApps warns about entries for apps that are neither in the registry nor among the extra IDs. If the registry is
// nil, the list of apps is incomplete, so only names that resemble a known app are reported.
func UnknownApps(c *config.Config, registry *release.Registry, others ...app.ID) (out []finding.Finding) {
	known := slices.Clone(others)
	if registry != nil {
		for r := range registry.All() {
			known = append(known, r.ID)
		}
	}
	check := func(id app.ID, line, column int) {
		if id == (app.ID{}) || slices.Contains(known, id) {
			return
		}
		f := finding.Finding{Rule: scan.RuleUnused, Severity: finding.Warning, File: layout.ConfigFile, Line: line, Column: column,
			Message: fmt.Sprintf("app %s not found, so the entry has no effect", id), Next: "correct or remove it"}
		if i := slices.IndexFunc(known, func(k app.ID) bool { return nearMiss(id, k) }); i >= 0 {
			f.Next = finding.Advicef("did you mean %s?", known[i])
		} else if registry == nil {
			return
		}
		out = append(out, f)
	}
	for _, e := range c.Exclude {
		check(e.App, e.Line, e.Column)
	}
	for _, e := range c.Secrets {
		if !strings.Contains(e.Path, ":") { // skip exceptions for objects ("kind/namespace/name:path"): any app is valid
			check(e.App, e.Line, e.Column)
		}
	}
	return out
}

// nearMiss reports whether two apps differ by a typo in either the namespace or the release.
func nearMiss(a, b app.ID) bool {
	near := func(x, y string) bool { return phrase.Nearest(x, []string{y}) != "" }
	return a.Namespace == b.Namespace && near(a.Release, b.Release) || a.Release == b.Release && near(a.Namespace, b.Namespace)
}

// MisnamedFile returns an error if the repo has a misspelt .apl.yaml. Call it only when .apl.yaml is missing.
func MisnamedFile(exists func(name string) bool) error {
	for _, name := range []string{".apl.yml", ".apl.yaml.txt"} {
		if exists(name) {
			return fmt.Errorf("%s is not read; rename it to %s", name, layout.ConfigFile)
		}
	}
	return nil
}
