// Package webhook owns the admission server: one reviewer for each kind, TLS, health and metrics. It decodes, asks pkg/admission, and
// translates the verdict; it holds no rule, and changes nothing in the cluster but its own certificate. With Options.Instances
// it also runs internal/instances/controller.
package webhook

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/client-go/rest"

	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/controller"
	"github.com/kubectl-apl/kubectl-apl/pkg/admission"
	"github.com/kubectl-apl/kubectl-apl/pkg/catalog"
)

// What a ValidatingWebhookConfiguration names.
const (
	pathSubmissions  = "/submissions"  // ConfigMaps with submission.Label
	pathApplications = "/applications" // Argo CD's Applications
)

// Certificates says who keeps the serving certificate. Either way it is in the Secret apl-webhook-cert.
type Certificates string

// The ways to a certificate.
const (
	CertificatesOwn      Certificates = "own"      // the servers make and rotate it, and write the CA into their configuration
	CertificatesProvided Certificates = "provided" // somebody else does both, as cert-manager
)

// certificateSecret is the name of the Secret, in the server's namespace: of type kubernetes.io/tls, with ca.crt, and ca.key where we make it.
const certificateSecret = "apl-webhook-cert"

// Options is all that a server is told. Config, Log and Now are required; the others have a default, which DefaultOptions returns.
type Options struct {
	Config  *rest.Config // of the API server
	Log     *slog.Logger // is never given a value of an object
	Now     func() time.Time
	Version string // for the log

	Mode                      Mode
	UnknownChart, Unevaluable admission.Policy
	Helm                      helm.Major // 3, 4, or auto (also ""): the version that schema publish found

	Namespace string // the server's own, with its catalog and its certificate

	Certificates  Certificates
	Hosts         []string // what the API server calls the server; none is apl-webhook.<Namespace>.svc
	Configuration string   // the ValidatingWebhookConfiguration that the CA is written into
	// TrustDelay is how long API servers are given to see a new CA, before a certificate of it is served.
	TrustDelay time.Duration

	Port           int    // of the webhook
	HealthAddress  string // of /healthz and /readyz
	MetricsAddress string // of /metrics
	// ShutdownDelay is how long the server goes on once it is told to stop, and says so at /readyz: until nobody sends requests any more.
	ShutdownDelay time.Duration

	// Instances runs the controllers of ApplicationInstance and Operation, and their webhooks.
	Instances       bool
	Engine          string // of new releases: flux or argocd; "" takes the one that is installed
	ClusterReleases bool   // releases may reach other namespaces and cluster-scoped kinds
}

// DefaultOptions returns the options of an installation as config/ has it.
func DefaultOptions() Options {
	return Options{
		Mode: ModeEnforce, UnknownChart: admission.PolicyWarn, Unevaluable: admission.PolicyWarn,
		Namespace: catalog.Namespace, Certificates: CertificatesOwn, Configuration: "apl-webhook", TrustDelay: 10 * time.Second,
		Port: 9443, HealthAddress: ":8081", MetricsAddress: ":8080", ShutdownDelay: 10 * time.Second,
	}
}

// complete fills in what depends on other options, and refuses words that nobody knows.
func (o *Options) complete() error {
	if o.Config == nil || o.Log == nil || o.Now == nil {
		return errors.New("options Config, Log and Now are required")
	}
	major, err := helm.ParseMajor(string(o.Helm))
	if err != nil {
		return fmt.Errorf("invalid Helm version %q: %w", o.Helm, err)
	}
	o.Helm = major
	policies := []admission.Policy{admission.PolicyWarn, admission.PolicyDeny}
	switch {
	case !slices.Contains([]Mode{ModeEnforce, ModeWarn, ModeAudit}, o.Mode):
		return fmt.Errorf("invalid mode %q: use %s, %s or %s", o.Mode, ModeEnforce, ModeWarn, ModeAudit)
	case !slices.Contains(policies, o.UnknownChart):
		return fmt.Errorf("invalid unknown-chart policy %q: use one of %s", o.UnknownChart, policies)
	case !slices.Contains(policies, o.Unevaluable):
		return fmt.Errorf("invalid unevaluable policy %q: use one of %s", o.Unevaluable, policies)
	case o.Certificates != CertificatesOwn && o.Certificates != CertificatesProvided:
		return fmt.Errorf("invalid certificates %q: use %s or %s", o.Certificates, CertificatesOwn, CertificatesProvided)
	case o.Engine != "" && !slices.Contains(controller.Engines(), o.Engine):
		return fmt.Errorf("invalid engine %q: use one of %s", o.Engine, controller.Engines())
	case !o.Instances && (o.Engine != "" || o.ClusterReleases):
		return errors.New("--engine and --cluster-releases need --instances")
	case o.Port < 1 || o.Port > 65535:
		return fmt.Errorf("invalid port %d", o.Port)
	case o.Namespace == "" || o.Configuration == "":
		return errors.New("namespace and configuration must not be empty")
	}
	if len(o.Hosts) == 0 {
		o.Hosts = []string{"apl-webhook." + o.Namespace + ".svc"}
	}
	return nil
}

// reviewer judges the objects of one kind. It has no side effects: the verdict is the same for a dry run. The error is for what could not be
// decoded, or asked; it quotes no values.
type reviewer interface {
	review(ctx context.Context, request *admissionv1.AdmissionRequest) (admission.Verdict, error)
}
