package render

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// EncryptedFile is a file whose encrypted values were replaced with placeholders. Nothing is decrypted.
type EncryptedFile struct {
	Name string
	// Digest identifies the encrypted values.
	Digest string
}

var (
	// sopsValue matches an encrypted value, with its quotes. The group is its type.
	sopsValue = regexp.MustCompile(`["']?ENC\[AES256_GCM,data:[^\]\s]*type:([a-z]+)\]["']?`)
	// sopsComment matches an encrypted comment, which is an item if it is in a list.
	sopsComment = regexp.MustCompile(`(?m)^[ \t]*(#|- )ENC\[AES256_GCM,data:[^\]\s]*type:comment\]`)
	// sopsMetadata matches what SOPS adds to a YAML document, or to a file of environment variables.
	sopsMetadata = regexp.MustCompile(`(?m)^sops(:.*(\n([ \t].*|\r)?$)*|_\w+=.*)`)
)

// opaque returns a file that SOPS has encrypted with a placeholder for each value, and without the metadata. YAML keeps
// its lines. It returns any other file as it is.
func (s *Source) opaque(file File) File {
	if !bytes.Contains(file.Text, []byte("ENC[AES256_GCM,")) {
		return file
	}
	text := sopsComment.ReplaceAll(withoutMetadata(file), nil)
	s.Encrypted = append(s.Encrypted, EncryptedFile{file.Name, digest(bytes.Join(sopsValue.FindAll(text, -1), nil))})
	return File{file.Name, sopsValue.ReplaceAllFunc(text, standIn)}
}

func withoutMetadata(file File) []byte {
	if !json.Valid(file.Text) {
		return sopsMetadata.ReplaceAllFunc(file.Text, func(block []byte) []byte {
			return bytes.Repeat([]byte("\n"), bytes.Count(block, []byte("\n")))
		})
	}
	tree, err := values.DecodeObject(file.Name, file.Text)
	if err != nil {
		return file.Text // Its parser reports that.
	}
	delete(tree, "sops")
	return []byte(phrase.JSON(tree))
}

// digest returns a text that is valid as a name and as base64, and that differs for another input.
func digest(text []byte) string { return fmt.Sprintf("encrypted%x", sha256.Sum256(text))[:24] }

var digestPattern = regexp.MustCompile(`encrypted[0-9a-f]{15}`)

// HasStandIn reports whether a text has the placeholder for an encrypted string.
func HasStandIn(text string) bool { return digestPattern.MatchString(text) }

// standIn returns a placeholder for an encrypted value, of the type that SOPS recorded. A string keeps its quotes.
func standIn(value []byte) []byte {
	bare := bytes.Trim(value, `"'`)
	switch string(sopsValue.FindSubmatch(value)[1]) {
	case "bool":
		return []byte("true")
	case "int", "float":
		const firstPort, ports = 1024, 60_000 // Most such numbers are ports.
		sum := sha256.Sum256(bare)
		return fmt.Append(nil, firstPort+binary.BigEndian.Uint32(sum[:])%ports)
	}
	return bytes.Replace(value, bare, []byte(digest(bare)), 1)
}

// secretsScheme matches the schemes with which helm-secrets decrypts a file, and a key that it imports first.
var secretsScheme = regexp.MustCompile(`^secrets(://|\+(gpg|age)-import(-kubernetes)?://[^?]*\?)`)

// readSecretsFile reads a value file whose entry has a scheme. helm-secrets takes a path from the chart's folder, which
// is optional after a question mark. The error wraps ErrPlugin where only the plugin knows what happens.
func (s *loading) readSecretsFile(entry, scheme string) (File, error) {
	refusal := refusalError{ErrPlugin, "a value file with the scheme " + scheme + " needs a Helm plugin, and plugins are not run"}
	rest := secretsScheme.ReplaceAllString(entry, "")
	if s.checkout.Files == nil {
		return File{}, s.Err
	}
	relative, isOptional := strings.CutPrefix(rest, "?")
	name := argocd.ValueFilePath(s.checkout.Dir, relative)
	if rest == entry || path.IsAbs(relative) || !fs.ValidPath(name) {
		s.ReadsAnything = true
		return File{}, refusal
	}
	text, err := fs.ReadFile(s.checkout.Files, name)
	switch {
	case !s.loader.Assume:
		return File{}, refusal
	case errors.Is(err, fs.ErrNotExist) && isOptional:
		return File{Name: name}, nil
	case errors.Is(err, fs.ErrNotExist): // A setting of the plugin can ignore it.
		return File{}, refusalError{ErrPlugin, "the value file " + phrase.Printable(name) + " of helm-secrets does not exist"}
	case bytes.Contains(text, []byte("ref+")): // It refers to values in a store, and those stay as they are written.
		s.Encrypted = append(s.Encrypted, EncryptedFile{Name: name})
	}
	return File{name, text}, err
}

// replaceEncrypted gives the encrypted value files of a chart their placeholders. Argo CD can decrypt one without a
// scheme too, through a wrapper around Helm.
func (s *loading) replaceEncrypted() {
	if !s.loader.Assume {
		return
	}
	for i, file := range s.ValueFiles {
		s.ValueFiles[i] = s.opaque(file)
	}
}

// doubtStandIns returns the error of a chart if it fails in the same way without its encrypted files. Otherwise the
// real values may render, and the source is not supported.
func (s *loading) doubtStandIns(ctx context.Context, files Chart, failure error) error {
	if len(s.Encrypted) == 0 {
		return failure
	}
	source := *s.Source
	source.ValueFiles = slices.DeleteFunc(slices.Clone(s.ValueFiles), func(file File) bool {
		return slices.ContainsFunc(s.Encrypted, func(e EncryptedFile) bool { return e.Name == file.Name })
	})
	plain := *s
	plain.Source = &source
	_, err := plain.chooseHelmFor(files).render(ctx, Options{})
	if err != nil && err.Error() == failure.Error() {
		return failure
	}
	return fmt.Errorf("%w: %w", refusalError{ErrPlugin, "the app does not render with placeholders in place of its encrypted values"}, failure)
}
