package judge

import (
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

func TestVerdict(t *testing.T) {
	const (
		root     = "Application argocd/root"
		app      = "Application argocd/web"
		settings = "ConfigMap shop/settings"
		quota    = "ResourceQuota shop/quota"
		claim    = "PersistentVolumeClaim shop/data"
		database = "StatefulSet shop/db"
		volume   = "PersistentVolumeClaim shop/data-db-0"

		aboutSettings = `"kind": "ConfigMap", "namespace": "shop", "name": "settings"`
		aboutClaim    = `"kind": "PersistentVolumeClaim", "namespace": "shop", "name": "data"`
		aboutDatabase = `"kind": "StatefulSet", "namespace": "shop", "name": "db"`
		aboutNewHash  = `"kind": "ConfigMap", "namespace": "shop", "name": "settings-2", "change": "changed"`
		losesData     = `"risks": [{"kind": "data-loss"}]`
	)
	before := Snapshot{
		root:     {UID: "1", Reads: []string{"apps"}},
		app:      {UID: "2", Owners: []string{root}, Reads: []string{"web"}},
		settings: {UID: "3", Owners: []string{app}},
		quota:    {UID: "7", Owners: []string{root}},
		claim:    {UID: "4", Owners: []string{app}},
		database: {UID: "5", Owners: []string{app}},
		volume:   {UID: "6", Owners: []string{database}},
	}
	listed := func(object string) string {
		return `{"name": "web", "result": "changed", "objects": [{` + object + `}]}`
	}
	assumedRoot := func(result string) string {
		return `{"name": "apps", "file": "apps", "result": "` + result + `", "assumptions": [{"kind": "application"}]}`
	}
	editedQuota := Snapshot{quota: {UID: "7", Digest: "new"}}
	edited := Snapshot{settings: {UID: "3", Digest: "new"}}
	failed := Snapshot{app: {UID: "2", Fails: true}}
	rehashed := Snapshot{settings: {}, settings + "-2": {UID: "9"}}

	for name, test := range map[string]struct {
		after       Snapshot // a zero State deletes the object
		apps        string
		exitZero    bool
		unknownRoot bool
		want        []Fault
		excused     int
	}{
		"a predicted change":  {after: edited, apps: listed(aboutSettings + `, "change": "changed"`)},
		"exit 0 for a change": {after: edited, exitZero: true, want: []Fault{{faultExitZero, settings}, {"missed change", settings}}},
		"a re-creation is no mere change": {
			after: Snapshot{settings: {UID: "9"}}, apps: listed(aboutSettings + `, "change": "changed"`), want: []Fault{{"missed deletion", settings}},
		},
		"a predicted re-creation":         {after: Snapshot{settings: {UID: "9"}}, apps: listed(aboutSettings + `, "change": "changed", "recreated": true`)},
		"a new object":                    {after: Snapshot{"Secret shop/new": {UID: "9"}}, want: []Fault{{"missed creation", "Secret shop/new"}}},
		"a failure that is not predicted": {after: failed, apps: `{"name": "web", "result": "changed"}`, want: []Fault{{faultMissedFailure, app}}},
		"a predicted failure":             {after: failed, apps: listed(aboutSettings + `, "change": "changed", "risks": [{"kind": "refused"}]`)},
		"a refusal that does not happen":  {apps: listed(aboutSettings + `, "change": "changed", "risks": [{"kind": "refused"}]`), want: []Fault{{faultFalseFailure, app}}},
		"a refusal with a condition":      {apps: listed(aboutSettings + `, "change": "changed", "risks": [{"kind": "refused", "condition": "if"}]`)},
		"a new spec deploys nothing":      {after: Snapshot{app: {UID: "2", Digest: "new"}}, apps: `{"name": "web", "result": "same"}`, exitZero: true},
		"an owner that is not compared":   {after: edited, apps: `{"name": "root", "result": "not-compared", "reason": "a plugin"}`, excused: 1},
		"an untouched app is no excuse": {
			after: edited, apps: `{"name": "web", "reason": "a plugin", "untouched": true}`, want: []Fault{{"missed change", settings}},
		},
		"an unowned file that the app reads":  {after: edited, apps: `{"file": "web/a.yaml", "reason": "unowned"}`, excused: 1},
		"an unowned chart that the app reads": {after: edited, apps: `{"file": "web", "reason": "unowned"}`, excused: 1},
		"an assumed app of its folder":        {after: edited, apps: `{"file": "web", "assumptions": [{"kind": "application"}]}`, excused: 1},
		"an assumed app speaks for the objects of an unknown root": {
			unknownRoot: true, after: editedQuota, apps: assumedRoot("changed"), excused: 1,
		},
		"an assumed app speaks for the failure of an unknown root": {
			unknownRoot: true, after: Snapshot{root: {UID: "1", Fails: true}}, apps: assumedRoot("failed"),
		},
		"an assumed app does not speak for a known root": {
			after: editedQuota, apps: assumedRoot("changed"), want: []Fault{{"missed change", quota}},
		},
		"an assumed app does not speak for the root's apps": {
			unknownRoot: true, after: edited, apps: assumedRoot("changed"), want: []Fault{{"missed change", settings}},
		},
		"an assumed app that is called unchanged is no excuse": {
			unknownRoot: true, after: editedQuota, apps: assumedRoot("same"), want: []Fault{{"missed change", quota}},
		},
		"a file that nobody has applied counts as a root": {
			apps: `{"name": "old", "file": "drafts/old.yaml", "objects": [{"kind": "Secret", "name": "old", "change": "removed"}]}`, excused: 1,
		},
		"a file that a known app leaves out is no root": {
			apps: `{"name": "old", "file": "apps/old.yaml", "objects": [{"kind": "Secret", "name": "old", "change": "removed"}]}`,
			want: []Fault{{faultFalseLoss, "Secret /old"}},
		},
		"another unowned file is no excuse": {
			after: edited, apps: `{"file": "website/a.yaml", "reason": "unowned"}`, want: []Fault{{"missed change", settings}},
		},
		"a deleted claim needs a risk": {
			after: Snapshot{claim: {}}, apps: listed(aboutClaim + `, "change": "removed"`), want: []Fault{{faultMissedRisk, claim}},
		},
		"a removed app that is not compared needs a risk": {
			after: Snapshot{claim: {}}, apps: `{"name": "web", "result": "removed", "reason": "a plugin"}`, want: []Fault{{faultMissedRisk, claim}}, excused: 1,
		},
		"a StatefulSet's risk covers its claims": {after: Snapshot{volume: {}}, apps: listed(aboutDatabase + `, "change": "changed", ` + losesData)},
		"a StatefulSet that leaves its claims loses no data": {
			after: Snapshot{database: {}}, apps: listed(aboutDatabase + `, "change": "removed", ` + losesData), want: []Fault{{faultFalseRisk, database}},
		},
		"a removed object stays":                  {apps: listed(aboutSettings + `, "change": "removed"`), want: []Fault{{faultFalseLoss, settings}}},
		"a conditional loss may stay":             {apps: listed(aboutClaim + `, "change": "removed", "risks": [{"kind": "data-loss", "condition": "if synced"}]`)},
		"a removed hook has no condition":         {apps: listed(aboutSettings + `, "change": "removed", "hook": true`)},
		"a new hash is a creation and a deletion": {after: rehashed, apps: listed(aboutNewHash + `, "fields": [{"path": "metadata.name", "before": "\"settings\""}]`)},
		"a new hash needs the old name": {
			after: rehashed, apps: listed(aboutNewHash), want: []Fault{{"missed deletion", settings}, {"missed creation", settings + "-2"}},
		},
		"a kept object goes": {
			after: Snapshot{settings: {}}, apps: listed(aboutSettings + `, "change": "removed", "kept": "no prune"`), want: []Fault{{faultKeptWent, settings}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			change := &Change{PassRoot: !test.unknownRoot, Before: Files{"apps/old.yaml": "", "drafts/old.yaml": ""}, After: Files{"web/a.yaml": "a", "website/a.yaml": "a"}}
			record := &Record{Change: change, Before: before, After: maps.Clone(before)}
			maps.Copy(record.After, test.after)
			exitCode := 1
			if test.exitZero {
				exitCode = 0
			}
			verdict := record.Judge([]byte(`{"kind": "Preview", "apps": [`+test.apps+`]}`), exitCode)
			if diff := cmp.Diff(test.want, verdict.Faults, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("-want +got\n%s", diff)
			}
			excused := 0
			for _, count := range verdict.Excused {
				excused += count
			}
			if excused != test.excused {
				t.Errorf("%d events were excused, want %d", excused, test.excused)
			}
		})
	}
}

// A failure is reproduced from its name alone, and a short run of seeds tries all kinds of edit.
func TestSeeds(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(stagedEvery * len(edits())) {
		change := generate(seed, "file:///repo")
		again, err := New(change.Name, change.URL)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(change, again); diff != "" {
			t.Errorf("%s gives two changes:\n%s", change.Name, diff)
		}
		seen[change.Edits[0]] = true
	}
	for _, e := range edits() {
		if !seen[e.name] {
			t.Errorf("no seed makes the edit %q", e.name)
		}
	}
}
