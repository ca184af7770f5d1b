package chart

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"helm.sh/helm/v3/pkg/getter"
	"helm.sh/helm/v3/pkg/repo"
	"oras.land/oras-go/v2/errdef"
	"oras.land/oras-go/v2/registry/remote/errcode"
	"oras.land/oras-go/v2/registry/remote/retry"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxDownload is the size limit of a package in bytes. The largest platform charts have about 1 MB.
const maxDownload = 100 << 20

// withSafeRedirects returns a copy of a client that keeps credentials from other hosts.
func withSafeRedirects(client *http.Client) *http.Client {
	out := *client
	out.CheckRedirect = fetch.CheckRedirect
	return &out
}

// transport adapts a function to http.RoundTripper. It is used to give Helm's clients a context and a size limit.
type transport func(*http.Request) (*http.Response, error)

func (t transport) RoundTrip(r *http.Request) (*http.Response, error) { return t(r) }

// bounded returns a transport with the limits of time and size. It tries a request again after a 429 or a 5xx, as oras does.
// All tries together have the time for which a server may be silent.
func bounded(ctx context.Context, policy fetch.Trust, client *http.Client, limit int64) transport {
	retrying := *client
	retrying.Transport = retry.NewTransport(client.Transport)
	return func(request *http.Request) (*http.Response, error) {
		response, err := fetch.Do(ctx, &retrying, request)
		if err != nil {
			return nil, err
		}
		if policy.Limited() {
			fetch.DropForeignChallenge(request, response)
		}
		response.Body = http.MaxBytesReader(nil, response.Body, limit)
		return response, nil
	}
}

// get downloads a file from a Helm repository. It uses Helm's getter, which decides which hosts get the credentials.
func (s *Store) get(ctx context.Context, policy fetch.Trust, entry *repo.Entry, address, accept string, limit int64) ([]byte, error) {
	client, err := withTLS(policy, s.http, entry)
	if err != nil {
		return nil, fmt.Errorf("%w: TLS files of Helm repository %q: %w", ErrUnreachable, entry.Name, err)
	}
	send := transport(func(request *http.Request) (*http.Response, error) {
		// Some servers send a .tgz with Content-Encoding: gzip. Helm does not decode it, but Go's default transport would.
		request.Header.Set("Accept-Encoding", "identity")
		response, err := bounded(ctx, policy, client, limit)(request)
		if err == nil && response.StatusCode != http.StatusOK { // the getter reports a status only as text
			return nil, errors.Join(&errcode.ErrorResponse{StatusCode: response.StatusCode}, response.Body.Close())
		}
		return response, err
	})
	via := &http.Transport{Protocols: &http.Protocols{}} // the getter needs an *http.Transport
	via.Protocols.SetHTTP1(true)
	via.RegisterProtocol("http", send)
	via.RegisterProtocol("https", send)
	data, err := (&getter.HTTPGetter{}).Get(address, getter.WithTransport(via), getter.WithURL(entry.URL),
		getter.WithBasicAuth(entry.Username, entry.Password), getter.WithAcceptHeader(accept),
		getter.WithPassCredentialsAll(entry.PassCredentialsAll && policy.Allows(address)))
	if err != nil {
		return nil, fmt.Errorf("get %s: %w", redacted(address), downloadError(err, "helm repo add"))
	}
	return data.Bytes(), nil
}

// downloadError wraps err in ErrNotFound, ErrUnfit or ErrUnreachable. It drops URLs and server messages, which can
// contain credentials.
func downloadError(err error, login string) error {
	if errors.Is(err, ErrNotFound) || errors.Is(err, ErrUnfit) {
		return err
	}
	if large, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return fmt.Errorf("%w: larger than %d MiB", ErrUnfit, large.Limit>>20)
	}
	if isNotFound(err) {
		return notFound("the server has no such chart or version")
	}
	if response, ok := errors.AsType[*errcode.ErrorResponse](err); ok {
		cause := fmt.Errorf("%w: the server returned %d %s", ErrUnreachable, response.StatusCode, http.StatusText(response.StatusCode))
		if response.StatusCode == http.StatusUnauthorized || response.StatusCode == http.StatusForbidden {
			return finding.WithNext(cause, finding.Prose("log in with "+login))
		}
		return cause
	}
	safe := errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) || errors.Is(err, fetch.ErrSilent)
	for at := (*url.Error)(nil); errors.As(err, &at); err = at.Err {
		safe = at.Op != "parse" && !strings.Contains(at.Err.Error(), "Location header")
	}
	if !safe {
		err = finding.WithNext(errors.New("unexpected response, or login required"), finding.Prose("try "+login))
	}
	return fmt.Errorf("%w: %w", ErrUnreachable, err)
}

func isNotFound(err error) bool {
	response, answered := errors.AsType[*errcode.ErrorResponse](err)
	return answered && response.StatusCode == http.StatusNotFound ||
		errors.Is(err, errdef.ErrNotFound) || errors.Is(err, errdef.ErrInvalidReference)
}
