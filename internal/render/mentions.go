package render

import (
	"bytes"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// maxSearched is the size from which a file of a chart is taken for a CRD or a dashboard, and is not searched.
const maxSearched = 256 << 10

// Mentions reports whether the options or the files of a source have a word, without rendering it. A template can also
// put a name together, and a packed subchart is not searched.
func (l *Loader) Mentions(s *Source, word string) bool { return l.search(s, query{word: word}) }

// MentionsName is like Mentions, but counts neither a comment nor a part of a longer name. For example, the API group
// cert-manager.io does not mention the namespace cert-manager.
func (l *Loader) MentionsName(s *Source, name string) bool {
	return l.search(s, query{word: name, isWholeName: true})
}

// query is what the files of a source are searched for.
type query struct {
	word        string
	isWholeName bool
}

// chartQuery is a query for the chart with a key.
type chartQuery struct {
	chart string
	query
}

func (q query) matches(text []byte) bool {
	if q.isWholeName {
		return hasName(text, q.word)
	}
	return hasWord(text, q.word)
}

func (l *Loader) search(s *Source, q query) bool {
	inText := q.matches
	inFile := func(f File) bool { return inText(f.Text) }
	inChart := func(c Chart) bool {
		texts := l.chartTexts.Get(c.Key, func() [][]byte { return searchedTexts(c) })
		return l.mentioned.Get(chartQuery{c.Key, q}, func() bool { return slices.ContainsFunc(texts, inText) })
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

// hasName reports whether a text has a name that is no part of a longer DNS name, on a line that is no comment. A comment with a
// template's action counts, since the action runs.
func hasName(text []byte, name string) bool {
	if !hasWord(text, name) { // That is much faster, and rules out most texts.
		return false
	}
	for line := range bytes.Lines(text) {
		isComment := bytes.HasPrefix(bytes.TrimSpace(line), []byte("#")) && !bytes.Contains(line, []byte("{{"))
		if !isComment && lineHasName(line, name) {
			return true
		}
	}
	return false
}

// restOfName matches the text after a word if the word is only the start of a DNS name.
var restOfName = regexp.MustCompile(`^[-.]?[\pL\d]`)

func lineHasName(line []byte, name string) bool {
	for {
		before, after, found := bytes.Cut(line, []byte(name))
		isSuffix := bytes.HasSuffix(before, []byte("-")) || bytes.HasSuffix(before, []byte("."))
		isPart := isSuffix || restOfName.Match(after)
		if !found || name == "" || !isPart {
			return found
		}
		line = after
	}
}

// searchedTexts returns the templates and the default values of a chart. The caller must not modify them.
func searchedTexts(c Chart) (texts [][]byte) {
	for _, folder := range c.Folders {
		_ = fs.WalkDir(c.Files, folder, func(name string, _ fs.DirEntry, _ error) error { // It never fails.
			if !strings.Contains("/"+name, "/templates/") && path.Base(name) != DefaultsFile {
				return nil
			}
			if text, _ := peekFile(c.Files, name); len(text) < maxSearched { // A folder has no text.
				texts = append(texts, text)
			}
			return nil
		})
	}
	return texts
}

// peeker is a file system that keeps its files in memory. Peek returns a file without copying it, or nil if it cannot.
type peeker interface{ Peek(name string) []byte }

// peekFile is like fs.ReadFile, but the caller must not modify the result.
func peekFile(files fs.FS, name string) ([]byte, error) {
	if inMemory, canPeek := files.(peeker); canPeek {
		if text := inMemory.Peek(name); text != nil {
			return text, nil
		}
	}
	return fs.ReadFile(files, name)
}
