//go:build apiserver

package livefields_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

const (
	installedDeployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: NAMESPACE, annotations: {team: a}},
  spec: {replicas: 3, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [
    {name: main, image: web, args: [a, b], env: [{name: A, value: a}, {name: B, value: b}, {name: C, value: c}],
      ports: [{containerPort: 80}, {containerPort: 81}], livenessProbe: {tcpSocket: {port: 80}}, resources: {limits: {cpu: 500m, memory: 1Gi}}}]}}}}`
	installedSecret = `{apiVersion: v1, kind: Secret, metadata: {name: web, namespace: NAMESPACE}, stringData: {a: x, b: z}}`
)

// TestKept removes a field from an object that Helm has installed. A dry run and status have to name the same fields, whether
// or not Argo CD has synced since, and the printed command has to remove them.
func TestKept(t *testing.T) {
	server := newInstaller(t)
	for name, tc := range map[string]struct {
		removed, ignored string
		isSecret         bool
		want             []string
	}{
		"nothing, though Helm owns the defaults": {},
		"a limit":                                {removed: "cpu: 500m, ", want: []string{container + ".resources.limits.cpu"}},
		"a map with its defaults":                {removed: "livenessProbe: {tcpSocket: {port: 80}}, ", want: []string{container + ".livenessProbe"}},
		"two items":                              {removed: "{name: A, value: a}, {name: B, value: b}, ", want: []string{container + ".env[name=A]", container + ".env[name=B]"}},
		"an item whose key has a default":        {removed: "{containerPort: 80}, ", want: []string{container + ".ports[0]"}},
		"an item of an atomic list":              {removed: ", b"},
		"the only annotation of the chart":       {removed: ", annotations: {team: a}", want: []string{"metadata.annotations.team"}},
		"the replicas":                           {removed: "replicas: 3, "},
		"an ignored field":                       {removed: "cpu: 500m, ", ignored: "/spec/template/spec/containers/0/resources"},
		"nothing of a Secret's stringData":       {isSecret: true},
		"a key of a Secret's stringData":         {isSecret: true, removed: ", b: z", want: []string{"data.b"}},
	} {
		for _, helm := range helms {
			if tc.isSecret && helm != helms[0] { // After Helm 4, only the earlier manifest shows where a key has come from.
				continue
			}
			t.Run(name+"/"+helm, func(t *testing.T) {
				before := installedDeployment
				if tc.isSecret {
					before = installedSecret
				}
				after := strings.Replace(before, tc.removed, "", 1)
				r := server.install(t, helm, before)
				r.declare(r.namespace, "spec: {ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: ["+tc.ignored+"]}]}")
				var kept livefields.Kept
				for _, synced := range []string{before, after} {
					r.sync(synced, false)
					kept = r.keptInDryRun(after, tc.ignored)
					if diff := cmp.Diff(tc.want, pathsOf(kept)); diff != "" {
						t.Fatalf("a dry run (-want +got):\n%s", diff)
					}
					_, named, _ := strings.Cut(r.remaining(r.removal(before, after)).Leaving.Cause(), ": ")
					if named, _, _ = strings.Cut(named, " of "); named != phrase.List(tc.want, len(tc.want)) {
						t.Fatalf("status names %q", named)
					}
				}
				if tc.want != nil {
					r.runCommand(kept, after)
				}
			})
		}
	}
}

func (r release) keptInDryRun(text, ignored string) livefields.Kept {
	desired := r.object(text)
	left := manifest.Left{ID: desired.ID}
	if ignored != "" {
		rule, err := manifest.NewIgnore("apps", "Deployment", "", "", []string{ignored}, nil)
		r.check(err)
		left.Ignored = append(left.Ignored, rule)
	}
	kept, err := livefields.KeptIn(r.t.Context(), r.client, livefields.DryRun{Left: left, Desired: desired.Tree, Live: r.live(text), Applied: r.sync(text, true)})
	r.check(err)
	return kept
}

// runCommand sends the patch of the printed command. The object must then have lost exactly the kept fields, and a second run
// must fail.
func (r release) runCommand(kept livefields.Kept, text string) {
	_, quoted, _ := strings.Cut(kept.Command().String(), " --type json -p ")
	var patch []cluster.Operation
	r.check(json.Unmarshal([]byte(strings.Trim(quoted, "'")), &patch))
	live := r.live(text)
	patched, err := r.client.PatchObject(r.t.Context(), live, patch, cluster.WriteOptions{Manager: "kubectl-patch"})
	r.check(err)
	if diff := cmp.Diff(manifest.Plain(kept.Without(live)), manifest.Plain(patched)); diff != "" {
		r.t.Errorf("after the command (-want +got):\n%s", diff)
	}
	if _, err := r.client.PatchObject(r.t.Context(), live, patch, cluster.WriteOptions{Manager: "kubectl-patch"}); err == nil {
		r.t.Error("the command works twice")
	}
}

func pathsOf(kept livefields.Kept) (paths []string) {
	for _, path := range kept.Fields() {
		paths = append(paths, itempath.String(path))
	}
	return paths
}
