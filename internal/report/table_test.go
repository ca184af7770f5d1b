package report

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// At any width, each row is one line, and each word that may not be cut is whole: by itself, or below the heading with its prefix.
func TestRowsAreLinesAndKeepNames(t *testing.T) {
	cells := map[Column]*rapid.Generator[string]{
		Name:  rapid.StringMatching(`([a-z/.界-]{1,38}( [a-z]{1,30}){0,4}(,\n[a-z]{1,60})?)?`),
		Key:   rapid.StringMatching(`([a-z]{1,20}\.){0,4}[a-z]{1,20}(\["[a-z./]{1,25}"\])?`),
		File:  rapid.StringMatching(`([a-z]{1,25}/){0,4}[a-z]{1,30}\.yaml`),
		Prose: rapid.StringMatching(`([A-Z.]{1,90} ){0,4}`),
		Value: rapid.StringMatching(`([A-Z.]{1,90} ){0,4}`),
	}
	rapid.Check(t, func(t *rapid.T) {
		kinds := rapid.SliceOfN(rapid.SampledFrom([]Column{Name, Prose, Value}), 2, 8).Draw(t, "kinds")
		kinds[rapid.IntRange(0, len(kinds)-1).Draw(t, "grouped")] = rapid.SampledFrom([]Column{Name, Key, File}).Draw(t, "kind")
		table := Table(rapid.SampledFrom([]string{"", "TITLE"}).Draw(t, "title")).With(kinds...)
		var names []string
		for range rapid.IntRange(1, 8).Draw(t, "rows") {
			var row []string
			for _, kind := range kinds {
				if row = append(row, cells[kind].Draw(t, "cell")); kind != Prose && kind != Value {
					names = append(names, strings.Fields(row[len(row)-1])...)
				}
			}
			table.Row(append(row, "$")...)
		}
		columns := rapid.IntRange(80, 200).Draw(t, "columns")
		text := (&Text{Width: columns}).Render(&Report{Groups: []Group{table}})
		isRowOrHeading := regexp.MustCompile(`\$$|^ *(\S+[./]|TITLE)?$`)
		for line := range strings.SplitSeq(text, "\n") {
			if !isRowOrHeading.MatchString(line) {
				t.Fatalf("only a part of a row: %s\n%s", line, text)
			}
		}
		words := strings.Fields(text)
		for _, name := range names {
			if !slices.ContainsFunc(words, func(word string) bool {
				rest, found := strings.CutPrefix(name, word)
				return found && (rest == "" || strings.ContainsAny(word[len(word)-1:], "./") && slices.Contains(words, rest))
			}) {
				t.Fatalf("%s is missing:\n%s", name, text)
			}
		}
	})
}

