package output

import (
	"crypto/sha256"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

// A base says which version of an object kubectl apl render has printed, so that apply can tell the user's changes from later
// commits. It is made from the printed text, so it shows no secret, and equal objects have equal bases.

// These start the comments that have the app and the bases of a document.
const (
	AppLine  = "# App: "
	BaseLine = "# Base: "
)

// Bases returns a base for each object of the document: its ObjectDigest and its TextDigest, with a hyphen between them.
func (d Document) Bases() (bases []string) {
	for _, one := range OneObjectEach([]Document{d}) {
		bases = append(bases, digestOfStem(one.stem)+"-"+TextDigest(one.Text))
	}
	return bases
}

// ObjectDigest identifies the kind, the namespace and the name of an object, without the hash of a generated name.
func ObjectDigest(tree map[string]any) string { return digestOfStem(stemOfTree(tree)) }

// nameHash matches the hash at the end of a generated name.
var nameHash = regexp.MustCompile(`-` + kustomize.NameHash + `$`)

func digestOfStem(stem string) string {
	const length = 8
	return inLetters(nameHash.ReplaceAllString(stem, ""), length)
}

// TextDigest identifies the YAML of one object, without the comments before it and the spaces after it.
func TextDigest(text string) string {
	const length = 14
	for strings.HasPrefix(text, "#") || strings.HasPrefix(text, "\n") {
		_, text, _ = strings.Cut(text, "\n")
	}
	return inLetters(strings.TrimSpace(text), length)
}

// inLetters returns a hash of a text. It has no digits, which a script that replaces a port or a tag would replace too.
func inLetters(text string, length int) string {
	const letters = "bcdfghjklmnpqrstvwxz"
	sum := sha256.Sum256([]byte(text))
	digest := make([]byte, length)
	for i := range digest {
		digest[i] = letters[int(sum[i])%len(letters)]
	}
	return string(digest)
}
