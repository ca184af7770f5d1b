package cluster

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

var (
	// ErrForbidden reports that RBAC denied a request. The wrapping error names the verb and the resource.
	ErrForbidden = errors.New("forbidden")
	// ErrNoKind reports that the cluster does not serve Applications.
	ErrNoKind = errors.New("the Application CRD (applications.argoproj.io) is not installed")
	// ErrUnreachable reports that the API server did not respond.
	ErrUnreachable = errors.New("cluster unreachable")
	// ErrNotFound reports that an object does not exist.
	ErrNotFound = errors.New("not found")
)

// call is the description of a request that error messages use.
type call struct{ verb, resource, namespace, name string }

func (c call) String() string {
	text := c.verb + " " + c.resource
	if c.name != "" {
		text += " " + c.name
	}
	if c.namespace != "" {
		text += " in namespace " + c.namespace
	}
	return text
}

// canICommand returns the kubectl command that checks whether the request is allowed.
func (c call) canICommand() finding.Advice {
	command := finding.Command("kubectl auth can-i", c.verb, phrase.Join("/", c.resource, c.name))
	switch {
	case c.namespace != "":
		return command.With("-n", c.namespace)
	case c.name == "" && !strings.HasPrefix(c.resource, "/"):
		return command.With("-A")
	}
	return command
}

// impersonationFlags returns the client's impersonation settings as kubectl flags.
func (c *Client) impersonationFlags() (flags []string) {
	if user := c.config.Impersonate.UserName; user != "" {
		flags = append(flags, "--as="+user)
	}
	for _, group := range c.config.Impersonate.Groups {
		flags = append(flags, "--as-group="+group)
	}
	return flags
}

// explain converts a request error to one line with the cause and a next step. Where possible it omits the server's
// message, which can quote the request body.
func (c *Client) explain(ctx context.Context, what call, err error) error {
	var dns *net.DNSError
	var certificate x509.UnknownAuthorityError
	var invalid x509.CertificateInvalidError
	var name x509.HostnameError
	var transport *url.Error
	var status apierrors.APIStatus
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil && !errors.Is(context.Cause(ctx), errTooSlow):
		return fmt.Errorf("%s: %w", what, context.Cause(ctx))
	case apierrors.IsForbidden(err):
		return finding.Errorf("%s: %w: request access, then check with: %s", what, ErrForbidden, what.canICommand().With(c.impersonationFlags()...))
	case apierrors.IsUnauthorized(err):
		return fmt.Errorf("%s: 401 Unauthorized; log in again, or use another --context", what)
	case apierrors.IsNotFound(err) && what.name == "" && strings.HasSuffix(what.resource, ".argoproj.io"):
		return fmt.Errorf("%s: %w; select the Argo CD cluster with --context", what, ErrNoKind)
	case apierrors.IsNotFound(err):
		return fmt.Errorf("%s: %w", what, ErrNotFound)
	case ctx.Err() != nil, errors.Is(err, context.DeadlineExceeded), apierrors.IsTimeout(err), apierrors.IsServerTimeout(err),
		strings.HasSuffix(err.Error(), "would exceed context deadline"): // the rate limiter's error has no type
		plugin := ""
		if c.config.ExecProvider != nil {
			plugin = " and the credential plugin is not waiting for input"
		}
		return fmt.Errorf("%s: %w: %s timed out after %s; check that it is up%s, or raise --request-timeout",
			what, ErrUnreachable, c.host, c.requestTimeout(), plugin)
	case errors.As(err, &certificate), errors.As(err, &invalid), errors.As(err, &name):
		return fmt.Errorf("%s: untrusted certificate for %s (%w); check certificate-authority in the kubeconfig", what, c.host, rootCause(err))
	case errors.As(err, &transport) && strings.HasPrefix(transport.Err.Error(), "getting credentials:"):
		// client-go has no type for this error. Its message may end in several lines of advice.
		line, _, _ := strings.Cut(transport.Err.Error(), "\n")
		return fmt.Errorf("%s: credential plugin failed (%s); check that it is installed and log in again", what, line)
	case errors.As(err, &dns), errors.As(err, &transport):
		return fmt.Errorf("%s: %w: %s: %w; check --context and that the cluster is up", what, ErrUnreachable, c.host, rootCause(err))
	case errors.As(err, &status) && apierrors.IsUnexpectedServerError(err): // err only has a proxy's page or "unknown"
		code := int(status.Status().Code)
		return finding.Errorf("%s: %s returned %d %s; retry, or check %s",
			what, c.host, code, http.StatusText(code), finding.Command("kubectl get --raw /readyz"))
	}
	return fmt.Errorf("%s: %w", what, err)
}

// rootCause unwraps a *url.Error, whose method and URL would be redundant in the message.
func rootCause(err error) error {
	if transport, ok := errors.AsType[*url.Error](err); ok {
		return transport.Err
	}
	return err
}
