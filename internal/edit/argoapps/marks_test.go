package argoapps

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// marked reads paths with spaces between them. One that has "secrets" in it is encrypted.
func marked(application, paths string) (files []markedPath) {
	for name := range strings.FieldsSeq(paths) {
		files = append(files, newMarkedPath(application, name, !strings.Contains(name, "secrets")))
	}
	return files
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
		fixture.Same(t, tc.application+" with "+tc.paths, isOwnSource(paths[0], paths), tc.want)
	}
}
