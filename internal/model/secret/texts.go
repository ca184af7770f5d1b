package secret

import (
	"encoding/base64"
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Texts lists the literal secrets found in values, in each encoding that a template might output. Never print it.
type Texts []string

// Texts returns the literal secrets in the given values trees.
func (d *Detector) Texts(trees ...map[string]any) Texts {
	const shortest = 4 // shorter strings would match everywhere
	var out Texts
	for _, tree := range trees {
		for _, hit := range d.Scan(tree) {
			v, _ := values.Lookup(tree, hit.Path)
			text := strings.TrimSpace(asJSON(v))
			if hit.Severity == finding.Error && hit.Inside == nil && len(text) >= shortest {
				out = append(out, encodings(text)...)
			}
		}
	}
	return out
}

// Hide returns text with each secret replaced by "***".
func (s Texts) Hide(text string) string {
	// Replace the longest first, because one secret can contain another.
	for _, secret := range slices.SortedFunc(slices.Values(s), func(a, b string) int { return len(b) - len(a) }) {
		text = strings.ReplaceAll(text, secret, urlmask.Mask)
	}
	return text
}

// In reports whether any string or map key in v contains one of the secrets.
func (s Texts) In(v any) bool { return urlmask.NewIndex(s).In(v) }

// asJSON returns a string unchanged, and any other value encoded as JSON.
func asJSON(v any) string {
	if text, ok := v.(string); ok {
		return text
	}
	text, _ := json.Marshal(v) // empty if v cannot be encoded
	return string(text)
}

// encodings returns the forms in which a template can output a secret: raw, by line, quoted, URL-escaped or base64.
func encodings(text string) []string {
	const longEnough = 8 // minimum length of a fragment
	out := []string{text, url.QueryEscape(text), url.PathEscape(text)}
	if inJSON, err := json.Marshal(text); err == nil {
		out = append(out, string(inJSON[1:len(inJSON)-1]))
	}
	quoted := strconv.Quote(text)
	out = append(out, quoted[1:len(quoted)-1])
	for line := range strings.SplitSeq(text, "\n") {
		if line = strings.TrimSpace(line); len(line) >= longEnough {
			out = append(out, line)
		}
	}
	for before := range 3 { // the secret's offset in a 3-byte base64 group
		bytes := append(make([]byte, before), text...)
		for _, encoding := range []*base64.Encoding{base64.StdEncoding, base64.URLEncoding} {
			// Drop the characters that also encode bits of adjacent bytes.
			form := encoding.EncodeToString(bytes)[(before*8+5)/6 : len(bytes)*8/6]
			if len(form) >= longEnough || before == 0 {
				out = append(out, form)
			}
		}
	}
	return out
}
