// Package valuesinput reads the value files that commands work on. It refuses two kinds of file that Helm would accept:
// encrypted files, and the empty file that a failed export leaves.
package valuesinput

import (
	"bytes"
	"errors"
	"io/fs"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	ruleParse      = "values-parse"
	ruleMissing    = "managed-missing"
	ruleUnreadable = "managed-unreadable"
)

// Parse is like values.Parse, but also returns a *values.Error for an encrypted file.
func Parse(name string, text []byte) (*values.Document, error) {
	return For(helmversion.V3).Parse(name, text)
}

// Managed is short for For(helm.V3).Managed.
func Managed(data []byte, name string, err error) (*values.Document, finding.Finding) {
	return For(helmversion.V3).Managed(data, name, err)
}

// For selects the version of Helm that files are read with, as in For(helm.V4).Parse.
type For helmversion.Major

// Parse is like the function Parse, for this version of Helm.
func (major For) Parse(name string, text []byte) (*values.Document, error) {
	if f, encrypted := Encrypted(name, text); encrypted {
		return nil, &values.Error{Name: name, Line: f.Line, Column: f.Column, Message: f.Message + "; " + f.Next.String()}
	}
	return helmversion.Major(major).Parse(name, text)
}

// Encrypted returns the finding for a file that is encrypted. Such a file must not be edited or replaced either.
func Encrypted(name string, text []byte) (finding.Finding, bool) {
	tool := encryptedWith(text)
	return finding.Finding{
		Rule: ruleParse, Severity: finding.Error, File: name, Line: 1, Column: 1,
		Message: "the file is encrypted by " + tool + ", and Argo CD passes it to Helm without decrypting it",
		Next:    "move its secrets to a SealedSecret or ExternalSecret, and commit the other values in plain text",
	}, tool != ""
}

func encryptedWith(text []byte) string {
	start := bytes.TrimLeft(text, "\ufeff \r\n")
	for _, format := range []struct{ header, tool string }{
		{"\x00GITCRYPT\x00", "git-crypt"},
		{"$ANSIBLE_VAULT;", "Ansible Vault"},
		{"age-encryption.org/v1\n", "age"},
		{"-----BEGIN AGE ENCRYPTED FILE-----", "age"},
		{"-----BEGIN PGP MESSAGE-----", "PGP"},
		{"U2FsdGVkX1", "OpenSSL"}, // the format that transcrypt writes
	} {
		if bytes.HasPrefix(start, []byte(format.header)) {
			return format.tool
		}
	}
	if bytes.Contains(text, []byte("sops")) { // avoids parsing most files twice
		if doc, err := values.Parse("", text); err == nil && HasSOPS(doc) {
			return "SOPS"
		}
	}
	return ""
}

// HasSOPS reports whether a document has the metadata that SOPS adds when it encrypts a file.
func HasSOPS(doc *values.Document) bool {
	sops, _ := doc.Values["sops"].(map[string]any)
	return sops["mac"] != nil
}

// FindingError is a finding used as an error. When Managed receives this error, it returns the finding unchanged.
type FindingError finding.Finding

func (e FindingError) Error() string { return e.Message }

// SameMeaning reports whether two value files have the same values, comparing long numbers exactly. It returns false if
// either file does not parse.
func SameMeaning(a, b []byte) bool {
	x, errX := values.Parse("", a)
	y, errY := values.Parse("", b)
	return errX == nil && errY == nil && values.Equal(x.Values, y.Values) && len(values.Split(x, y).Custom()) == 0
}

// Managed parses the result of release.Managed.Read. If the document is nil, the finding gives the reason.
func (major For) Managed(data []byte, name string, err error) (*values.Document, finding.Finding) {
	const export = "export it again with helmfile write-values"
	fail := func(rule, message string, next finding.Advice) (*values.Document, finding.Finding) {
		return nil, finding.Finding{Rule: rule, Severity: finding.Error, Message: message, Next: next}
	}
	switch problem, isProblem := errors.AsType[FindingError](err); {
	case isProblem:
		return nil, finding.Finding(problem)
	case errors.Is(err, fs.ErrNotExist):
		return fail(ruleMissing, "managed values not found: "+name, "run helmfile write-values, or check --managed")
	case err != nil:
		return fail(ruleUnreadable, err.Error(), "")
	case len(bytes.Trim(data, "\ufeff- \t\r\n")) == 0:
		return fail(ruleUnreadable, name+" is empty; helmfile writes {} where there are no values", export)
	}
	doc, err := major.Parse(name, data)
	switch {
	case err != nil:
		return nil, Unreadable(err, "correct the platform's values of this app")
	case doc.MoreDocuments:
		return fail(ruleParse, name+" holds more than one document; Helm 3 reads the first, Helm 4 all",
			"write it with one document")
	}
	return doc, finding.Finding{}
}

// Unreadable converts an error of Parse to a finding, with the error's file and position.
func Unreadable(err error, next finding.Advice) finding.Finding {
	f := finding.Finding{Rule: ruleParse, Severity: finding.Error, Message: err.Error(), Next: next}
	if at, ok := errors.AsType[*values.Error](err); ok {
		f.File, f.Line, f.Column, f.Message = at.Name, at.Line, at.Column, at.Message
	}
	return f
}
