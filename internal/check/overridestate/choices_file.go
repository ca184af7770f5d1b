package overridestate

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const header = `# Written by kubectl apl. Argo CD does not read this file.
# follow: edits that are made again on each new managed value. keep: overrides that are meant whole.
`

// These lines are added if the file has such a section.
const (
	removalsHeader = "# remove: keys that values.managed.yaml leaves out.\n"
	mirrorsHeader  = "# mirror: keys that follow the platform with a new prefix for their images.\n"
)

//go:embed overrides.schema.json
var schemaText []byte

// Schema returns the JSON schema of overrides.yaml. docs/schema/overrides.schema.json is a copy.
func Schema() []byte { return slices.Clone(schemaText) }

// Read parses an app's overrides.yaml, which may be missing.
func Read(id app.ID, read func(file string) ([]byte, error)) (Choices, error) {
	text, err := read(settings.OverridesFile(id))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Choices{}, &values.Error{Name: settings.OverridesFile(id), Message: "cannot read the file: " + err.Error()}
	}
	return Parse(id, text)
}

// Parse parses the text of an app's overrides.yaml. An error is a *values.Error, and quotes no value.
func Parse(id app.ID, text []byte) (Choices, error) {
	if len(text) == 0 {
		return Choices{}, nil
	}
	doc, err := values.Parse(settings.OverridesFile(id), text)
	if err != nil {
		return Choices{}, err
	}
	if err := validate(doc); err != nil {
		return Choices{}, err
	}
	c := Choices{}.clone()
	c.doc = doc
	removals, _ := doc.Values["remove"].([]any)
	for i, name := range removals {
		key, isKey := parseWholeKey(fmt.Sprint(name))
		if !isKey {
			return Choices{}, errorAt(doc, values.Path{}.Key("remove").Index(i), "expected the path of a key, such as resources.limits.cpu")
		}
		c.remove[key.String()] = true
	}
	for _, section := range []string{"mirror", "follow", "keep"} {
		add := c.add
		if section == "mirror" {
			add = c.addMirrors
		}
		entries, _ := doc.Values[section].(map[string]any)
		for _, name := range values.Keys(entries, nil) {
			if err := add(name, entries[name]); err != nil {
				return Choices{}, errorAt(doc, values.Path{}.Key(section).Key(name), err.Error())
			}
		}
	}
	return c, nil
}

// parseWholeKey parses a path, and reports whether it ends at a key and leads into no list.
func parseWholeKey(text string) (values.Path, bool) {
	path, err := itempath.Parse(text)
	key := itempath.Key(path)
	return key, err == nil && len(path) > 0 && len(key) == len(path)
}

// Unreadable returns the finding for an error of Read or Parse.
func Unreadable(id app.ID, err error) finding.Finding {
	f := valuesinput.Unreadable(err, "correct the file, or restore it from git; do not delete it, because it is the only record of some of your overrides")
	f.Rule = RuleParse
	f.App = id.String()
	return f
}

func validate(doc *values.Document) error {
	if len(doc.Warnings) > 0 {
		return &values.Error{Name: doc.Name, Line: doc.Warnings[0].Line, Column: doc.Warnings[0].Column, Message: doc.Warnings[0].Message}
	}
	if len(doc.Values) == 0 {
		return nil
	}
	version, hasVersion := doc.Values["version"]
	isKnownVersion := values.Equal(version, 1) || values.Equal(version, 2) || values.Equal(version, 3)
	if hasVersion && !isKnownVersion {
		return errorAt(doc, values.Path{}.Key("version"), "the version is not 1, 2 or 3; a newer kubectl apl may have written the file")
	}
	compiled, err := schema.Compile("overrides.schema.json", schemaText)
	if err != nil {
		return err
	}
	report, err := compiled.Validate(context.Background(), doc.Values)
	if err != nil {
		return errorAt(doc, nil, err.Error())
	}
	if len(report.Violations) > 0 {
		v := report.Violations[0]
		return errorAt(doc, v.Path, phrase.Join("; ", v.Message, v.Next.String()))
	}
	return nil
}

func errorAt(doc *values.Document, path values.Path, message string) error {
	line, column := doc.Position(path)
	return &values.Error{Name: doc.Name, Line: max(line, 1), Column: max(column, 1), Message: secret.New().Mask(message)}
}

