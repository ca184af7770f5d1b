package keysearch_test

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestMain(m *testing.M) {
	log.SetOutput(io.Discard) // Helm warns of each marker that has another type than the default.
	m.Run()
}

// shop returns the chart of testdata with a custom file, and its objects by their KIND/NAME.
func shop(t *testing.T, custom string) (keysearch.Release, map[string]keysearch.Want) {
	t.Helper()
	return load(t, "testdata", "shop", custom)
}

func load(t *testing.T, folder, name, custom string) (keysearch.Release, map[string]keysearch.Want) {
	t.Helper()
	loaded := fixture.Must(chart.NewFolder(folder).Load(name))
	input := helmtemplate.Input{Chart: loaded, Rendering: chart.Rendering{Release: "shop", KubeVersion: helmtemplate.Kubernetes}}
	input.Engine.Parsed = &helmengine.Parsed{}
	supplied := fixture.Must(values.Parse("", []byte(custom))).Values
	release := keysearch.Release{
		Release: marker.Release{
			Supplied: supplied, Effective: fixture.Must(loaded.Effective(supplied)), Render: input.Render, Rendered: fixture.Must(input.Render(t.Context(), supplied)),
		},
		Trees: func(_ context.Context, template string) (helmengine.Trees, bool) {
			return input.Engine.Parsed.TreesWith(template)
		},
		Edited: func(ctx context.Context, edits []valuesedit.ItemEdit) (keysearch.Trial, error) {
			request := valuesedit.Request{Chart: loaded}
			request.Add(edits...)
			edit, err := request.Apply(ctx, inventory.App{}, []byte(custom))
			if err != nil {
				return keysearch.Trial{}, err
			}
			return keysearch.Trial{Supplied: edit.App.User(), Render: input.Render}, nil
		},
	}
	objects := map[string]keysearch.Want{}
	for _, text := range release.Rendered {
		for _, o := range fixture.Must(manifest.Objects([]manifest.Text{text})) {
			objects[workload.NameOf(o.ID)] = keysearch.Want{ID: o.ID, Before: o.Tree, Template: text.Source}
		}
	}
	return release, objects
}

// wanted makes a change of an object: the words of a subcommand of set, FIELD=YAML, or FIELD~OLD~NEW inside a string.
func wanted(t *testing.T, want keysearch.Want, change string) keysearch.Want {
	t.Helper()
	o := manifest.Object{ID: want.ID, Tree: want.Before}
	words := strings.Fields(change)
	if i := slices.IndexFunc(workload.Subcommands(), func(s workload.Subcommand) bool { return s.Name == words[0] }); i >= 0 {
		flags := workload.Flags{Limits: words[1:]}
		if words[1] == "--from-secret" {
			flags.FromSecret = words[2:]
			words = words[:1]
		}
		_, parsed, err := workload.Subcommands()[i].Parse(words[1:], flags)
		want.After = fixture.Must(fixture.Must(parsed, err).Wanted(o))
		return want
	}
	edit := valuesedit.ItemEdit{Operation: valuesedit.Set}
	if parts := strings.Split(change, "~"); len(parts) == 3 {
		edit.Path = fixture.Must(itempath.Parse(parts[0]))
		edit.Value = strings.Replace(fmt.Sprint(treediff.At(o.Tree, edit.Path)), parts[1], parts[2], 1)
	} else {
		field, value, _ := itempath.Cut(change)
		edit.Path = fixture.Must(itempath.Parse(field))
		edit.Value = fixture.Must(values.DecodeObject("", []byte("value: "+value)))["value"]
	}
	want.After = fixture.Must(edit.Apply(values.Copy(o.Tree)))
	return want
}

