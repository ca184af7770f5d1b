package settings

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const envelopeKind = "AplApp"

// File is a file in env/apps. Path is relative to the root of the values repo.
type File struct {
	Path string
	Data []byte
}

// envelope is a parsed file of env/apps: an AplApp object that holds one app's settings in its spec.
type envelope struct {
	name string
	file string
	doc  *values.Document
	spec map[string]any
}

func parseFinding(file string, err error) finding.Finding {
	f := finding.Finding{Rule: "settings-parse", Severity: finding.Error, File: file, Message: err.Error(), Next: "fix the YAML"}
	if parse, ok := errors.AsType[*values.Error](err); ok {
		f.Line, f.Column, f.Message = parse.Line, parse.Column, parse.Message
	}
	return f
}

// readEnvelopes parses the files of env/apps and returns them sorted by app name, with a finding for each problem. If
// two files define the same app, it reports both and uses the first, so that the remaining checks can run.
func readEnvelopes(files []File) ([]*envelope, []finding.Finding) {
	var out []*envelope
	var findings []finding.Finding
	files = slices.Clone(files)
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Path, b.Path) })
	first := map[string]*envelope{}
	for _, file := range files {
		if f, refused := checkFileName(file.Path); refused {
			findings = append(findings, f)
		}
		if !isEnvelope(file.Path) {
			continue
		}
		e, found := readEnvelope(file)
		findings = append(findings, found...)
		if e == nil {
			continue
		}
		if other := first[e.name]; other != nil {
			line, column := e.doc.Position(values.Path{}.Key("metadata").Key("name"))
			findings = append(findings, finding.Finding{Rule: "settings-twice", Severity: finding.Error, File: e.file, Line: line, Column: column,
				Message: fmt.Sprintf("duplicate app %s, also in %s", e.name, other.file), Next: "keep one of the two files"})
			continue
		}
		first[e.name] = e
		out = append(out, e)
	}
	slices.SortFunc(out, func(a, b *envelope) int { return strings.Compare(a.name, b.name) })
	return out, findings
}

// SecretFile reports whether file is a platform secrets file: SOPS-encrypted (secrets.*) or decrypted (*.dec).
func SecretFile(file string) bool {
	name := strings.ToLower(path.Base(file))
	return strings.HasPrefix(name, "secrets.") || strings.HasSuffix(name, ".dec")
}

// isEnvelope reports whether file is a YAML file directly in env/apps and not a secrets file.
func isEnvelope(file string) bool {
	ext := strings.ToLower(path.Ext(file))
	return !SecretFile(file) && path.Dir(file) == layout.AppsDir && (ext == ".yaml" || ext == ".yml")
}

// checkFileName returns a finding and true if the name marks a secrets file or a YAML file that the platform ignores.
func checkFileName(file string) (finding.Finding, bool) {
	f := finding.Finding{Severity: finding.Error, File: file}
	switch {
	case SecretFile(file):
		f.Rule = "settings-secret-file"
		f.Message = "secrets cannot be migrated to " + layout.AppsFile
		f.Next = "move the secrets to SealedSecrets or ExternalSecrets, and remove the file"
	case isEnvelope(file) && !strings.HasSuffix(file, ".yaml"):
		f.Rule = "settings-file"
		f.Message = "ignored by the platform: the name does not end in .yaml"
		f.Next = "rename or remove it"
	case path.Dir(file) != layout.AppsDir && strings.HasSuffix(file, ".yaml"):
		f.Rule, f.Severity = "settings-file", finding.Warning
		f.Message = "ignored by the platform: in a subfolder of " + layout.AppsDir
		f.Next = "move it up if it should apply"
	default:
		return f, false
	}
	return f, true
}

// readEnvelope parses one file. The envelope is nil if the YAML, the kind or the app name is invalid.
func readEnvelope(file File) (*envelope, []finding.Finding) {
	doc, err := values.Parse(file.Path, file.Data)
	if err != nil {
		return nil, []finding.Finding{parseFinding(file.Path, err)}
	}
	r := &reader{doc: doc}
	r.warnings()
	if kind, ok := doc.Values["kind"].(string); !ok || kind != envelopeKind {
		r.add("settings-envelope", values.Path{}.Key("kind"), "the kind is not "+envelopeKind,
			"move the file out of "+layout.AppsDir+", or set kind: "+envelopeKind)
		return nil, r.findings
	}
	r.checkEnvelopeKeys()
	e := &envelope{file: file.Path, doc: doc, name: r.name(file.Path)}
	spec, ok := doc.Values["spec"].(map[string]any)
	if !ok && doc.Values["spec"] != nil {
		r.add("settings-envelope", values.Path{}.Key("spec"), "spec is not a map", "write the app's settings as a map below spec")
	}
	e.spec = spec
	if e.name == "" {
		return nil, r.findings
	}
	r.checkFlags(e.name, spec, values.Path{}.Key("spec"))
	return e, r.findings
}

// checkEnvelopeKeys reports keys that apps.yaml cannot store: unknown top-level keys, and metadata other than the name.
func (r *reader) checkEnvelopeKeys() {
	for _, key := range slices.Sorted(maps.Keys(r.doc.Values)) {
		if !slices.Contains([]string{"apiVersion", "kind", "metadata", "spec", "status"}, key) {
			r.addWithoutPath("settings-envelope", values.Path{}.Key(key), "unknown key, ignored by the platform", "move it below spec, or remove it")
		}
	}
	metadata, _ := r.doc.Values["metadata"].(map[string]any)
	for _, key := range slices.Sorted(maps.Keys(metadata)) {
		if key != "name" {
			at := values.Path{}.Key("metadata").Key(key)
			r.addWithoutPath("settings-envelope", at, layout.AppsFile+" does not support this field, so it is dropped", "check that nothing depends on it")
			r.findings[len(r.findings)-1].Severity = finding.Warning
		}
	}
}

// name returns metadata.name, or "" if it is invalid. It must match the file name, because the platform uses both.
func (r *reader) name(file string) string {
	at := values.Path{}.Key("metadata").Key("name")
	value, _ := values.Lookup(r.doc.Values, at)
	name, ok := value.(string)
	stem := strings.TrimSuffix(path.Base(file), path.Ext(file))
	switch {
	case !ok || !namePattern.MatchString(name):
		r.add("settings-envelope", at, "missing or invalid app name", "set metadata.name to match the file: lowercase letters, digits and hyphens")
		return ""
	case name != stem:
		r.add("settings-name", at, fmt.Sprintf("app name %s does not match file name %s", name, path.Base(file)), "give both the same name")
	}
	return name
}
