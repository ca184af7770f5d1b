package secretvalues

import (
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

var (
	// publicID matches what looks generated, but is known to be no secret: a digest, and the ID of an LKE cluster, which
	// is a part of each host name of a platform without a domain of its own.
	publicID = regexp.MustCompile(`\bsha256:[0-9a-f]{64}\b|\blke\d+\b`)
	// imageKey matches the keys that name an image or its version, which can be the ID of a commit.
	imageKey = regexp.MustCompile(`^(image|imageTag|tag|digest|sha)$`)
)

// Suspects returns the values of a tree that count as secrets where no chart can tell: those that look generated, apart
// from images and public IDs.
func Suspects(tree map[string]any) []marker.Value {
	return slices.DeleteFunc(marker.Generated(tree), IsPublic)
}

// IsPublic reports whether a value is no secret, because it names an image or has no generated part but for a public ID.
func IsPublic(v marker.Value) bool {
	namesImage := imageKey.MatchString(v.Path[len(v.Path)-1].Key)
	return namesImage || len(tokensOf(v.Text())) == 0
}

func tokensOf(text string) []string { return mask.Tokens(publicID.ReplaceAllString(text, " ")) }

// HideSuspects masks what looks generated in a key or a path.
func HideSuspects(text string) string { return secret.Texts(tokensOf(text)).Hide(text) }
