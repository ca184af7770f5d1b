package values

import (
	"errors"
	"io"
	"regexp"
	"strconv"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

var errorLine = regexp.MustCompile(`^yaml: line (\d{1,9}): `)

// Trailing reports whether content follows the first document without a separator, and on which line. Helm and
// Kubernetes silently ignore such content after a map in braces. The text must be valid for their parser.
func Trailing(text []byte) (line int, ok bool) {
	decoder := yamlv3.NewDecoder(strings.NewReader(string(text)))
	for range 2 { // yaml.v3 rejects trailing content, in the first or the second Decode
		var document yamlv3.Node
		err := decoder.Decode(&document)
		switch {
		case errors.Is(err, io.EOF):
			return 0, false
		case err == nil:
			continue
		}
		if found := errorLine.FindStringSubmatch(err.Error()); found != nil {
			line, _ = strconv.Atoi(found[1]) // cannot fail: at most nine digits
			if strings.Contains(err.Error(), "<document start>") {
				line++ // the parser counts this error's line from 0
			}
		}
		return max(line, 1), true
	}
	return 0, false
}
