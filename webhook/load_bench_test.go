package webhook

import (
	"bytes"
	"crypto/tls"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	vegeta "github.com/tsenart/vegeta/v12/lib"

	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// The rivals are servers of the same build, and the same but for the reviewer: one allows all, one reads the values with Helm's parser and allows.
const (
	serveOurs  = "apl-webhook"
	serveParse = "parse-and-allow"
	serveAllow = "allow-all"
)

// What the product promises for values of 20 KB, beside parse-and-allow in the same run.
const (
	promisedSize    = 20
	mostLatency     = 2.0 // times its p99
	leastThroughput = 0.5 // of its throughput
)

// BenchmarkLoad asks the webhook over the loopback as an API server does, about ConfigMaps that are all different. It
// first finds the rate that the webhook can answer, and takes the p99 at a quarter of that. Nearer to the limit, the p99
// would measure the queue. The servers answer in turns, so that what else the machine does hits both.
// The webhook misses both bounds. The baseline parses the values once. The webhook parses them as Helm does, parses them again for
// their lines and comments, and then scans and validates them.
//
//bench:bound
func BenchmarkLoad(b *testing.B) {
	const rounds, requests = 4, 2_000
	ours, rival := startLoadServer(b, serveOurs), startLoadServer(b, serveParse)
	for b.Loop() {
		var ourRates, rivalRates []float64
		for range 3 {
			rivalRates = append(rivalRates, rival.attack(b, promisedSize, 0, 2*time.Second).Throughput)
			ourRates = append(ourRates, ours.attack(b, promisedSize, 0, 2*time.Second).Throughput)
		}
		rate := max(int(speed.Median(ourRates)/4), 1)
		turn := time.Duration(requests/rounds+1) * time.Second / time.Duration(rate)
		var ourAnswers, rivalAnswers vegeta.Metrics
		for min(ourAnswers.Requests, rivalAnswers.Requests) < requests {
			rival.attackInto(b, &rivalAnswers, promisedSize, rate, turn)
			ours.attackInto(b, &ourAnswers, promisedSize, rate, turn)
		}
		latency := float64(ourAnswers.Latencies.P99) / float64(rivalAnswers.Latencies.P99)
		share := speed.Median(ourRates) / speed.Median(rivalRates)
		b.ReportMetric(float64(rate), "requests/s")
		b.ReportMetric(latency, "x-p99")
		b.ReportMetric(share, "x-throughput")
		if latency > mostLatency {
			b.Errorf("p99 is %.1f times that of %s; %.1f is promised", latency, serveParse, mostLatency)
		}
		if share < leastThroughput {
			b.Errorf("throughput is %.2f of that of %s; %.2f is promised", share, serveParse, leastThroughput)
		}
	}
}

// BenchmarkLoadRates shows the latency and the throughput for other sizes, at fixed rates and flat out.
func BenchmarkLoadRates(b *testing.B) {
	servers := map[string]*loadServer{}
	for _, name := range []string{serveAllow, serveParse, serveOurs} {
		servers[name] = startLoadServer(b, name)
	}
	for _, size := range []int{1, 20, 200} {
		for _, rate := range []int{50, 100, 200, 0} {
			name := fmt.Sprintf("%dKB/%d-a-second", size, rate)
			if rate == 0 {
				name = fmt.Sprintf("%dKB/64-clients", size)
			}
			b.Run(name, func(b *testing.B) {
				for b.Loop() {
					compareLoad(b, servers, size, rate)
				}
			})
		}
	}
}

// compareLoad has each server answer in turns, so that what else the machine does hits all of them, and reports the medians.
func compareLoad(b *testing.B, servers map[string]*loadServer, size, rate int) {
	const rounds = 3
	p50, p99, throughput := map[string][]float64{}, map[string][]float64{}, map[string][]float64{}
	for range rounds {
		for _, name := range []string{serveAllow, serveParse, serveOurs} {
			m := servers[name].attack(b, size, rate, 2*time.Second)
			p50[name] = append(p50[name], float64(m.Latencies.P50)/1e6)
			p99[name] = append(p99[name], float64(m.Latencies.P99)/1e6)
			throughput[name] = append(throughput[name], m.Throughput)
		}
	}
	for _, name := range []string{serveAllow, serveParse, serveOurs} {
		b.ReportMetric(speed.Median(p50[name]), name+"-p50-ms")
		b.ReportMetric(speed.Median(p99[name]), name+"-p99-ms")
		b.ReportMetric(speed.Median(throughput[name]), name+"-per-s")
	}
	b.ReportMetric(speed.Median(p99[serveOurs])/speed.Median(p99[serveParse]), "x-p99")
	b.ReportMetric(speed.Median(throughput[serveOurs])/speed.Median(throughput[serveParse]), "x-throughput")
}

// attack sends reviews for a while, with a rate of 0 as fast as 64 clients can. Every answer has to allow, or with large values to say that there are more
// than any server can read: the metrics tell how many.
func (s *loadServer) attack(b testing.TB, size, rate int, lasts time.Duration) *vegeta.Metrics {
	b.Helper()
	metrics := &vegeta.Metrics{}
	s.attackInto(b, metrics, size, rate, lasts)
	return metrics
}

// attackInto is like attack, but adds to the metrics of earlier attacks.
func (s *loadServer) attackInto(b testing.TB, metrics *vegeta.Metrics, size, rate int, lasts time.Duration) {
	b.Helper()
	client := &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{
		TLSClientConfig: &tls.Config{RootCAs: s.roots, MinVersion: tls.VersionTLS12}, MaxIdleConnsPerHost: 1000,
	}}
	defer client.CloseIdleConnections() // or the server keeps them for minutes
	options := []func(*vegeta.Attacker){vegeta.Client(client)}
	pace := vegeta.Rate{Freq: rate, Per: time.Second}
	if rate == 0 {
		options = append(options, vegeta.Workers(64), vegeta.MaxWorkers(64))
	}
	attacker := vegeta.NewAttacker(options...)
	refused := 0
	for result := range attacker.Attack(s.targets(size), pace, lasts, "") {
		metrics.Add(result)
		busy := size > promisedSize && result.Code == http.StatusServiceUnavailable
		if !busy && (result.Error != "" || !bytes.Contains(result.Body, []byte(`"allowed":true`))) {
			if refused++; refused == 1 {
				b.Errorf("%s: %d %s %.500s", s.name, result.Code, result.Error, result.Body)
			}
		}
	}
	metrics.Close()
}

