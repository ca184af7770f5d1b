package secrets

import (
	"encoding/base64"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

var (
	credentialKey = regexp.MustCompile(`(?i)pass|pwd|secret|token|credential|key$|(^|[-_.])pin$`)
	settingKey    = regexp.MustCompile(`(?i)(user|name|namespace|host|port|database|db|type|mode|level|region|protocol|scheme|project|url)$`)
)

// Entries sorts the entries of Secrets by what their keys say. An entry under any other key may be a secret or not.
type Entries struct {
	// credentials holds passwords and the like, and settings user names, hosts and ports.
	credentials []string
	settings    map[string]bool
}

// EntriesOf reads the Secrets and Secret templates among objects.
func EntriesOf(objects []manifest.Object) Entries {
	e := Entries{settings: map[string]bool{}}
	for _, o := range objects {
		for _, at := range manifest.SecretFields(o.Tree) {
			key := at[len(at)-1].Key
			text := entryAt(o.Tree, at)
			mayHaveLogin := strings.ContainsAny(text, "@?= \n")
			switch {
			case credentialKey.MatchString(key):
				e.credentials = append(e.credentials, text)
			case settingKey.MatchString(key) && !mayHaveLogin:
				e.settings[text] = true
			}
		}
	}
	return e
}

// isPublic reports whether a word of a Secret is no secret: a setting, or one of the words that statedWords returns.
func (e Entries) isPublic(word string, stated map[string]bool) bool {
	return (stated[word] || e.settings[word]) && !slices.Contains(e.credentials, word)
}

// entryAt returns an entry of a Secret, decoded.
func entryAt(tree object, at values.Path) string {
	entry, _ := values.Lookup(tree, at)
	spellings := mask.Spellings(entry)
	if len(spellings) == 0 {
		return ""
	}
	text := spellings[0]
	if decoded, err := base64.StdEncoding.DecodeString(text); err == nil && at[len(at)-2].Key == "data" {
		text = string(decoded)
	}
	return strings.TrimSpace(text)
}

// statedWords returns the names, labels, ports and keywords of objects. The output shows them there anyway.
func statedWords(objects []manifest.Object) map[string]bool {
	words := map[string]bool{}
	var walk func(o manifest.Object, at values.Path, value any)
	walk = func(o manifest.Object, at values.Path, value any) {
		switch v := value.(type) {
		case object:
			for key, item := range v {
				walk(o, at.Key(key), item)
			}
		case []any:
			for i, item := range v {
				walk(o, at.Index(i), item)
			}
		}
		if spellings := mask.Spellings(value); len(spellings) > 0 && placeOf(o, at) == structure {
			words[spellings[0]] = true
		}
	}
	for _, o := range objects {
		walk(o, nil, o.Tree)
	}
	return words
}
