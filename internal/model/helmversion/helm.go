// Package helmversion identifies the major version of Helm that commands use. Package helmsdk runs that version.
package helmversion

import (
	"bytes"
	"errors"
	"regexp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Major is a major version of Helm. Auto, the zero value, acts as V3.
type Major string

// The choices of --helm.
const (
	Auto Major = ""
	V3   Major = "3"
	V4   Major = "4"
	// OfArgoCD asks for the Helm that Argo CD runs. Until that is known, it acts as V4, which the reference version runs.
	OfArgoCD Major = "auto"
	// Both acts as V4, and also makes the validate command report where Helm 3 gives a different result.
	Both Major = "both"
)

// ParseMajor reads auto, 3 or 4.
func ParseMajor(text string) (Major, error) {
	switch m := Major(text); m {
	case OfArgoCD:
		return Auto, nil
	case Auto, V3, V4:
		return m, nil
	}
	return Auto, errors.New("use auto, 3 or 4")
}

// Of returns the Helm that a version of Argo CD renders with.
func Of(argoCD argoversion.Version) Major {
	if argoCD.Has(argoversion.HelmVersion4) {
		return V4
	}
	return V3
}

// Is4 reports whether m acts as Helm 4.
func (m Major) Is4() bool { return m == V4 || m == Both || m == OfArgoCD }

// Version returns the version of the library that is built in.
func (m Major) Version() string {
	if m.Is4() {
		return "v4.3.3"
	}
	return "v3.22.2"
}

// Parse reads a values file as this version of Helm does.
func (m Major) Parse(name string, text []byte) (*values.Document, error) {
	return m.ParseWith(nil, name, text)
}

// ParseWith is like Parse, and shares its work with the other users of a parser.
func (m Major) ParseWith(parser *values.Parser, name string, text []byte) (*values.Document, error) {
	if m.Is4() {
		return parser.ParseAll(name, text)
	}
	return parser.Parse(name, text)
}

// blockScalar matches the header of a block scalar.
var blockScalar = regexp.MustCompile(`(?m)[:-] +[|>][+\d-]*\s*(#.*)?$`)

// MayParseOtherwise reports whether the two versions can read other values from a text: it may have several documents, or end in a
// block scalar without a newline.
func MayParseOtherwise(text []byte) bool {
	hasSeparator := bytes.Contains(text, []byte("\n---")) || bytes.HasPrefix(text, []byte("--- "))
	return hasSeparator || (!bytes.HasSuffix(text, []byte("\n")) && blockScalar.Match(text))
}
