package syncrisk

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestNewVersion(t *testing.T) {
	digest := "@sha256:" + strings.Repeat("a", 64)
	for _, tc := range []struct{ before, after, want string }{
		{"host:5000/shop:1", "host:5000/shop:2.4.0", "2.4.0"},
		{"shop", "shop:2" + digest, "2"},
		{"shop:2", "shop:2" + digest, "sha256:aaaaaaaaaaaa"},
		{"shop:2", "host:5000/shop:2", ""},
		{"shop:2", "host:5000/shop", ""},
	} {
		fixture.Same(t, tc.after, newVersion(tc.before, tc.after), tc.want)
	}
}
