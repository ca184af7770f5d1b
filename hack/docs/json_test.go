package main

import (
	"go/ast"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

func TestJSONPage(t *testing.T) {
	const otherPackage = `package stock
		// Item is a thing in stock.
		type Item struct {
			// Count counts.
			Count int ~json:"count"~
		}
		type Size string
		const (
			Small Size = "small"
			Large Size = "large"
		)
		type Price struct{}
		func (*Price) MarshalJSON() ([]byte, error)`
	const count = "| ~count~ | integer | ~count~ counts. |"
	tests := map[string]struct {
		reason, fields, types string
		// want holds the headings and rows after the heading of the output.
		want    []string
		wantErr string
	}{
		"comment": {
			reason: "The row has the first paragraph, with the JSON name for the Go name.",
			fields: "// ID is a|b,\n// always.\n//\n// Call Close.\nID *string ~json:\"id,omitempty\"~",
			want:   []string{`| ~id~ | string | ~id~ is a\|b, always. |`},
		},
		"not printed": {reason: "A field that is not printed needs no comment.", fields: "A int ~json:\"-\"~\nb int"},
		"containers": {
			reason: "A field without a tag is printed under its Go name.",
			fields: "// At is when.\nAt map[string][]time.Time",
			want:   []string{"| ~At~ | map of list of timestamp | ~At~ is when. |"},
		},
		"embedded": {reason: "JSON has the fields of an embedded struct in the outer object.", fields: "*store.Item", want: []string{count}},
		"shadowed": {
			reason: "An outer field replaces an embedded one.",
			fields: "store.Item\n// N is text.\nN string ~json:\"count\"~",
			want:   []string{"| ~count~ | string | ~count~ is text. |"},
		},
		"enum": {
			reason: "The constants are added, unless the comment has its own list.",
			fields: "// A is a size.\nA store.Size\n// B is one of ~small~ and ~tiny~.\nB store.Size\n// C is ~small~ or ~large~.\nC store.Size",
			want: []string{
				"| ~A~ | string | ~A~ is a size. Possible values: ~small~, ~large~. |",
				"| ~B~ | string | ~B~ is one of ~small~ and ~tiny~. |",
				"| ~C~ | string | ~C~ is ~small~ or ~large~. |",
			},
		},
		"recursive, with the name of an output": {
			reason: "A type has one section, and its name is unique.",
			fields: "// A is first.\nA []Cart",
			types:  "// Cart nests.\ntype Cart struct {\n// B is next.\nB *Cart\n}",
			want: []string{
				"| ~A~ | list of [Cart.Cart](#cartcart) | ~A~ is first. |",
				"### Cart.Cart",
				"| ~B~ | [Cart.Cart](#cartcart) | ~B~ is next. |",
			},
		},
		"no comment":     {reason: "The page stays complete.", fields: "A int // trailing", wantErr: "shop.Result.A is printed as JSON"},
		"shared comment": {reason: "Each row stands alone.", fields: "// A and B count.\nA, B int", wantErr: "shop.Result.B is printed as JSON"},
		"own JSON":       {reason: "The fields do not tell what is printed.", fields: "// A costs.\nA store.Price", wantErr: "has its own JSON"},
		"foreign type":   {reason: "Other modules are not read.", fields: "// A lasts.\nA time.Duration", wantErr: "not in this module"},
	}
	backticks := strings.NewReplacer("~", "`")
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			shop := "package shop\nimport (\"time\"; store \"" + modulePrefix + "stock\")\n" +
				"// Result is printed.\ntype Result struct {\n" + test.fields + "\n}\n" + test.types
			module := fstest.MapFS{
				"shop/shop.go":   {Data: []byte(backticks.Replace(shop))},
				"stock/stock.go": {Data: []byte(backticks.Replace(otherPackage))},
			}
			page, err := jsonPage(module, []output{{Commands: "buy", Kind: "Cart", goType: "shop.Result"}})
			if (err != nil) != (test.wantErr != "") || err != nil && !strings.Contains(err.Error(), test.wantErr) {
				t.Fatalf("%s\ngot error %v, want %q", test.reason, err, test.wantErr)
			}
			_, types, found := strings.Cut(string(page), "### Cart\n\n`Cart` is printed.\n")
			if err == nil && !found {
				t.Fatalf("the output has no section:\n%s", page)
			}
			var got []string
			for line := range strings.SplitSeq(strings.ReplaceAll(types, "`", "~"), "\n") {
				if strings.HasPrefix(line, "| ~") || strings.HasPrefix(line, "#") {
					got = append(got, line)
				}
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("%s (-want +got)\n%s", test.reason, diff)
			}
		})
	}
}

// TestEveryKindIsDocumented fails for a struct with the JSON fields apiVersion and kind that the page does not show.
func TestEveryKindIsDocumented(t *testing.T) {
	module := os.DirFS("../..")
	printed := outputs()
	sections, err := describeTypes(module, printed)
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range printed {
		hasKind := func(r row) bool { return r.Doc == "`kind` is always `"+o.Kind+"`." }
		if o.Kind != "" && !slices.ContainsFunc(o.Section.Rows, hasKind) {
			t.Errorf("the comments of %s do not say that its kind is %s", o.goType, o.Kind)
		}
	}
	known := []string{
		"internal/valuesrepo/origin.Report", "internal/move/rollback.Plan", "internal/move/reconcile.Plan", // The page shows the structs that embed these.
		"internal/move/bootstrap.Plan", "internal/preview/output.ObjectList", // Their commands print Kubernetes manifests.
		"internal/instances/api/ops.TargetRef", // It is part of a custom resource.
	}
	for _, s := range sections {
		known = append(known, s.decl.String())
	}
	for _, root := range []string{"internal", "pkg", "plugin"} {
		err := fs.WalkDir(module, root, func(dir string, entry fs.DirEntry, err error) error {
			if err != nil || !entry.IsDir() {
				return err
			}
			if entry.Name() == "testdata" {
				return fs.SkipDir
			}
			types, err := parseTypes(module, dir)
			for _, decl := range types {
				if hasJSONField(decl, "apiVersion") && hasJSONField(decl, "kind") && !slices.Contains(known, decl.String()) {
					t.Errorf("%s has a kind, but is not on the page of JSON fields; add it to outputs in hack/docs/json.go", decl)
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

func hasJSONField(decl *declaration, name string) bool {
	fields, ok := decl.expr.(*ast.StructType)
	return ok && slices.ContainsFunc(fields.Fields.List, func(f *ast.Field) bool {
		return f.Tag != nil && strings.Contains(f.Tag.Value, `json:"`+name+`"`)
	})
}
