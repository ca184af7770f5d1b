package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
)

// objectRequest is a request for one object. It uses raw JSON, so numbers are not converted to float64.
type objectRequest struct {
	request *rest.Request
	what    call
}

func (c *Client) applicationAt(verb, namespace, name string) objectRequest {
	return objectRequest{c.argoproj.Get().Namespace(namespace).Resource("applications").Name(name),
		call{verb, "applications.argoproj.io", namespace, name}}
}

func (c *Client) configMapAt(verb, namespace, name string) objectRequest {
	return objectRequest{c.argoproj.Get().AbsPath("/api/v1/namespaces", namespace, "configmaps", name),
		call{verb, "configmaps", namespace, name}}
}

func (c *Client) get(ctx context.Context, at objectRequest) ([]byte, error) {
	ctx, cancel := c.request(ctx)
	defer cancel()
	body, err := at.request.Do(ctx).Raw()
	return body, c.explain(ctx, at.what, err)
}

// writeResponse is the server's response to a write, whether it was accepted or rejected.
type writeResponse struct {
	body     []byte
	warnings []string
}

// patch sends a []Operation as a JSON patch, and anything else as a server-side apply.
func (c *Client) patch(ctx context.Context, at objectRequest, content any, options WriteOptions, force bool) (writeResponse, error) {
	kind := types.JSONPatchType
	if _, ok := content.([]Operation); !ok {
		kind = types.ApplyYAMLPatchType
		at.request.Param("force", strconv.FormatBool(force))
	}
	if options.DryRun {
		at.request.Param("dryRun", metav1.DryRunAll)
	}
	at.request.Verb(http.MethodPatch).SetHeader("Content-Type", string(kind)).Param("fieldManager", options.Manager)
	return c.send(ctx, at, kind, content)
}

func (c *Client) delete(ctx context.Context, at objectRequest, how metav1.DeleteOptions, options WriteOptions) error {
	how.APIVersion, how.Kind = "v1", "DeleteOptions"
	if options.DryRun {
		how.DryRun = []string{metav1.DryRunAll}
	}
	at.request.Verb(http.MethodDelete)
	_, err := c.send(ctx, at, "", how)
	return err
}

func (c *Client) send(ctx context.Context, at objectRequest, kind types.PatchType, content any) (a writeResponse, err error) {
	body, err := json.Marshal(content)
	if err != nil {
		return a, fmt.Errorf("%s: %w", at.what, err)
	}
	ctx, cancel := c.request(ctx)
	defer cancel()
	result := at.request.Body(body).Do(ctx)
	for _, w := range result.Warnings() {
		a.warnings = append(a.warnings, w.Text)
	}
	if a.body, err = result.Raw(); err != nil {
		return a, c.explainWrite(ctx, at.what, kind, a.body, err)
	}
	return a, nil
}
