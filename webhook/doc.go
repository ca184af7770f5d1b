// Package webhook implements apl-webhook, the admission server for Applications and submitted values, including its TLS
// certificate, health checks and metrics. Package admission decides the verdicts. The server writes only its
// certificate Secret and caBundle, unless Options.Instances also enables the controllers of ApplicationInstance and
// Operation.
//
// The package runs its own net/http server under controller-runtime's manager, because controller-runtime's webhook server
// cancels running requests when it shuts down. A request counts against the limit of checked bytes only after its whole body
// has arrived, so a slow client makes no other request wait. The webhook's configuration has no later sync wave than the
// Deployment, because submissions would pass unchecked until the pods are ready.
package webhook
