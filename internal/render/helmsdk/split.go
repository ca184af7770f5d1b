package helmsdk

import (
	"strings"
	"unicode"
)

// splitAll cuts rendered files into documents. Helm's SplitManifests does the same with a regular expression, which
// is slower than rendering for charts with large CRDs.
func splitAll(files map[string]string, split func(string) []string) map[string][]string {
	out := make(map[string][]string, len(files))
	for name, text := range files {
		out[name] = split(text)
	}
	return out
}

// split3 splits as Helm 3 does: it trims each document, and so misses a separator that directly follows another.
func split3(text string) (out []string) {
	const space = " \t\n\r\f"
	for text = "\n" + strings.TrimSpace(text); text != ""; {
		document, rest, _ := strings.Cut(text, "\n---")
		if strings.Trim(document, space) != "" {
			out = append(out, strings.TrimSpace(document))
		}
		text = strings.TrimLeft(rest, space)
	}
	return out
}

// split4 splits as Helm 4 does: it keeps trailing whitespace, which can be part of a block scalar.
func split4(text string) (out []string) {
	documents := strings.Split("\n"+strings.TrimLeftFunc(text, unicode.IsSpace), "\n---")
	for i, document := range documents {
		if i < len(documents)-1 {
			document += "\n"
		}
		if document = strings.TrimLeftFunc(document, unicode.IsSpace); document != "" {
			out = append(out, document)
		}
	}
	return out
}
