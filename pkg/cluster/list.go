package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// maxRestarts limits how often a chunked list is tried if its continue token keeps expiring (410 Gone). After that,
// readList requests the whole list at once, which is slower but cannot expire.
const maxRestarts = 3

// maxChunks guards against a list that never ends. At the default chunk size it allows five million objects.
const maxChunks = 10_000

// listing describes a list request whose response is read as raw JSON, one chunk at a time.
type listing struct {
	// path is the resource's API path.
	path string
	// begin is called at the start of each attempt. It must discard the items of earlier attempts.
	begin func()
	// take is called with the body of each chunk.
	take func(body []byte) error
}

// readList reads a consistent list, restarting if the continue token expires. Errors from client-go and from l.take are
// returned unchanged. After an error the list is incomplete.
func (c *Client) readList(ctx context.Context, l listing) error {
	for range maxRestarts {
		l.begin()
		err := c.readOnce(ctx, l, c.chunk)
		if apierrors.IsResourceExpired(err) || apierrors.IsGone(err) {
			continue
		}
		return err
	}
	l.begin()
	return c.readOnce(ctx, l, 0)
}

// readOnce makes one attempt at reading a list. A size of 0 disables chunking.
func (c *Client) readOnce(ctx context.Context, l listing, size int64) error {
	var token string
	for range maxChunks {
		body, err := c.chunkOf(ctx, l.path, size, token)
		if err != nil {
			return err
		}
		// Call continueToken before l.take, because continueToken also checks that the response is a list.
		next, err := continueToken(body)
		switch {
		case err != nil:
			return fmt.Errorf("%w; check that %s is an API server", err, c.host)
		case next != "" && next == token:
			return fmt.Errorf("the list is incomplete: %s repeated a continue token; try again", c.host)
		}
		if err := l.take(body); err != nil || next == "" {
			return err
		}
		token = next
	}
	return fmt.Errorf("the list is incomplete after %d requests", maxChunks)
}

func (c *Client) chunkOf(ctx context.Context, path string, size int64, token string) ([]byte, error) {
	ctx, cancel := c.request(ctx)
	defer cancel()
	request := c.argoproj.Get().AbsPath(path)
	if size > 0 {
		request = request.Param("limit", strconv.FormatInt(size, 10))
	}
	if token != "" {
		request = request.Param("continue", token)
	}
	return request.Do(ctx).Raw()
}

// continueToken returns the token for the next chunk, or "" after the last chunk. It returns an error if the response
// has no "items" key. Examples are a Status with a success code, and a {} from a proxy.
func continueToken(body []byte) (string, error) {
	var list struct {
		Metadata struct {
			Continue string `json:"continue"`
		} `json:"metadata"`
		Items keyPresent `json:"items"`
	}
	if err := json.Unmarshal(body, &list); err != nil || !bool(list.Items) {
		return "", errors.New("the response is not a resource list")
	}
	return list.Metadata.Continue, nil
}

// keyPresent records that a JSON key exists, whatever its value. API servers may encode an empty list as null.
type keyPresent bool

// UnmarshalJSON is called for every value, including null.
func (t *keyPresent) UnmarshalJSON([]byte) error {
	*t = true
	return nil
}

// chunkFunc requests one chunk of a typed list, and returns the continue token.
type chunkFunc[T any] func(ctx context.Context, options metav1.ListOptions) (items []T, next string, err error)

// listAll reads a typed list, with a timeout for each chunk. It starts again if the continue token expires.
func listAll[T any](ctx context.Context, c *Client, what call, chunk chunkFunc[T]) (all []T, _ error) {
	token, restarts := "", 0
	for range maxChunks {
		ctx, cancel := c.request(ctx)
		items, next, err := chunk(ctx, metav1.ListOptions{Limit: c.chunk, Continue: token})
		explained := c.explain(ctx, what, err)
		cancel()
		switch all, token = append(all, items...), next; {
		case apierrors.IsResourceExpired(err), apierrors.IsGone(err):
			if all, token, restarts = nil, "", restarts+1; restarts == maxRestarts {
				return nil, fmt.Errorf("%s: the list expired %d times; retry when the cluster is less busy", what, restarts)
			}
		case err != nil:
			return nil, explained
		case next == "":
			return all, nil
		}
	}
	return nil, fmt.Errorf("%s: the list is incomplete after %d requests", what, maxChunks)
}
