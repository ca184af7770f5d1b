package render

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
)

// recordingBuilder keeps the different snapshots that it has built.
type recordingBuilder struct {
	*runner.Tools
	snapshots []kustomize.Snapshot
}

func (b *recordingBuilder) Build(ctx context.Context, snapshot kustomize.Snapshot, dir string) ([]string, error) {
	if !slices.ContainsFunc(b.snapshots, func(other kustomize.Snapshot) bool { return reflect.DeepEqual(other, snapshot) }) {
		b.snapshots = append(b.snapshots, snapshot)
	}
	return b.Tools.Build(ctx, snapshot, dir)
}

// patchedSource returns a source with the ConfigMap a, whose name gets a hash, and the Pod b.
func patchedSource(builder KustomizeBuilder, patches []types.Patch, files map[string][]byte) *kustomizeSource {
	const pod = "{apiVersion: v1, kind: Pod, metadata: {name: b}}"
	generator := types.GeneratorArgs{Name: "a", LiteralSources: []string{"v=one"}}
	own := &types.Kustomization{Resources: []string{"./b.yaml"}, ConfigMapGenerator: []types.ConfigMapArgs{{GeneratorArgs: generator}}, Patches: patches}
	snapshot := kustomize.Snapshot{Kustomizations: map[string]*types.Kustomization{"/repo": own}, Files: map[string][]byte{"/repo/b.yaml": []byte(pod)}}
	maps.Copy(snapshot.Files, files)
	folder := &kustomization{Kustomization: own, repo: &kustomizeRepo{mount: "/repo"}}
	return &kustomizeSource{builder: builder, snapshot: snapshot, dir: "/repo", folders: []*kustomization{folder}}
}

func TestMarksChangeNoObject(t *testing.T) {
	const (
		operation = "- op: add\n  path: /data/v\n  value: |\n    two\n"
		merge     = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: any}\ndata: {v: two}\n"
	)
	for scenario, tc := range map[string]struct {
		patch string
		// isUnmarked is true if the result cannot show the match, and buildsAgain if the result with marks is of no use.
		isUnmarked, buildsAgain bool
	}{
		"operations":                 {patch: operation},
		"operations after comments":  {patch: "# a\n\n--- # b\n" + operation},
		"operations with CRLF":       {patch: "# a\r\n- op: remove\r\n  path: /data\r\n"},
		"operations in JSON":         {patch: "[\n  {\"op\": \"remove\", \"path\": \"/data\"}\n]"},
		"indented operations":        {patch: "# a\n  - op: remove\n    path: /data\n"},
		"a merge":                    {patch: merge},
		"a merge in flow style":      {patch: "{apiVersion: v1, kind: ConfigMap, metadata: {name: any}, data: {v: two}}"},
		"a replacement":              {patch: "$patch: replace\n" + merge, isUnmarked: true},
		"a deletion":                 {patch: "$patch: delete\n" + merge, isUnmarked: true},
		"an unknown form":            {patch: "&a\n" + merge, isUnmarked: true},
		"a failure":                  {patch: "- {op: remove, path: /none}", isUnmarked: true, buildsAgain: true},
		"a hash of the whole object": {patch: "- {op: replace, path: /kind, value: Settings}", buildsAgain: true},
	} {
		for form, patch := range map[string]types.Patch{"inline": {Patch: tc.patch}, "in a file": {Path: "./p.yaml"}} {
			t.Run(scenario+" "+form, func(t *testing.T) {
				builder := &recordingBuilder{Tools: runner.New("")}
				idle := patch
				patch.Target, idle.Target = &types.Selector{}, &types.Selector{}
				patch.Target.Name, idle.Target.Name = "a", "none"
				k := patchedSource(builder, []types.Patch{idle, patch}, map[string][]byte{"/repo/p.yaml": []byte(tc.patch)})
				want, wantErr := builder.Tools.Build(t.Context(), k.snapshot, k.dir)
				got, err := k.build(t.Context(), k.snapshot)
				if diff := cmp.Diff(want, got); diff != "" || fmt.Sprint(err) != fmt.Sprint(wantErr) {
					t.Errorf("error %v, want %v; objects (-want +got):\n%s", err, wantErr, diff)
				}
				left := k.unmarked(t.Context(), k.snapshot, k.targetedPatches())
				if len(left) == 0 || left[0].index != 0 {
					t.Fatal("the patch that matches nothing has left its mark")
				}
				if isUnmarked := len(left) > 1; isUnmarked != tc.isUnmarked {
					t.Errorf("is unmarked: %v, want %v", isUnmarked, tc.isUnmarked)
				}
				if buildsAgain := len(builder.snapshots) > 1; buildsAgain != tc.buildsAgain {
					t.Errorf("builds again: %v, want %v", buildsAgain, tc.buildsAgain)
				}
			})
		}
	}
}

func TestCopiedMarkIsNoticed(t *testing.T) {
	if !mayDependOnMark(withoutMarks("kind: A\nspec:\n  " + patchMark(0) + ": true\n")) {
		t.Error("an object with a mark in a field counts as the real one")
	}
}
