package baseline

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// fileSecrets holds the earlier text of a changed file, and the secrets that the file had and has gained.
type fileSecrets struct {
	// before is that text as spaced returns it, and bareBefore as bare does.
	before, bareBefore string
	old, added         secret.Texts
}

// spaced returns a text with single spaces around its words.
func spaced(text string) string { return " " + strings.Join(strings.Fields(text), " ") + " " }

// bare is like spaced, and drops the quotes and the list around a literal, as in ["a=b", c=d].
func bare(text string) string {
	return spaced(strings.NewReplacer(`"`, "", "'", "", ",", " ", "[", " ", "]", " ").Replace(text))
}

// isSecret reports whether a finding is about a secret, and not about a text that could not be scanned.
func isSecret(f finding.Finding) bool {
	return f.Rule == check.RuleSecret && f.Secret.Rule != secret.RuleUnscanned
}

// AddsSecret reports whether a finding is about a secret that the base lacks in that file. It is the step of Split that needs no check
// of the base, for a caller that chooses the severity of a secret by it.
func (c *Change) AddsSecret(f finding.Finding) bool {
	switch {
	case !isSecret(f):
		return false
	case c.base.read == nil:
		return true
	case !c.Has(f.File):
		return false
	}
	file := c.secretsOf(f.File)
	if f.Line == 0 {
		return len(file.added) > 0
	}
	line, below := yamltext.At(c.work.text(f.File), f.Line)
	lines := line + "\n" + below
	if strings.Contains(file.before, spaced(lines)) {
		return false
	}
	// The lists of a file lack the secrets in comments and inside texts, so an old secret beside one of those says nothing.
	isWholeValue := f.Path != "" && !strings.Contains(f.Path, "#")
	return !isWholeValue || file.added.In(lines) || !file.old.In(lines)
}

// AddsEntry is like AddsSecret, for a value that a generator of Secrets reads. Such a value can be a whole file, so no line shows it.
func (c *Change) AddsEntry(entry render.SecretEntry) bool {
	switch {
	case c.base.read == nil:
		return true
	case !c.Has(entry.File):
		return false
	case entry.IsWholeFile:
		return !strings.Contains(c.secretsOf(entry.File).before, spaced(entry.Value))
	}
	return !strings.Contains(c.secretsOf(entry.File).bareBefore, bare(entry.Key+"="+entry.Value))
}

func (c *Change) secretsOf(name string) fileSecrets {
	return c.secrets.Get(name, func() fileSecrets {
		var file fileSecrets
		for _, earlier := range c.earlierNames(name) {
			file.before += spaced(c.base.text(earlier))
			file.old = append(file.old, c.scan(&c.base, earlier)...)
		}
		file.bareBefore = bare(file.before)
		file.added = slices.DeleteFunc(c.scan(&c.work, name), func(text string) bool { return slices.Contains(file.old, text) })
		return file
	})
}

// scan returns the secrets in the documents of a file.
func (c *Change) scan(s *side, name string) (secrets secret.Texts) {
	for doc := range s.documents(name) {
		if object, err := doc.Decode(); err == nil {
			secrets = append(secrets, c.detector.Texts(object)...)
		}
	}
	return secrets
}
