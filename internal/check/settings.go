package check

import (
	"context"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkSettings checks that the settings files parse and contain no secrets, and that apps.yaml is valid. It skips the
// secret scan until something in the repo is migrated, because until then only the platform manages the settings.
func (r *run) checkSettings(ctx context.Context) error {
	var files []string
	for _, file := range r.paths {
		other := strings.HasPrefix(file, layout.ManifestsDir+"/") || strings.HasPrefix(file, layout.ValuesDir+"/")
		_, known := slices.BinarySearch(r.settings, file)
		if file != layout.AppsFile && (known || !other && settings.SecretFile(file)) && r.selected.touches(file) {
			files = append(files, file)
			r.checked = append(r.checked, finding.Unit{File: file})
		}
	}
	if err := r.each(ctx, len(files), func(_ context.Context, i int) []finding.Finding { return r.settingsFile(files[i]) }); err != nil {
		return err
	}
	if slices.Contains(r.settings, layout.AppsFile) {
		r.found = append(r.found, r.checkAppsFile()...)
		files = append(files, layout.AppsFile)
	}
	if r.migrated() {
		r.found = append(r.found, r.unusedFileExceptions(slices.DeleteFunc(files, func(file string) bool { return !r.selected.touches(file) }))...)
	}
	return nil
}

// migrated reports whether the repo has any value file, Application file, manifest or apps.yaml.
func (r *run) migrated() bool {
	return len(r.units)+len(r.applications)+len(r.manifests) > 0 || slices.Contains(r.settings, layout.AppsFile)
}

// settingsFile checks a file in env/settings or env/apps, or one of the platform's secrets files.
func (r *run) settingsFile(file string) []finding.Finding {
	secrets := settings.SecretFile(file)
	if ext := path.Ext(file); ext != ".yaml" && ext != ".yml" && !secrets {
		return r.unreadSettings(file) // the platform reads only YAML
	}
	doc, list := r.settingsDocument(file)
	switch {
	case secrets && r.migrated() && (doc == nil || len(doc.Values) > 0 && !encrypted(doc)):
		f := finding.Finding{Rule: RuleSettingsSecret, Severity: finding.Error, File: file, Line: 1, Column: 1, Message: "secrets file is not encrypted",
			Next: "remove the file and rotate the secrets: they stay in git history"}
		if doc != nil {
			f.Line, f.Column = doc.Position(nil)
		}
		return []finding.Finding{f}
	case doc == nil || secrets || !r.migrated() || !strings.HasPrefix(file, "env/settings/"):
		return list
	}
	return append(list, r.settingsSecrets(file, doc)...)
}

// unreadSettings scans a file that the platform ignores, such as a leftover copy, for secrets. If the file parses as
// YAML or JSON, its findings have paths that exceptions can name.
func (r *run) unreadSettings(file string) []finding.Finding {
	if !r.migrated() || !strings.HasPrefix(file, "env/settings/") {
		return nil
	}
	if text, err := r.in.Read(file); err == nil && !allowedAnywhere(path.Base(file)) {
		if doc, err := values.Parse(file, text); err == nil {
			return r.settingsSecrets(file, doc)
		}
	}
	return r.scanUnused(RuleSettingsSecret, file)
}

// settingsDocument parses a settings file. The document is nil if that fails.
func (r *run) settingsDocument(file string) (*values.Document, []finding.Finding) {
	text, err := r.in.Read(file)
	if err != nil {
		return nil, cannotRead(RuleSettings, file, err)
	}
	doc, err := values.Parse(file, text)
	if at, ok := errors.AsType[*values.Error](err); ok {
		f := position{at.Line, at.Column}.finding(RuleSettings, finding.Error, file, forPlatform(at.Message), "fix the YAML")
		return nil, []finding.Finding{f}
	}
	var out []finding.Finding
	for _, w := range doc.Warnings {
		if w.Line > 0 {
			at := position{w.Line, w.Column}
			out = append(out, at.finding(RuleSettings, finding.Warning, file, forPlatform(w.Message), "keep only one of them"))
		}
	}
	return doc, out
}

// forPlatform rewords a message of package values for a file that the platform reads.
func forPlatform(message string) string { return strings.ReplaceAll(message, "Helm", "the platform") }

// settingsSecrets scans a settings document for secrets. SOPS-encrypted values and SOPS metadata do not count.
func (r *run) settingsSecrets(file string, doc *values.Document) []finding.Finding {
	tree := doc.Values
	if encrypted(doc) {
		tree = maps.Clone(tree)
		delete(tree, sopsKey)
	}
	return secretFindings(RuleSettingsSecret, file, "file: "+file, 0, r.scanner.File(file, doc, tree))
}

// sopsKey is the top-level key of SOPS metadata.
const sopsKey = "sops"

// encrypted reports whether doc is encrypted with SOPS.
func encrypted(doc *values.Document) bool {
	sops, _ := doc.Values[sopsKey].(map[string]any)
	mac, _ := sops["mac"].(string)
	return strings.HasPrefix(mac, "ENC[")
}

func cannotRead(rule, file string, err error) []finding.Finding {
	return []finding.Finding{{Rule: rule, Severity: finding.Error, File: file,
		Message: "cannot read the file: " + err.Error(), Next: "make it a regular UTF-8 file"}}
}
