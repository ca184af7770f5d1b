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
// page requests the whole list at once, which is slower but cannot expire.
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

// readList reads a consistent list. Errors from client-go and from l.take are returned unchanged. After an error the list
// is incomplete.
func (c *Client) readList(ctx context.Context, l listing) error {
	return c.page(l.begin, func(size int64, token string) (string, error) {
		body, err := c.chunkOf(ctx, l.path, size, token)
		if err != nil {
			return "", err
		}
		// Call continueToken before l.take, because continueToken also checks that the response is a list.
		next, err := continueToken(body)
		if err != nil {
			return "", fmt.Errorf("%w; check that %s is an API server", err, c.host)
		}
		return next, l.take(body)
	})
}

// chunkReader takes one chunk of a list, and returns the token for the next. A size of 0 disables chunking.
type chunkReader func(size int64, token string) (next string, err error)

// page reads all chunks of a list. It calls begin and starts again if the continue token expires.
func (c *Client) page(begin func(), read chunkReader) error {
	for range maxRestarts {
		begin()
		err := c.pageOnce(read, c.chunk)
		if !apierrors.IsResourceExpired(err) && !apierrors.IsGone(err) {
			return err
		}
	}
	begin()
	return c.pageOnce(read, 0)
}

func (c *Client) pageOnce(read chunkReader, size int64) error {
	var token string
	for range maxChunks {
		next, err := read(size, token)
		if err != nil || next == "" {
			return err
		}
		if next == token {
			return fmt.Errorf("the list is incomplete: %s repeated a continue token; try again", c.host)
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

// listAll reads a typed list, with a timeout for each chunk.
func listAll[T any](ctx context.Context, c *Client, what call, chunk chunkFunc[T]) (all []T, _ error) {
	err := c.page(func() { all = nil }, func(size int64, token string) (string, error) {
		ctx, cancel := c.request(ctx)
		defer cancel()
		items, next, err := chunk(ctx, metav1.ListOptions{Limit: size, Continue: token})
		all = append(all, items...)
		return next, err
	})
	if err != nil {
		return nil, c.explain(ctx, what, err)
	}
	return all, nil
}
