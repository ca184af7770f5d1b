package mask

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// entryStart matches the indentation and the key of an entry in YAML, and captures that indentation.
var entryStart = regexp.MustCompile(`^([ -]*)[\w.-]+:(?:\s|$)`)

// splitBySecrets returns the lines of a text that have a detected secret or continue one, and the other lines.
func splitBySecrets(detector *secret.Detector, text string) (secrets, others []string) {
	masked := strings.Split(detector.Mask(text), "\n")
	isHit := map[int]bool{}
	for _, hit := range detector.ScanText(text) {
		isHit[hit.Line-1] = true
	}
	// Detector.Mask also takes the entries that follow a map's first one. A key's headers look like entries, so they all stay.
	mayEndEarly := !strings.Contains(text, "-----BEGIN ")
	depth := -1 // It is the indentation of the last entry with a secret.
	hasEnded := false
	for i, line := range strings.Split(text, "\n") {
		entry := entryStart.FindStringSubmatch(line)
		switch {
		case isHit[i] && entry != nil:
			depth = len(entry[1])
			hasEnded = false
		case isHit[i]:
			depth = -1
			hasEnded = false
		case entry != nil && len(entry[1]) <= depth:
			hasEnded = mayEndEarly
		}
		if masked[i] == urlmask.Mask && !hasEnded {
			secrets = append(secrets, line)
		} else {
			others = append(others, line)
		}
	}
	return secrets, others
}

// secretLines returns the lines that make the text at a path a secret. It reports false if the text has only one line, or
// would be a secret without those lines too, as it is under the key password.
func secretLines(detector *secret.Detector, path values.Path, text string) (lines []string, areAll bool) {
	if !strings.Contains(strings.TrimSpace(text), "\n") {
		return nil, false
	}
	lines, others := splitBySecrets(detector, text)
	return lines, !looksSecret(detector, path, strings.Join(others, "\n"))
}

// AddedTexts compares the secrets of two versions of a tree. It returns those of the first, and those that only the second has.
// Of a text with several lines, only the lines with a secret count, so an edit of another line adds none.
func AddedTexts(detector *secret.Detector, before, after map[string]any) (known, added secret.Texts) {
	textsOf := func(tree map[string]any) (texts secret.Texts) {
		hits := slices.DeleteFunc(detector.Scan(tree), func(hit secret.Hit) bool { return hit.Severity != finding.Error })
		// A document in a string has a hit for each of its secrets, and is split only once.
		hits = slices.CompactFunc(hits, func(a, b secret.Hit) bool { return slices.Equal(a.Path, b.Path) })
		for _, hit := range hits {
			value, _ := values.Lookup(tree, hit.Path)
			if len(Spellings(value)) == 0 {
				continue
			}
			text := Spellings(value)[0]
			parts, areAll := secretLines(detector, hit.Path, text)
			if !areAll || len(parts) == 0 {
				parts = []string{text}
			}
			for _, part := range parts {
				texts = append(texts, strings.TrimSpace(part))
			}
		}
		return slices.DeleteFunc(texts, func(text string) bool { return text == "" })
	}
	known = textsOf(before)
	added = slices.DeleteFunc(textsOf(after), func(text string) bool { return slices.Contains(known, text) })
	return slices.DeleteFunc(known, func(text string) bool { return len(text) < shortest }), added
}

// Lines returns the text at a path with a mask in place of each line that has a secret. It reports false if no single
// lines are the cause, so that the whole text has to be masked. The caller can name further secrets.
func (m *Masker) Lines(path values.Path, text string, further ...string) (string, bool) {
	secrets, areAll := secretLines(m.detector, path, text)
	if !areAll {
		return "", false
	}
	known := urlmask.NewIndex(append(m.textsWithoutNeighbours(), further...))
	isDetected := map[string]bool{}
	for _, line := range secrets {
		isDetected[line] = true
	}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if isDetected[line] || known.In(line) || m.Contents.HasToken(line) {
			lines[i] = urlmask.Mask
		}
	}
	return strings.Join(lines, "\n"), slices.Contains(lines, urlmask.Mask)
}

// textsWithoutNeighbours returns the secret texts, but for the lines that count only because they share a text with a secret.
func (m *Masker) textsWithoutNeighbours() []string {
	isNeighbour := map[string]bool{}
	for _, text := range m.texts {
		if !strings.Contains(text, "\n") {
			continue
		}
		secrets, others := splitBySecrets(m.detector, text)
		for _, line := range others {
			isNeighbour[strings.TrimSpace(line)] = len(secrets) > 0
		}
	}
	return slices.DeleteFunc(slices.Clone(m.texts), func(text string) bool { return isNeighbour[text] })
}
