package secrets

import (
	"encoding/base64"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maskedName stands for a secret in a name, a label or a key, where the API server refuses urlmask.Mask.
const maskedName = "masked"

// ValidMasker masks the objects of one app so that they still pass a check of their schemas. It keeps the names of
// fields, the types of values, and the words that stand in names, labels, selectors and ports.
type ValidMasker struct {
	// Masker lacks the detected secrets that are plain words, and the words of Secrets that are no secret.
	*mask.Masker
	fields marker.Fields
	// inSecrets holds the entries of all Secrets, and credentials the texts that a key or the detector marks as secret.
	inSecrets, credentials mask.Contents
	// rareCredentials holds the credentials that are no plain words.
	rareCredentials mask.Contents
	// detectedWords holds the plain words that the Masker lacks, and stated the words of the app's structure.
	detectedWords []string
	stated        map[string]bool
}

// Valid returns the masker for the whole objects of the app. The search must have had ShowsManifests and OnlyGenerated.
func (m *Masker) Valid(objects []manifest.Object, entries Entries) *ValidMasker {
	detected, words := m.Without(isPlainWord)
	stated := statedWords(objects)
	detected.Contents = m.Contents.Without(func(word string) bool { return entries.isPublic(word, stated) })
	credentials := mask.NewContents(entries.credentials)
	return &ValidMasker{
		Masker: detected, fields: m.Fields, inSecrets: m.Contents, credentials: credentials, rareCredentials: credentials.Without(isPlainWord),
		detectedWords: words, stated: stated,
	}
}

// Masked returns a copy of an object without secrets, and reports whether it has masked more than the data of a Secret.
func (m *ValidMasker) Masked(o manifest.Object) (shown object, masksMore bool) {
	scanned := o.Tree
	if graph.IsSecretID(o.ID) { // The detector takes each entry for a secret, also a name that the labels repeat.
		scanned = object{"metadata": o.Tree["metadata"]}
	}
	found, words := m.For(scanned).Without(isPlainWord)
	isCommon := func(word string) bool { return m.stated[word] || commonWord.MatchString(word) }
	w := &validObject{ValidMasker: m, object: o, found: found}
	w.rareWords = slices.DeleteFunc(slices.Concat(words, m.detectedWords), isCommon)
	shown, _ = w.conceal(nil, o.Tree).(object)
	return shown, w.masksMore
}

// validObject is the work on one object.
type validObject struct {
	*ValidMasker
	object manifest.Object
	// found also knows what the detector finds in the object.
	found *mask.Masker
	// rareWords holds the detected plain words that free text does not have by chance. They also count as a part of a word.
	rareWords secret.Texts
	masksMore bool
}

func (w *validObject) conceal(at values.Path, value any) any {
	switch v := value.(type) {
	case nil, bool:
		return v
	case object:
		out := make(object, len(v))
		for _, key := range slices.Sorted(maps.Keys(v)) { // Masked keys can collide.
			below := at.Key(key)
			out[w.key(below)] = w.conceal(below, v[key])
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = w.conceal(at.Index(i), item)
		}
		return out
	}
	place := placeOf(w.object, at)
	shown := w.scalar(at, place, value)
	isInSecret := place == secretData && graph.IsSecretID(w.object.ID)
	if shown != value && !isInSecret {
		w.masksMore = true
	}
	return shown
}

// key returns the last key of a path. Only a key that is itself a secret changes.
func (w *validObject) key(at values.Path) string {
	key := at[len(at)-1].Key
	shown := w.found.Key(lastKey(at[:len(at)-1]), key)
	if len(mask.Tokens(key)) > 0 && isInlineValue(w.object.ID, keysOf(at)) {
		shown = urlmask.Mask
	}
	if shown == key {
		return key
	}
	w.masksMore = w.masksMore || !graph.IsSecretID(w.object.ID)
	return strings.ReplaceAll(shown, urlmask.Mask, maskedName)
}

// lastKey returns the last step of a path that is no index, or "".
func lastKey(path values.Path) string {
	for _, step := range slices.Backward(path) {
		if !step.IsIndex {
			return step.Key
		}
	}
	return ""
}

func (w *validObject) scalar(at values.Path, place place, value any) any {
	text, isText := value.(string)
	switch {
	case !isText && w.isSecretNumber(at, place, value):
		return int64(0)
	case !isText, text == "":
		return value
	case place == structure:
		return w.name(at, text)
	case place == freeText:
		return w.text(at, text)
	case place == secretData && slices.Contains(keysOf(at), "data"):
		return inBase64(maskAt(at))
	}
	return maskAt(at)
}

func (w *validObject) isSecretNumber(at values.Path, place place, number any) bool {
	keys := keysOf(at)
	switch {
	case place == secretData:
		return true
	case portKey.MatchString(keys[len(keys)-1]):
		return false
	case place == inlineValue:
		return len(marker.Values(values.Plain(object{"": number}))) > 0
	}
	if isField, _ := w.fields.Has(w.object.ID, at); isField || w.found.At(at) {
		return true
	}
	return slices.ContainsFunc(mask.Spellings(number), func(text string) bool {
		if mask.Ordinary(text) { // It can be a port or an ID of a user by chance.
			return place == freeText && w.credentials.HasWord(text)
		}
		return w.found.In(text) || w.found.Contents.HasWord(text)
	})
}

// name masks a string of the structure. A plain word stays, unless a template has copied it there from a Secret's value.
func (w *validObject) name(at values.Path, text string) string {
	isField, _ := w.fields.Has(w.object.ID, at)
	if isPlainWord(text) {
		if isField && w.inSecrets.HasWord(text) {
			return maskedName
		}
		return text
	}
	if hidden := w.found.Hide(text); hidden != text && !isField {
		return strings.ReplaceAll(hidden, urlmask.Mask, maskedName)
	}
	isCredential := !mask.Ordinary(text) && w.rareCredentials.HasWord(text)
	isSecret := isField || isCredential || w.found.Reveals(at, text)
	switch {
	case !isSecret:
		return text
	case strings.HasPrefix(text, "/"):
		return "/" + maskedName
	}
	return maskedName
}

// text masks free text, or those of its lines that have a secret.
func (w *validObject) text(at values.Path, text string) any {
	_, isInField := w.fields.Has(w.object.ID, at)
	if isInField {
		return maskAt(at)
	}
	if w.rareWords.In(text) || w.found.Reveals(at, text) {
		if !w.ByLine {
			return maskAt(at)
		}
		var hasLines bool
		text, hasLines = w.found.Lines(at, text, w.rareWords...)
		if !hasLines {
			return maskAt(at)
		}
	}
	shown := w.credentials.Conceal(w.found.Contents.Conceal(text))
	if shown == urlmask.Mask {
		return maskAt(at)
	}
	return shown
}

// maskAt returns the mask for a whole string, in the format that its field needs.
func maskAt(at values.Path) string {
	keys := keysOf(at)
	switch last := keys[len(keys)-1]; {
	case last == ".dockerconfigjson", last == ".dockercfg":
		return `{"` + urlmask.Mask + `":{}}`
	case last == "caBundle", keys[0] == "binaryData":
		return inBase64(urlmask.Mask)
	}
	return urlmask.Mask
}

func inBase64(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
