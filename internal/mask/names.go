package mask

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// A default password is often the name of its chart, such as helpdesk. With a mask in its place, names could not be typed,
// and the gaps would give the password away. So this file keeps such a word in names, and masks it everywhere else.

var (
	// nameWord matches a word that names also have by chance. Only a short one may have a digit, as neo4j does.
	nameWord = regexp.MustCompile(`^([A-Z]?[a-z]+|[a-z]{1,3}\d[a-z]{1,2})([-._][a-z]+)*$`)
	// beforeName matches the end of a text after which a word is a name or a part of one, and afterName the start of a text before which it is.
	beforeName = regexp.MustCompile(`(?:[\pL\pN][-_./]?|kubectl apl \w+ |argocd app \w+ |--app )$`)
	afterName  = regexp.MustCompile(`^[-_./]?[\pL\pN]`)
	// nameKey matches the keys that hold the name of an object or an image, and labelsKey those whose entries are names.
	nameKey   = regexp.MustCompile(`^(name|namespace|image|imageName|repository)$`)
	labelsKey = regexp.MustCompile(`^(labels|matchLabels|selector)$`)
	imageKey  = regexp.MustCompile(`(?i)images?$`)
)

// withoutWords returns the secrets that are masked in a name too.
func withoutWords(texts secret.Texts) secret.Texts {
	return slices.DeleteFunc(slices.Clone(texts), nameWord.MatchString)
}

// HideInName masks the secrets in the name of an app, an object or a key, or in a path. A plain word stays.
func HideInName(texts secret.Texts, name string) string { return withoutWords(texts).Hide(name) }

// HideInSentence masks the secrets in a message or a command. A plain word stays where it is a part of a longer name or
// of a path, and where a command names its app.
func HideInSentence(texts secret.Texts, sentence string) string {
	const lookBehind = 32
	sentence = HideInName(texts, sentence)
	for _, word := range texts {
		if !strings.Contains(sentence, word) {
			continue
		}
		parts := strings.Split(sentence, word)
		var out strings.Builder
		for i, after := range parts[1:] {
			before := parts[i]
			out.WriteString(before)
			if beforeName.MatchString(before[max(0, len(before)-lookBehind):]) || afterName.MatchString(after) {
				out.WriteString(word)
			} else {
				out.WriteString(urlmask.Mask)
			}
		}
		sentence = out.String() + parts[len(parts)-1]
	}
	return sentence
}

// holdsImage reports whether a path leads to an image, or to an item of a list of images.
func holdsImage(path values.Path) bool {
	for _, step := range slices.Backward(path) {
		if !step.IsIndex {
			return imageKey.MatchString(step.Key)
		}
	}
	return false
}

// holdsName reports whether a path leads to a name, a label or an image.
func holdsName(path values.Path) bool {
	last := len(path) - 1
	isName := last >= 0 && nameKey.MatchString(path[last].Key)
	isLabel := last >= 1 && labelsKey.MatchString(path[last-1].Key)
	return isName || isLabel
}
