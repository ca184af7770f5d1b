package keysearch_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// small returns a chart that renders the objects thing/a and thing/b. Each has the given text as its spec, and sees its own
// name as $name.
func small(t *testing.T, spec, defaults, custom string) (keysearch.Release, map[string]keysearch.Want) {
	t.Helper()
	const head = "{{- range $name := list \"a\" \"b\" }}{{ with $ }}\n---\napiVersion: v1\nkind: Thing\nmetadata:\n  name: {{ $name }}\nspec:\n"
	folder := t.TempDir()
	fixture.Check(t, os.MkdirAll(filepath.Join(folder, "small", "templates"), 0o700))
	for name, text := range map[string]string{
		"Chart.yaml":       "{apiVersion: v2, name: small, version: 1.0.0}",
		"values.yaml":      defaults,
		"templates/a.yaml": head + "  " + strings.ReplaceAll(spec, "\n", "\n  ") + "\n{{- end }}{{ end }}\n",
	} {
		fixture.Check(t, os.WriteFile(filepath.Join(folder, "small", name), []byte(text), 0o600))
	}
	return load(t, folder, "small", custom)
}

// These are the ways in which charts read their keys, whatever they call them.
func TestFindAsksTheTemplate(t *testing.T) {
	const (
		own        = `(index .Values $name)`
		flagsOfMap = "args:\n- --first\n{{- range $k, $v := .Values.more }}\n- --{{ $k }}{{ with $v }}={{ . }}{{ end }}\n{{- end }}"
		probe      = "probe:\n{{- if .Values.custom }}{{ toYaml .Values.custom | nindent 4 }}{{ else }}{{ toYaml .Values.probe | nindent 4 }}{{ end }}"
		image      = "image: {{ with .Values.whole }}{{ . }}{{ else }}{{ with .Values.host }}{{ . }}/{{ end }}{{ .Values.path }}:" +
			"{{ .Values.release | default \"1\" }}{{ with .Values.sum }}@{{ . }}{{ end }}{{ end }}"
		shared = "class: {{ " + own + ".class | default .Values.class }}"
		guard  = "{{ if ne .Values.host \"a.test\" }}{{ fail \"set trust to use another host\" }}{{ end }}\n"
	)
	for name, tc := range map[string]struct{ spec, defaults, custom, changes, want string }{
		"a key below the field's name": {
			spec: "notes:\n  {{- merge (index .Values.notes $name) .Values.all | toYaml | nindent 4 }}", defaults: "{notes: {a: {}, b: {}}, all: {}}",
			changes: "spec.notes.k=v", want: "--set notes.a.k=v",
		},
		"an entry that no file has": {
			spec: "count: {{ " + own + ".count | default 1 }}", defaults: "{a: {}, b: {}}", changes: "spec.count=3", want: "--set a.count=3",
		},
		"variables whose names the chart changes": {
			spec:    "env:\n{{- range $k, $v := .Values.more }}\n- name: {{ $k | replace \".\" \"_\" | quote }}\n  value: {{ $v }}\n{{- end }}",
			changes: "spec.env=[{name: A, value: b}]", want: "--set more.A=b; also thing/b",
		},
		"flags of a map":         {spec: flagsOfMap, changes: "spec.args=[--first, --audit=a=b]", want: `--set-json 'more.audit="a=b"'; also thing/b`},
		"a flag without a value": {spec: flagsOfMap, changes: "spec.args=[--first, --audit]", want: `--set-json 'more.audit=""'; also thing/b`},
		"a flag that goes":       {spec: flagsOfMap, custom: "more: {x: '1'}", changes: "spec.args=[--first]", want: "--remove more.x; also thing/b"},
		"a flag in place of another": {
			spec: flagsOfMap, custom: "more: {x: a}", changes: "spec.args=[--first, --z=b]", want: "--remove more.x; --set more.z=b; also thing/b",
		},
		"an item that one key makes": {spec: "hosts:\n- {{ .Values.host }}", defaults: "host: a.test", changes: "spec.hosts=[b.test]", want: "--set host=b.test; also thing/b"},
		"an item of a key's list": {
			spec: "hosts: {{ toJson .Values.all }}", custom: "all: [a.test, b.test]", changes: "spec.hosts=[c.test, b.test]", want: "--set 'all[0]=c.test'; also thing/b",
		},
		"lines of a list, and no copy of the defaults": {
			spec: "text: |\n  first\n{{- range concat .Values.basic .Values.more }}\n  use {{ . }};\n{{- end }}", defaults: "{basic: [p], more: []}",
			changes: "spec.text~use p;~use p;\nuse q;", want: `--append-json 'more="q"'; also thing/b`,
		},

		"the key in use wins over a custom block": {
			spec: probe, defaults: "{custom: {}, probe: {timeout: 1, period: 2}}", changes: "spec.probe.timeout=5", want: "--set probe.timeout=5; also thing/b",
		},
		"also for a new field": {spec: probe, defaults: "{custom: {}, probe: {period: 2}}", changes: "spec.probe.timeout=5", want: "--set probe.timeout=5; also thing/b"},
		"a later marker hides an earlier one": {
			spec:     "notes:\n  k0: v\n  {{- with .Values.general }}{{ toYaml . | nindent 4 }}{{ end }}\n  {{- if .Values.plain }}{{ toYaml .Values.notes | nindent 4 }}{{ end }}",
			defaults: "{plain: true, notes: {k1: v}}", changes: "spec.notes.k=v", want: "--set general.k=v; also thing/b",
		},
		"a values file's key wins, though it is shared": {spec: shared, defaults: "{a: {}, b: {}}", custom: "class: x", changes: "spec.class=z", want: "--set class=z; also thing/b"},
		"a shared default loses to an own key":          {spec: shared, defaults: "{a: {}, b: {}, class: x}", changes: "spec.class=z", want: "--set a.class=z"},
		"an unset tag, among other unset parts":         {spec: image, defaults: "path: p/q", changes: "spec.image=p/q:2.x", want: "--set release=2.x; also thing/b"},
		"an unset digest that hides the unset tag": {
			spec:    "image: {{ .Values.path | default \"p\" }}{{ with .Values.sum }}@{{ . }}{{ else }}:{{ .Values.release | default \"v1\" }}{{ end }}",
			changes: "spec.image=q:v2", want: "--set path=q; --set release=v2; also thing/b",
		},
		"a number to which the template adds one": {
			spec: "probe:\n{{- with .Values.custom }}{{ toYaml . | nindent 4 }}{{ else }}\n  timeout: {{ add1 .Values.seconds }}\n{{- end }}", defaults: "seconds: 1",
			changes: "spec.probe.timeout=5", want: "--set seconds=4; also thing/b",
		},
		"a digest that is added":    {spec: image, defaults: "path: p/q", changes: "spec.image=p/q:1@sha256:ab", want: "--set sum=sha256:ab; also thing/b"},
		"a registry with a project": {spec: image, defaults: "{host: a.test, path: p/q}", changes: "spec.image=b.test/c/p/q:1", want: "--set host=b.test/c; also thing/b"},

		"a key that the same edit switches on": {
			spec: "type: {{ .Values.type }}\n{{- if eq .Values.type \"Open\" }}\nallowed: {{ toJson .Values.ranges }}\n{{- end }}", defaults: "{type: Closed, ranges: []}",
			changes: "spec.allowed=[a] & spec.type=Open", want: `--set type=Open; --append-json 'ranges="a"'; also thing/b`,
		},
		"a field that another one replaces": {
			spec:    "source:\n{{- with .Values.other }}{{ toYaml . | nindent 4 }}{{ else }}\n  temporary: {}\n{{- end }}",
			changes: "spec.source={claim: big}", want: "--set other.claim=big; also thing/b",
		},

		"a guard says why": {
			spec: guard + image, defaults: "{host: a.test, path: p/q}", changes: "spec.image=b.test/p/q:1",
			want: `misses a at host "set trust to use another host"`,
		},
		"a guard that takes the wanted value": {
			spec: "{{ if gt (int .Values.count) 1 }}{{ fail \"too many\" }}{{ end }}\ncount: {{ .Values.count }}", defaults: "count: 1",
			changes: "spec.count=0", want: "--set count=0; also thing/b",
		},
		"a template in a value stays": {
			spec: "job: {{ tpl (toYaml .Values.job) . | nindent 4 }}", custom: "{release: v1, job: {image: 'web:{{ .Values.release }}'}}",
			changes: "spec.job.image=web:v2", want: "--set release=v2; also thing/b",
		},
		"a template that is the whole key": {
			spec: "host: {{ tpl .Values.host . }}", custom: "{zone: eu, host: 'db.{{ .Values.zone }}'}", changes: "spec.host=db.us", want: "--set zone=us; also thing/b",
		},
		"a template in a text": {
			spec: "more: {{ tpl .Values.more . | nindent 2 }}", custom: "release: v1\nmore: |\n  - name: a\n    image: 'web:{{ .Values.release }}'\n",
			changes: "spec.more[name=a].image=web:v2", want: "--set release=v2; also thing/b",
		},
		"a template whose keys cannot give the value": {
			spec: "host: {{ tpl .Values.host . }}", custom: "host: '{{ .Release.Name }}-db'", changes: "spec.host=other", want: "misses a at host",
		},
		"a template whose key also sets another field": {
			spec: "main: web:{{ .Values.release }}\njob: {{ tpl .Values.job . }}", custom: "{release: v1, job: 'web:{{ .Values.release }}'}",
			changes: "spec.job=web:v2", want: "misses a at job",
		},
		"that field is wanted too": {
			spec: "main: web:{{ .Values.release }}\njob: {{ tpl .Values.job . }}", custom: "{release: v1, job: 'web:{{ .Values.release }}'}",
			changes: "spec.job=web:v2 & spec.main=web:v2", want: "--set release=v2; also thing/b",
		},
		"a field beside a template": {
			spec: "job: {{ tpl (toYaml .Values.job) . | nindent 4 }}", custom: "job: {size: 1, name: '{{ .Release.Name }}'}", changes: "spec.job.size=2", want: "--set job.size=2; also thing/b",
		},
		"braces that the chart prints as they are": {
			spec: "alert: {{ quote .Values.alert }}", custom: "alert: '{{ $labels.pod }} is down'", changes: "spec.alert=down", want: "--set alert=down; also thing/b",
		},
		"a catch-all gets no copy of a text": {
			spec: "files:\n  a: |\n    one\n    two\n{{- with .Values.any }}{{ toYaml . | nindent 2 }}{{ end }}", changes: "spec.files.a~two~three", want: "misses a",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			release, objects := small(t, tc.spec, tc.defaults, tc.custom)
			want := objects["thing/a"]
			before := want.Before
			for change := range strings.SplitSeq(tc.changes, " & ") {
				want = wanted(t, want, change)
				want.Before = want.After
			}
			want.Before = before
			result := fixture.Must(release.Find(t.Context(), []keysearch.Want{want}))
			got := describe(result)
			if len(result.Misses) > 0 && result.Misses[0].Err != nil {
				_, message, _ := strings.Cut(result.Misses[0].Err.Error(), "with the message")
				got += " at " + itempath.String(result.Misses[0].Key) + message
			}
			if got != tc.want {
				t.Errorf("got  %s\nwant %s", got, tc.want)
			}
		})
	}
}

