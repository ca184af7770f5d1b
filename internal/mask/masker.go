package mask

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Masker prepares the paths and values of a comparison for a report.
type Masker struct {
	Secrets
	// Contents holds what is known to be in a Secret, whatever the detector finds.
	Contents Contents
	// ByLine makes Tree mask only the lines of a text that have a secret, where it can tell them.
	ByLine   bool
	detector *secret.Detector
}

// New returns a Masker for the secrets that the detector finds in the compared trees.
func New(detector *secret.Detector, trees ...map[string]any) *Masker {
	return &Masker{Secrets: Find(detector, trees...), detector: detector}
}

// For returns a Masker for other trees, such as objects. It also knows the texts of m, but not its paths.
func (m *Masker) For(trees ...map[string]any) *Masker {
	other := New(m.detector, trees...)
	other.Secrets.AddTexts(m.texts)
	other.Contents = m.Contents
	return other
}

// AddTexts marks texts as secret at any path. A secret below a key that has one of them stays known by its masked path.
func (m *Masker) AddTexts(texts secret.Texts) {
	m.Secrets.AddTexts(texts)
	for _, path := range slices.Clone(m.Paths) {
		hasText := slices.ContainsFunc(path, func(step values.Step) bool { return m.In(step.Key) })
		if hasText {
			m.Add(m.Path(path))
		}
	}
}

// Without returns a Masker that lacks the detected texts for which drop is true, and returns those texts too.
func (m *Masker) Without(drop func(text string) bool) (_ *Masker, dropped []string) {
	other := &Masker{Paths: m.Paths, Contents: m.Contents, detector: m.detector}
	var kept secret.Texts
	for _, text := range m.texts {
		if drop(text) {
			dropped = append(dropped, text)
		} else {
			kept = append(kept, text)
		}
	}
	other.Secrets.AddTexts(kept)
	return other, dropped
}

// Hide masks the secrets in a sentence, which can have names and paths.
func (m *Masker) Hide(text string) string {
	return m.Contents.HideTokens(HideInSentence(m.presentIn(text), text))
}

// Name masks the secrets in a name or a path.
func (m *Masker) Name(text string) string {
	return m.Contents.HideTokens(HideInName(m.presentIn(text), text))
}

// Path returns a copy of path with the secrets in its keys masked.
func (m *Masker) Path(path values.Path) values.Path {
	out := m.detector.MaskPath(path)
	for i := range out {
		out[i].Key = m.Name(out[i].Key)
	}
	return out
}

// Key is Path for one key, given the nearest key above it, or "" at the top.
func (m *Masker) Key(above, key string) string { return m.Name(m.detector.MaskKey(above, key)) }

// PathText formats a path without its secrets. An empty path gives an empty text.
func (m *Masker) PathText(path values.Path) string {
	if len(path) == 0 {
		return ""
	}
	return m.Name(m.detector.MaskPath(path).String())
}

// Covers reports whether one of the values that a path has is a secret, is part of one, or contains one.
func (m *Masker) Covers(path values.Path, versions ...any) bool {
	return m.Hides(m.detector.MaskPath(path), versions)
}

// Reveals reports whether a value is covered, or looks like a secret by itself and its path. Unlike Covers, it also
// judges values that are not from the compared trees.
func (m *Masker) Reveals(path values.Path, value any) bool {
	if value == nil {
		return false
	}
	return m.Covers(path, value) || looksSecret(m.detector, path, value)
}

// looksSecret reports whether the detector finds a secret in a value, given only the keys above it.
func looksSecret(detector *secret.Detector, path values.Path, value any) bool {
	tree := value
	for _, step := range slices.Backward(path) {
		if step.IsIndex {
			tree = []any{tree}
			continue
		}
		tree = map[string]any{step.Key: tree}
	}
	if root, ok := tree.(map[string]any); ok && len(detector.Scan(root)) > 0 {
		return true
	}
	text, ok := value.(string)
	if ok && holdsImage(path) { // Only its key tells shop-token:1f5ee7c from a token with its name.
		text = "image: " + text
	}
	return ok && len(detector.ScanText(text)) > 0
}

// Changed returns copies of the two values of a changed field, without secrets. It reports false if neither may be
// shown. That is so if either value is a secret, since an old password can give away the new one, and if the values
// differ only in their secrets.
func (m *Masker) Changed(path values.Path, before, after any) (shownBefore, shownAfter any, ok bool) {
	if m.Reveals(path, before) || m.Reveals(path, after) {
		return nil, nil, false
	}
	shownBefore = m.Contents.Conceal(before)
	shownAfter = m.Contents.Conceal(after)
	onlySecrets := values.Equal(shownBefore, shownAfter) && !values.Equal(before, after)
	if shownBefore == urlmask.Mask || shownAfter == urlmask.Mask || onlySecrets {
		return nil, nil, false
	}
	return shownBefore, shownAfter, true
}

// Pair is like Changed, but returns short JSON or two masks. A nil value is absent, and gives an empty text.
func (m *Masker) Pair(path values.Path, before, after any) (shownBefore, shownAfter string) {
	before, after, ok := m.Changed(path, before, after)
	if !ok {
		return urlmask.Mask, urlmask.Mask
	}
	shownBefore, shownAfter = Shorten(before, after)
	if before == nil {
		shownBefore = ""
	}
	if after == nil {
		shownAfter = ""
	}
	return shownBefore, shownAfter
}

// Shorten returns two values as short JSON. If they are long, it drops most of their common prefix, so that the
// difference stays visible.
func Shorten(before, after any) (string, string) {
	const long, around = 60, 20
	a, b := phrase.JSON(before), phrase.JSON(after)
	x, y := []rune(a), []rune(b)
	same := 0
	for same < min(len(x), len(y)) && x[same] == y[same] {
		same++
	}
	if len(x) <= long && len(y) <= long || same <= around {
		return phrase.Short(a), phrase.Short(b)
	}
	return phrase.Short("..." + string(x[same-around:])), phrase.Short("..." + string(y[same-around:]))
}
