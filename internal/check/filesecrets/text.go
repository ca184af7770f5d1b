// Package filesecrets scans the text of files for secrets, without rendering an app. It serves validate, for the files that are no
// layers of values, and --push, for the commits that it publishes.
package filesecrets

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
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
	id := app.ID{Namespace: asLabel(kubefields.NestedString(object, "metadata", "namespace")), Release: asLabel(name)}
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

// InEntry scans what a generator of Kustomize reads as the Secret that it makes. An exception names the generator.
func InEntry(checks *check.Custom, entry render.SecretEntry) []finding.Finding {
	const longest = 4096 // No placeholder is longer.
	value := entry.Value[:min(len(entry.Value), longest)]
	key := entry.Key
	if !entry.IsWholeFile && len(mask.Tokens(key)) > 0 { // It can be a line of another value.
		key = urlmask.Mask
	}
	text := fmt.Appendf(nil, "kind: Secret\nstringData: {%s: %s}\n", strconv.Quote(key), strconv.QuoteToASCII(value))
	found := InText(checks, app.ID{Namespace: asLabel(""), Release: asLabel(entry.Secret)}, entry.File, text)
	for i := range found {
		found[i].Line, found[i].Column = entry.Line, 0
	}
	return found
}

// InTemplate scans a file that is meant as YAML but does not parse, such as the template of a chart. It returns nothing for a file
// that parses.
func InTemplate(checks *check.Custom, file render.File) (found []finding.Finding) {
	if parses(file) {
		return nil
	}
	literal := render.File{Name: file.Name, Text: withoutActions(file.Text)}
	if !parses(literal) {
		return inFreeText(checks, file)
	}
	for doc := range literal.Documents() {
		found = append(found, InDocument(checks, file.Name, doc)...)
	}
	return onlyCertain(found, file)
}

func parses(file render.File) bool {
	for doc := range file.Documents() {
		if _, err := doc.Decode(); err != nil {
			return false
		}
	}
	return true
}

// withoutActions returns the literal part of a template, on the same lines. An action within a line becomes a placeholder.
func withoutActions(template []byte) (literal []byte) {
	for line := range bytes.Lines(yamltext.AsUTF8(template)) {
		if len(bytes.TrimSpace(action.ReplaceAll(line, nil))) == 0 {
			line = []byte("\n")
		}
		literal = append(literal, action.ReplaceAllLiteral(line, []byte("$(VALUE)"))...)
	}
	return literal
}

// inFreeText returns the certain secrets of any text. The scan reads free text in comments, so it gets the file as one.
func inFreeText(checks *check.Custom, file render.File) []finding.Finding {
	var comment []byte
	for line := range bytes.Lines(yamltext.AsUTF8(file.Text)) {
		comment = append(append(comment, "# "...), line...)
	}
	id := app.ID{Namespace: asLabel(""), Release: asLabel(strings.TrimSuffix(file.Name, path.Ext(file.Name)))}
	found := onlyCertain(InText(checks, id, file.Name, comment), file)
	for i, f := range found {
		found[i].Message = strings.TrimPrefix(f.Message, scan.InComment)
		found[i].Column = 0
		found[i].Secret.InComment = false
	}
	return found
}

// onlyCertain keeps the secrets of a file that have a known form, such as a private key, or whose line looks generated. Programs,
// templates and translations are full of lines like password = input.
func onlyCertain(found []finding.Finding, file render.File) []finding.Finding {
	byName := []string{secret.RuleAssignment, secret.RuleNamedKey, secret.RuleNamedEnv, secret.RuleObject, secret.RuleUnscanned}
	text := string(yamltext.AsUTF8(file.Text))
	return group.Where(found, func(f finding.Finding) bool {
		if !slices.Contains(byName, f.Secret.Rule) {
			return f.Secret.Rule != RuleGenericKey
		}
		line, _ := yamltext.At(text, f.Line)
		return len(mask.Tokens(action.ReplaceAllString(line, " "))) > 0
	})
}

// action matches what a template computes, such as {{ .Values.s3AccessKey2 }}.
var action = regexp.MustCompile(`\{\{.*?\}\}`)

var notInLabel = regexp.MustCompile(`[^a-z0-9]+`)

// asLabel returns the end of a text in a form that can name a namespace or a release.
func asLabel(text string) string {
	const longest = 53
	label := notInLabel.ReplaceAllString(strings.ToLower(text), "-")
	return cmp.Or(strings.Trim(label[max(len(label)-longest, 0):], "-"), "default")
}
