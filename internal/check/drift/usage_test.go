package drift_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check/drift"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestOnlyWhatIsInstalledOrSetBreaks(t *testing.T) {
	helmIsQuiet(t)
	type files = map[string]string
	keys := func(text string) files { return files{"values.schema.json": `{"properties":{` + text + `}}`} }
	typed := func(name string) files {
		is := `{"type":"` + name + `"}`
		return keys(`"a":` + is + `,"ab":` + is + `,"l":{"items":{"additionalProperties":` + is + `}}`)
	}
	const parent = "apiVersion: v2\nname: web\nversion: 1.0.0\ndependencies:\n- {name: db, version: 1.0.0, condition: db.enabled}\n"
	db := files{"Chart.yaml": parent, "values.yaml": "db: {enabled: false}", "charts/db/Chart.yaml": "apiVersion: v2\nname: db\nversion: 1.0.0\n"}
	alias := files{"Chart.yaml": parent + "- {name: db, version: 1.0.0, alias: cache}\n"}
	crd := files{"charts/db/crds/d.yaml": "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: dbs.shop.test}\n"}
	strict := files{"charts/db/values.schema.json": `{"required":["size"]}`}
	choice := keys(`"a":{"anyOf":[{"minimum":5},{"maximum":1}]}`)
	for name, c := range map[string]struct {
		before, after   files
		managed, custom string   // no repo if both are empty
		want            []string // the paths of what breaks, and the rules of errors
	}{
		"no repo, so any key may be set": {typed("string"), typed("integer"), "", "", []string{"a", "ab", "l[].*"}},
		"not set":                        {typed("string"), typed("integer"), "", "b: x", nil},
		"set in custom":                  {typed("string"), typed("integer"), "", "ab: x", []string{"ab", "custom-breaks"}},
		"set in managed":                 {typed("string"), typed("integer"), "l: [{x.y/z: x}]", "", []string{"l[].*"}},
		"set and still valid":            {typed("number"), typed("integer"), "", "a: 1", nil},
		"unreadable values":              {typed("string"), typed("integer"), "", "[", []string{"a", "ab", "l[].*", "values-parse"}},
		"a choice that accepts":          {keys(`"a":{}`), choice, "a: 7", "", nil},
		"a choice that rejects":          {keys(`"a":{}`), choice, "a: 3", "", []string{"a"}},
		"a new key that is set":          {keys(`"b":{}`), typed("integer"), "a: x", "", []string{"a"}},
		"a new default that lacks a key": {keys(`"b":{}`), merge(keys(`"a":{"required":["x"]}`), files{"values.yaml": "a: {}"}), "", "", []string{"a"}},
		"retyped defaults":               {files{"values.yaml": "{a: 1, b: 1, c: 1}"}, files{"values.yaml": "{a: x, b: x, c: x}"}, "{a: 2, b: z}", "", []string{"a"}},
		"a quantity gets a unit":         {files{"values.yaml": "{cpu: 1, spare: 1}"}, files{"values.yaml": "{cpu: 500m, spare: 25%}"}, "{cpu: 2, spare: 2}", "", nil},
		"a disabled subchart":            {merge(db, crd), merge(db, strict), "", "", nil},
		"an enabled subchart":            {merge(db, crd), merge(db, strict), "", "db: {enabled: true}", []string{"db", "crd-breaking", "custom-breaks"}},
		"enabled under an alias":         {merge(db, alias, crd), merge(db, alias), "", "", []string{"crd-breaking"}},
	} {
		t.Run(name, func(t *testing.T) {
			in := drift.Input{Old: drift.Source{Chart: load(t, c.before)}, New: drift.Source{Chart: load(t, c.after)},
				Repo: c.managed+c.custom != "", Schemas: &schema.Cache{}, Secrets: secret.New()}
			if in.Repo {
				in.Apps = []drift.App{{Managed: drift.File{Data: []byte(c.managed)}, Custom: drift.File{Data: []byte(c.custom)}}}
			}
			r, err := drift.Compare(t.Context(), in)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, change := range r.Changes {
				if change.Breaking {
					got = append(got, change.Path)
				}
			}
			findings := r.Findings
			for _, a := range r.Apps {
				findings = append(findings, a.Findings...)
			}
			for _, f := range findings {
				if f.Severity == finding.Error {
					got = append(got, f.Rule)
				}
			}
			if diff := cmp.Diff(c.want, got); diff != "" || r.Broken() != (c.want != nil) {
				t.Errorf("verdict %s; -want +got:\n%s", r.Verdict, diff)
			}
		})
	}
}
