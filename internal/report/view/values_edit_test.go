package view

import (
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// changedLines reads lines such as "+3|  memory: 2Gi".
func changedLines(texts ...string) (lines []origin.Line) {
	for _, text := range texts {
		start, rest, _ := strings.Cut(text, "|")
		number, _ := strconv.Atoi(start[1:])
		lines = append(lines, origin.Line{Number: number, Text: rest, Gone: start[0] == '-'})
	}
	return lines
}

// customLeaf returns a value in a line of the custom file, which overrides the platform's value if one is given.
func customLeaf(path string, line int, value any, platforms ...any) origin.Leaf {
	at, _ := values.ParsePath(path)
	leaf := origin.Leaf{At: at, Shown: at, Path: path, Value: value, Origin: origin.Origin{Layer: origin.Custom, File: "custom.yaml", Line: line}}
	for _, overridden := range platforms {
		leaf.Overrides = append(leaf.Overrides, origin.Overridden{Layer: origin.Managed, Value: overridden})
	}
	return leaf
}

func TestEditedFile(t *testing.T) {
	inherited := origin.Leaf{Path: "limits.memory", Value: "1Gi", Origin: origin.Origin{Layer: origin.Managed, File: "managed.yaml", Line: 4}}
	named := func(name string) any { return map[string]any{"name": name} }
	for name, c := range map[string]struct {
		lines  []origin.Line
		leaves []origin.Leaf
		want   []string
	}{
		"a new key and its parents take one line": {
			changedLines("+1|limits:", "+2|  memory: 2Gi"),
			[]origin.Leaf{customLeaf("limits.memory", 2, "2Gi", "1Gi")},
			[]string{`+ limits.memory: 2Gi   (the platform sets "1Gi")`},
		},
		"changed values get their paths, also after a line that moves them": {
			changedLines("+1|# Measured", "-2|  cpu: 1", "-3|  memory: 2Gi", "+3|  cpu: 2", "+4|  memory: 3Gi"),
			[]origin.Leaf{customLeaf("limits.cpu", 3, 2), customLeaf("limits.memory", 4, "3Gi")},
			[]string{"+   1 | # Measured", "- limits.cpu: 1", "+ limits.cpu: 2", "- limits.memory: 2Gi", "+ limits.memory: 3Gi"},
		},
		"a removed line does not get the path of the same key elsewhere": {
			changedLines("-2|  cpu: 1", "+7|  cpu: 2"),
			[]origin.Leaf{customLeaf("requests.cpu", 7, 2)},
			[]string{"-   2 |   cpu: 1", "+ requests.cpu: 2"},
		},
		"a removed key names the value that applies again": {
			changedLines("-1|limits:", "-2|  memory: 2Gi"),
			[]origin.Leaf{inherited},
			[]string{`- limits.memory: 2Gi   (the platform sets "1Gi")`},
		},
		"a removed key whose parent is unknown is shown as the file had it": {
			changedLines("-5|  probe:", "-6|    path: /"),
			nil,
			[]string{"-   5 |   probe:", "-   6 |     path: /"},
		},
		"a copied list shows only its new item": {
			changedLines("+1|env:", "+2|- name: A", "+3|***", "+4|- name: B"),
			[]origin.Leaf{customLeaf("env[1]", 4, named("B"))},
			[]string{`+ env[1]: {"name":"B"}   (in a copy of the list)`},
		},
		"a copied list shows only the item that it lacks": {
			changedLines("+1|env:", "+2|- name: A", "+3|- name: C"),
			[]origin.Leaf{customLeaf("env", 1, []any{named("A"), named("C")}, []any{named("A"), named("B"), named("C")})},
			[]string{"  env:   (a copy of the platform's value, with these changes)", `-   [name=B]: {"name":"B"}`},
		},
		"a copied text shows only its new line": {
			changedLines("+1|policy: |", "+2|  a", "+3|  b", "+4|  c"),
			[]origin.Leaf{customLeaf("policy", 1, "a\nb\nc\n", "a\nb\n")},
			[]string{"  policy:   (a copy of the platform's value, with these changes)", "+   c"},
		},
		"a value is shown although its line is masked, as in a large file": {
			changedLines("+9|***"),
			[]origin.Leaf{customLeaf("replicas", 9, 3)},
			[]string{"+   9 | ***", "  replicas: 3   (custom custom.yaml:9)"},
		},
	} {
		groups := View{}.editedFiles(&appedit.EditResult{Report: &origin.Report{Values: c.leaves, Change: &origin.Change{Lines: c.lines}}})
		if diff := cmp.Diff(c.want, groups[0].Diff); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// restartedByChecksum is the effect of a changed ConfigMap.
func restartedByChecksum() *result.Report {
	return &result.Report{Apps: []result.App{{Name: "shop/web", File: "web.yaml", Result: result.Changed, Objects: []result.Object{
		{
			Kind: "ConfigMap", Name: "web", Change: manifest.Changed,
			Fields: []result.Field{{Path: "data.checksum", Before: `"off"`, After: `"on"`}},
		},
		{
			Kind: "Deployment", Name: "web", Change: manifest.Changed, Risks: []syncrisk.Risk{{Kind: syncrisk.Restart}},
			Fields: []result.Field{{Path: `spec.template.metadata.annotations["checksum/config"]`, Before: `"0a1b"`, After: `"2c3d"`}},
		},
	}}}}
}

func editWith(effect *result.Report, findings ...finding.Finding) *appedit.Edits {
	edited := &origin.Report{App: "shop/web", Change: &origin.Change{File: "custom.yaml", Findings: findings}}
	after := appedit.App{Config: &config.Config{}}
	return &appedit.Edits{Apps: []*appedit.EditResult{{Report: edited, After: after}}, Effect: effect}
}

func asText(r *report.Report) string { return new(report.Text).Render(r) }

func TestChecksumsAreCounted(t *testing.T) {
	effect := restartedByChecksum()
	for name, text := range map[string]string{
		"an edit":               asText(View{}.Edits(editWith(effect))),
		"a preview":             asText(View{}.Preview(effect)),
		"a preview in Markdown": report.Markdown(View{Page: true}.Preview(effect)),
	} {
		if strings.Contains(text, "2c3d") {
			t.Errorf("%s shows the checksum:\n%s", name, text)
		}
		for _, want := range []string{"1 changed checksum annotation", "data.checksum", "restart"} {
			if !strings.Contains(text, want) {
				t.Errorf("%s lacks %q:\n%s", name, want, text)
			}
		}
	}
	if text := asText(View{Wide: true}.Preview(effect)); !strings.Contains(text, "2c3d") {
		t.Errorf("-o wide lacks the checksum:\n%s", text)
	}
}

func TestWhatIsNormalIsNoWarning(t *testing.T) {
	const ok = "OK: this changes 2 objects in the app \"shop/web\", and restarts 1 workload.\n"
	input := func(message string) finding.Finding {
		return finding.Finding{Rule: ruleInput, Severity: finding.Warning, Message: message}
	}
	plain := asText(View{}.Edits(editWith(restartedByChecksum())))
	for name, c := range map[string]struct {
		finding      finding.Finding
		start, added string
	}{
		"a value without a schema": {finding.Finding{Rule: check.RuleSchemaMissing, Severity: finding.Info, Message: "no schema"}, ok, ""},
		"a cached tag":             {input(cachedChart + "URL at v1.2.0 (URL at commit 0a1b)"), ok, ""},
		"a cached branch":          {input(cachedChart + "URL at main (URL at commit 0a1b)"), ok, "--fetch updates it"},
		"a check that was skipped": {input("a remote $ref was not checked"), "Warning: ", "a remote $ref"},
	} {
		edits := editWith(restartedByChecksum())
		edits.Effect.Apps[0].Findings = []finding.Finding{c.finding}
		text := asText(View{}.Edits(edits))
		if !strings.HasPrefix(text, c.start) || !strings.Contains(text, c.added) {
			t.Errorf("%s: want %q first, and %q:\n%s", name, c.start, c.added, text)
		}
		if c.added == "" && text != plain {
			t.Errorf("%s is mentioned:\n%s", name, text)
		}
	}
}

func TestCauseComesBeforeChanges(t *testing.T) {
	effect := restartedByChecksum()
	claim := result.Object{Kind: "PersistentVolumeClaim", Name: "data", Change: manifest.Removed, Risks: []syncrisk.Risk{{Kind: syncrisk.DataLoss}}}
	effect.Apps[0].Objects = append(effect.Apps[0].Objects, claim)
	r := View{}.Edits(editWith(effect))
	r.Outcome = "Nothing was written."
	const want = "Warning: this edit deletes data. The edit changes 3 objects in the app \"shop/web\", prunes 1 object, and restarts 1 workload.\n\nPRUNED, WITH ITS DATA\n"
	if text := asText(r); !strings.HasPrefix(text, want) || !strings.HasSuffix(text, "\nNothing was written.\n") {
		t.Errorf("the report does not start with the loss, or end with the outcome:\n%s", text)
	}
}

func TestOldMistakeIsTheCauseOfMayNotSync(t *testing.T) {
	effect := restartedByChecksum()
	effect.Apps[0].Findings = []finding.Finding{{Rule: dryrun.RuleRefused, Severity: finding.Info, Message: "it was invalid before your change"}}
	lines := strings.Split(asText(View{}.Edits(editWith(effect))), "\n")
	if !strings.HasPrefix(lines[0], "Warning: this edit may not sync.") || !strings.Contains(lines[2], "invalid before your change") {
		t.Errorf("the cause does not follow the verdict:\n%s", strings.Join(lines, "\n"))
	}
}