func describe(result keysearch.Result) string {
	var parts []string
	for _, edit := range result.Edits {
		parts = append(parts, cmp.Or(edit.Flag(), itempath.String(edit.Path)+" becomes "+phrase.JSON(edit.Value)))
	}
	for _, id := range result.Others {
		parts = append(parts, "also "+workload.NameOf(id))
	}
	for _, miss := range result.Misses {
		text := "misses " + miss.Object.Name
		if miss.Switch != nil {
			text += fmt.Sprint(" for ", miss.Switch, miss.Instead)
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, "; ")
}

const container = "spec.template.spec.containers[0]"

func TestFind(t *testing.T) {
	const all = "deployment/web deployment/mail deployment/print statefulset/cache"
	for name, tc := range map[string]struct{ custom, targets, change, want string }{
		"a field that exists, beside a key that breaks the chart": {"", "deployment/web", "resources memory=2Gi", "--set web.resources.limits.memory=2Gi"},
		"a field that is as wanted":                               {"", "deployment/mail", "resources cpu=1000m", ""},
		"a removal":                                               {"", "deployment/web", "resources memory=0", "--remove web.resources.limits.memory"},
		"a key that two workloads share": {
			"", "deployment/mail", "resources memory=2Gi", "--set jobs.resources.limits.memory=2Gi; also deployment/print",
		},
		"variables as a list": {"", "deployment/web", "env A=1", `--append-json 'web.extraEnvVars={"name":"A","value":"1"}'`},
		"a variable in a list": {
			"web: {extraEnvVars: [{name: A, value: old}]}", "deployment/web", "env A=new", "--set 'web.extraEnvVars[name=A].value=new'",
		},
		"a variable that leaves a list": {"web: {extraEnvVars: [{name: A}]}", "deployment/web", "env A-", "--remove 'web.extraEnvVars[name=A]'"},
		"variables as a map":            {"", "deployment/mail deployment/print", "env A=true MODE-", `--remove jobs.env.MODE; --set-json 'jobs.env.A="true"'`},
		"variables as a text":           {"", "statefulset/cache", "env A=b", `--append-json 'cache.extraEnv={"name":"A","value":"b"}'`},
		"a variable in a text":          {"", "statefulset/cache", "env HOST=b", "--set 'cache.extraEnv[name=HOST].value=b'"},
		"the last one leaves a text":    {"", "statefulset/cache", "env HOST-", "--remove 'cache.extraEnv[name=HOST]'"},
		"a list whose default is a map": {
			"", "deployment/mail deployment/print", "env --from-secret A=login/key",
			`--set-json 'jobs.extraEnv=[{"name":"A","valueFrom":{"secretKeyRef":{"key":"key","name":"login"}}}]'`,
		},
		"a variable that the template writes": {"", "deployment/web", "env PORT=81", "misses web"},
		"an image in three keys": {
			"", "deployment/web", "image web=mirror.example.test:5000/a/b:2.0",
			"--set image.registry=mirror.example.test:5000; --set image.repository=a/b; --set image.tag=2.0",
		},
		"only the tag":                   {"", "deployment/web", "image web=images.example.test/shop/web:v2", "--set image.tag=v2"},
		"an image without a registry":    {"", "deployment/web", "image web=web:1.4.0", `--set-json 'image.registry=""'; --set image.repository=web`},
		"a tag that only a helper names": {"", "statefulset/cache", "image cache=cache:v2", "--set cache.image.tag=v2"},
		"a private default is not set":   {"", "deployment/mail deployment/print", "spec.revisionHistoryLimit=5", "--set revisions=5"},
		"an image without a key":         {"", "deployment/mail", "image job=job:2", "misses mail"},
		"a subchart under an alias":      {"", "statefulset/cache", "replicas 3", "--set cache.replicas=3"},
		"a switch": {
			"", "deployment/web", "replicas 3", "misses web for web.autoscaling.enabled [web.autoscaling.maxReplicas web.autoscaling.minReplicas]",
		},
		"a key that only a template names": {"", "deployment/web", "pod-annotation a=b", "--set web.podAnnotations.a=b"},
		"one that a subchart's names": {
			"", "statefulset/cache", "toleration a:NoSchedule", `--append-json 'cache.tolerations={"effect":"NoSchedule","key":"a","operator":"Exists"}'`,
		},
		"one that is named through a variable": {"", "deployment/web", "spec.template.spec.priorityClassName=high", "--set web.priorityClassName=high"},
		"an item at another index": {
			"web: {tolerations: [{key: a, operator: Equal, value: old, effect: NoSchedule}]}", "deployment/web", "spec.template.spec.tolerations[1].value=new",
			"--set 'web.tolerations[0].value=new'",
		},
		"an item like another one": {
			"web:\n  tolerations:\n  - {key: a, operator: Equal, value: old, effect: NoSchedule}\n", "deployment/web", "toleration a=new:NoSchedule",
			`--append-json 'web.tolerations={"effect":"NoSchedule","key":"a","operator":"Equal","value":"new"}'`,
		},
		"an item without a name goes": {
			"web: {tolerations: [{key: a, effect: NoSchedule}]}", "deployment/web", "toleration a-", `--remove-json 'web.tolerations={"effect":"NoSchedule","key":"a"}'`,
		},
		"a key that hides a global gets its entries": {"", "deployment/web", "node-selector a=b", "--set web.nodeSelector.a=b; --set web.nodeSelector.os=linux"},
		"a key that a template merges into a global": {"", "deployment/web", "spec.template.metadata.labels.a=b", "--set web.podLabels.a=b"},
		"one key for a whole app":                    {"", all, "node-selector a=b", "--set global.nodeSelector.a=b"},
		"some of several":                            {"", "deployment/mail deployment/web", "pod-annotation a=b", "--set web.podAnnotations.a=b; misses mail"},
		"a switch that a template only tests":        {"", "deployment/web", "spec.template.spec.hostNetwork=true", "--set web.hostNetwork=true"},
		"a part of an argument":                      {"", "deployment/web", container + ".args[0]=--log=debug", "--set web.logLevel=debug; also configmap/web"},
		"a map in a text": {
			"", "deployment/web", container + ".livenessProbe.timeoutSeconds=9", `web.livenessProbe becomes "httpGet: {path: /, port: 80}\ntimeoutSeconds: 9\n"`,
		},
		"a number keeps its type, and a checksum is no news": {"", "configmap/web", `data.timeout="60"`, "--set settings.timeout=60"},
		"an entry beside others":                             {"", "configmap/web", `data["a.b"]=c`, `--set 'settings.a\.b=c'`},
		"a line that has a key":                              {"", "configmap/web", `data["web.ini"]~info~warn`, "--set web.logLevel=warn; also deployment/web"},
		"a line of a text with actions": {
			"", "configmap/web", `data["web.ini"]~retries = 3~retries = 4` + "\n  mode = a", `config becomes "name = {{ .Release.Name }}\nretries = 4\nmode = a\n"`,
		},
		"a line of the template": {"", "configmap/web", `data["web.ini"]~[main]~[other]`, "misses web"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			release, objects := shop(t, tc.custom)
			var wants []keysearch.Want
			for target := range strings.FieldsSeq(tc.targets) {
				wants = append(wants, wanted(t, objects[target], tc.change))
			}
			if got := describe(fixture.Must(release.Find(t.Context(), wants))); got != tc.want {
				t.Errorf("got  %s\nwant %s", got, tc.want)
			}
		})
	}
}

