package syncrules

import "testing"

// The wanted values are those of Argo CD 3.2, so a newer gitops-engine that differs fails here.
func TestHooks(t *testing.T) {
	const (
		argoDeletePolicy = "argocd.argoproj.io/hook-delete-policy"
		helmDeletePolicy = "helm.sh/hook-delete-policy"
	)
	type verdict struct{ hook, applied, updated bool }
	var (
		ordinary  = verdict{applied: true, updated: true}
		skipped   = verdict{}
		ignored   = verdict{hook: true}
		recreated = verdict{hook: true, applied: true}
		kept      = verdict{hook: true, applied: true, updated: true}
	)
	for _, test := range []struct {
		name        string
		annotations object
		want        verdict
	}{
		{"job", nil, ordinary},
		{"job", object{argoDeletePolicy: "HookSucceeded"}, ordinary},
		{"job", object{argoHook: "PreSync", "port": int64(80)}, ordinary},
		{"job", object{helmHook: "crd-install"}, ordinary},
		{"job", object{argoHook: "Skip"}, skipped},
		{"job", object{argoHook: "Skip, Skip,PostDelete", helmHook: "pre-install"}, skipped},
		{"job", object{argoHook: ""}, ignored},
		{"job", object{argoHook: "presync"}, ignored},
		{"job", object{argoHook: "PostDelete"}, ignored},
		{"job", object{helmHook: "test"}, ignored},
		{"job", object{helmHook: "crd-install,pre-delete"}, ignored},
		{"job", object{argoHook: "Skip,PreSync"}, recreated},
		{"job", object{argoHook: "SyncFail", helmHook: "test"}, recreated},
		{"job", object{argoHook: "PostDelete", helmHook: "test, post-upgrade"}, recreated},
		{"job", object{argoHook: "Sync", argoDeletePolicy: "hook-failed"}, recreated},
		{"job", object{argoHook: "Sync", argoDeletePolicy: "HookFailed", helmDeletePolicy: "hook-succeeded"}, recreated},
		{"job", object{helmHook: "pre-upgrade", helmDeletePolicy: "hook-failed,before-hook-creation"}, recreated},
		{"", object{argoHook: "PostSync", argoDeletePolicy: "HookFailed"}, recreated},
		{"job", object{argoHook: "PostSync", argoDeletePolicy: "HookFailed"}, kept},
		{"job", object{helmHook: "post-install", helmDeletePolicy: "hook-failed"}, kept},
	} {
		tree := object{"kind": "Job", "metadata": object{"name": test.name, "annotations": test.annotations}}
		got := verdict{IsHook(tree), Applied(tree), Updated(tree, tree)}
		if got != test.want {
			t.Errorf("%q with %v: got %+v, want %+v", test.name, test.annotations, got, test.want)
		}
	}
}
