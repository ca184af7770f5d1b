package clone

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/packfile"
	"github.com/go-git/go-git/v5/plumbing/format/pktline"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/capability"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/sideband"
	"github.com/go-git/go-git/v5/plumbing/transport"
	"github.com/go-git/go-git/v5/storage/filesystem"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
)

const (
	connectTime  = 20 * time.Second
	transferTime = 10 * time.Minute // for a transfer that keeps making progress
)

// session is a connection for one fetch or push. go-git's Remote is not used: it reads every tree of the history for
// each push, and cannot require the remote's head to be the one that a plan was based on.
type session struct {
	transport.Session
	login      fetch.HTTPLogin
	offers     *capability.List
	head       plumbing.Hash
	stallLimit time.Duration
}

// connect opens a session and reads the branch's head. It waits in a goroutine, because go-git's SSH ignores ctx.
func (r *remote) connect(ctx context.Context, push bool) (*session, error) {
	ctx, stop := context.WithTimeout(ctx, connectTime)
	defer stop()
	s := &session{login: r.login, stallLimit: r.stallLimit}
	done := make(chan error)
	go func() {
		err := s.open(ctx, r, push)
		select {
		case done <- err:
		case <-ctx.Done():
			err = ctx.Err()
		}
		if err != nil {
			s.close()
		}
	}()
	select {
	case err := <-done:
		if err == nil {
			return s, nil
		}
		return nil, r.explain(err)
	case <-ctx.Done():
		return nil, fmt.Errorf("%s: no answer: %w", r.url, ctx.Err())
	}
}

func (s *session) open(ctx context.Context, r *remote, push bool) (err error) {
	var auth transport.AuthMethod = &s.login
	if r.key != nil {
		auth = r.key
	}
	endpoint := r.endpoint // copied, because go-git changes the endpoint on a redirect
	var opened transport.Session
	if push {
		opened, err = r.client.NewReceivePackSession(&endpoint, auth)
	} else {
		opened, err = r.client.NewUploadPackSession(&endpoint, auth)
	}
	if err != nil {
		return err
	}
	s.Session = opened
	refs, err := s.AdvertisedReferencesContext(ctx)
	if errors.Is(err, pktline.ErrInvalidPktLen) {
		return errors.New("the answer is not git's, but something such as a sign-in page; check repoUrl and the login in the git Secret")
	}
	if err == nil {
		s.offers, s.head = refs.Capabilities, refs.References[r.branch.String()]
	} else if !errors.Is(err, transport.ErrEmptyRemoteRepository) {
		return err
	}
	if s.head.IsZero() {
		return fmt.Errorf("branch %s does not exist; push it, or correct branch in the git Secret", r.branch.Short())
	}
	return nil
}

func (s *session) close() {
	if s.Session != nil {
		_ = s.Close() // an error on close cannot change the result of the fetch or push
	}
}

// transfer runs the session's fetch or push, and gives up if it stalls. The connection goes to that call, which closes
// it, because the call can outlive transfer.
func transfer[T any](ctx context.Context, s *session, do func(context.Context, transport.Session, io.Writer) (T, error)) (T, error) {
	ctx, stop := context.WithTimeout(ctx, transferTime)
	defer stop()
	connection := s.Session
	s.Session = nil
	return fetch.UntilStalled(ctx, s.stallLimit, func(ctx context.Context, progress io.Writer) (T, error) {
		defer connection.Close() //nolint:errcheck // the result is known by then
		return do(ctx, connection, progress)
	})
}

// fetch downloads a commit into a pack. The have argument is a local commit, or zero for a new shallow clone.
func (s *session) fetch(ctx context.Context, store *filesystem.Storage, into *pack, want, have plumbing.Hash) (err error) {
	request := packp.NewUploadPackRequestFromCapabilities(s.offers)
	request.Wants = []plumbing.Hash{want}
	if request.Shallows, err = store.Shallow(); err != nil {
		return err
	}
	if !have.IsZero() {
		request.Haves = []plumbing.Hash{have}
	}
	if s.offers.Supports(capability.Shallow) {
		if err := request.Capabilities.Set(capability.Shallow); err != nil {
			return err
		}
		if have.IsZero() {
			request.Depth = packp.DepthCommits(depth)
		}
	}
	shallows, err := transfer(ctx, s, func(ctx context.Context, connection transport.Session, progress io.Writer) ([]plumbing.Hash, error) {
		response, err := connection.(transport.UploadPackSession).UploadPack(ctx, request)
		if err != nil {
			return nil, err
		}
		defer response.Close() //nolint:errcheck // read only
		var data io.Reader = download{response, progress}
		if request.Capabilities.Supports(capability.Sideband64k) || request.Capabilities.Supports(capability.Sideband) {
			data = sideband.NewDemuxer(sideband.Sideband64k, data)
		}
		return response.Shallows, into.receive(data)
	})
	if err != nil || len(shallows) == 0 {
		return err
	}
	return store.SetShallow(shallows)
}

// download reports what a server sends as progress, except for the empty packets that git sends while it hangs. go-git
// reads such a packet as four bytes of length and one of content.
type download struct {
	response io.Reader
	progress io.Writer
}

func (d download) Read(buffer []byte) (int, error) {
	n, err := d.response.Read(buffer)
	if len(buffer) > 4 {
		_, _ = d.progress.Write(buffer[:n]) // it never fails
	}
	return n, err
}

// push sends objects, and moves the branch from the session's head to commit. It reports whether the server has answered.
func (s *session) push(ctx context.Context, store *filesystem.Storage, branch plumbing.ReferenceName, commit plumbing.Hash, objects []plumbing.Hash) (isAnswered bool, err error) {
	var pack bytes.Buffer
	if _, err := packfile.NewEncoder(&pack, store, false).Encode(objects, 0); err != nil {
		return false, err
	}
	request := packp.NewReferenceUpdateRequestFromCapabilities(s.offers)
	request.Commands = []*packp.Command{{Name: branch, Old: s.head, New: commit}}
	// A server's hooks give their reasons only on a side band.
	if s.offers.Supports(capability.Sideband64k) {
		if err := request.Capabilities.Set(capability.Sideband64k); err != nil {
			return false, err
		}
	}
	report, err := transfer(ctx, s, func(ctx context.Context, connection transport.Session, progress io.Writer) (*packp.ReportStatus, error) {
		var said gitcmd.Messages
		request.Progress = io.MultiWriter(&said, progress)
		s.login.Progress = progress
		request.Packfile = io.NopCloser(io.TeeReader(&pack, progress))
		report, err := connection.(transport.ReceivePackSession).ReceivePack(ctx, request)
		return report, said.Explain(err)
	})
	if err == nil && report == nil {
		return false, errors.New("the server did not confirm the push")
	}
	return report != nil, err
}
