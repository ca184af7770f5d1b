package workload

import (
	"iter"
	"slices"
	"strings"
)

// ImageWords splits a text at the characters that can stand around an image, such as quotes and the = of a flag.
func ImageWords(text string) iter.Seq[string] {
	return strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(" \t\r\n\"'`=,;()[]{}\\", r) })
}

// ReplaceImages returns a text in which a function has replaced each word that is one of the given images.
func ReplaceImages(text string, images []string, replace func(image string) string) string {
	if len(images) == 0 {
		return text
	}
	var replaced strings.Builder
	for word := range ImageWords(text) {
		var before string
		before, text, _ = strings.Cut(text, word)
		if slices.Contains(images, word) {
			word = replace(word)
		}
		replaced.WriteString(before + word)
	}
	return replaced.String() + text
}
