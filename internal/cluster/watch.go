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

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// watchTime is the server-side timeout of one watch request. The next request resumes where the last one ended.
	watchTime = 5 * time.Minute
	// watchPause separates watch requests, to avoid a busy loop if the server closes them immediately.
	watchPause = time.Second
)

// Watcher holds the callbacks of Watch.
type Watcher struct {
	// Begin receives all Applications, at the start and again whenever the watch cannot be resumed.
	Begin func(apps []*argocd.Application) error
	// Change receives each added, modified or deleted Application. The boolean is true for a deletion.
	Change func(a *argocd.Application, gone bool) error
}

// Watch watches the Applications of a namespace, or of all namespaces if namespace is empty. It runs until ctx is done,
// a callback fails or a request fails, and returns the cause. Request errors are as for the Applications method.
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

// errExpired reports that a watch cannot be resumed and needs a new list.
var errExpired = errors.New("resource version too old")

// applicationsAt lists the Applications at an API path and returns the list's resourceVersion.
func (c *Client) applicationsAt(ctx context.Context, path string) (apps []*argocd.Application, version string, err error) {
	err = c.readList(ctx, listing{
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

// watchOnce runs the callback for each event after the given resource version, until the watch ends. It returns the
// last version seen.
func (c *Client) watchOnce(ctx context.Context, path, version string, change func(*argocd.Application, bool) error) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, watchTime+c.timeout) // in case the server ignores timeoutSeconds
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
	decoder := values.NewJSONDecoder(stream)
	for {
		var event struct {
			Type   watch.EventType `json:"type"`
			Object map[string]any  `json:"object"`
		}
		if err := decoder.Decode(&event); err != nil {
			if ctx.Err() == nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
				return version, errExpired // the connection broke: list again to check that the server is up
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
