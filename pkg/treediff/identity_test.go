package treediff_test

import (
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// overrides.yaml stores digests, so the JSON behind them must stay what Go 1.26 wrote.
func TestDigestIsStable(t *testing.T) {
	for name, test := range map[string]struct{ reason, yaml, json string }{
		"HTML":          {"encoding/json/v2 does not escape these", `a: "<b> & c"`, `{"a":"\u003cb\u003e \u0026 c"}`},
		"LineSeparator": {"encoding/json/v2 does not escape it", `a: "\u2028"`, `{"a":"\u2028"}`},
		"InvalidUTF8":   {"the parser has replaced the byte, which Go 1.26 and 1.27 encode differently", "a: !!binary Yf9i", "{\"a\":\"a\ufffdb\"}"},
		"Numbers":       {"the exponent starts at 1e21", "a: [1e20, 1e21, 1.0, 0.0000001]", `{"a":[100000000000000000000,1e+21,1,1e-7]}`},
		"Order":         {"encoding/json/v2 does not sort keys", "{d: ~, c: [], b: {}, a: true, B: 1}", `{"B":1,"a":true,"b":{},"c":[],"d":null}`},
	} {
		t.Run(name, func(t *testing.T) {
			tree, err := values.DecodeObject("values.yaml", []byte(test.yaml))
			if err != nil {
				t.Fatal(err)
			}
			want := fmt.Sprintf("%.6x", sha256.Sum256([]byte(test.json)))
			if got := treediff.Digest(tree); got != want {
				t.Errorf("%s: got %s, want %s, which is the digest of %s", test.reason, got, want, test.json)
			}
		})
	}
}
