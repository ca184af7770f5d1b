package render

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
)

// secretWord matches the kind Secret and the generators of one, but neither SealedSecret nor secretName.
var secretWord = regexp.MustCompile(`(\b|\\n)(Secret|(?i:secretGenerator))\b`)

// LacksSecrets reports whether the files of a kustomization show that it yields no Secret. It reports false for other sources.
func (s *Source) LacksSecrets() bool {
	k, isKustomization := s.renderer.(*kustomizeSource)
	if !isKustomization || s.Err != nil || len(k.generated) > 0 {
		return false
	}
	texts := slices.AppendSeq([][]byte{[]byte(s.Options)}, maps.Values(k.snapshot.Files))
	for _, folder := range k.folders {
		texts = append(texts, folder.file.Text)
	}
	return !slices.ContainsFunc(texts, namesSecret)
}

func namesSecret(text []byte) bool { return hasMatchingLine(text, "secret", secretWord) }

// hasMatchingLine reports whether a line of a text matches a pattern. Since patterns are slow, it tries only the lines that have
// a word in any case. The word is in lower case, and a part of each match.
func hasMatchingLine(text []byte, word string, pattern *regexp.Regexp) bool {
	for line := range bytes.Lines(text) {
		if bytes.Contains(bytes.ToLower(line), []byte(word)) && pattern.Match(line) {
			return true
		}
	}
	return false
}
