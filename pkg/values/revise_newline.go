package values

import (
	"regexp"
	"strings"

	yamlv3 "go.yaml.in/yaml/v3"
)

// blockHeader matches the start of a block scalar, with its indentation and its indicator to keep final newlines.
var blockHeader = regexp.MustCompile(`(^|\s)([|>])(\d?)\+?(\d?)`)

// endLastBlock handles a text that ends in a block scalar, without a final newline. Any line that is added below would
// become a newline in that value. It returns the text with a final newline, and with the indicator that strips it. For
// any other text, or if a value would change, it returns nil.
func endLastBlock(name string, text []byte) (*Document, []byte) {
	if len(text) == 0 || text[len(text)-1] == '\n' {
		return nil, nil
	}
	doc, err := Parse(name, text)
	if err != nil || doc.root == nil || doc.lines == nil {
		return nil, nil
	}
	last := lastScalar(doc.root)
	if last.Style&(yamlv3.LiteralStyle|yamlv3.FoldedStyle) == 0 {
		return nil, nil
	}
	lines := strings.SplitAfter(string(text), "\n")
	value := doc.from(last.Line, last.Column)
	header := blockHeader.FindStringSubmatchIndex(value)
	at := strings.LastIndex(lines[last.Line-1], value)
	if header == nil || at < 0 {
		return nil, nil
	}
	stripping := string(blockHeader.ExpandString(nil, "$1$2$3$4-", value, header))
	line := lines[last.Line-1]
	lines[last.Line-1] = line[:at+header[0]] + stripping + line[at+header[1]:]
	ended := []byte(strings.Join(lines, "") + lineEnding(lines))
	again, err := Parse(name, ended)
	if err != nil || !Equal(again.Values, doc.Values) {
		return nil, nil
	}
	return again, ended
}

// lineEnding returns the line ending of the first line.
func lineEnding(lines []string) string {
	if strings.HasSuffix(lines[0], "\r\n") {
		return "\r\n"
	}
	return "\n"
}
