package secret

import (
	"math"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

//nolint:gochecknoglobals // an expression, compiled on first use
var longWordForm = lazy(`[\w+=~!$%^&*-]{8,}`)

// Mask hides possible secrets in the output of another program. It masks each line where ScanText finds a hit, and the
// rest of any PEM key, indented block or printed Go map that starts on such a line. It also masks random-looking words,
// including digests and timestamps. It cannot recognize a password that is a plain word with no name next to it.
func (d *Detector) Mask(text string) string {
	const none, pemEnd = math.MaxInt, "-----END "
	hit := map[int]bool{}
	for _, h := range d.ScanText(text) {
		hit[h.Line] = true
	}
	lines := strings.Split(text, "\n")
	inPEM := false
	block := none // lines indented deeper than this continue a masked line
	key := none   // the previous line's indentation, if that line is a key whose value follows below
	for i, line := range lines {
		body := strings.TrimSpace(uncomment(line))
		lines[i] = urlmask.Mask
		switch begin := strings.LastIndex(body, pemBegin); {
		case inPEM:
			inPEM = !strings.Contains(body, pemEnd)
		case body == "":
			lines[i] = line
		case indentation(line) > block:
		case hit[i+1], begin >= 0, strings.Contains(body, "map[") && hasNameStem(body):
			block, inPEM = min(key, indentation(line)), begin >= 0 && !strings.Contains(body[begin:], pemEnd)
		default:
			block, lines[i] = none, longWordForm().ReplaceAllStringFunc(line, maskRandom)
		}
		if key = none; strings.HasSuffix(strings.TrimRight(body, digits+"|>+- "), ":") {
			key = indentation(line)
		}
	}
	return strings.Join(lines, "\n")
}

func maskRandom(word string) string {
	if isWordLike(word) || consistsOf(word, digits+"-_+=*~") {
		return word
	}
	return urlmask.Mask
}

// MaskPath returns a copy of path with "***" in place of each key that contains a secret, as in the paths of a Hit.
func (d *Detector) MaskPath(path values.Path) values.Path {
	out, above := slices.Clone(path), ""
	for i, step := range path {
		if step.IsIndex {
			continue
		}
		out[i].Key = d.MaskKey(above, step.Key)
		above = step.Key
	}
	return out
}

// MaskKey is MaskPath for one key, given the nearest key above it, or "" at the top.
func (d *Detector) MaskKey(above, key string) string {
	isCredential := isRandom(key, minToken) && tierOf(above) == credential
	if isCredential || len(d.ScanText(key)) > 0 {
		return urlmask.Mask
	}
	return key
}
