package plugin_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"

	"k8s.io/client-go/kubernetes/scheme"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/objectpatch"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// patchedObjects returns the objects that the drawn patches are for. Each has maps and lists with one entry, and with two.
func patchedObjects() []string {
	return []string{
		`{apiVersion: example.test/v1, kind: Broker, metadata: {name: web}, spec: {
			selector: {matchLabels: {team: a}}, pools: [{name: hot, size: 3}, {name: cold, size: 1}], zones: [north], limits: {size: 3, tier: gold}}}`,
		`{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 1, selector: {matchLabels: {team: a}}}}`,
		`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {podSelector: {matchLabels: {team: a}}, ingress: [
			{from: [{namespaceSelector: {matchLabels: {team: b}}, podSelector: {matchLabels: {app: c}}}], ports: [{port: 80}, {port: 81}]}]}}`,
		`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {minReadySeconds: 3, selector: {matchLabels: {a: b}}, template: {
			metadata: {labels: {a: b}}, spec: {nodeSelector: {pool: a}, securityContext: {runAsUser: 3},
			containers: [{name: main, image: "shop:1", args: [a, b], resources: {limits: {cpu: 3}}}]}}}}`,
	}
}

// filesRendering returns the files of the app web, which renders an object from a manifest, from a base, or from a chart's values.
// One chart prints each field of the spec, and the other only those that are not empty.
func filesRendering(object map[string]any, form int) map[string]string {
	text := string(fixture.Must(values.Marshal(object)))
	switch form {
	case 0:
		return map[string]string{"app.yaml": teamApplication("web", folderSource("web")), "web/all.yaml": text}
	case 1:
		return map[string]string{
			"app.yaml": teamApplication("web", folderSource("web")), "web/kustomization.yaml": "resources: [../base]\n",
			"base/kustomization.yaml": "resources: [all.yaml]\n", "base/all.yaml": text,
		}
	}
	spec := kubefields.NestedMap(object, "spec")
	template := string(fixture.Must(values.Marshal(values.Without(object, values.PathOf("spec"))))) + "spec:\n"
	for _, key := range slices.Sorted(maps.Keys(spec)) {
		format := []string{"  %[1]s: {{ toJson .Values.%[1]s }}\n", "{{- with .Values.%[1]s }}\n  %[1]s: {{ toJson . }}\n{{- end }}\n"}[form-2]
		template += fmt.Sprintf(format, key)
	}
	return previewtest.Join(previewtest.Chart("chart", "", template), map[string]string{
		"app.yaml": teamApplication("web", folderSource("chart, helm: {valueFiles: [/web.yaml]}")), "web.yaml": string(fixture.Must(values.Marshal(spec))),
	})
}

// drawPatch returns a patch that removes, empties, retypes or extends a field of an object's spec.
func drawPatch(random *rand.Rand, object map[string]any) (patchType, patch string) {
	leaves := itempath.Leaves(object["spec"], nil)
	leaf := leaves[random.IntN(len(leaves))].At
	field := slices.Concat(values.PathOf("spec"), leaf[:1+random.IntN(len(leaf))])
	pointer := "/" + strings.NewReplacer(".", "/", "[", "/", "]", "").Replace(field.String())
	operation := map[string]any{"op": "remove", "path": pointer}
	choice := random.IntN(3)
	switch value := values.At(object, field).(type) {
	case map[string]any:
		operation = []map[string]any{operation, {"op": "replace", "path": pointer, "value": map[string]any{}}, {"op": "add", "path": pointer + "/zone", "value": "west"}}[choice]
	case []any:
		operation = []map[string]any{operation, {"op": "replace", "path": pointer, "value": []any{}}, {"op": "add", "path": pointer + "/-", "value": value[0]}}[choice]
	default:
		operation = []map[string]any{operation, {"op": "replace", "path": pointer, "value": "7"}, {"op": "replace", "path": pointer, "value": fmt.Sprint(value)}}[choice]
	}
	isInList := strings.Contains(field.String(), "[")
	if operation["op"] == "remove" && !isInList && random.IntN(2) == 0 {
		return objectpatch.Merge, phrase.JSON(values.Nested(field, nil))
	}
	return objectpatch.JSON, phrase.JSON([]any{operation})
}

// patchLocally returns the result of kubectl patch --local, or else that of its libraries.
func patchLocally(t *testing.T, object map[string]any, patchType, patch string) map[string]any {
	t.Helper()
	program, err := exec.LookPath("kubectl")
	if err != nil {
		return fixture.Must(fixture.Must(objectpatch.Parse("", patchType, []byte(patch))).Apply(object))
	}
	command := exec.CommandContext(t.Context(), program, "patch", "--local", "-f", "-", "--type", patchType, "-p", patch, "-o", "yaml")
	command.Stdin = strings.NewReader(phrase.JSON(object))
	return fixture.Tree(t, string(fixture.Must(command.Output())))
}

// storedSpec returns the spec of an object as the API server stores it. It stores a built-in kind through its Go type, and no null.
func storedSpec(t *testing.T, object map[string]any) string {
	t.Helper()
	typed, _, err := scheme.Codecs.UniversalDeserializer().Decode([]byte(phrase.JSON(object)), nil, nil)
	if err == nil {
		object = fixture.Tree(t, string(fixture.Must(json.Marshal(typed))))
	}
	return phrase.JSON(values.WithoutNulls(object)["spec"])
}

// After patch, the app renders what kubectl patch --local gives, or nothing is written.
// HIDDEN_SEEDS is the number of patches, and JUDGE_PLUGIN another build of the plugin.
//
//test:seeds
func TestDrawnPatches(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	const forms = 4
	seeds := drawnSeeds(t, 48, 2*forms)
	written := 0
	for _, seed := range seeds {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(143, uint64(seed)))
			objects := patchedObjects()
			object := fixture.Tree(t, strings.ReplaceAll(objects[random.IntN(len(objects))], "\t", " "))
			patchType, patch := drawPatch(random, object)
			r, _ := newRepoWithAuthor(t, filesRendering(object, seed%forms))
			git := gittest.Repo{Dir: r.dir}
			start := git.Git(t, "rev-parse", "HEAD")
			code, out := r.runAnyBuild(t, "patch", fmt.Sprint(object["kind"], "/web"), "--type", patchType, "-p", patch, "--write", "--yes")
			fixture.Same(t, "the uncommitted changes", git.Git(t, "status", "--porcelain"), "")
			if code != plugin.ExitDone {
				t.Logf("%s is refused:\n%s", patch, out)
				fixture.Same(t, "the commit after a refusal", git.Git(t, "rev-parse", "HEAD"), start)
				fixture.Same(t, "the exit code of a refusal", code, plugin.ExitFinding)
				return
			}
			written++
			_, rendered, _ := runMain(t, "render", "web", "--show-secrets", "--repo", r.dir, "--offline")
			got, want := storedSpec(t, fixture.Tree(t, rendered)), storedSpec(t, patchLocally(t, object, patchType, patch))
			fixture.Same(t, "the spec after "+patch+"\n"+out, got, want)
		})
	}
	t.Logf("%d of %d patches were written", written, len(seeds))
	if !testing.Short() && 2*written < len(seeds) {
		t.Error("too few patches were written to show anything")
	}
}
