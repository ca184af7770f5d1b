package release

import (
	"errors"
	"strings"
)

// APIServer holds the addresses at which pods reach Kubernetes' API server. apl-operator passes them to helmfile, for the platform's
// network policies. The zero value means that they are not known.
type APIServer struct {
	IPs  []string
	Port int
}

// IsKnown reports whether there is an address and a port.
func (s APIServer) IsKnown() bool { return len(s.IPs) > 0 && s.Port != 0 }

// NeedsAPIServer is the cause of an error for which LacksAPIServer is true.
const NeedsAPIServer = "this version of apl-core needs the addresses of the cluster's API server (_derived.kubeApiIps)"

// LacksAPIServer reports whether helmfile has failed in a template that reads the addresses of the API server.
func LacksAPIServer(err error) bool {
	if !errors.Is(err, ErrHelmfile) {
		return false
	}
	return strings.Contains(err.Error(), "kubeApiIps") || strings.Contains(err.Error(), "kubeApiPort")
}
