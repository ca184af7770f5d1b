package webhook

import (
	"fmt"
	"net/http"

	"k8s.io/client-go/discovery"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/instances"
)

// runInstances adds the controllers of ApplicationInstance and Operation, and their webhooks.
func (s *server) runInstances(mux *http.ServeMux) error {
	o := s.options
	webhooks, err := instances.Setup(s.manager, instances.Options{
		Engine: o.Engine, ClusterReleases: o.ClusterReleases, Now: o.Now,
		Catalog: s.catalog.store.Catalog, Schemas: s.judge.Schemas, Detector: s.judge.Detector,
	})
	if err != nil {
		return fmt.Errorf("--instances: %w", err)
	}
	webhooks.Register(mux)
	return nil
}

// lacksArgoCD reports whether the cluster does not serve Applications, so that the server can skip watching them. It
// always returns false without Options.Instances, because the server would have nothing else to do.
func (s *server) lacksArgoCD() (bool, error) {
	if !s.options.Instances {
		return false, nil
	}
	api, err := discovery.NewDiscoveryClientForConfig(s.manager.GetConfig()) // the client has its own timeout
	if err != nil {
		return false, err
	}
	served, err := discovery.IsResourceEnabled(api, applicationKind().GroupVersion().WithResource("applications"))
	return !served, err
}
