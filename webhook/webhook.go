package webhook

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/client-go/rest"

	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/controller/instances"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
)

// The paths that the ValidatingWebhookConfiguration refers to.
const (
	pathSubmissions  = "/submissions"  // ConfigMaps with submission.Label
	pathApplications = "/applications" // Argo CD's Applications
)

// Certificates selects who manages the serving certificate. It is always stored in the Secret apl-webhook-cert.
type Certificates string

// The values of Certificates.
const (
	CertificatesOwn      Certificates = "own"      // the replicas issue and renew the certificate, and update the caBundle
	CertificatesProvided Certificates = "provided" // another tool, such as cert-manager, manages the certificate
)

// certificateSecret names the kubernetes.io/tls Secret in the server's namespace. It also holds ca.crt and, with
// CertificatesOwn, ca.key.
const certificateSecret = "apl-webhook-cert"

// Options configures Run. Start from DefaultOptions, and set Config, Log and Now, which are required.
type Options struct {
	Config  *rest.Config // the connection to the API server
	Log     *slog.Logger // never receives an object's values
	Now     func() time.Time
	Version string // for the log and the user agent

	Mode                      Mode
	UnknownChart, Unevaluable admission.Policy
	Helm                      helmversion.Major // 3, 4 or auto; auto and "" use the version found by "schema publish"

	Namespace string // the namespace of the server, its catalog and its certificate

	Certificates  Certificates
	Hosts         []string // the certificate's DNS names and IP addresses; defaults to apl-webhook.<Namespace>.svc
	Configuration string   // the ValidatingWebhookConfiguration whose caBundle is updated
	// TrustDelay is the time that API servers get to load a new CA before a certificate signed by it is served.
	TrustDelay time.Duration

	Port           int    // serves admission requests
	BindAddress    string // the IP address that has Port; "" means all
	HealthAddress  string // serves /healthz and /readyz
	MetricsAddress string // serves /metrics
	// ShutdownDelay is how long the server keeps serving after its context is done. Meanwhile /readyz fails, so that
	// traffic moves to other replicas.
	ShutdownDelay time.Duration

	// Instances runs the controllers of ApplicationInstance and Operation, and their webhooks.
	Instances       bool
	Engine          string // what deploys new releases: flux or argocd; "" uses whichever is installed
	ClusterReleases bool   // allows releases to manage other namespaces and cluster-scoped kinds
}

// DefaultOptions returns the options that the manifests in config/ use.
func DefaultOptions() Options {
	return Options{
		Mode: ModeEnforce, UnknownChart: admission.PolicyWarn, Unevaluable: admission.PolicyWarn,
		Namespace: catalog.Namespace, Certificates: CertificatesOwn, Configuration: "apl-webhook", TrustDelay: 10 * time.Second,
		Port: 9443, HealthAddress: ":8081", MetricsAddress: ":8080", ShutdownDelay: 10 * time.Second,
	}
}

// complete validates the options and fills in the defaults that depend on other options.
func (o *Options) complete() error {
	if o.Config == nil || o.Log == nil || o.Now == nil {
		return errors.New("options Config, Log and Now are required")
	}
	major, err := helmversion.ParseMajor(string(o.Helm))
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
	case o.Engine != "" && !slices.Contains(instances.Engines(), o.Engine):
		return fmt.Errorf("invalid engine %q: use one of %s", o.Engine, instances.Engines())
	case !o.Instances && (o.Engine != "" || o.ClusterReleases):
		return errors.New("--engine and --cluster-releases need --instances")
	case o.Port < 1 || o.Port > 65535:
		return fmt.Errorf("invalid port %d", o.Port)
	case o.BindAddress != "" && addressOf(o.BindAddress) == nil:
		return fmt.Errorf("invalid bind address %q: use an IP address without a port, such as 127.0.0.1", o.BindAddress)
	case o.Namespace == "" || o.Configuration == "":
		return errors.New("namespace and configuration must not be empty")
	}
	for _, host := range o.Hosts {
		if addressOf(host) == nil && strings.ContainsAny(host, ":/") {
			return fmt.Errorf("invalid host %q: use a DNS name or an IP address, without scheme and port", host)
		}
	}
	if len(o.Hosts) == 0 {
		o.Hosts = []string{"apl-webhook." + o.Namespace + ".svc"}
	}
	return nil
}

// reviewer validates the objects of one kind. It has no side effects, so a dry run gets the same verdict. It returns an
// error, which never quotes values, if decoding or an API call fails.
type reviewer interface {
	review(ctx context.Context, request *admissionv1.AdmissionRequest) (admission.Verdict, error)
}
