package webhook

import (
	"bytes"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

const serveHostile = "hostile"

// BenchmarkHostile asks about input that is made to keep the webhook busy, of submitters and of vendors' charts. It fails where an answer takes
// two thirds of the webhook's timeout, or where memory does not return.
//
//bench:bound
func BenchmarkHostile(b *testing.B) {
	server := startLoadServer(b, serveHostile)
	server.ask(b, loadReview(1<<10, "first"))
	before := server.settled(b) // once it has compiled what it knows of, as it does at its start
	for name, body := range hostileBodies() {
		b.Run(name, func(b *testing.B) {
			slowest := time.Duration(0)
			for b.Loop() {
				slowest = max(slowest, server.ask(b, body))
			}
			b.ReportMetric(float64(slowest.Milliseconds()), "slowest-ms")
			if slowest > 2*time.Second {
				b.Errorf("it was answered after %s", slowest)
			}
		})
	}
	after := server.settled(b) // what was given up ends soon
	b.Logf("memory: %.0f MB before, %.0f MB after", before, after)
	if after > before+64 {
		b.Errorf("%.0f MB were held before, and %.0f after", before, after)
	}
}

// settled is how many MB the server holds once that stays the same for some seconds.
func (s *loadServer) settled(t testing.TB) float64 {
	t.Helper()
	last, same := s.live(t), 0
	for range 120 {
		time.Sleep(time.Second)
		now := s.live(t)
		if same++; now > last+2 || now < last-2 {
			same = 0
		}
		if last = now; same == 5 {
			break
		}
	}
	return last
}

// ask sends a review and returns how long the answer took. Any answer is one.
func (s *loadServer) ask(t testing.TB, body []byte) time.Duration {
	t.Helper()
	client := &http.Client{Timeout: time.Minute, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: s.roots, MinVersion: tls.VersionTLS12}}}
	defer client.CloseIdleConnections()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, s.url, bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/json")
	began := time.Now()
	response, err := client.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	took := time.Since(began)
	if err != nil || len(text) > 32<<10 || response.StatusCode == http.StatusOK && !json.Valid(text) {
		t.Errorf("got %d with %d bytes, %v", response.StatusCode, len(text), err)
	}
	return took
}

func hostileBodies() map[string][]byte {
	self := func(name, text string) []byte { return reviewOf(app.ID{Namespace: name, Release: name}, text) }
	var bomb strings.Builder
	bomb.WriteString("a0: &a0 [x,x,x,x,x,x,x,x,x]\n")
	for i := 1; i < 30; i++ {
		fmt.Fprintf(&bomb, "a%d: &a%d [%s]\n", i, i, strings.TrimSuffix(strings.Repeat(fmt.Sprintf("*a%d,", i-1), 9), ","))
	}
	nested := strings.Repeat("{a: ", 60) + "1" + strings.Repeat("}", 60)
	return map[string][]byte{
		"yaml-bomb":        self("edge-router", bomb.String()),
		"deep":             self("edge-router", "a: "+strings.Repeat("[", 100_000)),
		"body-of-3MB":      self("edge-router", "a: "+strings.Repeat("x", 3<<20)),
		"body-of-8MB":      self("edge-router", "a: "+strings.Repeat("x", 8<<20)),
		"secret-words":     self("edge-router", "config:\n  a: \""+strings.Repeat("password secret token key ", 40_000)+"\"\n"),
		"many-keys":        self("edge-router", "config:\n"+strings.Repeat("  ? a\n", 150_000)),
		"schema-of-6MB":    self("large", "k1: {p1: x}\n"),
		"errors-of-38MB":   self("wordy", "list: ["+strings.TrimSuffix(strings.Repeat("1,", 20_000), ",")+"]\n"),
		"recursive-choice": self("recursive", "a: "+nested+"\n"),
	}
}

// hostileCharts are charts whose schemas ask for much: one that takes a minute to compile (case D13), one that explains each fault at length, and one
// that doubles the work with each level of the values.
func hostileCharts() []chart.Interface {
	properties := map[string]any{}
	for i := range 3000 {
		keys := map[string]any{}
		for j := range 20 {
			keys[fmt.Sprintf("p%d", j)] = map[string]any{"type": []string{"string", "null"}, "description": strings.Repeat("x", 40)}
		}
		properties[fmt.Sprintf("k%d", i)] = map[string]any{"type": "object", "additionalProperties": false, "properties": keys}
	}
	words := make([]any, 200)
	for i := range words {
		words[i] = strings.Repeat("w", 8) + fmt.Sprint(i)
	}
	node := map[string]any{"$ref": "#/definitions/node"}
	branch := map[string]any{"type": "object", "properties": map[string]any{"a": node}}
	out := []chart.Interface{{Name: "edge-router", Version: "1.0.0"}}
	for name, schema := range map[string]any{
		"large":     map[string]any{"$schema": "http://json-schema.org/draft-07/schema#", "properties": properties},
		"wordy":     map[string]any{"properties": map[string]any{"list": map[string]any{"items": map[string]any{"enum": words}}}},
		"recursive": map[string]any{"definitions": map[string]any{"node": map[string]any{"oneOf": []any{branch, branch}}}, "properties": map[string]any{"a": node}},
	} {
		text, err := json.Marshal(schema)
		if err != nil {
			panic(err)
		}
		out = append(out, chart.Interface{Name: name, Version: "1.0.0", Schema: text})
	}
	return out
}
