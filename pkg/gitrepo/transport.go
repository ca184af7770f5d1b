package gitrepo

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	gogit "github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
)

func (r *Repo) goGitRemote(address string) *gogit.Remote {
	return gogit.NewRemote(r.objects[0], &config.RemoteConfig{Name: "origin", URLs: []string{address}})
}

// listRemote returns the object IDs of a remote's refs by name. Annotated tags are resolved to their commits.
func (r *Repo) listRemote(ctx context.Context, remote string) (map[string]string, error) {
	ids := map[string]string{}
	out, err := r.git.Output(ctx, "ls-remote", "--", remote)
	for line := range strings.Lines(out) {
		if id, name, _ := strings.Cut(strings.TrimSpace(line), "\t"); objectID.MatchString(id) {
			ids[name] = id
		}
	}
	if !r.git.Found() {
		var refs []*plumbing.Reference
		refs, err = r.goGitRemote(remote).ListContext(ctx, &gogit.ListOptions{PeelingOption: gogit.AppendPeeled})
		for _, ref := range refs {
			ids[ref.Name().String()] = ref.Hash().String()
		}
		for _, ref := range refs {
			if ref.Type() == plumbing.SymbolicReference {
				ids[ref.Name().String()] = ids[ref.Target().String()]
			}
		}
	}
	for name, id := range ids {
		if tag, ok := strings.CutSuffix(name, "^{}"); ok {
			ids[tag] = id
			delete(ids, name)
		}
	}
	return ids, err
}

// fetch fetches refspecs with the given history depth. A depth of 0 fetches the full history.
func (r *Repo) fetch(ctx context.Context, remote string, depth int, specs ...string) error {
	if r.git.Found() {
		args := []string{"fetch", "--quiet", "--no-tags", "--no-recurse-submodules"}
		if depth > 0 {
			args = append(args, fmt.Sprint("--depth=", depth))
		}
		return r.git.Run(ctx, slices.Concat(args, []string{"--", remote}, specs)...)
	}
	options := &gogit.FetchOptions{Depth: depth, Tags: gogit.NoTags}
	for _, spec := range specs {
		options.RefSpecs = append(options.RefSpecs, config.RefSpec(spec))
	}
	if err := r.goGitRemote(remote).FetchContext(ctx, options); !errors.Is(err, gogit.NoErrAlreadyUpToDate) {
		return err
	}
	return nil
}

// masked returns a remote's error on one line, without credentials, and with the next step if one is known.
func (r *Repo) masked(err error) error {
	text := strings.ReplaceAll(r.git.Sanitize(err.Error()), "\n", " ")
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
