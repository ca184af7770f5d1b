// Package yamltext works on YAML as text: its encoding and line ends, its documents and aliases, and the lines of a key.
// It also reads and writes plain YAML faster than the library does.
package yamltext

import (
	"regexp"
	"strings"
)

// At returns a line of a text, counted from 1, and the lines after it that belong to its key. The comments and blank lines at
// the end belong to what follows, unless they are indented too.
func At(text string, number int) (line, below string) {
	for range number {
		line, text, _ = strings.Cut(text, "\n")
	}
	depth := len(line) - len(strings.TrimLeft(line, " -"))
	end, read := 0, 0
	for next := range strings.Lines(text) {
		read += len(next)
		content := strings.TrimSpace(next)
		indent := len(next) - len(strings.TrimLeft(next, " "))
		isOwnItem := indent == depth && strings.HasPrefix(content, "- ")
		switch {
		case content == "":
		case indent > depth, isOwnItem:
			end = read
		case !strings.HasPrefix(content, "#"):
			return line, text[:end]
		}
	}
	return line, text[:end]
}

// LinesWith returns the numbers of the lines on which a key has a scalar, with or without quotes. The text need not be valid YAML.
func LinesWith(text, key, scalar string) (numbers []int) {
	pair, err := regexp.Compile(`(^|[\s{,"])` + regexp.QuoteMeta(key) + `"?: +["']?` + regexp.QuoteMeta(scalar) + `["']?\s*($|[,}#])`)
	if err != nil { // The key or the scalar is not UTF-8.
		return nil
	}
	for i, line := range strings.Split(text, "\n") {
		if pair.MatchString(line) {
			numbers = append(numbers, i+1)
		}
	}
	return numbers
}

// Parents returns for each line number that of the nearest line above with less indentation, or 0. Lines count from 1.
// Comments and blank lines neither have a parent nor are one.
func Parents(text string) []int {
	parents := []int{0}
	indents := []int{-1}
	last := 0
	for line := range strings.Lines(text) {
		indent := len(line) - len(strings.TrimLeft(line, " "))
		indents = append(indents, indent)
		content := strings.TrimSpace(line)
		if content == "" || strings.HasPrefix(content, "#") {
			parents = append(parents, 0)
			continue
		}
		for indents[last] >= indent {
			last = parents[last]
		}
		parents = append(parents, last)
		last = len(parents) - 1
	}
	return parents
}
