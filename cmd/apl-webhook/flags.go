package main

import (
	"github.com/spf13/pflag"

	"github.com/kubectl-apl/kubectl-apl/webhook"
)

// newFlagSet returns flags that are bound to the fields of o. The current field values provide the defaults.
func newFlagSet(o *webhook.Options) (flags *pflag.FlagSet, showVersion *bool) {
	flags = pflag.NewFlagSet("apl-webhook", pflag.ContinueOnError)
	flags.SortFlags = false
	stringVar(flags, &o.Mode, "mode", "how to handle violations in Applications: enforce, warn, or audit (log and count only)")
	stringVar(flags, &o.UnknownChart, "unknown-chart", "action when only other versions of a chart are published: warn or deny")
	stringVar(flags, &o.Unevaluable, "unevaluable", "action when a chart's schema cannot be evaluated: warn or deny")
	stringVar(flags, &o.Helm, "helm", "Helm version: 3, 4, or auto for the one that schema publish found (default auto)")
	stringVar(flags, &o.Certificates, "certificates", "certificate source: own (issue and rotate it) or provided (e.g. by cert-manager)")
	flags.StringVar(&o.Namespace, "namespace", o.Namespace, "namespace of the server, its certificate and the catalog")
	flags.StringVar(&o.Configuration, "configuration", o.Configuration, "ValidatingWebhookConfiguration to inject the CA into")
	flags.StringSliceVar(&o.Hosts, "host", o.Hosts, "names or IP addresses for the certificate (default apl-webhook.NAMESPACE.svc)")
	flags.IntVar(&o.Port, "webhook-port", o.Port, "port of the webhook")
	flags.StringVar(&o.BindAddress, "webhook-bind-address", o.BindAddress, "IP address on which the webhook listens (default all)")
	flags.StringVar(&o.HealthAddress, "health-address", o.HealthAddress, "address of /healthz and /readyz")
	flags.StringVar(&o.MetricsAddress, "metrics-address", o.MetricsAddress, "address of /metrics")
	flags.DurationVar(&o.ShutdownDelay, "shutdown-delay", o.ShutdownDelay, "how long to keep serving after a shutdown signal")
	flags.DurationVar(&o.TrustDelay, "trust-delay", o.TrustDelay, "how long to wait for API servers to trust a new CA")
	flags.BoolVar(&o.Instances, "instances", false, "run the controllers of ApplicationInstance and Operation")
	flags.StringVar(&o.Engine, "engine", "", "engine of new releases: flux or argocd (default: the installed one, Flux first)")
	flags.BoolVar(&o.ClusterReleases, "cluster-releases", false, "let releases reach other namespaces and cluster-scoped kinds")
	return flags, flags.Bool("version", false, "print the version and exit")
}

// stringVar adds a flag for a variable of a named string type.
func stringVar[T ~string](flags *pflag.FlagSet, value *T, name, usage string) {
	flags.Var(stringValue[T]{value}, name, usage)
}

type stringValue[T ~string] struct{ value *T }

func (t stringValue[T]) String() string {
	if t.value == nil {
		return ""
	}
	return string(*t.value)
}
func (t stringValue[T]) Set(s string) error { *t.value = T(s); return nil }
func (t stringValue[T]) Type() string       { return "string" }