func TestNarrowLayout(t *testing.T) {
	values := Table("", "PATH", "VALUE", "FROM").With(Key, Prose)
	values.Row("persistence.volumes.cache.storageClass", `"fast"`, "custom values.custom.yaml:4, overrides \"\" of chart web values.yaml:17")
	values.Row("persistence.volumes.cache.zones", `["eu-central-1","eu-central-2","eu-central-3"]`, "chart web values.yaml:19")
	values.Row(`persistence.volumes.labels["a.b/c"]`, "true", "managed values.managed.yaml:120")
	values.Row("replicas", "3", "chart web values.yaml:2")

	apps := Table("", "APP", "STAGE", "SYNC", "REASON").With(Name, Name, Name, Prose)
	apps.Row("shop/web", "files written", "Synced", "the root app has not synced the commit with its files")
	apps.Row("shop/cart", "inline", "Synced", "it is excluded, so name it or add --all to move it")
	apps.Row("observe/collector", "inline", "OutOfSync", "")

	images := Table("", "APP", "IMAGE", "NOTE").With(Heading, Name, Heading)
	images.Row("observability/collector", "registry.example.test/observability/collector:1.2.3")
	images.Row("observability/collector", "registry.example.test/observability/collector/contributed/receivers:1.2.3", "indirect")
	images.Row("shop/web", "web:1")

	files := Table("", "APP", "EDITS GO TO").With(Heading)
	files.Row("rabbitmq-topology-operator-production", "rabbitmq/production/")
	files.Row("grafana", "infra/monitoring/grafana/overlays/production/alerting/values.yaml")

	arguments := Table("", "PATH", "VALUE", "LINE").With(Key, Value)
	arguments.Row("arguments", `"--enable-gateway-api --enable-certificate-owner-ref --leader-election-namespace=certs"`, "7")
	arguments.Row(`annotations["ingress.example.test/proxy-body-size"]`, `"0"`, "12")
	arguments.Row(`annotations["ingress.example.test/configuration-snippet-for-all-hosts"]`, `"return 503"`, "13")

	const file = "env/values/observability/telemetry/values.custom.yaml"
	var secrets Group
	for i := range 2 {
		secrets.Findings = append(secrets.Findings, finding.Finding{
			Rule: "secret-url-password", Severity: finding.Error, Message: "password in a URL",
			File: file, Line: 10 + i, Path: fmt.Sprintf("collector.exporters[%d].endpoint", i),
		})
	}
	for name, tc := range map[string]struct {
		group Group
		want  string
	}{
		"Keys": {values, `
PATH               VALUE                 FROM
persistence.volumes.cache.
  storageClass     "fast"                custom values.custom.yaml:4, overrides "" of chart web values.yaml:17
  zones            ["eu-central-…        chart web values.yaml:19
persistence.volumes.
  labels["a.b/c"]  true                  managed values.managed.yaml:120
replicas           3                     chart web values.yaml:2
`},
		"Apps": {apps, `
APP                 STAGE           SYNC        REASON
shop/web            files written   Synced      the root app has not synced …
shop/cart           inline          Synced      it is excluded, so name it or add --all to move it
observe/collector   inline          OutOfSync
`},
		"Headings": {images, `
  IMAGE
observability/collector
  registry.example.test/observability/collector:1.2.3
observability/collector: indirect
  registry.example.test/observability/collector/contributed/receivers:1.2.3
shop/web
  web:1
`},
		"A long name gives up its alignment": {files, `
APP                                     EDITS GO TO
rabbitmq-topology-operator-production   rabbitmq/production/
grafana        infra/monitoring/grafana/overlays/production/alerting/values.yaml
`},
		"A long key reaches beyond its column": {arguments, `
PATH                                       VALUE                            LINE
arguments                                  "--enable-gateway-api …          7
annotations["ingress.example.test/proxy-body-size"]   "0"                   12
annotations["ingress.example.test/configuration-snippet-for-all-hosts"]  "r…  13
`},
		"Places": {secrets, `
  error: password in a URL                                 [secret-url-password]
    env/values/observability/telemetry/values.custom.yaml:10:
      collector.exporters[0].endpoint
    env/values/observability/telemetry/values.custom.yaml:11:
      collector.exporters[1].endpoint

Why    kubectl apl explain secret-url-password
`},
	} {
		got := (&Text{Width: 80}).Render(&Report{Groups: []Group{tc.group}})
		if diff := cmp.Diff(tc.want, "\n"+got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestHeadingDoesNotGiveOtherFilesToAnApp(t *testing.T) {
	inApp := finding.Finding{Rule: "values-secret", Severity: finding.Warning, Message: "a password", App: "shop", File: "shop/values.yaml"}
	outside := inApp
	outside.App, outside.File = "", "runner/secret.yaml"
	if got, want := causes([]finding.Finding{inApp, outside}, Few)[0].Apps, "shop, and other files"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMessagesWrapBetweenWords(t *testing.T) {
	const message = `error: cannot read env/values/observability/telemetry/values.custom.yaml in "the values repo": permission denied` +
		"\n  a  short line stays"
	const want = `error: cannot read env/values/observability/telemetry/values.custom.yaml in
  "the values repo": permission denied
  a  short line stays
`
	for columns, want := range map[int]string{80: want, 0: message + "\n"} {
		if diff := cmp.Diff(want, (&Text{Width: columns}).Message(message)); diff != "" {
			t.Errorf("at %d columns (-want +got):\n%s", columns, diff)
		}
	}
}
