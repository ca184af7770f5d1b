package validate

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/yamltext"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// secretChange tells the secrets that a change adds from those that git has already.
type secretChange struct {
	sides *source.Repo
	// paths holds the changed files, sorted.
	paths    []string
	detector *secret.Detector
	versions concurrent.Cache[string, fileVersions]
}

// fileVersions holds a changed file, and the secrets that it had and has gained.
type fileVersions struct {
	// before has single spaces between its words. For a new file, it has all deleted files, since it may be one of them.
	before, after string
	// bareBefore is before, as bare returns it.
	bareBefore string
	old, added secret.Texts
}

func spaced(text string) string { return " " + strings.Join(strings.Fields(text), " ") + " " }

// bare is like spaced, and drops the quotes and the list around a literal, as in ["a=b", c=d].
func bare(text string) string {
	return spaced(strings.NewReplacer(`"`, "", "'", "", ",", " ", "[", " ", "]", " ").Replace(text))
}

// has reports whether the change has a file.
func (c *secretChange) has(name string) bool {
	_, isChanged := slices.BinarySearch(c.paths, name)
	return isChanged
}

// addsEntry reports whether the base lacks a value of a generator in its file.
func (c *secretChange) addsEntry(entry render.SecretEntry) bool {
	if c.sides.Commit == "" {
		return true
	}
	if !c.has(entry.File) {
		return false
	}
	file := c.versions.Get(entry.File, func() fileVersions { return c.read(entry.File) })
	if entry.IsWholeFile {
		return !strings.Contains(file.before, spaced(entry.Value))
	}
	return !strings.Contains(file.bareBefore, bare(entry.Key+"="+entry.Value))
}

// adds reports whether a finding is about a secret that the base lacks in that file.
func (c *secretChange) adds(f finding.Finding) bool {
	if f.Rule != check.RuleSecret || strings.HasPrefix(f.Message, secret.RuleUnscanned) {
		return false
	}
	if c.sides.Commit == "" { // The first commit adds everything.
		return true
	}
	if !c.has(f.File) {
		return false
	}
	file := c.versions.Get(f.File, func() fileVersions { return c.read(f.File) })
	if f.Line == 0 {
		return len(file.added) > 0
	}
	line, below := yamltext.At(file.after, f.Line)
	lines := line + "\n" + below
	if strings.Contains(file.before, spaced(lines)) {
		return false
	}
	return file.added.In(lines) || !file.old.In(lines)
}

var (
	// credentialKey matches the keys whose value is mostly the secret itself. One such as secretKey mostly names a Secret's key.
	credentialKey = regexp.MustCompile(`(?i)(pass(word|wd|phrase)?|token|api_?key|client_?secret)("\])?$`)
	// amongReferences matches a key in a map of such names, as secretKeys.password is.
	amongReferences = regexp.MustCompile(`(?i)(ref|keys?)\.[^.]+$`)
)

// genericLeak is the rule of gitleaks that also matches public IDs.
const genericLeak = "secret-gitleaks-generic-api-key"

// isLikely reports whether a secret that git has already deserves a warning in every run. Value files are often copies of a
// chart's, with examples in their comments, and the name of a key alone says little.
func (c *secretChange) isLikely(f finding.Finding) bool {
	switch {
	case strings.Contains(f.Message, ": in a comment: "), strings.HasPrefix(f.Message, genericLeak):
		return false
	case !strings.HasPrefix(f.Message, secret.RuleNamedKey):
		return true
	}
	text, _ := c.sides.Work.Tree.ReadFile(f.File) // The file has been scanned.
	line, _ := yamltext.At(string(text), f.Line)
	_, value, _ := strings.Cut(line, ": ")
	looksGenerated := len(mask.Tokens(value)) > 0
	isInsideText := strings.Contains(f.Path, "#")
	isCredential := credentialKey.MatchString(f.Path) && !amongReferences.MatchString(f.Path) && !isInsideText
	return looksGenerated || isCredential
}

func (c *secretChange) read(name string) fileVersions {
	earlier := []string{name}
	if !changeset.Has(c.sides.Base.Tree, name) {
		earlier = group.Where(c.paths, func(other string) bool { return !changeset.Has(c.sides.Work.Tree, other) })
	}
	var file fileVersions
	for _, other := range earlier {
		text, secrets := c.scan(c.sides.Base, other)
		file.before += spaced(text)
		file.old = append(file.old, secrets...)
	}
	file.bareBefore = bare(file.before)
	file.after, file.added = c.scan(c.sides.Work, name)
	file.added = slices.DeleteFunc(file.added, func(text string) bool { return slices.Contains(file.old, text) })
	return file
}

// scan returns a file of a side, and the secrets of its documents.
func (c *secretChange) scan(side *source.Side, name string) (text string, secrets secret.Texts) {
	data, _ := side.Tree.ReadFile(name) // What cannot be read has no secrets.
	data = render.AsUTF8(data)
	for _, object := range changeset.DocumentsIn(name, data) {
		secrets = append(secrets, c.detector.Texts(object)...)
	}
	return string(data), secrets
}

// isAcceptedForReader reports whether .apl.yaml accepts a secret of a shared file for one of the file's apps.
func (v *validator) isAcceptedForReader(a appedit.App, f finding.Finding) bool {
	if f.Rule != check.RuleSecret {
		return false
	}
	for _, e := range v.Config.Secrets {
		isSameSecret := e.Path == cmp.Or(f.Path, ".") && strings.HasPrefix(f.Message, e.Rule+":")
		for _, layer := range a.Stack().Layers {
			if !isSameSecret || layer.File != f.File {
				continue
			}
			readers, _ := a.Stack().Readers(layer)
			if slices.ContainsFunc(readers, func(reader *argoapps.App) bool { return reader.ID() == e.App }) {
				return true
			}
		}
	}
	return false
}
