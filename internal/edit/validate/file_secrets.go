package validate

import (
	"encoding/base64"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/filesecrets"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// secretsIn returns the secrets of a file outside the documents that were scanned as layers. For a change, it returns only those that
// the change adds.
func (v *validator) secretsIn(file *textFile, scanned map[documentAtLine]bool) (found []finding.Finding) {
	for _, f := range v.scanText(v.rules.Checks, file, scanned) {
		namesFile := generatorFile.MatchString(f.Path) && !slices.Contains(file.reported, f.Line)
		isAdded := v.change.AddsSecret(f)
		if !namesFile && (isAdded || !v.OnlyChanged) {
			f.Severity = v.severityOfSecret(f, isAdded, v.isLikelyInManifest(f, file))
			found = append(found, f)
		}
	}
	return append(found, v.generatedSecretsIn(file, scanned)...)
}

// generatedSecretsIn returns the secrets that generators take from a file, but for those that the scan of its text finds. So each
// secret has one finding, and one exception accepts it.
func (v *validator) generatedSecretsIn(file *textFile, scanned map[documentAtLine]bool) (found []finding.Finding) {
	if len(file.entries) == 0 {
		return nil
	}
	if _, isEncrypted := valuesinput.Encrypted(file.Name, file.Text); isEncrypted || sopsMAC.Match(file.Text) {
		return nil
	}
	foundLines := map[int]bool{}
	for _, f := range v.scanText(v.unexcepted, file, scanned) {
		if f.Severity == finding.Error {
			foundLines[f.Line] = true
		}
	}
	for entry := range file.entries { // The report sorts its findings.
		isFound := foundLines[entry.Line] || (entry.IsWholeFile && len(foundLines) > 0)
		if !isFound {
			found = append(found, v.secretsOfEntry(entry)...)
		}
	}
	return found
}

// isLikelyInManifest is stricter than isLikely, since manifests also hold texts, names of secrets, and certificates.
func (v *validator) isLikelyInManifest(f finding.Finding, file *textFile) bool {
	line, _ := yamltext.At(string(file.Text), f.Line)
	key, value, _ := strings.Cut(line, ": ")
	key = strings.Trim(key, `"' `)
	switch f.Secret.Rule {
	case secret.RuleObject:
		decoded, err := base64.StdEncoding.DecodeString(strings.Trim(value, "\"' \r"))
		if err == nil && !strings.Contains(f.Path, "stringData") {
			value = string(decoded)
		}
		return isLikelyInSecret(key, value)
	case secret.RuleNamedEnv:
		above, _ := yamltext.At(string(file.Text), f.Line-1)
		return credentialKey.MatchString(strings.Trim(above, "\"' \r"))
	case secret.RuleAssignment:
		return len(mask.Tokens(value)) > 0
	}
	return v.isLikely(f)
}

var (
	// credentialFile matches the keys under which Kubernetes and Argo CD expect a credential.
	credentialFile = regexp.MustCompile(`(?i)(\.key|private_?key|dockerconfigjson)$`)
	// publicKey matches the keys of a Secret that only stand beside a credential.
	publicKey = regexp.MustCompile(`(?i)cert|\.(crt|pub|pem)$|(id|url|uri|name|host|server|endpoint|region|bucket|user)$`)
)

// isLikelyInSecret reports whether an entry of a Secret that git has already deserves a warning in every run.
func isLikelyInSecret(key, value string) bool {
	if credentialKey.MatchString(key) || credentialFile.MatchString(key) {
		return true
	}
	isOneWord := len(strings.Fields(value)) == 1
	return isOneWord && !publicKey.MatchString(key) && len(mask.Tokens(value)) > 0
}

// generatorFile matches the path of an entry such as password=db.txt. If it names no file, the render fails at its line.
var generatorFile = regexp.MustCompile(`^(secret|configMap)Generator\[\d+\]\.files\[\d+\]$`)

// sopsMAC matches the mark of SOPS in a file of variables.
var sopsMAC = regexp.MustCompile(`(?m)^(sops_)?mac *= *ENC\[`)

// scanText scans a file of YAML, JSON or variables. It passes over a CRD that the change leaves alone, since those are large.
func (v *validator) scanText(checks *check.Custom, file *textFile, scanned map[documentAtLine]bool) (found []finding.Finding) {
	text := file.File
	switch {
	case scanned[documentAtLine{file: file.Name}]:
		return nil
	case filesecrets.IsEnvFile(file.Name) && file.app == "":
		text.Text = filesecrets.VariablesAsYAML(text)
	case file.app == "" && !changeset.IsData(file.Name):
		return nil
	}
	for doc := range text.Documents() {
		isOldDefinition := !v.change.Has(file.Name) && syncrisk.OnlyCRDs(string(doc.Text))
		if !isOldDefinition && !scanned[documentAtLine{file.Name, doc.First()}] {
			found = append(found, filesecrets.InDocument(checks, file.Name, doc)...)
		}
	}
	if v.OnlyChanged && v.change.Has(file.Name) {
		found = append(found, filesecrets.InTemplate(checks, text)...)
	}
	return found
}

// secretsOfEntry scans what a generator reads as the Secret that it makes. An exception names the generator.
func (v *validator) secretsOfEntry(entry render.SecretEntry) []finding.Finding {
	isAdded := v.change.AddsEntry(entry)
	if v.OnlyChanged && !isAdded {
		return nil
	}
	found := filesecrets.InEntry(v.rules.Checks, entry)
	for i, f := range found {
		found[i].Severity = v.severityOfSecret(f, isAdded, isLikelyInSecret(entry.Key, entry.Value))
	}
	return found
}
