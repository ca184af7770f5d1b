// Package filesecrets scans the text of files for secrets, without rendering an app. It serves validate, for the files that are no
// layers of values, and --push, for the commits that it publishes.
package filesecrets

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RuleGenericKey is the rule of gitleaks that also matches public IDs.
const RuleGenericKey = "secret-gitleaks-generic-api-key"

var envFile = regexp.MustCompile(`(^|[./])(env|properties)$|(^|/)\.env\.`)

// IsEnvFile reports whether a file has one of the usual names of the files that a generator of Kustomize lists under envs.
func IsEnvFile(name string) bool { return envFile.MatchString(name) }

// VariablesAsYAML returns the lines NAME=VALUE as a map, on the same lines.
func VariablesAsYAML(file render.File) (converted []byte) {
	line := 1
	for _, variable := range file.Variables() {
		converted = append(converted, strings.Repeat("\n", variable.Line-line)...)
		converted = fmt.Appendf(converted, "%s: %s\n", phrase.JSON(variable.Key), phrase.JSON(variable.Value))
		line = variable.Line + 1
	}
	return converted
}

// InDocument scans one document. An exception names it like an app, by its namespace and by its own name or its file's.
func InDocument(checks *check.Custom, file string, doc render.Document) []finding.Finding {
	object, _ := doc.Decode() // Without an object, the scan reports the syntax alone.
	name := cmp.Or(kubefields.NestedString(object, "metadata", "name"), strings.TrimSuffix(file, path.Ext(file)))
	id := app.ID{Namespace: AsLabel(kubefields.NestedString(object, "metadata", "namespace")), Release: AsLabel(name)}
	found := InText(checks, id, file, bytes.Clone(doc.Text))
	for i, f := range found {
		found[i].Line, found[i].Column = doc.InFile(f.Line, f.Column)
	}
	return found
}

// InText returns the secrets that no exception accepts.
func InText(checks *check.Custom, id app.ID, file string, text []byte) []finding.Finding {
	_, found := checks.Text(id, file, text)
	for i := range found {
		found[i].App = ""
	}
	return group.Where(found, func(f finding.Finding) bool { return f.File == file && f.Rule == check.RuleSecret })
}

var notInLabel = regexp.MustCompile(`[^a-z0-9]+`)

// AsLabel returns the end of a text in a form that can name a namespace or a release.
func AsLabel(text string) string {
	const longest = 53
	label := notInLabel.ReplaceAllString(strings.ToLower(text), "-")
	return cmp.Or(strings.Trim(label[max(len(label)-longest, 0):], "-"), "default")
}