// add records one entry of overrides.yaml in c. name is the entry's path. A string entry is a digest from the section keep,
// and a map entry is an edit from the section follow. The file must have passed the schema.
func (c Choices) add(name string, entry any) error {
	path, err := itempath.Parse(name)
	key := itempath.Key(path) // For env[name=LEVEL].value, the key is env.
	hasIndex := slices.ContainsFunc(path, func(s treediff.Step) bool { return s.IsIndex })
	if err != nil || len(key) == 0 || hasIndex {
		return errors.New("expected a path without an index, such as env[name=LEVEL].value")
	}
	_, isFollowed := c.follow[key.String()]
	if digest, isKept := entry.(string); isKept {
		if isFollowed || len(key) < len(path) {
			return errors.New("only a whole key that is not followed can be kept")
		}
		c.keep[key.String()] = digest
		return nil
	}
	fields, _ := entry.(map[string]any)
	edits := c.follow[key.String()]
	if len(fields) > 0 {
		edit, err := decodeEdit(fields)
		if err != nil {
			return err
		}
		edit.Path = path[len(key):]
		edits = append(edits, edit)
	}
	c.follow[key.String()] = edits
	return nil
}

// Text returns the content of the file, or nil if no file is needed.
func (c Choices) Text() ([]byte, error) {
	sections := c.tree()
	if len(sections) == 0 {
		return nil, nil
	}
	text := c.header()
	for _, section := range values.Keys(sections, nil) {
		text = append(text, section+":\n"...)
		for _, one := range entriesOf(sections[section]) {
			entry, err := values.Marshal(map[string]any{section: one})
			if err != nil {
				return nil, err
			}
			text = append(text, bytes.TrimPrefix(entry, []byte(section+":\n"))...)
			// Separate the entries with a blank line, because git reports a conflict for changes of adjacent lines.
			// Skip that after a block scalar such as "|+", where the blank line would become part of the value.
			if !keepsBlankLines.Match(entry) {
				text = append(text, '\n')
			}
		}
	}
	return text, nil
}

// Version returns the lowest version of the file that can hold the choices. An older release refuses a higher version than it
// knows, and so never brings a removed key back or forgets a mirror.
func (c Choices) Version() int {
	switch {
	case len(c.mirror) > 0:
		return 3
	case len(c.remove) > 0:
		return 2
	}
	return 1
}

// header returns the comments and the version.
func (c Choices) header() []byte {
	comments := header
	if len(c.remove) > 0 {
		comments += removalsHeader
	}
	if len(c.mirror) > 0 {
		comments += mirrorsHeader
	}
	return fmt.Appendf(nil, "%sversion: %d\n", comments, c.Version())
}

// entriesOf splits a list into lists of one item each, or a map into maps of one key each.
func entriesOf(section any) (entries []any) {
	items, _ := section.([]any)
	for _, item := range items {
		entries = append(entries, []any{item})
	}
	fields, _ := section.(map[string]any)
	for _, name := range values.Keys(fields, nil) {
		entries = append(entries, map[string]any{name: fields[name]})
	}
	return entries
}

// keepsBlankLines matches the start of a block scalar to which a blank line after it would belong.
var keepsBlankLines = regexp.MustCompile(`(?m)[|>]\d?\+\d?$`)

// Update returns the text of the file for these choices, given the old choices and their text. If the choices are equal,
// it returns the old text. Otherwise it writes the file anew, with the line endings of the old text.
func (c Choices) Update(old Choices, text []byte) ([]byte, error) {
	if values.Equal(c.tree(), old.tree()) {
		return text, nil
	}
	updated, err := c.Text()
	if updated != nil && bytes.Contains(text, []byte("\r\n")) {
		updated = bytes.ReplaceAll(updated, []byte("\n"), []byte("\r\n"))
	}
	return updated, err
}

// tree returns the sections of the file that have entries.
func (c Choices) tree() map[string]any {
	follow, keep, mirror := map[string]any{}, map[string]any{}, map[string]any{}
	for key, mirrors := range c.mirror {
		prefixes := map[string]any{}
		for from, to := range mirrors.Prefixes() {
			prefixes[from] = to
		}
		mirror[key] = prefixes
	}
	for key, edits := range c.follow {
		if len(edits) == 0 && mirror[key] == nil {
			follow[key] = map[string]any{}
		}
		for _, edit := range edits {
			fullPath := pathBelow(keyOf(key), edit.Path)
			follow[itempath.String(fullPath)] = encodeEdit(edit)
		}
	}
	for key, digest := range c.keep {
		keep[key] = digest
	}
	sections := map[string]any{}
	for name, section := range map[string]map[string]any{"follow": follow, "keep": keep, "mirror": mirror} {
		if len(section) > 0 {
			sections[name] = section
		}
	}
	for _, key := range c.Removed() {
		record(sections).add("remove", key.String())
	}
	return sections
}
