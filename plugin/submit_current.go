package plugin

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/backup"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/submission"
)

// printCurrent prints the app's custom file, and remembers its digest as the base of the user's next submission.
func (o *submitOptions) printCurrent(ctx context.Context) error {
	client, err := o.connection.client()
	if err != nil {
		return err
	}
	text, err := move.ReadCopy(ctx, client, o.request.App)
	if err != nil {
		return o.withNextStep(nil, err)
	}
	seen, err := o.lastRead(ctx, client)
	if err != nil {
		return err
	}
	if _, err := io.WriteString(o.streams.Out, text); err != nil {
		return err
	}
	digest := submission.Digest(text)
	if before := seen.digest(); before != "" && before != digest {
		o.warn("the file has changed since you last read it; submitting an edit of the earlier version would undo that change")
	}
	if err := seen.save(digest); err != nil {
		o.warn("cannot remember which version you read, so your submission may conflict: %v; "+
			"set XDG_STATE_HOME to a writable folder", err)
	}
	return nil
}

// readRecord is the path of the local file with the digest that --current last printed, or "" if there is no state
// directory. The digest cannot travel in the printed file, which has to stay as git has it.
type readRecord string

// lastRead returns the record of this cluster, user and app.
func (o *submitOptions) lastRead(ctx context.Context, client *cluster.Client) (readRecord, error) {
	user, err := client.User(ctx)
	backups, _ := backup.Folder(o.env.Lookup)
	if err != nil || backups == "" {
		return "", err
	}
	name := submission.Digest(client.Host() + "\n" + user + "\n" + o.request.App.String())
	return readRecord(filepath.Join(filepath.Dir(backups), "read", name)), nil
}

// digest returns "" if nothing is recorded.
func (r readRecord) digest() string {
	data, _ := os.ReadFile(string(r))
	return string(data)
}

func (r readRecord) save(digest string) error {
	if r == "" {
		return errors.New("no home folder")
	}
	if err := os.MkdirAll(filepath.Dir(string(r)), 0o700); err != nil {
		return err
	}
	return os.WriteFile(string(r), []byte(digest), 0o600)
}

// forget removes the record once a submission carries the base. The user's next one derives its base from that.
func (r readRecord) forget() {
	_ = os.Remove(string(r)) // a record that stays can only cause a conflict
}
