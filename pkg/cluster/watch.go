package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubectl-apl/kubectl-apl/internal/text/jsonnum"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

const (
	// watchTime is after how long the server is to end a watch: the next one goes on where it was.
	watchTime = 5 * time.Minute
	// watchPause stands between two watches: it keeps a server that ends each at once from being asked all the time.
	watchPause = time.Second
)

// Watcher is told of the Applications of a namespace.
type Watcher struct {
	// Begin is given all of them: first, and again whenever the server no longer knows what has happened since.
	Begin func(apps []*argocd.Application) error
	// Change is given one that is new or has changed; gone tells that it was deleted.
	Change func(a *argocd.Application, gone bool) error
}

// Watch tells of the Applications of a namespace, "" for all, until ctx ends, whose error it then returns. The other errors are those of Applications,
// and what the Watcher returns.
func (c *Client) Watch(ctx context.Context, namespace string, w Watcher) error {
	path := "/apis/" + argocd.APIVersion
	if namespace != "" {
		path += "/namespaces/" + namespace
	}
	path += "/applications"
	for {
		apps, version, err := c.applicationsAt(ctx, path)
		if err != nil {
			return c.explain(ctx, call{verb: "list", resource: "applications.argoproj.io", namespace: namespace}, err)
		}
		if err := w.Begin(apps); err != nil {
			return err
		}
		for !errors.Is(err, errExpired) {
			version, err = c.watchOnce(ctx, path, version, w.Change)
			switch {
			case ctx.Err() != nil:
				return context.Cause(ctx)
			case err != nil && !errors.Is(err, errExpired):
				return c.explain(ctx, call{verb: "watch", resource: "applications.argoproj.io", namespace: namespace}, err)
			}
			select {
			case <-ctx.Done():
			case <-time.After(watchPause):
			}
		}
	}
}

// errExpired says that the server no longer has all changes since a version.
var errExpired = errors.New("resource version too old")

// applicationsAt lists Applications, and returns the version of the list.
func (c *Client) applicationsAt(ctx context.Context, path string) (apps []*argocd.Application, version string, err error) {
	err = c.read(ctx, listing{
		path:  path,
		begin: func() { apps = nil },
		take: func(body []byte) (err error) {
			var list struct {
				Metadata struct {
					ResourceVersion string `json:"resourceVersion"`
				} `json:"metadata"`
			}
			if err := json.Unmarshal(body, &list); err != nil {
				return errors.New("the response is not a resource list")
			}
			version = list.Metadata.ResourceVersion
			apps, err = readChunk(body, apps)
			return err
		},
	})
	return apps, version, err
}

// watchOnce passes on what happens from a version on, until the server ends it, and returns the version that it came to.
func (c *Client) watchOnce(ctx context.Context, path, version string, change func(*argocd.Application, bool) error) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, watchTime+c.timeout) // for a server that does not end it
	defer cancel()
	stream, err := c.argoproj.Get().AbsPath(path).Param("watch", "1").Param("resourceVersion", version).Param("allowWatchBookmarks", "true").
		Param("timeoutSeconds", strconv.Itoa(int(watchTime/time.Second))).Stream(ctx)
	if apierrors.IsResourceExpired(err) || apierrors.IsGone(err) {
		return version, errExpired
	}
	if err != nil {
		return version, err
	}
	defer stream.Close()
	decoder := jsonnum.NewDecoder(stream)
	for {
		var event struct {
			Type   watch.EventType `json:"type"`
			Object map[string]any  `json:"object"`
		}
		if err := decoder.Decode(&event); err != nil {
			if ctx.Err() == nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
				return version, errExpired // a connection that broke: the list tells whether the server is there
			}
			return version, nil
		}
		if event.Type == watch.Error {
			if code, _ := event.Object["code"].(json.Number); code.String() == strconv.Itoa(http.StatusGone) {
				return version, errExpired
			}
			return version, fmt.Errorf("closed by the server: %v", event.Object["reason"])
		}
		a, err := argocd.New(event.Object)
		if event.Type == watch.Bookmark || err != nil {
			if metadata, ok := event.Object["metadata"].(map[string]any); ok {
				version, _ = metadata["resourceVersion"].(string)
			}
			continue
		}
		version = a.ResourceVersion()
		if err := change(a, event.Type == watch.Deleted); err != nil {
			return version, err
		}
	}
}
