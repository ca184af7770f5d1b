package artifact

import (
	"bytes"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// word matches an unquoted word that follows a key. YAML 1.1 reads some words, such as y, n, on and off, as booleans.
var word = regexp.MustCompile(`^:[ \t]+([A-Za-z]+)(?:[ \t\r\n,}#]|$)`)

// quoteWords quotes metadata.name and metadata.namespace if YAML parsed them as booleans, since a name is always a
// string. It updates tree and returns the new text and the quoted keys. It changes nothing if quoting would also alter
// another part of the object.
func quoteWords(text []byte, tree map[string]any) (quoted []byte, keys []string) {
	metadata, _ := tree["metadata"].(map[string]any)
	quoted = text
	original := map[string]any{}
	for _, key := range []string{"name", "namespace"} {
		if value, ok := metadata[key].(bool); ok {
			scalar, edited := quoteWord(quoted, key)
			original[key], metadata[key], quoted, keys = value, scalar, edited, append(keys, "metadata."+key)
		}
	}
	if len(keys) == 0 {
		return text, nil
	}
	if again, err := values.DecodeObject("", quoted); err != nil || !values.Equal(again, tree) {
		for key, value := range original {
			metadata[key] = value // undo the edit; Identify will report the boolean
		}
		return text, nil
	}
	return quoted, keys
}

// quoteWord quotes the value of one metadata key. It returns text unchanged if it cannot find the value.
func quoteWord(text []byte, key string) (scalar string, quoted []byte) {
	doc, err := values.Parse("", text)
	if err != nil {
		return "", text
	}
	line, column := doc.Position(values.Path{}.Key("metadata").Key(key))
	lines, at := bytes.SplitAfter(text, []byte("\n")), column-1+len(key)
	if line == 0 || line > len(lines) || at > len(lines[line-1]) {
		return "", text
	}
	found := word.FindSubmatchIndex(lines[line-1][at:])
	if found == nil {
		return "", text
	}
	original := lines[line-1]
	scalar = string(original[at+found[2] : at+found[3]])
	lines[line-1] = slices.Concat(original[:at+found[2]], []byte(`"`+scalar+`"`), original[at+found[3]:])
	return scalar, bytes.Join(lines, nil)
}
