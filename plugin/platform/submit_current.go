package platform

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/backup"
)

// printCurrent prints the app's custom file, below a comment that names this version as the base of any edit of it.
func (o *submitOptions) printCurrent(ctx context.Context) error {
	client, err := o.Connection.Client()
	if err != nil {
		return err
	}
	text, err := move.ReadCopy(ctx, client, o.request.App)
	if err != nil {
		return o.withNextStep(nil, err)
	}
	// The output may overwrite a file that was submitted from the same version, and would lack that submission's changes.
	o.sentRecord(client, submission.Digest(text)).forget()
	_, err = io.WriteString(o.Streams.Out, submission.WithBaseLine(text))
	return err
}

// sentRecord is the path of a local note about one version of an app's custom file: which edited copy of that version was
// submitted last, and the digest of its text. With the note, the user can go on editing that copy after it is committed,
// although its comment still names the older version. Without a state directory, the path is "".
type sentRecord string

// sentRecord returns the record for a version of the app's custom file in this cluster. base is the version's digest, or ""
// for a file that names none.
func (o *submitOptions) sentRecord(client *cluster.Client, base string) sentRecord {
	backups, _ := backup.Folder(o.Env.Lookup)
	if backups == "" {
		return ""
	}
	name := submission.Digest(client.Host() + "\n" + o.request.App.String() + "\n" + base)
	return sentRecord(filepath.Join(filepath.Dir(backups), "submitted", name))
}

// digestOf returns the digest of the text that was last submitted from a file, or "" if the record is about no such file.
func (r sentRecord) digestOf(file string) string {
	data, _ := os.ReadFile(string(r))
	digest, path, _ := strings.Cut(string(data), " ")
	if path == "" || path != regularPath(file) {
		return ""
	}
	return digest
}

// save notes that a text was submitted from a file. It ignores errors, because a missing record can only cause a conflict.
func (r sentRecord) save(file, text string) {
	if r == "" || os.MkdirAll(filepath.Dir(string(r)), 0o700) != nil {
		return
	}
	_ = os.WriteFile(string(r), []byte(submission.Digest(text)+" "+regularPath(file)), 0o600)
}

func (r sentRecord) forget() {
	_ = os.Remove(string(r)) // Usually there is none.
}

// regularPath returns the absolute path of a regular file. It returns "" for standard input or a pipe, whose name does
// not tell one text from another.
func regularPath(file string) string {
	info, err := os.Stat(file)
	if err != nil || !info.Mode().IsRegular() {
		return ""
	}
	path, _ := filepath.Abs(file) // "" if it fails
	return path
}
