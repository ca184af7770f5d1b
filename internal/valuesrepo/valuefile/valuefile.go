// Package valuefile writes and reads the header comments of an app's two value files. The managed header records the
// inputs and a digest of the body. The values of removed keys follow the header, as comments.
package valuefile

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

const (
	managedIntro = "# Managed values, written by kubectl apl"
	versionIntro = " from platform version "
	inputsIntro  = "# inputs: "
	digestIntro  = "# sha256 of the rest: "
	customIntro  = "# Custom values: they win over values.managed.yaml. Yours to edit; keys in overrides.yaml follow the platform.\n"
)

// Inputs identifies the inputs of managed values. An empty field means unknown.
type Inputs struct {
	// Version is the platform version.
	Version string
	// Settings is the Digest of the platform's settings. Release is the Digest of the release's registry entry.
	Settings, Release string
}

// Digest returns a short digest of texts, which depends on their order. It returns "" for no texts.
func Digest(texts ...[]byte) string {
	if len(texts) == 0 {
		return ""
	}
	sum := sha256.New()
	for _, text := range texts {
		fmt.Fprintf(sum, "%d:", len(text)) // writing to a hash never fails
		sum.Write(text)
	}
	return hex.EncodeToString(sum.Sum(nil))[:16]
}

// Managed returns the content of values.managed.yaml and the number of its header lines. The body follows the header
// unchanged. The header records the inputs and a digest of the body, which reveals manual edits without rendering.
func Managed(body []byte, in Inputs) (file []byte, above int) {
	var b bytes.Buffer
	b.WriteString(managedIntro)
	if in.Version != "" {
		b.WriteString(versionIntro + in.Version)
	}
	b.WriteString(".\n# Do not edit: put overrides in values.custom.yaml beside this file.\n")
	var inputs []string
	for _, input := range []struct{ name, digest string }{{"settings", in.Settings}, {"release", in.Release}} {
		if input.digest != "" {
			inputs = append(inputs, input.name+" "+input.digest)
		}
	}
	if len(inputs) > 0 {
		b.WriteString(inputsIntro + strings.Join(inputs, ", ") + "\n")
	}
	fmt.Fprintf(&b, "%s%s\n", digestIntro, digest(body))
	above = bytes.Count(b.Bytes(), []byte("\n"))
	b.Write(body)
	return b.Bytes(), above
}

// ReadManaged returns the body and the inputs of a values.managed.yaml, and reports whether its digest matches. A file
// without a digest is not intact, and all of it counts as the body. A conversion to CRLF is not an edit, and is undone
// in the returned body.
func ReadManaged(file []byte) (body []byte, in Inputs, intact bool) {
	rest := string(file)
	for line := range strings.Lines(rest) {
		if !strings.HasPrefix(line, "#") {
			return file, in, false
		}
		rest = rest[len(line):]
		line = strings.TrimRight(line, "\r\n")
		if version, ok := strings.CutPrefix(line, managedIntro+versionIntro); ok {
			in.Version = strings.TrimSuffix(version, ".")
		}
		if inputs, ok := strings.CutPrefix(line, inputsIntro); ok {
			in.read(inputs)
		}
		if sum, ok := strings.CutPrefix(line, digestIntro); ok {
			body, sum = []byte(rest), strings.TrimSpace(sum)
			if plain := yamltext.LF(body); sum == digest(plain) {
				return plain, in, true
			}
			return body, in, sum == digest(body)
		}
	}
	return file, in, false
}

func (in *Inputs) read(text string) {
	for input := range strings.SplitSeq(text, ", ") {
		switch name, digest, _ := strings.Cut(input, " "); name {
		case "settings":
			in.Settings = digest
		case "release":
			in.Release = digest
		}
	}
}

// Custom returns the content of values.custom.yaml: a header comment, followed by the given text. The file is needed
// even if the text is empty, because Argo CD fails on a missing value file.
func Custom(text []byte) []byte {
	return append([]byte(customIntro), text...)
}

func digest(body []byte) string {
	sum := sha256.Sum256(body)
	return hex.EncodeToString(sum[:])
}

// Changed compares these inputs with later ones, and describes each difference. Unknown inputs are ignored.
func (in Inputs) Changed(later Inputs) []string {
	var out []string
	differs := func(a, b string) bool { return a != "" && b != "" && a != b }
	if differs(in.Version, later.Version) && !argocd.SameRevision(in.Version, later.Version) {
		out = append(out, fmt.Sprintf("platform version %s to %s", in.Version, later.Version))
	}
	if differs(in.Settings, later.Settings) {
		out = append(out, "the settings in env/")
	}
	if differs(in.Release, later.Release) {
		out = append(out, "the release's entry in the registry")
	}
	return out
}
