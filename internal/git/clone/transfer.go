package clone

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/packfile"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/capability"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/sideband"
	"github.com/go-git/go-git/v5/plumbing/transport"
	"github.com/go-git/go-git/v5/storage/filesystem"
)

const (
	connectTime  = 20 * time.Second
	transferTime = 2 * time.Minute
)

// session is a connection for one fetch or push. go-git's Remote is not used: it reads every tree of the history for
// each push, and cannot require the remote's head to be the one that a plan was based on.
type session struct {
	transport.Session
	offers *capability.List
	head   plumbing.Hash
}

// connect opens a session and reads the branch's head. It waits in a goroutine, because go-git's SSH ignores ctx.
func (r *remote) connect(ctx context.Context, push bool) (*session, error) {
	ctx, stop := context.WithTimeout(ctx, connectTime)
	defer stop()
	s, done := &session{}, make(chan error)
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
	var opened transport.Session
	if endpoint := r.endpoint; push { // copied, because go-git changes the endpoint on a redirect
		opened, err = r.client.NewReceivePackSession(&endpoint, r.auth)
	} else {
		opened, err = r.client.NewUploadPackSession(&endpoint, r.auth)
	}
	if err != nil {
		return err
	}
	s.Session = opened
	refs, err := s.AdvertisedReferencesContext(ctx)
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

// fetch downloads the remote's head as a pack. The have argument is a local commit, or zero for a new shallow clone.
func (s *session) fetch(ctx context.Context, store *filesystem.Storage, have plumbing.Hash) (err error) {
	ctx, stop := context.WithTimeout(ctx, transferTime)
	defer stop()
	request := packp.NewUploadPackRequestFromCapabilities(s.offers)
	request.Wants = []plumbing.Hash{s.head}
	if request.Shallows, err = store.Shallow(); err != nil {
		return err
	}
	if !have.IsZero() {
		request.Haves = []plumbing.Hash{have}
	}
	if s.offers.Supports(capability.Shallow) {
		if err = request.Capabilities.Set(capability.Shallow); have.IsZero() {
			request.Depth = packp.DepthCommits(depth)
		}
	}
	response, errFetch := s.Session.(transport.UploadPackSession).UploadPack(ctx, request)
	if err = cmp.Or(errFetch, err); err != nil {
		return err
	}
	defer response.Close() //nolint:errcheck // read only
	var pack io.Reader = response
	if request.Capabilities.Supports(capability.Sideband64k) || request.Capabilities.Supports(capability.Sideband) {
		pack = sideband.NewDemuxer(sideband.Sideband64k, response)
	}
	if err := packfile.UpdateObjectStorage(store, pack); err != nil || len(response.Shallows) == 0 {
		return err
	}
	return store.SetShallow(response.Shallows)
}

// push sends objects, and moves the branch from the session's head to commit.
func (s *session) push(ctx context.Context, store *filesystem.Storage, branch plumbing.ReferenceName, commit plumbing.Hash, objects []plumbing.Hash) error {
	ctx, stop := context.WithTimeout(ctx, transferTime)
	defer stop()
	var pack bytes.Buffer
	if _, err := packfile.NewEncoder(&pack, store, false).Encode(objects, 0); err != nil {
		return err
	}
	request := packp.NewReferenceUpdateRequestFromCapabilities(s.offers)
	request.Commands, request.Packfile = []*packp.Command{{Name: branch, Old: s.head, New: commit}}, io.NopCloser(&pack)
	report, err := s.Session.(transport.ReceivePackSession).ReceivePack(ctx, request)
	if err == nil && report == nil {
		return errors.New("the server did not confirm the push")
	}
	return err
}
