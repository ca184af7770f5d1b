package reconcile_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
)

func TestManagedFileKeepsItsLayout(t *testing.T) {
	const (
		file    = "env/values/web/site/values.managed.yaml"
		removed = "# Removed by overrides.yaml: "
	)
	// Without want, the file gets the computed text as it is.
	for name, c := range map[string]struct{ reason, old, computed, overrides, want string }{
		"Scalar": {
			reason:   "order, quotes and the indentation of maps and lists stay",
			old:      "route:\n    paths:\n        - /\n    host: \"old.test\"\ncache:\n    size: '1Gi'\n",
			computed: "cache:\n  size: 1Gi\nroute:\n  host: new.test\n  paths:\n  - /\n",
			want:     "route:\n    paths:\n        - /\n    host: \"new.test\"\ncache:\n    size: '1Gi'\n",
		},
		"Back": {
			reason:   "the operator's next change leaves helmfile's layout alone",
			old:      "route:\n  host: a.test\n  paths:\n  - /\n",
			computed: "route:\n    host: b.test\n    paths:\n        - /\n        - /api\n",
			want:     "route:\n  host: b.test\n  paths:\n  - /\n  - /api\n",
		},
		"BlockScalar": {
			reason:   "a text changes in one line",
			old:      "app:\n    config: |\n        port 80\n\n        host old.test\n    size: 1\n",
			computed: "app:\n  config: |\n    port 80\n\n    host new.test\n  size: 1\n",
			want:     "app:\n    config: |\n        port 80\n\n        host new.test\n    size: 1\n",
		},
		"Keys": {
			reason:   "a map whose keys are all replaced stays in its place",
			old:      "db:\n    bootstrap:\n        initdb:\n            owner: app\n    hosts:\n        - a\n    size: 1Gi\n",
			computed: "db:\n  bootstrap:\n    recovery:\n      source: old\n  size: 1Gi\n",
			want:     "db:\n    bootstrap:\n        recovery:\n            source: old\n    size: 1Gi\n",
		},
		"KeyOfItem": {
			reason:   "an item that loses a key keeps the others",
			old:      "ports:\n    - name: \"web\"\n      hostPort: 80\n      containerPort: 80\n",
			computed: "ports:\n- containerPort: 80\n  name: web\n",
			want:     "ports:\n    - name: \"web\"\n      containerPort: 80\n",
		},
		"RemovedKey": {
			reason:    "the comment of a removed key has the new value",
			old:       "limits:\n    cpu: 1\n    memory: 1Gi\n",
			computed:  "limits:\n  cpu: 2\n  memory: 1Gi\n",
			overrides: "version: 2\nremove:\n- limits.cpu\n",
			want:      removed + "{\"limits.cpu\":2}\nlimits:\n    memory: 1Gi\n",
		},
		"SameLayout": {
			reason:   "new keys stand where the operator has them",
			old:      "env:\n    - name: a\nz:\n    enabled: true\n",
			computed: "a:\n    enabled: true\nenv:\n    - key: \"b\"\n      name: a\n",
		},
		"Anchor":  {reason: "an anchor cannot change alone", old: "a: &x\n    k: 1\nb: *x\n", computed: "b:\n  k: 1\n"},
		"Digits":  {reason: "Helm rounds the number", old: "a:\n    id: 1.5\n    k: 1\n", computed: "a:\n  id: 0.12345678901234567890123\n  k: 1\n"},
		"Comment": {reason: "an old comment goes", old: "a:\n    j: 1 # old\n    k: 1\n", computed: "a:\n  j: 2\n  k: 1\n"},
	} {
		t.Run(name, func(t *testing.T) {
			w := platform(t)
			if c.overrides != "" {
				w.repo["env/values/web/site/overrides.yaml"] = c.overrides
			}
			old, _ := valuefile.Managed([]byte(c.old), valuefile.Inputs{})
			w.repo[file] = string(old)
			w.managed["web-site"] = c.computed
			w.repo.land(w.mustPlan(t).Changes())

			want := c.want
			if want == "" {
				want = c.computed
			}
			body, _, intact := valuefile.ReadManaged([]byte(w.repo[file]))
			if diff := cmp.Diff(want, string(body)); diff != "" || !intact {
				t.Errorf("%s: intact: %v\n%s", c.reason, intact, diff)
			}
			if again := w.mustPlan(t).Changes(); len(again) > 0 {
				t.Errorf("a second run changes %s", again[0].Path)
			}
		})
	}
}
