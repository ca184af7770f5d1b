package argoapps

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// marked reads paths with spaces between them. One that has "secrets" in it is encrypted, and one that ends in ? is missing.
// The team calls an environment live.
func marked(application, paths string) (files []markedPath) {
	for name := range strings.FieldsSeq(paths) {
		file := named(application).mark(strings.TrimSuffix(name, "?"))
		file.isByTool = strings.Contains(name, "secrets")
		file.isMissing = strings.HasSuffix(name, "?")
		files = append(files, file)
	}
	return files
}

func named(application string) appName {
	if strings.Contains(application, "live") {
		return appName{name: application, teamWords: []string{"live"}}
	}
	return appName{name: application}
}

func TestOwnValueFiles(t *testing.T) {
	for _, tc := range []struct{ application, files, want string }{
		{"shop-staging", "envs/staging/values.yaml regions/eu.yaml", "envs/staging/values.yaml"},
		{"shop-staging", "envs/staging/image.yaml envs/staging/scaling.yaml", "envs/staging/image.yaml envs/staging/scaling.yaml"},
		{"shop-staging", "values/common.yaml", ""},
		{"shop-prod-canary", "values-prod.yaml", ""},
		{"shop", "services/shop/values.yaml services/shop/values-stg.yaml", "services/shop/values-stg.yaml"},
		{"shop", "services/shop/values.yaml clusters/ams/shop.yaml", "clusters/ams/shop.yaml"},
		{"devices-dev", "services/devices/common.yaml services/devices/dev.yaml", "services/devices/dev.yaml"},

		{"shop-production", "values-PRD.yaml", "values-PRD.yaml"},
		{"shop-prod", "products/shop.yaml", ""},
		{"shop-prod", "envs/pre-prod.yaml", ""},
		{"shop", "envs/dev.yaml tiers/non-prod.yaml", "envs/dev.yaml"},
		{"shop-dev2", "envs/dev.yaml", ""},
		{"shop-dev", "envs/dev.yaml envs/dev2.yaml", "envs/dev2.yaml"},
		{"shop", "envs/prod/shop.yaml envs/prod/global.yaml versions/shop.yaml", "envs/prod/shop.yaml"},
		{"shop", "envs/prod/global.yaml services/shop/values.yaml", ""},
		{"shop", "services/shop/values.yaml regions/eu.yaml", ""},
		{"shop-ams", "clusters/ams/values.yaml services/shop/values.yaml", ""},
		{"shop", "shop/values.yaml shop/secrets.yaml", "shop/values.yaml"},
		{"shop", "shop/values.yaml shop/secrets-prod.yaml", "shop/secrets-prod.yaml"},

		{"shop-live", "envs/live/values.yaml regions/eu.yaml", "envs/live/values.yaml"},
		{"shop-live", "envs/live.yaml services/shop.yaml", "envs/live.yaml"},
		{"shop", "canary-off.yaml? shop/values.yaml", "shop/values.yaml"},
		{"shop", "shop/values.yaml local.yaml?", "shop/values.yaml"},
		{"shop", "shop/values.yaml shop/local.yaml?", "shop/values.yaml shop/local.yaml"},
		{"shop", "shop/values.yaml shop/values-prod.yaml?", "shop/values-prod.yaml"},
		{"shop-dev", "envs/dev/shop.yaml overrides/dev/shop.yaml?", "envs/dev/shop.yaml overrides/dev/shop.yaml"},
		{"shop-dev", "values.yaml dev/a.yaml? dev/b.yaml?", "dev/a.yaml dev/b.yaml"},
	} {
		got := ownValueFiles(marked(tc.application, tc.files))
		fixture.Same(t, tc.application+" with "+tc.files, strings.Join(got, " "), tc.want)
	}
}

func TestIsOwnSource(t *testing.T) {
	for _, tc := range []struct {
		application, paths string
		want               bool
	}{
		{"shop-staging", "overlays/staging monitoring", true},
		{"shop-staging", "shop/monitoring overlays/staging", false},
		{"shop", "apps/shop/manifests apps/shop/values.yaml", true},
		{"shop", "apps/shop/manifests envs/prod/shop.yaml", false},
		{"shop", "policies apps/shop", false},
	} {
		paths := marked(tc.application, tc.paths)
		fixture.Same(t, tc.application+" with "+tc.paths, paths[0].isOwn(marksOf(paths)), tc.want)
	}
}

func TestOwnsListed(t *testing.T) {
	for _, tc := range []struct {
		application, source, folder string
		want                        bool
	}{
		{"shop-staging", "overlays/staging", "overlays/staging/shop", true},
		{"shop", "clusters/stg/apps", "services/shop/staging", true},
		{"mail-staging", "mail/staging", "releases/staging", true},
		{"shop-live", "overlays/live", "releases/live", true},
		{"shop-staging", "shop", "releases/staging", true},
		{"shop-staging", "overlays/staging", "base/shop", false},
		{"shop-staging", "overlays/staging", "overlays/prod", false},
		{"shop-staging", "overlays/staging", "parts/dev-and-staging", false},
		{"shop", "apps/shop", "apps/shop/base", false},
		{"shop", "apps/shop", "envs/prod/shop", false},
		{"shop", "overlays/prod-eu", "overlays/prod", false},
		{"shop", "envs/prod/eu", "envs/prod/base", false},
		{"shop-prod-eu", "clusters/prod/eu", "services/shop/prod", false},
	} {
		fixture.Same(t, tc.folder+" for "+tc.application+" in "+tc.source, named(tc.application).ownsListed(tc.folder, tc.source), tc.want)
	}
}
