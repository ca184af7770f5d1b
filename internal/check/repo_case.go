package check

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// caseCollisions reports paths that collide on macOS and Windows. Both ignore case, and macOS also ignores Unicode
// normalization. Git stores both paths, but a checkout on these systems has only one. Colliding folders are reported
// once, not once per file.
func (r *run) caseCollisions() []finding.Finding {
	type spelled struct{ prefix, file string }
	var out []finding.Finding
	first, seen := map[string]spelled{}, map[string]bool{}
	for _, file := range r.paths {
		if f, ok := unportable(file); ok && r.selected.touches(file) {
			out = append(out, f)
		}
		prefix := ""
		for name := range strings.SplitSeq(file, "/") {
			folder := prefix + "/"
			prefix = strings.TrimPrefix(folder+name, "/")
			if seen[prefix] {
				continue
			}
			seen[prefix] = true
			key := folder + fold(name) // fold only the name, so that files in colliding folders are not reported too
			other, met := first[key]
			if !met {
				first[key] = spelled{prefix, file}
				continue
			}
			if r.selected.touches(file, other.file) {
				out = append(out, finding.Finding{Rule: RuleCase, Severity: finding.Error, File: file,
					Message: fmt.Sprintf("paths collide on macOS and Windows: %s and %s", other.prefix, prefix),
					Next:    "rename one of them"})
			}
		}
	}
	return out
}

func fold(name string) string {
	return norm.NFC.String(strings.Map(func(c rune) rune {
		least := c
		for other := unicode.SimpleFold(c); other != c; other = unicode.SimpleFold(other) {
			least = min(least, other)
		}
		return unicode.ToLower(least)
	}, norm.NFD.String(name)))
}

// unportable returns a warning for a path that is invalid on Windows.
func unportable(file string) (finding.Finding, bool) {
	why := ""
	for name := range strings.SplitSeq(file, "/") {
		switch last := name[max(len(name)-1, 0):]; {
		case !utf8.ValidString(name):
			why = "is not UTF-8"
		case strings.ContainsAny(name, `<>:"\|?*`) || strings.ContainsFunc(name, unicode.IsControl):
			why = `has a control character or one of <>:"\|?*, which Windows forbids`
		case last == "." || last == " ":
			why = "has a name ending in a dot or space, which Windows drops"
		}
	}
	return finding.Finding{Rule: RuleCase, Severity: finding.Warning, File: file, Message: "the path " + why + "; checkouts can fail", Next: "rename it"}, why != ""
}
