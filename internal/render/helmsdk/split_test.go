package helmsdk

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/releaseutil"
	releaseutil4 "helm.sh/helm/v4/pkg/release/v1/util"
	"pgregory.net/rapid"
)

func TestSplitAgreesWithHelm(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		pieces := []string{"---", "--", "-", "\n", "\n---", " ", "\t", "a: b", "# c", "\r\n", "...", "---\n", "--- x"}
		text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(pieces), 0, 12).Draw(t, "pieces"), "")
		same := func(major int, helms map[string]string, ours []string) {
			var want []string
			for i := range len(helms) {
				want = append(want, helms[fmt.Sprintf("manifest-%d", i)])
			}
			if diff := cmp.Diff(want, ours); diff != "" {
				t.Fatalf("%q (-Helm %d +ours)\n%s", text, major, diff)
			}
		}
		same(3, releaseutil.SplitManifests(text), split3(text))
		same(4, releaseutil4.SplitManifests(text), split4(text))
	})
}
