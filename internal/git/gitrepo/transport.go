package gitrepo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	gogit "github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/capability"
	"github.com/go-git/go-git/v5/plumbing/transport"
	"github.com/go-git/go-git/v5/storage/filesystem"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
)

// Azure DevOps refuses a client without multi_ack, which go-git hides from every server's offer. go-git sends all its
// commits at once and skips the answers, so it needs no more support than it has. thin-pack must stay hidden: it cannot
// read a pack whose deltas are based on the objects of an earlier fetch. The controller's clone relies on this too.
func init() { //nolint:gochecknoinits // the list is global and has no lock, so it must be written before any fetch
	transport.UnsupportedCapabilities = slices.DeleteFunc(transport.UnsupportedCapabilities, func(c capability.Capability) bool {
		return c == capability.MultiACK || c == capability.MultiACKDetailed
	})
}

func (r *Repo) goGitRemote(progress io.Writer, address string) *gogit.Remote {
	storage := watchedStorage{r.objects[0], progress}
	return gogit.NewRemote(storage, &config.RemoteConfig{Name: "origin", URLs: []string{address}})
}

// watchedStorage reports go-git's work on objects as progress, because go-git reports only the server's messages.
type watchedStorage struct {
	*filesystem.Storage
	progress io.Writer
}

func (s watchedStorage) EncodedObject(kind plumbing.ObjectType, id plumbing.Hash) (plumbing.EncodedObject, error) {
	_, _ = s.progress.Write(id[:]) // it never fails
	return s.Storage.EncodedObject(kind, id)
}

func (s watchedStorage) PackfileWriter() (io.WriteCloser, error) {
	pack, err := s.Storage.PackfileWriter()
	if err != nil {
		return nil, err
	}
	return struct {
		io.Writer
		io.Closer
	}{io.MultiWriter(pack, s.progress), pack}, nil
}

// listRemote returns the object IDs of a remote's refs by name. Annotated tags are resolved to their commits.
func (r *Repo) listRemote(ctx context.Context, remote string) (map[string]string, error) {
	ids, err := fetch.UntilStalled(ctx, r.stallLimit, func(ctx context.Context, progress io.Writer) (map[string]string, error) {
		if r.git.Found() {
			return r.listWithGit(ctx, progress, remote)
		}
		return r.listWithGoGit(ctx, progress, remote)
	})
	for name, id := range ids {
		if tag, ok := strings.CutSuffix(name, "^{}"); ok {
			ids[tag] = id
			delete(ids, name)
		}
	}
	return ids, err
}

func (r *Repo) listWithGit(ctx context.Context, progress io.Writer, remote string) (map[string]string, error) {
	ids := map[string]string{}
	out, err := r.git.WithProgress(progress).Output(ctx, "ls-remote", "--", remote)
	for line := range strings.Lines(out) {
		if id, name, _ := strings.Cut(strings.TrimSpace(line), "\t"); objectID.MatchString(id) {
			ids[name] = id
		}
	}
	return ids, err
}

func (r *Repo) listWithGoGit(ctx context.Context, progress io.Writer, remote string) (map[string]string, error) {
	ids := map[string]string{}
	refs, err := r.goGitRemote(progress, remote).ListContext(ctx, &gogit.ListOptions{PeelingOption: gogit.AppendPeeled})
	for _, ref := range refs {
		ids[ref.Name().String()] = ref.Hash().String()
	}
	for _, ref := range refs {
		if ref.Type() == plumbing.SymbolicReference {
			ids[ref.Name().String()] = ids[ref.Target().String()]
		}
	}
	return ids, err
}

// fetch fetches refspecs with the given history depth. A depth of 0 fetches the full history.
func (r *Repo) fetch(ctx context.Context, remote string, depth int, specs ...string) error {
	_, err := fetch.UntilStalled(ctx, r.stallLimit, func(ctx context.Context, progress io.Writer) (string, error) {
		if !r.git.Found() {
			return "", r.fetchWithGoGit(ctx, progress, remote, depth, specs)
		}
		args := []string{"fetch", "--progress", "--no-tags", "--no-recurse-submodules"}
		if depth > 0 {
			args = append(args, fmt.Sprint("--depth=", depth))
		}
		// git shows the progress of a download only if it keeps the pack.
		return r.git.WithProgress(progress).WithConfig("fetch.unpackLimit=1").Output(ctx, slices.Concat(args, []string{"--", remote}, specs)...)
	})
	return err
}

func (r *Repo) fetchWithGoGit(ctx context.Context, progress io.Writer, remote string, depth int, specs []string) error {
	options := &gogit.FetchOptions{Depth: depth, Tags: gogit.NoTags, Progress: progress}
	for _, spec := range specs {
		options.RefSpecs = append(options.RefSpecs, config.RefSpec(spec))
	}
	if err := r.goGitRemote(progress, remote).FetchContext(ctx, options); !errors.Is(err, gogit.NoErrAlreadyUpToDate) {
		return err
	}
	return nil
}

// masked returns a remote's error on one line, without credentials, and with the next step if one is known.
func (r *Repo) masked(err error) error {
	text := gitcmd.Quote(err.Error(), r.git.Secrets...)
	for _, known := range []struct{ pattern, next string }{
		{"key mismatch|HAS CHANGED", "find out why the host key differs from known_hosts"},
		{"known ?hosts|Host key verification", "connect to the host with ssh once, and confirm its key"},
		{"SSH_AUTH_SOCK|ssh: |publickey", "check that ssh reaches the host, and add your key with ssh-add"},
		{"prompts disabled|uthentication (failed|required)", "add a login for the host to git's credential helper"},
	} {
		if regexp.MustCompile(known.pattern).MatchString(text) {
			return &remoteError{text + "; " + known.next, err}
		}
	}
	return &remoteError{text, err}
}

// remoteError supports errors.Is for its cause. It has no Unwrap method, because the cause may contain credentials.
type remoteError struct {
	text string
	err  error
}

func (e *remoteError) Error() string        { return e.text }
func (e *remoteError) Is(target error) bool { return errors.Is(e.err, target) }
