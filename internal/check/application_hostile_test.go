//go:build long

package check_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// TestHostileApplications holds that work and findings stay within bounds, whatever a file holds.
func TestHostileApplications(t *testing.T) {
	base := platform()
	const entries = "      - $values/env/values/web/site/values.managed.yaml\n      - $values/env/values/web/site/values.custom.yaml\n"
	for name, text := range map[string]string{
		"ManyFiles":   strings.Replace(base[site], entries, strings.Repeat("      - $values/env/*.yaml\n", 20_000), 1),
		"ManyNumbers": strings.Replace(base[site], entries, strings.Repeat("      - 5\n", 50_000), 1),
		"ManyRepeats": strings.Replace(base[site], entries, strings.Repeat(entries, 20_000), 1),
		"ManySources": strings.Replace(base[site], "  - ref: values\n", strings.Repeat("  - {repoURL: a, path: b}\n", 20_000)+"  - ref: values\n", 1),
		"ManyLabels":  strings.Replace(base[site], "  labels:\n", "  labels:\n"+manyKeys(50_000), 1),
		"ManyDocs":    base[site] + strings.Repeat("---\n"+"a: 1\n", 20_000),
		"Deep":        strings.Replace(base[site], "  project: default\n", "  info: "+strings.Repeat("[", 5_000)+strings.Repeat("]", 5_000)+"\n", 1),
		"LongLine":    strings.Replace(base[site], "  project: default\n", "  project: "+strings.Repeat("a", 4<<20)+"\n", 1),
		"Bomb": strings.Replace(base[site], "  project: default\n", "  a: &a [x,x,x,x,x,x,x,x,x]\n  b: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]\n  c: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]\n  d: &d [*c,*c,*c,*c,*c,*c,*c,*c,*c]\n"+
			"  e: &e [*d,*d,*d,*d,*d,*d,*d,*d,*d]\n  f: &f [*e,*e,*e,*e,*e,*e,*e,*e,*e]\n  g: [*f,*f,*f,*f,*f,*f,*f,*f,*f]\n", 1),
	} {
		t.Run(name, func(t *testing.T) {
			start := time.Now()
			found := run(t, base.add(site, text).input())
			if took := time.Since(start); took > 5*time.Minute {
				t.Errorf("it took %s", took)
			}
			errs := 0
			for _, f := range found {
				if f.Severity == finding.Error {
					errs++
				}
				if len(f.Message) > 4<<10 || len(f.Next) > 4<<10 {
					t.Errorf("a message of %d bytes", len(f.Message))
				}
			}
			if len(found) > 250 || errs == 0 && name != "ManyLabels" && name != "Deep" && name != "LongLine" {
				t.Errorf("%d findings, %d errors", len(found), errs)
			}
		})
	}
}

func manyKeys(n int) string {
	var b strings.Builder
	for i := range n {
		b.WriteString("    k" + strings.Repeat("x", i%7) + strings.TrimSpace(string(rune('a'+i%26))) + strings.Repeat("y", i/182%50) + strings.Repeat("z", i/9100) + ": v\n")
	}
	return b.String()
}
