package chart_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

func TestRenderStopsAtItsLimits(t *testing.T) {
	part.LeaveToGate(t)
	const (
		recursion = "calls itself without end"
		steps     = "million loop rounds"
		size      = "of more than 32 MiB"
		cycle     = `{{ $m := dict }}{{ $_ := set $m "m" $m }}`
		doubled   = `{{ $l := list 1 }}{{ range 60 }}{{ $l = list $l $l }}{{ end }}`
		megabyte  = `{{ $s := repeat 1000000 "x" }}`
		aliases   = `{{ $y := printf "a: &a %s\nb: [%s]" (repeat 100000 "x") (repeat 1000 "*a, ") }}`
	)
	tree := `{{ template "0" }}{{ define "60" }}{{ end }}`
	for i := range 60 {
		tree += fmt.Sprintf(`{{ define "%d" }}{{ template "%d" }}{{ template "%[2]d" }}{{ end }}`, i, i+1)
	}
	for name, c := range map[string]struct{ template, want string }{
		"tpl calls itself":           {`{{ tpl .Values.self . }}`, recursion},
		"include and tpl":            {`{{ define "a" }}{{ tpl "{{ include \"a\" . }}" . }}{{ end }}{{ include "a" . }}`, recursion},
		"template calls itself":      {`{{ define "a" }}{{ template "a" }}{{ end }}{{ template "a" }}`, recursion},
		"nesting in recursion":       {`{{ define "a" }}` + strings.Repeat("{{ if 1 }}", 9000) + `{{ template "a" }}` + strings.Repeat("{{ end }}", 9001) + `{{ template "a" }}`, recursion},
		"nesting in tpl":             {`{{ tpl (repeat 2000000 "{{if 1}}") . }}`, "actions"},
		"a tree of calls":            {tree, steps},
		"range over a huge number":   {`{{ range 1000000000000 }}{{ end }}`, steps},
		"nested ranges":              {`{{ $l := until 9999 }}{{ range $l }}{{ range $l }}{{ range $l }}{{ end }}{{ end }}{{ end }}`, steps},
		"uniq of a long list":        {`{{ until 300000 | uniq }}`, steps},
		"a string doubles":           {`{{ $s := "x" }}{{ range 60 }}{{ $s = print $s $s }}{{ end }}`, size},
		"a string grows by quoting":  {`{{ $s := "\\" }}{{ range 60 }}{{ $s = quote $s }}{{ end }}`, size},
		"a list doubles":             {`{{ $l := list 1 }}{{ range 60 }}{{ $l = concat $l $l }}{{ end }}`, size},
		"until":                      {`{{ $_ := until 2000000000 }}`, size},
		"until, downwards":           {`{{ $_ := until -2000000000 }}`, size},
		"untilStep overflows":        {`{{ $_ := untilStep 0 9223372036854775807 4611686018427387904 }}`, size},
		"seq":                        {`{{ seq 1 2000000000 }}`, size},
		"repeat":                     {`{{ repeat 100000000000 "x" }}`, size},
		"indent":                     {`{{ repeat 100000 "\n" | nindent 1000000 }}`, size},
		"indent of an empty text":    {`{{ indent 100000000000 "" }}`, size},
		"randAlpha":                  {`{{ randAlpha 100000000000 }}`, size},
		"replace":                    {megabyte + `{{ replace "" $s $s }}`, size},
		"regexReplaceAll":            {megabyte + `{{ mustRegexReplaceAll "x" $s $s }}`, size},
		"references to a match":      {megabyte + `{{ regexReplaceAll ".+" $s (repeat 100000 "$0") }}`, size},
		"wrapWith":                   {megabyte + `{{ wrapWith 1 $s $s }}`, size},
		"join":                       {megabyte + `{{ until 100000 | join $s }}`, size},
		"printf with widths":         {`{{ printf (repeat 100000 "%999999[1]d") 1 }}`, size},
		"printf repeats a value":     {megabyte + `{{ printf (repeat 100000 "%[1]s") $s }}`, size},
		"output in a loop":           {megabyte + `{{ range 100000 }}{{ $s }}{{ end }}`, size},
		"texts that are kept":        {megabyte + `{{ $l := list }}{{ range 100000 }}{{ $l = append $l (print $s .) }}{{ end }}`, "MiB of memory"},
		"toYaml of a cycle":          {cycle + `{{ toYaml $m }}`, size},
		"deepCopy of a cycle":        {cycle + `{{ $_ := deepCopy $m }}`, size},
		"a cycle is printed":         {cycle + `{{ $m }}`, size},
		"a cycle as a key":           {cycle + `{{ $_ := dict $m 1 }}`, size},
		"a cycle as a number":        {cycle + `{{ int $m }}`, size},
		"a cycle is compared":        {cycle + `{{ eq $m $m }}`, size},
		"a cycle is piped to eq":     {cycle + `{{ $m | eq dict }}`, size},
		"copies of a file":           {strings.Repeat(`{{ $x := .Files.Get "f" }}`, 50_000), "MiB of memory"},
		"a cycle is merged":          {cycle + `{{ $_ := mergeOverwrite $m $m }}`, size},
		"toJson of shared lists":     {doubled + `{{ toJson $l }}`, size},
		"YAML of shared lists":       {doubled + `{{ $_ := set .Values "l" $l }}{{ .Values.YAML }}`, size},
		"aliases in fromYaml":        {aliases + `{{ $_ := fromYaml $y }}`, "aliases"},
		"aliases in the output":      {aliases + `{{ $y }}`, "aliases"},
		"many items in the output":   {`a: [{{ repeat 5000000 "1," }}]`, "list items"},
		"deep nesting in the output": {`a: {{ repeat 20000 "[" }}{{ repeat 20000 "]" }}`, "nested"},
		"deep nesting in fromToml":   {`{{ $_ := print "a = " (repeat 400000 "[") | fromToml }}`, "TOML"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := writeFiles(t, map[string]string{"Chart.yaml": chartYAML("web", "1.0.0"), "templates/t.yaml": c.template, "f": strings.Repeat("x", 200_000)})
			_, err := open(t, dir).Render(t.Context(), chart.Rendering{KubeVersion: "1.34.0", Values: map[string]any{"self": "kettle{{ tpl .Values.self . }}"}})
			if !errors.Is(err, limit.ErrLimit) || !errors.Is(err, chart.ErrRender) {
				t.Fatalf("got %v", err)
			}
			if text := err.Error(); !strings.Contains(text, "web/templates/t.yaml") || !strings.Contains(text, c.want) || strings.Contains(text, "kettle") {
				t.Errorf("got %v, want the file, %q and no value", err, c.want)
			}
		})
	}
}

// A chart can produce much more than it may hold, as when it builds a text piece by piece.
func TestRenderCountsOnlyWhatItHolds(t *testing.T) {
	const template = `{{ $s := "" }}{{ range 1000 }}{{ $s = print $s (repeat 1000 "x") }}{{ end }}a: {{ len $s }}`
	dir := writeFiles(t, map[string]string{"Chart.yaml": chartYAML("web", "1.0.0"), "templates/t.yaml": template})
	got, err := open(t, dir).Render(t.Context(), chart.Rendering{KubeVersion: "1.34.0"})
	if err != nil || len(got) != 1 || got[0].Text != "a: 1000000" {
		t.Errorf("got %v, %v", got, err)
	}
}
