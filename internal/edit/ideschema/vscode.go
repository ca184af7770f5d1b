package ideschema

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/moby/sys/atomicwriter"
	"github.com/tailscale/hujson"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// VSCodeSettings is the file of a workspace's settings. It is JSON that can have comments and trailing commas.
const VSCodeSettings = ".vscode/settings.json"

const (
	schemasSetting = "yaml.schemas"
	maxSettings    = 1 << 20 // in bytes
)

// settings is a parsed VSCodeSettings, with the style in which lines are added to it.
type settings struct {
	text            []byte
	mode            fs.FileMode
	root            hujson.Value
	schemas         *hujson.Object // the value of schemasSetting, within root
	newline, indent string
}

var firstIndent = regexp.MustCompile(`(?m)^([ \t]+)"`)

// readSettings reads the file, which may be missing or empty.
func readSettings(tree *repotree.Tree) (*settings, error) {
	s := &settings{mode: 0o644}
	for _, name := range []string{path.Dir(VSCodeSettings), VSCodeSettings} {
		info, err := os.Lstat(filepath.Join(tree.Dir, name))
		switch {
		case err != nil: // Reading the file reports it.
		case info.Mode().IsRegular():
			s.mode = info.Mode()
		case !info.IsDir():
			return nil, fmt.Errorf("%s is a symbolic link or a special file; leave out --vscode, and add the setting by hand", name)
		}
	}
	var err error
	s.text, err = tree.Read(VSCodeSettings)
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		err = s.parse()
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w; correct the file, or leave out --vscode", VSCodeSettings, err)
	}
	return s, nil
}

// errorPlace matches the place in an error of the parser. The rest of it can quote the file, which may hold a token.
var errorPlace = regexp.MustCompile(`line \d+, column \d+`)

// parse parses s.text into s.root, and detects the file's line ending and indentation. It points s.schemas at the
// yaml.schemas setting, which it adds if the file lacks it.
func (s *settings) parse() (err error) {
	if err := yamltext.CheckUTF8(s.text); err != nil {
		return err
	}
	switch {
	case len(s.text) > maxSettings:
		return fmt.Errorf("it is larger than %d MiB", maxSettings>>20)
	case bytes.Count(s.text, []byte("\r")) > bytes.Count(s.text, []byte("\r\n")): // The parser does not end a comment at a lone CR.
		return errors.New("a line ends in CR alone, instead of LF or CRLF")
	}
	text := string(yamltext.AsUTF8(s.text))
	s.newline = "\n"
	if strings.Contains(text, "\r\n") {
		s.newline = "\r\n"
	}
	s.indent = "  "
	if match := firstIndent.FindStringSubmatch(text); match != nil {
		s.indent = match[1]
	}
	if text != "" && !strings.HasSuffix(text, "\n") { // The parser needs a newline after a final comment.
		text += s.newline
	}
	// A file that is empty, or has only comments, gets an empty object. For any other file, this first parse fails.
	s.root, err = hujson.Parse([]byte(text + "{}" + s.newline))
	if err != nil {
		s.root, err = hujson.Parse([]byte(text))
	}
	if err != nil {
		return fmt.Errorf("invalid JSON at %s", errorPlace.FindString(err.Error()))
	}
	top, isObject := s.root.Value.(*hujson.Object)
	if !isObject {
		return errors.New("it is not a JSON object")
	}
	setting := s.member(top, 1, schemasSetting, &hujson.Object{})
	s.schemas, isObject = setting.Value.(*hujson.Object)
	if !isObject {
		return fmt.Errorf("%q is not an object", schemasSetting)
	}
	return nil
}

// member returns the value of key in object. If the key is missing, member appends it with the given value, on a new line
// that is indented depth times.
func (s *settings) member(object *hujson.Object, depth int, key string, value hujson.ValueTrimmed) *hujson.Value {
	for i, m := range slices.Backward(object.Members) { // Of two equal keys, the last counts.
		if textOf(m.Name) == key {
			return &object.Members[i].Value
		}
	}
	// AfterExtra is the text before the closing brace. Its comments stay above the new member.
	comments := strings.TrimRight(string(object.AfterExtra), " \t\r\n")
	name := hujson.Value{BeforeExtra: hujson.Extra(comments + s.newline + strings.Repeat(s.indent, depth)), Value: hujson.String(key)}
	object.Members = append(object.Members, hujson.ObjectMember{Name: name, Value: hujson.Value{BeforeExtra: hujson.Extra(" "), Value: value}})
	object.AfterExtra = hujson.Extra(s.newline + strings.Repeat(s.indent, depth-1))
	return &object.Members[len(object.Members)-1].Value
}

func textOf(v hujson.Value) string {
	literal, _ := v.Value.(hujson.Literal)
	return literal.String()
}

// associate makes a schema apply to a file, in addition to the files that the user has given it.
func (s *settings) associate(schema, file string) {
	const depth = 2 // The entries of yaml.schemas are indented twice.
	files := s.member(s.schemas, depth, schema, hujson.String(file))
	// An entry is either one file or a list of files.
	list, isList := files.Value.(*hujson.Array)
	if !isList {
		list = &hujson.Array{Elements: []hujson.Value{{Value: files.Value}}}
	}
	if slices.ContainsFunc(list.Elements, func(v hujson.Value) bool { return textOf(v) == file }) {
		return
	}
	list.Elements = append(list.Elements, hujson.Value{BeforeExtra: hujson.Extra(" "), Value: hujson.String(file)})
	files.Value = list
}

// dropStale removes each entry of yaml.schemas that names a missing schema file in Dir. Comments before a removed entry
// are kept, and move to the next entry. An entry with a comment inside is not removed.
func (s *settings) dropStale(root string) {
	var kept []hujson.ObjectMember
	var comments hujson.Extra // The comments before a removed entry, until the next entry takes them.
	for _, m := range s.schemas.Members {
		m.Name.BeforeExtra = slices.Concat(comments, m.Name.BeforeExtra)
		comments = nil
		// IsStandard means plain JSON, which has no comments.
		hasCommentInside := !m.Name.AfterExtra.IsStandard() || !m.Value.IsStandard()
		switch {
		case hasCommentInside || !isStale(root, textOf(m.Name)):
			kept = append(kept, m)
		case len(bytes.TrimSpace(m.Name.BeforeExtra)) > 0:
			comments = bytes.TrimRight(m.Name.BeforeExtra, " \t")
		}
	}
	s.schemas.Members = kept
	s.schemas.AfterExtra = slices.Concat(comments, s.schemas.AfterExtra)
}

func isStale(root, schema string) bool {
	if !strings.HasPrefix(schema, "./"+Dir+"/") {
		return false
	}
	_, err := os.Lstat(filepath.Join(root, schema))
	return errors.Is(err, fs.ErrNotExist)
}

// writeSettings adds the schemas that the setting lacks. Other settings, schemas and comments stay as they are.
func writeSettings(tree *repotree.Tree, schemas map[string]string) error {
	s, err := readSettings(tree)
	if err != nil {
		return err
	}
	s.dropStale(tree.Dir)
	for _, name := range slices.Sorted(maps.Keys(schemas)) {
		s.associate(name, schemas[name])
	}
	text := s.root.Pack()
	if bytes.HasPrefix(s.text, []byte(yamltext.ByteOrderMark)) {
		text = append([]byte(yamltext.ByteOrderMark), text...)
	}
	if bytes.Equal(text, s.text) {
		return nil
	}
	file := filepath.Join(tree.Dir, VSCodeSettings)
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return atomicwriter.WriteFile(file, text, s.mode)
}
