package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

var (
	// ErrChanged reports that nothing was written because the object changed after it was read. The caller can read it
	// again and retry.
	ErrChanged = errors.New("the resource was modified concurrently")
	// ErrRefused reports that the API server or an admission webhook rejected a write.
	ErrRefused = errors.New("rejected by the API server")
)

// Operation is one operation of a JSON patch (RFC 6902). If a `test` operation fails, the whole patch is rejected.
type Operation struct {
	// Op is the type of the operation, such as `test`, `add` or `remove`.
	Op string `json:"op"`
	// Path is the JSON pointer to the field.
	Path string `json:"path"`
	// Value is the value to test for or to write. It is omitted for the operation `remove`.
	Value any `json:"value,omitempty"`
}

// Pointer returns the JSON pointer (RFC 6901) for a path of keys.
func Pointer(keys ...string) string {
	var b strings.Builder
	for _, key := range keys {
		b.WriteByte('/')
		b.WriteString(strings.NewReplacer("~", "~0", "/", "~1").Replace(key))
	}
	return b.String()
}

// Test returns an operation that requires a field to equal the value. The keys are the field's path.
func Test(value any, keys ...string) Operation {
	return Operation{Op: "test", Path: Pointer(keys...), Value: value}
}

// Add returns an operation that sets a field, whether or not it exists. The keys are the field's path.
func Add(value any, keys ...string) Operation {
	return Operation{Op: "add", Path: Pointer(keys...), Value: value}
}

// Remove returns an operation that deletes a field, which must exist. The keys are the field's path.
func Remove(keys ...string) Operation { return Operation{Op: "remove", Path: Pointer(keys...)} }

// MarshalJSON includes the value even if it is nil, so that a patch can test for null. Only "remove" has no value.
func (o Operation) MarshalJSON() ([]byte, error) {
	if o.Op == "remove" {
		return json.Marshal(map[string]string{"op": o.Op, "path": o.Path})
	}
	return json.Marshal(map[string]any{"op": o.Op, "path": o.Path, "value": o.Value})
}

// WriteOptions configures a write request.
type WriteOptions struct {
	// Manager is the name of the field manager.
	Manager string
	// DryRun makes the server validate the write without persisting it.
	DryRun bool
}

// Application reads one Application, including managedFields, with numbers and nulls preserved exactly. The error wraps
// ErrNotFound if it does not exist.
func (c *Client) Application(ctx context.Context, namespace, name string) (*argocd.Application, error) {
	at := c.applicationAt("get", namespace, name)
	body, err := c.get(ctx, at)
	if err != nil {
		return nil, err
	}
	return readApplication(at.what, body)
}

// Patch applies a JSON patch to one Application and returns the result. To avoid overwriting concurrent changes, start
// the patch with Test operations.
//
// The error wraps ErrChanged if a test fails, ErrNotFound if the Application does not exist, ErrRefused if the server
// rejects the patch, and ErrWebhook if an admission webhook is unavailable.
func (c *Client) Patch(ctx context.Context, namespace, name string, patch []Operation, options WriteOptions) (*argocd.Application, error) {
	return c.write(ctx, c.applicationAt("patch", namespace, name), patch, options)
}

// Apply updates an Application with forced server-side apply. The manager in the options then owns the given fields.
// Fields that this manager applied earlier and now omits are removed, unless another manager owns them too. The object
// must have the UID of the live Application, so Apply never creates one. The error wraps ErrChanged if the UID differs.
// Other errors are as for Patch.
func (c *Client) Apply(ctx context.Context, object map[string]any, options WriteOptions) (*argocd.Application, error) {
	a, err := argocd.New(object)
	if err != nil {
		return nil, fmt.Errorf("apply: %w", err)
	}
	if a.UID() == "" {
		return nil, fmt.Errorf("apply Application %s: missing uid", a.Name())
	}
	return c.write(ctx, c.applicationAt("patch", a.Namespace(), a.Name()), object, options)
}