func TestFindStopsAtItsLimit(t *testing.T) {
	var custom strings.Builder
	for i := range keysearch.MaxRenders {
		fmt.Fprintf(&custom, "a%d: {podAnnotations: {}}\n", i)
	}
	release, objects := shop(t, custom.String())
	renders := 0
	release.Render = func(context.Context, map[string]any) ([]manifest.Text, error) {
		renders++
		return nil, chart.ErrRender
	}
	result := fixture.Must(release.Find(t.Context(), []keysearch.Want{wanted(t, objects["deployment/web"], "pod-annotation a=b")}))
	if renders != keysearch.MaxRenders || len(result.Edits) > 0 || len(result.Misses) != 1 || !result.Misses[0].Stopped {
		t.Errorf("got %+v after %d renders; want a miss that says that the search has stopped", result, renders)
	}
}

func TestTrace(t *testing.T) {
	for _, tc := range []struct{ object, field, want string }{
		{"deployment/web", container + ".image", "image.registry image.repository (image.tag)"},
		{"deployment/web", container + ".args", "web.logLevel"},
		{"deployment/web", container + ".livenessProbe.timeoutSeconds", "web.livenessProbe"},
		{"deployment/web", container + ".env[name=PORT].value", ""},
		{"deployment/web", "spec.template.spec.nodeSelector", "(web.nodeSelector.os) global.nodeSelector.os"},
		{"deployment/web", "spec.template.spec.priorityClassName", "(web.priorityClassName)"},
		{"deployment/mail", container + ".env", "jobs.env.MODE"},
		{"deployment/mail", "spec.template.spec.tolerations", ""},
		{"statefulset/cache", "spec.template.spec.tolerations", "(cache.tolerations)"},
		{"statefulset/cache", container + ".env", "cache.extraEnv[name=HOST].value"},
		{"configmap/web", `data["web.ini"]`, "config web.logLevel"},
	} {
		t.Run(tc.object+" "+tc.field, func(t *testing.T) {
			t.Parallel()
			release, objects := shop(t, "")
			origin, err := release.Trace(t.Context(), objects[tc.object], fixture.Must(itempath.Parse(tc.field)))
			var keys []string
			for _, source := range origin.Sources {
				key := itempath.String(source.Key)
				if !source.IsSet {
					key = "(" + key + ")"
				}
				keys = append(keys, key)
			}
			if got := strings.Join(keys, " "); got != tc.want || !origin.IsComplete || err != nil {
				t.Errorf("got %q, %t, %v; want %q", got, origin.IsComplete, err, tc.want)
			}
		})
	}
}
