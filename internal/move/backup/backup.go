// Package backup reads and writes the backup file of a migration. The file holds the declared form of each Application
// before the migration, plus a Record with the other data that a rollback needs.
package backup

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Annotation is the key of the annotation that holds a Record as JSON. Using an annotation keeps the backup a plain
// stream of Applications, which kubectl get, diff and apply can read.
const Annotation = argocd.BackupAnnotation

// ErrCutOff reports that a backup lacks its end marker. A truncated backup can still be valid YAML, so the missing
// marker may be the only sign.
var ErrCutOff = errors.New("the backup is truncated")

// A backup whose header contains wholeLine must end with endLine.
const (
	endLine   = "# End of the backup."
	wholeLine = "# It is whole if it ends with: " + endLine
)

// ErrRecord reports that Annotation does not contain a valid Record.
var ErrRecord = errors.New("the annotation " + Annotation + " was not written by kubectl apl")

// Record holds the data that a rollback needs in addition to the declared Application.
type Record struct {
	// UID is the UID of the live Application, or empty if it was not recorded.
	UID string `json:"uid,omitempty"`
	// SourceOwners are the field managers that owned spec.source, or empty if they are unknown.
	SourceOwners []argocd.Manager `json:"sourceOwners,omitempty"`
	// TrackedBy names the Application that synced this one before the migration, if any.
	TrackedBy string `json:"trackedBy,omitempty"`
	// RootApp names the Application that syncs this one after the migration.
	RootApp string `json:"rootApp,omitempty"`
	// Files maps the repo path of each value file that the migration wrote to its Digest.
	Files map[string]string `json:"files,omitempty"`
}

// Entry is one Application of a backup.
type Entry struct {
	// Application is the Application as it was read. The backup stores only its declared form.
	Application *argocd.Application
	// Record is nil if the file was not written by a migration.
	Record *Record
}

// UID returns the UID of the live Application that was backed up, or "" if it was not recorded.
func (e Entry) UID() string {
	if e.Record != nil && e.Record.UID != "" {
		return e.Record.UID
	}
	return e.Application.UID()
}

// Encode returns a backup file: a header comment with instructions, then one YAML document per entry. The header
// records the given time and program version. The result contains live values, including secrets.
func Encode(entries []Entry, written time.Time, version string) ([]byte, error) {
	var b bytes.Buffer
	fmt.Fprintf(&b, `# Written by kubectl apl %s on %s, before it moved what is below to git.
# Applications as they were declared in the cluster, with their inline values: keep this file as you keep passwords.
# Put them back:  kubectl apl rollback -f THIS-FILE
# kubectl apply does not: spec.sources would stay, and win over spec.source.
%s
`, version, written.UTC().Format(time.RFC3339), wholeLine)
	for _, e := range entries {
		object := e.Application.Declared()
		if e.Record != nil {
			text, err := json.Marshal(e.Record)
			if err != nil {
				return nil, fmt.Errorf("back up Application %s: %w", e.Application.Name(), err)
			}
			metadata, _ := object["metadata"].(map[string]any)
			annotations, ok := metadata["annotations"].(map[string]any)
			if !ok {
				annotations = map[string]any{}
				metadata["annotations"] = annotations
			}
			annotations[Annotation] = string(text)
		}
		document, err := values.Marshal(object)
		if err != nil {
			return nil, fmt.Errorf("back up Application %s: %w", e.Application.Name(), err)
		}
		if err := verifyRoundTrip(object, document); err != nil {
			return nil, fmt.Errorf("back up Application %s: %w", e.Application.Name(), err)
		}
		b.WriteString("---\n")
		b.Write(document)
	}
	b.WriteString(endLine + "\n")
	return b.Bytes(), nil
}

func verifyRoundTrip(object map[string]any, document []byte) error {
	again, err := values.DecodeObject("backup", document)
	if err != nil {
		return err
	}
	if !values.Equal(object, again) {
		return errors.New("its YAML does not round-trip")
	}
	return nil
}

// Decode reads a backup, or any stream of Applications. The name argument identifies the stream in errors. An error
// either comes from argocd.Read or wraps ErrRecord or ErrCutOff.
func Decode(name string, r io.Reader) ([]Entry, error) {
	var entries []Entry
	ends := &endDetector{}
	_, err := argocd.Read(name, io.TeeReader(r, ends), func(a *argocd.Application) error {
		e := Entry{Application: a}
		if text := a.Annotation(Annotation); text != "" {
			e.Record = &Record{}
			if err := json.Unmarshal([]byte(text), e.Record); err != nil {
				return fmt.Errorf("%s:%d: Application %s: %w", a.File, a.Line, a.Name(), ErrRecord)
			}
		}
		entries = append(entries, e)
		return nil
	})
	if err == nil && ends.missing() {
		err = fmt.Errorf("%s: %w: last line %q is missing; use a complete copy", name, ErrCutOff, endLine)
	}
	return entries, err
}

// endDetector is an io.Writer that detects a truncated backup: wholeLine appears without a later endLine.
type endDetector struct {
	line []byte // start of the current line, enough to recognize the markers
	open bool
}

// Write scans the next part of the stream. It never fails.
func (e *endDetector) Write(data []byte) (int, error) {
	for _, c := range data {
		switch {
		case c == '\n':
			e.endOfLine()
		case len(e.line) <= len(wholeLine)+1:
			e.line = append(e.line, c)
		}
	}
	return len(data), nil
}

func (e *endDetector) endOfLine() {
	switch string(bytes.TrimRight(e.line, "\r")) {
	case wholeLine:
		e.open = true
	case endLine:
		e.open = false
	}
	e.line = e.line[:0]
}

func (e *endDetector) missing() bool {
	e.endOfLine()
	return e.open
}

// Digest returns a SHA-256 digest of the values in a file, ignoring comments and formatting. If the file cannot be
// parsed, the digest covers its raw bytes.
func Digest(path string, data []byte) string {
	if tree, err := values.DecodeObject(path, data); err == nil {
		if bytes.Contains(data, []byte("\n---")) { // Helm 4 also reads values from later documents
			if all, err := values.ParseAll(path, data); err == nil && all.MoreDocuments {
				tree = all.Values
			}
		}
		if text, err := values.Marshal(tree); err == nil {
			data = text
		}
	}
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}
