package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ErrWebhook reports that a write failed because the API server could not call an admission webhook.
var ErrWebhook = errors.New("admission webhook unavailable")

// webhookCallFailed precedes the webhook's quoted name in the API server's error message.
const webhookCallFailed = "failed calling webhook"

// DenialError reports that an admission webhook denied a request. It wraps ErrRefused. The error text omits the Message
// field, because an arbitrary webhook may quote the request. Show that field only for a trusted webhook.
type DenialError struct {
	what call
	// Webhook is the webhook's name in its ValidatingWebhookConfiguration.
	Webhook string
	Message string
	// Judged is true if the webhook rejected the content (status 403). It is false if the webhook itself failed.
	Judged bool
}

// Error returns a message that names the webhook.
func (e *DenialError) Error() string {
	return fmt.Sprintf("%s: %v: admission webhook %q denied it", e.what, ErrRefused, e.Webhook)
}

// Unwrap returns ErrRefused.
func (e *DenialError) Unwrap() error { return ErrRefused }

// User returns the name of the authenticated user. It returns "" if the request is forbidden or the cluster is older
// than Kubernetes 1.28.
func (c *Client) User(ctx context.Context) (string, error) {
	what := call{verb: "create", resource: "selfsubjectreviews.authentication.k8s.io"}
	ctx, cancel := c.request(ctx)
	defer cancel()
	review, err := c.kubernetes.AuthenticationV1().SelfSubjectReviews().Create(ctx, &authenticationv1.SelfSubjectReview{}, metav1.CreateOptions{})
	switch {
	case apierrors.IsNotFound(err), apierrors.IsForbidden(err):
		return "", nil
	case err != nil:
		return "", c.explain(ctx, what, err)
	}
	return review.Status.UserInfo.Username, nil
}

// ConfigMap reads one ConfigMap. The error wraps ErrNotFound if the ConfigMap or its namespace does not exist.
func (c *Client) ConfigMap(ctx context.Context, namespace, name string) (*corev1.ConfigMap, error) {
	at := c.configMapAt("get", namespace, name)
	body, err := c.get(ctx, at)
	if err != nil {
		return nil, err
	}
	return readConfigMap(at.what, body)
}

// ApplyConfigMap applies a ConfigMap with forced server-side apply, and returns the result and the server's warnings.
// If the given object has a UID or resourceVersion that differs from the live one, nothing is written and the error
// wraps ErrChanged. Use NoVersion to require that the ConfigMap does not exist yet.
//
// A denial by a webhook is a *DenialError. The error wraps ErrWebhook if a webhook is unavailable, and ErrNotFound if
// the namespace does not exist.
func (c *Client) ApplyConfigMap(ctx context.Context, object *corev1.ConfigMap, options WriteOptions) (live *corev1.ConfigMap, warnings []string, err error) {
	at := c.configMapAt("patch", object.Namespace, object.Name)
	answer, err := c.patch(ctx, at, object, options, true)
	if err != nil {
		return nil, answer.warnings, explainSubmitted(ctx, at.what, answer.body, err)
	}
	live, err = readConfigMap(at.what, answer.body)
	return live, answer.warnings, err
}

// NoVersion is the resourceVersion that makes ApplyConfigMap fail if the ConfigMap already exists.
const NoVersion = "1"

func readConfigMap(what call, body []byte) (*corev1.ConfigMap, error) {
	object := &corev1.ConfigMap{}
	if err := json.Unmarshal(body, object); err != nil || object.Kind != "ConfigMap" {
		return nil, fmt.Errorf("%s: the response is not a ConfigMap", what)
	}
	return object, nil
}

func explainSubmitted(ctx context.Context, what call, answer []byte, err error) error {
	var s metav1.Status
	if ctx.Err() == nil && json.Unmarshal(answer, &s) == nil && s.Kind == "Status" {
		name, message, denied := parseDenial(s.Message)
		switch {
		case denied:
			return &DenialError{what: what, Webhook: name, Message: message, Judged: s.Code == http.StatusForbidden}
		case strings.Contains(s.Message, webhookCallFailed):
			return fmt.Errorf("%s: %w", what, ErrWebhook)
		case s.Code == http.StatusNotFound && s.Details != nil && s.Details.Kind == "namespaces":
			return fmt.Errorf("%s: namespace %w", what, ErrNotFound)
		}
	}
	return err
}

// parseDenial extracts the webhook's name and message from the API server's denial message.
func parseDenial(text string) (name, message string, ok bool) {
	rest, ok := strings.CutPrefix(text, `admission webhook "`)
	if !ok {
		return "", "", false
	}
	name, rest, ok = strings.Cut(rest, `" denied the request`)
	return name, strings.TrimPrefix(rest, ": "), ok
}
