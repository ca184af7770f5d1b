package settings_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

func TestHasDropped(t *testing.T) {
	for name, tc := range map[string]struct {
		app, version string
		want         bool
	}{
		"the version that drops it":     {"keycloak/keycloak", "v7.0.0-rc.2", true},
		"a newer version than we know":  {"keycloak/keycloak", "v9.1.0", true},
		"only its condition has ended":  {"keycloak/keycloak", "v6.6.0", false},
		"a branch has no order":         {"keycloak/keycloak", "main", false},
		"an app that comes later":       {"reloader/reloader", "v6.2.1", false},
		"an app that we have not known": {"shop/web", "v7.0.0", false},
	} {
		fixture.Same(t, name, settings.HasDropped(tc.version, fixture.Must(app.Parse(tc.app))), tc.want)
	}
}
