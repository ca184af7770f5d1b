package output

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// DigestLine starts the comment that has the digest of an object.
const DigestLine = "# Digest: "

// digestBytes is the length of a digest. It only has to tell apart two versions of one object.
const digestBytes = 6

// Digest identifies the version of the document's object. It is computed from the printed Text alone, so it cannot confirm a
// guess of a masked value.
func (d Document) Digest() string {
	sum := sha256.Sum256([]byte(d.stableText()))
	return hex.EncodeToString(sum[:digestBytes])
}

// stableText returns the Text without the random fields, since a time differs in each render. It also leaves out the data of
// Secrets, so that the digest stays harmless if somebody encrypts or removes that data after --show-secrets.
func (d Document) stableText() string {
	if d.StandIns == nil && !strings.Contains(d.Text, "kind: Secret\n") {
		return strings.TrimSpace(d.Text)
	}
	parsed, err := values.Parse("", []byte(d.Text))
	if err != nil { // The Text was printed from a tree, so only its size can be the cause. No digest of it may show a secret.
		return d.stem
	}
	leftOut := slices.Clone(d.StandIns)
	for _, field := range manifest.SecretFields(parsed.Values) {
		leftOut = append(leftOut, field.String())
	}
	return phrase.JSON(values.Rewrite(parsed.Values, func(at values.Path, value any) (any, bool) {
		return value, !slices.Contains(leftOut, at.String())
	}))
}
