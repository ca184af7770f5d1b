package check

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Excerpts provides the source lines of findings. It masks possible secrets, because logs can have more readers than
// the repo. It caches the last file read and is not safe for concurrent use.
type Excerpts struct {
	// Parser may be set to one that has read the files already.
	Parser *values.Parser

	read     func(path string) ([]byte, error)
	detector *secret.Detector

	path   string
	lines  []string
	masked redactions
}

// NewExcerpts returns an Excerpts that loads files with the given function.
func NewExcerpts(read func(path string) ([]byte, error), detector *secret.Detector) *Excerpts {
	return &Excerpts{read: read, detector: detector}
}

// maxExcerpt is the size in bytes of the largest file whose lines are shown.
const maxExcerpt = 1 << 20

// Line returns the source line of a finding, or false if there is no such line or the file is larger than 1 MiB. Masked
// text becomes "***". Text before the mask keeps its columns. For a finding with a rule, the line also ends at a value
// that looks generated, because only the chart could tell whether that reaches a Secret.
func (e *Excerpts) Line(f finding.Finding) (string, bool) {
	if f.File == "" || f.Line < 1 {
		return "", false
	}
	if f.File != e.path {
		text, err := e.read(f.File)
		if err != nil {
			return "", false
		}
		e.path, e.lines = f.File, nil
		if len(text) <= maxExcerpt { // larger files take too long to scan for secrets
			e.lines, e.masked = strings.Split(string(text), "\n"), e.findSecrets(text)
		}
	}
	if f.Line > len(e.lines) {
		return "", false
	}
	line := e.mask(f.Line, strings.TrimSuffix(e.lines[f.Line-1], "\r"))
	if f.Rule != "" {
		line = e.masked.cutAtSuspect(line)
	}
	return line, true
}

// cutAtSuspect masks a line from the first word that has a part of one of the suspects.
func (s *redactions) cutAtSuspect(line string) string {
	for _, suspect := range s.suspects {
		if before, _, found := strings.Cut(line, suspect); found {
			line = before[:strings.LastIndexAny(before, " \t[{")+1] + urlmask.Mask
		}
	}
	return line
}

// redactions records which parts of a file to mask.
type redactions struct {
	all   bool            // mask every value, because the secrets cannot be located
	lines map[int]bool    // lines on which a secret starts
	texts map[string]bool // the trimmed lines of each secret
	whole []string        // the complete secrets, to match the lines of folded scalars
	// suspects holds the values that look generated, and their tokens.
	suspects secret.Texts
}

func (e *Excerpts) findSecrets(text []byte) redactions {
	out := redactions{lines: map[int]bool{}, texts: map[string]bool{}}
	doc, err := e.Parser.Parse("", text)
	if err != nil || len(doc.Warnings) > 0 { // part of the text was not parsed
		return redactions{all: true}
	}
	out.suspects = secretvalues.Texts(secretvalues.Suspects(doc.Values))
	for _, h := range e.detector.Scan(doc.Values) {
		value, ok := values.Lookup(doc.Values, h.Path)
		line, _ := doc.Position(h.Path)
		if !ok || line == 0 {
			return redactions{all: true} // the secret is a key
		}
		out.lines[line] = true
		plain, _ := value.(string)
		out.whole = append(out.whole, plain)
		for part := range strings.Lines(plain) {
			if part = strings.TrimSpace(part); part != "" {
				out.texts[part] = true
			}
		}
	}
	for _, leaf := range itempath.Leaves(doc.Values, nil) {
		if makesSecret(doc.Values, leaf) {
			line, _ := doc.Position(leaf.At)
			out.lines[line] = true
		}
	}
	secrets := map[string]bool{}
	for _, plain := range out.whole {
		if len(plain) >= minRepeated {
			secrets[plain] = true
		}
	}
	if len(secrets) > 0 {
		out.repeats(doc, secrets, doc.Values, nil)
	}
	doc.Comments(func(line int, comment string) {
		for _, h := range e.detector.ScanText(comment) {
			out.lines[line+h.Line-1] = true
		}
	})
	return out
}

// secretKind matches the kind of a Secret or of its generator, in an inline patch or configuration.
var secretKind = regexp.MustCompile(`kind["']?: *["']?Secret(?:Generator)?\b`)

// makesSecret reports whether Kustomize can put a value of a kustomization into a Secret: it is a literal of a secretGenerator, or an
// inline generator or patch of a Secret. In flow style, such a value shares its line with others.
func makesSecret(file map[string]any, leaf itempath.Leaf) bool {
	text, isText := leaf.Value.(string)
	if !isText {
		return false
	}
	hasKey := func(key string) bool {
		return slices.ContainsFunc(leaf.At, func(step values.Step) bool { return step.Key == key })
	}
	if hasKey("secretGenerator") && hasKey("literals") {
		return true
	}
	entry, _ := values.Lookup(file, leaf.At[:len(leaf.At)-1])
	targetsSecret := hasKey("patch") && kubefields.NestedString(entry, "target", "kind") == "Secret"
	isInline := slices.ContainsFunc([]string{"patch", "patchesStrategicMerge", "generators", "transformers"}, hasKey)
	return targetsSecret || (isInline && secretKind.MatchString(text))
}

// repeats masks the line of every value that equals a secret, however it is quoted or escaped.
func (s *redactions) repeats(doc *values.Document, secrets map[string]bool, v any, at values.Path) {
	switch v := v.(type) {
	case map[string]any:
		for key, item := range v {
			s.repeats(doc, secrets, item, at.Key(key))
		}
	case []any:
		for i, item := range v {
			s.repeats(doc, secrets, item, at.Index(i))
		}
	case string:
		if secrets[v] {
			line, _ := doc.Position(at)
			s.lines[line] = true
		}
	}
}

var (
	// indented matches a line's indentation and any list dashes.
	indented = regexp.MustCompile(`^[ \t]*(?:- +)*`)
	// keyed matches a line's indentation and any list dashes, followed by a key.
	keyed = regexp.MustCompile(`^[ \t]*(?:- +)*(?:[A-Za-z0-9_./-]+|"[A-Za-z0-9_./ -]+"|'[A-Za-z0-9_./ -]+'):(?:[ \t]+|$)`)
)

// minRepeated is the length in bytes from which a secret is also masked wherever else it occurs.
const minRepeated = 4

func (e *Excerpts) mask(line int, text string) string {
	rest := func(pattern *regexp.Regexp) string {
		shown := pattern.FindString(text)
		if shown == "" {
			shown = indented.FindString(text)
		}
		if strings.TrimSpace(text[len(shown):]) == "" {
			return text
		}
		return shown + urlmask.Mask
	}
	switch {
	case e.masked.texts[strings.TrimSpace(text)], e.continues(text): // inside a multi-line secret: no key to show
		return rest(indented)
	case e.masked.all, e.masked.lines[line], len(e.detector.ScanText(text)) > 0:
		return rest(keyed)
	}
	for part := range e.masked.texts {
		if len(part) >= minRepeated && strings.Contains(text, part) {
			return rest(keyed)
		}
	}
	return text
}

// continues reports whether the text could be one line of a secret that YAML folds over several lines.
func (e *Excerpts) continues(text string) bool {
	text = strings.Trim(text, " \t'\"\\")
	return len(text) >= minRepeated && slices.ContainsFunc(e.masked.whole, func(secret string) bool { return strings.Contains(secret, text) })
}
