package validate

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/filesecrets"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

var (
	// credentialKey matches the keys whose value is mostly the secret itself. One such as secretKey mostly names a Secret's key.
	credentialKey = regexp.MustCompile(`(?i)(pass(word|wd|phrase)?|token|api_?key|client_?secret)("\])?$`)
	// amongReferences matches a key in a map of such names, as secretKeys.password is.
	amongReferences = regexp.MustCompile(`(?i)(ref|keys?)\.[^.]+$`)
)

// isLikely reports whether a secret that git has already deserves a warning in every run. Value files are often copies of a
// chart's, with examples in their comments, and the name of a key alone says little.
func (v *validator) isLikely(f finding.Finding) bool {
	switch {
	case f.Secret.InComment, f.Secret.Rule == filesecrets.RuleGenericKey:
		return false
	case f.Secret.Rule != secret.RuleNamedKey:
		return true
	}
	text, _ := v.sides.Work.Tree.ReadFile(f.File) // The file has been scanned.
	line, _ := yamltext.At(string(text), f.Line)
	_, value, _ := strings.Cut(line, ": ")
	looksGenerated := len(mask.Tokens(value)) > 0
	isInsideText := strings.Contains(f.Path, "#")
	isCredential := credentialKey.MatchString(f.Path) && !amongReferences.MatchString(f.Path) && !isInsideText
	return looksGenerated || isCredential
}

// isAcceptedForReader reports whether .apl.yaml accepts a secret of a shared file for one of the file's apps.
func (v *validator) isAcceptedForReader(a appedit.App, f finding.Finding) bool {
	if f.Rule != check.RuleSecret {
		return false
	}
	for _, e := range v.Config.Secrets {
		isSameSecret := e.Path == cmp.Or(f.Path, ".") && e.Rule == f.Secret.Rule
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
