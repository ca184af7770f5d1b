package main

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestCheck(t *testing.T) {
	const (
		report   = `{"config": {}} {"osv": {"id": "GO-1", "summary": "A crash"}}`
		imported = `{"finding": {"osv": "GO-1", "trace": [{"module": "m", "version": "v1.0.0", "package": "m/p"}]}}`
		called   = `{"finding": {"osv": "GO-1", "fixed_version": "v1.0.1", "trace": [{"module": "m", "version": "v1.0.0", "function": "F"}]}}`
	)
	reasons := map[string]string{"GO-1": "it needs a kubelet"}
	for name, test := range map[string]struct {
		stream         string
		accepted       map[string]string
		printed, fails string
	}{
		"only imported":      {stream: report + imported},
		"called twice":       {stream: report + imported + called + called, printed: "GO-1 in m v1.0.0, fixed in v1.0.1: A crash\n", fails: "call vulnerable code"},
		"accepted":           {stream: report + called, accepted: reasons, printed: "GO-1 is accepted: it needs a kubelet\n"},
		"an empty database":  {accepted: reasons, fails: "GO-1 is not reported"},
		"a truncated stream": {stream: report + called[:20], fails: "read the output"},
	} {
		t.Run(name, func(t *testing.T) {
			var out strings.Builder
			fixture.FailsAs(t, check(strings.NewReader(test.stream), &out, test.accepted), test.fails)
			fixture.Same(t, "output", out.String(), test.printed)
		})
	}
}
