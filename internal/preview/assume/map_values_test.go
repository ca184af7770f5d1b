package assume

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestSharedLayers(t *testing.T) {
	for _, tc := range []struct{ application, layers, beside, unread, want string }{
		{"shop-prod-blue", "all.yaml prod.yaml blue.yaml", "blue.yaml", "green.yaml", "all.yaml prod.yaml"},
		{"feed-dev", "services/feed.yaml envs/dev.yaml dev/feed.yaml", "services/feed.yaml", "services/news.yaml", "envs/dev.yaml"},
		{"shop-dev", "shop.yaml dev/image.yaml dev/network.yaml", "dev/network.yaml", "prod/network.yaml", "shop.yaml"},
		{"shop-prod", "all.yaml prod/values.yaml prod/expand.yaml", "prod/expand.yaml", "prod/contract.yaml", "all.yaml"},
		{"shop-live", "live.yaml regions/eu.yaml", "regions/eu.yaml", "regions/us.yaml", ""},
		{"shop-prod", "prod.yaml prod-eu.yaml", "prod-eu.yaml", "prod-canary.yaml", "prod.yaml"},
	} {
		layers := strings.Fields(tc.layers)
		got := sharedLayers(tc.application, layers, slices.Index(layers, tc.beside), tc.unread)
		fixture.Same(t, tc.unread+" beside "+tc.layers, strings.Join(got, " "), tc.want)
	}
}
