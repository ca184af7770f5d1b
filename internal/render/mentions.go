package render

import (
	"bytes"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// maxSearched is the size from which a file of a chart is taken for a CRD or a dashboard, and is not searched.
const maxSearched = 256 << 10

// Mentions reports whether the options or the files of a source have a word, without rendering it. A template can also
// put a name together, and a packed subchart is not searched.
func (l *Loader) Mentions(s *Source, word string) bool {
	inText := func(text []byte) bool { return hasWord(text, word) }
	inFile := func(f File) bool { return inText(f.Text) }
	inChart := func(c Chart) bool {
		text := l.chartTexts.Get(c.Key, func() []byte { return searchedText(c) })
		return l.mentioned.Get([2]string{c.Key, word}, func() bool { return inText(text) })
	}
	if s.Err != nil {
		return false
	}
	if inText([]byte(s.Options)) || slices.ContainsFunc(s.Manifests, inFile) || slices.ContainsFunc(s.ValueFiles, inFile) {
		return true
	}
	switch r := s.renderer.(type) {
	case *helmSource:
		return inChart(r.files)
	case *kustomizeSource:
		inParsed := func(p parsedText) bool { return inText(p.Text) }
		return slices.ContainsFunc(r.parsed, inParsed) || slices.ContainsFunc(r.settings, inFile) || slices.ContainsFunc(r.charts, inChart)
	case *directory:
		return r.program != nil && slices.ContainsFunc(slices.Collect(maps.Values(r.program.Texts)), inText)
	}
	return false
}

// hasWord reports whether a text has a word that no letter or digit follows, so that app-70 does not mention app-7. What
// comes before the word does not count, since that can be an escape such as \n.
func hasWord(text []byte, word string) bool {
	for {
		_, after, found := bytes.Cut(text, []byte(word))
		next, _ := utf8.DecodeRune(after)
		goesOn := unicode.IsLetter(next) || unicode.IsDigit(next)
		if !found || word == "" || !goesOn {
			return found
		}
		text = after
	}
}

// searchedText returns the templates and the default values of a chart.
func searchedText(c Chart) (all []byte) {
	for _, folder := range c.Folders {
		_ = fs.WalkDir(c.Files, folder, func(name string, _ fs.DirEntry, _ error) error { // It never fails.
			if !strings.Contains("/"+name, "/templates/") && path.Base(name) != DefaultsFile {
				return nil
			}
			if text, _ := fs.ReadFile(c.Files, name); len(text) < maxSearched { // A folder has no text.
				all = append(all, text...)
			}
			return nil
		})
	}
	return all
}
