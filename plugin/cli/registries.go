package cli

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/registry"
)

// RegistriesVariable replaces Env.Registries.
const RegistriesVariable = "KUBECTL_APL_REGISTRIES"

// Registries returns what asks for the new images of this run. It returns nil unless the command fetches or pushes, and with --offline.
func (c *ChartFlags) Registries(pushes bool) *registry.Images {
	usesNetwork := c.Fetch || pushes
	if c.Offline || !usesNetwork {
		return nil
	}
	if c.registries == nil {
		hosts := c.command.Env.Registries
		if list := c.command.Getenv(RegistriesVariable); list != "" {
			hosts = strings.Split(strings.ReplaceAll(list, " ", ""), ",")
		}
		c.registries = registry.NewImages(registry.Options{Hosts: hosts, HelmLogins: chart.RegistryLogins(), TimeLimit: registry.TimeLimit})
	}
	return c.registries
}
