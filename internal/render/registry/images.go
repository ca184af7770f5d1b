package registry

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"oras.land/oras-go/v2/errdef"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/errcode"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

const (
	// TimeLimit is the time that all requests of a run have together. With the time to end them, that is less than 5 seconds.
	TimeLimit = 4500 * time.Millisecond
	// requestsAtOnce holds for each registry, so that a silent one does not hold up the others.
	requestsAtOnce = 16
)

var (
	// ErrMissing means that a registry serves the old image of an update, and answers 404 for the new one.
	ErrMissing = errors.New("the registry does not have it")

	errOtherName  = errors.New("it does not replace another version of the same image")
	errHidden     = errors.New("the registry does not show the earlier version either")
	errLogin      = errors.New("the registry requires a login")
	errRateLimit  = errors.New("the registry limits the rate of requests")
	errSilent     = errors.New("the registry has not answered in time")
	errUnanswered = errors.New("the registry is not reachable, or has given no usable answer")
)

// Update is an image that a change brings. Old is the image of the base that it replaces, and may be the zero value.
type Update struct{ Old, New workload.Image }

// Options configures Images.
type Options struct {
	// Hosts holds patterns such as *.example.com or 127.0.0.1:*. No other registry is asked.
	Hosts []string
	// HelmLogins is the file of helm registry login.
	HelmLogins string
	TimeLimit  time.Duration
}

// Images asks registries for images, each only once. It is safe for concurrent use.
type Images struct {
	hosts   []string
	client  func() (*auth.Client, error)
	answers concurrent.Cache[string, error]

	// lock guards timeLeft, and is held during a Check.
	lock     sync.Mutex
	timeLeft time.Duration
}

// NewImages returns the Images of one run.
func NewImages(o Options) *Images {
	newClient := func() (*auth.Client, error) {
		logins, err := Logins(o.HelmLogins)
		if err != nil {
			return nil, err
		}
		return &auth.Client{Client: &http.Client{Transport: redirecting{}}, Cache: auth.NewCache(), Credential: logins}, nil
	}
	return &Images{hosts: o.Hosts, client: sync.OnceValues(newClient), timeLeft: o.TimeLimit}
}

// Covers reports whether the registry of an image is among the Hosts.
func (r *Images) Covers(image workload.Image) bool {
	return slices.ContainsFunc(r.hosts, func(pattern string) bool {
		matches, _ := path.Match(pattern, hostOf(image)) // A malformed pattern matches no host.
		return matches
	})
}

// Check returns a result for each update. It is nil if the new image exists, and ErrMissing if it is certain not to. Any other error
// says why the image was not checked, and has no text of the registry.
//
// Only the repository of the old image gets a request. So a change cannot direct a request or a login to a place of its own choice.
func (r *Images) Check(ctx context.Context, updates []Update) map[Update]error {
	r.lock.Lock()
	defer r.lock.Unlock()
	limited, cancel := context.WithTimeout(ctx, r.timeLeft)
	defer cancel()

	updates = group.Once(updates)
	byHost := group.By(updates, func(u Update) string { return hostOf(u.New) })
	// These calls fail only if the run is interrupted. An update that is left out then gets its result from the last loop.
	_ = concurrent.EachUpTo(ctx, len(byHost), byHost, func(_ int, ofHost []Update) {
		_ = concurrent.EachUpTo(ctx, requestsAtOnce, ofHost, func(_ int, u Update) { _ = r.check(limited, u) })
	})
	deadline, _ := limited.Deadline()
	r.timeLeft = time.Until(deadline)

	results := map[Update]error{}
	for _, u := range updates {
		results[u] = r.check(limited, u)
	}
	return results
}

// check asks for the old image only if the new one is not found. A registry also answers 404 for a repository that it hides.
func (r *Images) check(ctx context.Context, u Update) error {
	if !r.Covers(u.New) || u.Old.Repository() != u.New.Repository() {
		return errOtherName
	}
	if err := r.ask(ctx, u.New); !errors.Is(err, errdef.ErrNotFound) {
		return err
	}
	err := r.ask(ctx, u.Old)
	if errors.Is(err, errdef.ErrNotFound) {
		return errHidden
	}
	if err != nil {
		return err
	}
	return ErrMissing
}

// ask sends a HEAD request for the manifest that a node would pull.
func (r *Images) ask(ctx context.Context, image workload.Image) error {
	version := image.PulledVersion()
	return r.answers.Get(image.Repository()+" "+version, func() error {
		repository, err := remote.NewRepository(image.Repository())
		if err != nil {
			return errUnanswered
		}
		client, err := r.client()
		if err != nil {
			return err
		}
		repository.Client = client
		repository.PlainHTTP = IsLocal(hostOf(image))
		_, err = repository.Resolve(ctx, version)
		return causeOf(ctx, err)
	})
}

// causeOf replaces the error of a request, whose text can have a credential.
func causeOf(ctx context.Context, err error) error {
	response, hasStatus := errors.AsType[*errcode.ErrorResponse](err)
	switch {
	case err == nil, errors.Is(err, errdef.ErrNotFound):
		return err
	case errors.Is(err, auth.ErrBasicCredentialNotFound):
		return errLogin
	case !hasStatus && ctx.Err() != nil:
		return errSilent
	case !hasStatus:
		return errUnanswered
	}
	switch response.StatusCode {
	case http.StatusUnauthorized, http.StatusForbidden:
		return errLogin
	case http.StatusTooManyRequests:
		return errRateLimit
	}
	return fmt.Errorf("the registry has answered with the status %d", response.StatusCode)
}

func hostOf(image workload.Image) string {
	host, _, _ := strings.Cut(image.Repository(), "/")
	return host
}

// redirecting is a transport that follows redirects, and keeps the login of a registry from other hosts.
type redirecting struct{}

func (redirecting) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := (&http.Client{CheckRedirect: fetch.CheckRedirect}).Do(request)
	if err != nil {
		return nil, err
	}
	fetch.DropForeignChallenge(request, response)
	return response, nil
}