// DeleteApplication deletes an Application if it has not changed since it was read. It does not wait for finalizers.
// Only options.DryRun is used. The error wraps ErrChanged if the UID or resourceVersion differs. Other errors are as
// for Patch.
func (c *Client) DeleteApplication(ctx context.Context, a *argocd.Application, options WriteOptions) error {
	uid, version := a.UID(), a.ResourceVersion()
	if uid == "" || version == "" {
		return fmt.Errorf("delete Application %s: it was not read from a cluster", a.Name())
	}
	how := metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: new(types.UID(uid)), ResourceVersion: &version}}
	return c.delete(ctx, c.applicationAt("delete", a.Namespace(), a.Name()), how, options)
}

func (c *Client) write(ctx context.Context, at objectRequest, content any, options WriteOptions) (*argocd.Application, error) {
	answer, err := c.patch(ctx, at, content, options, true)
	if err != nil {
		return nil, err
	}
	return readApplication(at.what, answer.body)
}

func readApplication(what call, body []byte) (*argocd.Application, error) {
	apps, err := readChunk(body, nil)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", what, err)
	}
	if len(apps) != 1 {
		return nil, fmt.Errorf("%s: the response is not an Application", what)
	}
	return apps[0], nil
}

// explainWrite is like Client.explain, for a failed write. It reads the cause from the response body, because
// client-go's error has only the status code. It omits the parts of the server's message that may quote values.
func (c *Client) explainWrite(ctx context.Context, what call, kind types.PatchType, answer []byte, err error) error {
	var s metav1.Status
	if ctx.Err() != nil || json.Unmarshal(answer, &s) != nil || s.Kind != "Status" {
		return c.explain(ctx, what, err)
	}
	switch {
	case strings.Contains(s.Message, "admission webhook"), strings.Contains(s.Message, "ValidatingAdmissionPolicy"): // a denial can have any status code
		return fmt.Errorf("%s: %w: %s", what, ErrRefused, denial(s.Message))
	case strings.Contains(s.Message, webhookCallFailed):
		_, name, _ := strings.Cut(s.Message, webhookCallFailed)
		name, _, _ = strings.Cut(strings.TrimPrefix(name, ` "`), `"`)
		return fmt.Errorf("%s: %w: %s", what, ErrWebhook, name)
	case s.Code == http.StatusConflict, testFailed(kind, s), wrongUID(s):
		return fmt.Errorf("%s: %w", what, ErrChanged)
	case s.Code == http.StatusUnprocessableEntity, s.Code == http.StatusBadRequest:
		return fmt.Errorf("%s: %w: %s", what, ErrRefused, causes(s))
	case kind == types.ApplyYAMLPatchType && s.Code == http.StatusInternalServerError && strings.Contains(s.Message, "failed to create typed patch object"):
		return fmt.Errorf("%s: %w: a field has the wrong type", what, ErrRefused)
	}
	return c.explain(ctx, what, err)
}

// testFailed reports whether a JSON patch failed to apply. That failure is the only 422 response that names no object.
func testFailed(kind types.PatchType, s metav1.Status) bool {
	return kind == types.JSONPatchType && s.Code == http.StatusUnprocessableEntity && (s.Details == nil || s.Details.Kind == "")
}

// wrongUID reports whether an apply found an object with the same name but another UID. A missing object causes a
// conflict instead.
func wrongUID(s metav1.Status) bool {
	return s.Details != nil && slices.ContainsFunc(s.Details.Causes, func(c metav1.StatusCause) bool { return c.Field == "metadata.uid" })
}

// denial returns the part of the message that names the webhook or policy. The rest may quote the request.
func denial(message string) string {
	if i := strings.Index(message, " denied"); i > 0 {
		message = message[:i+len(" denied")]
	}
	const longest = 200
	return strings.ToValidUTF8(message[:min(len(message), longest)], "") + " it"
}

// causes lists the invalid fields and their error types, without values.
func causes(s metav1.Status) string {
	var list []string
	if s.Details != nil {
		for _, cause := range s.Details.Causes {
			list = append(list, strings.TrimPrefix(cause.Field+": ", ": ")+string(cause.Type))
		}
	}
	if len(list) == 0 {
		return string(s.Reason)
	}
	return strings.Join(list, ", ")
}