// targets returns reviews of which no two hold the same values.
func (s *loadServer) targets(size int) vegeta.Targeter {
	const mark = "0000000000"
	body := loadReview(size<<10, mark)
	at := bytes.Index(body, []byte(mark))
	header := http.Header{"Content-Type": []string{"application/json"}}
	return func(t *vegeta.Target) error {
		own := bytes.Clone(body)
		copy(own[at:], fmt.Sprintf("%010d", s.sent.Add(1)))
		t.Method, t.URL, t.Body, t.Header = http.MethodPost, s.url, own, header
		return nil
	}
}

// BenchmarkLoadMemory holds that memory stays flat over 200,000 requests that are all different.
//
//bench:bound
func BenchmarkLoadMemory(b *testing.B) {
	const chunk, chunks = 20_000, 10
	server := startLoadServer(b, serveOurs)
	for b.Loop() {
		var after []float64
		for range chunks {
			until := server.sent.Load() + chunk
			for server.sent.Load() < until {
				server.attack(b, 1, 0, 2*time.Second)
			}
			after = append(after, residentMB(server.pid))
		}
		if after[0] == 0 {
			b.Skip("this system does not say how much memory a process has")
		}
		first, last := slices.Max(after[:chunks/2]), slices.Max(after[chunks/2:])
		b.ReportMetric(first, "MB-first-half")
		b.ReportMetric(last, "MB-second-half")
		if last > 1.2*first+20 {
			b.Errorf("memory grows: %.0f", after)
		}
	}
}
