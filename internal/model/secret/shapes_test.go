package secret

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// Each row finds its example without the help of other rows, and no rule finds its counter-example.
func TestShapes(t *testing.T) {
	d := New()
	for i := range d.shapes.rows {
		row := &d.shapes.rows[i]
		r := results{text: row.find}
		d.newWalker().findShapes(&r, func(s *shape) bool { return s == row })
		if len(r.found) != 1 || r.found[0].verdict != literal {
			t.Errorf("the row finds %v in %q, want one secret", r.found, row.find)
		}
		for _, hits := range [][]Hit{d.Scan(row.find), d.ScanText("# " + row.find)} {
			if !slices.ContainsFunc(hits, func(h Hit) bool { return h.Rule == row.rule }) {
				t.Errorf("got %v in %q, want %s", hits, row.find, row.rule)
			}
		}
		if hits := append(d.Scan(row.leave), d.ScanText(row.leave)...); len(hits) > 0 || row.leave == "" {
			t.Errorf("got %v in %q, the counter-example to %q", hits, row.leave, row.find)
		}
	}
}

func TestLabelled(t *testing.T) {
	d := New()
	for file, want := range map[string]bool{"testdata/planted.yaml": true, "testdata/harmless.yaml": false} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, password := range []string{"hunter", "hunter2", "Kx81-velvet-tram", "S3cr3t!9x", "48151623"} {
			for _, entry := range parse(t, []byte(strings.ReplaceAll(string(text), "PLANTED", password))).([]any) {
				scans := map[string][]Hit{"value": d.Scan(map[string]any{"a": entry})}
				if s, ok := entry.(string); ok {
					script := "set -e\n" + s + "\nexit 0\n"
					scans["script"] = d.Scan([]any{"sh", "-c", script})
					scans["script with CRLF"] = d.Scan(strings.ReplaceAll(script, "\n", "\r\n"))
					scans["comment"] = d.ScanText("# " + strings.ReplaceAll(s, "\n", "\n# "))
				}
				for place, hits := range scans {
					if slices.ContainsFunc(hits, func(h Hit) bool { return h.verdict() > placeholder }) != want {
						t.Errorf("%s: got %v for %q as a %s", file, byPlace(hits), entry, place)
					}
				}
			}
		}
	}
}