func TestTraceNamesATemplateAfterItsKeys(t *testing.T) {
	const custom = "release: v1\nmore: |\n  - name: a\n    image: 'web:{{ .Values.release }}'\n"
	release, objects := small(t, "more: {{ tpl .Values.more . | nindent 2 }}", "", custom)
	origin := fixture.Must(release.Trace(t.Context(), objects["thing/a"], fixture.Must(itempath.Parse("spec.more[name=a].image"))))
	var keys []string
	for _, source := range origin.Sources {
		fixture.Same(t, "whether "+itempath.String(source.Key)+" is set", source.IsSet, true)
		keys = append(keys, itempath.String(source.Key))
	}
	fixture.Same(t, "the keys", keys, []string{"release", "more"})
}

// For each scalar of the chart that a key sets alone, Find writes the key that Trace names first.
func TestFindAndTraceAgree(t *testing.T) {
	const custom = "web: {nodeSelector: {pool: a}, priorityClassName: high, extraEnvVars: [{name: A, value: a}], autoscaling: {enabled: false}}"
	release, objects := shop(t, custom)
	compared := 0
	for name, object := range objects {
		for _, leaf := range itempath.Leaves(object.Before, nil) {
			sources := fixture.Must(release.Trace(t.Context(), object, leaf.Path)).Sources
			value, isText := leaf.Value.(string)
			if len(sources) == 0 || !isText || strings.Contains(value, "\n") {
				continue
			}
			result := fixture.Must(release.Find(t.Context(), []keysearch.Want{wanted(t, object, itempath.String(leaf.Path)+"="+phrase.JSON(value+"0"))}))
			isImage := strings.HasSuffix(itempath.String(leaf.Path), "image") // Trace names all its parts.
			isNamed := func(source keysearch.Source) bool {
				return len(result.Edits) == 1 && itempath.String(source.Key) == itempath.String(result.Edits[0].Path)
			}
			if !isNamed(sources[0]) && !(isImage && slices.ContainsFunc(sources, isNamed)) {
				t.Errorf("%s %s: Trace names %s first, but Find says %s", name, itempath.String(leaf.Path), itempath.String(sources[0].Key), describe(result))
			}
			compared++
		}
	}
	if compared < 10 {
		t.Errorf("only %d fields were compared", compared)
	}
}
