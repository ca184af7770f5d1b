package random_test

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"testing/fstest"
	gotemplate "text/template"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// renderOf returns the render of a chart with one template.
func renderOf(t *testing.T, template string) random.Render {
	t.Helper()
	dir := t.TempDir()
	err := os.CopyFS(filepath.Join(dir, "web"), fstest.MapFS{
		"Chart.yaml":       {Data: []byte("{apiVersion: v2, name: web, version: 1.0.0}\n")},
		"templates/a.yaml": {Data: []byte(template)},
	})
	if err != nil {
		t.Fatal(err)
	}
	loaded, err := chart.NewFolder(dir).Load("web")
	if err != nil {
		t.Fatal(err)
	}
	return func(ctx context.Context, functions gotemplate.FuncMap) (texts []manifest.Text, err error) {
		documents, err := loaded.Render(ctx, chart.Rendering{Release: "web", KubeVersion: "1.34.0", Engine: helmengine.Options{Functions: functions}})
		for _, d := range documents {
			texts = append(texts, manifest.Text{Source: d.Source, Content: d.Text})
		}
		return texts, err
	}
}

// configMap returns a template with one field for each expression, named a, b and so on.
func configMap(expressions ...string) string {
	text := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n"
	for i, expression := range expressions {
		text += "  " + string(rune('a'+i)) + ": {{ " + expression + " | toString | toJson }}\n"
	}
	return text
}

func side(t *testing.T, template string) random.Side {
	t.Helper()
	render := renderOf(t, template)
	out, err := random.Pinned(t.Context(), render)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func pathsOf(differences []manifest.Difference) (out []string) {
	for _, d := range differences {
		out = append(out, string(d.Change)+" "+d.Path.String())
	}
	return out
}

func fieldA(t *testing.T, out random.Output) string {
	t.Helper()
	objects, err := manifest.Objects(out.Texts)
	if err != nil {
		t.Fatal(err)
	}
	return objects[0].Tree["data"].(map[string]any)["a"].(string)
}

// Each shape is also held to what the real function returns.
func TestEachFunctionIsPinnedInItsShape(t *testing.T) {
	part.LeaveToGate(t)
	pem := func(kind string) string {
		return "-----BEGIN " + kind + "-----\n([A-Za-z0-9+/=]{1,64}\n)+-----END " + kind + "-----\n"
	}
	const key, ca = `(genPrivateKey "ecdsa")`, `(genCA "ca" 1)`
	certificate := pem("CERTIFICATE")
	for expression, shape := range map[string]string{
		`randAlpha 20`:                          `[a-zA-Z]{20}`,
		`randAlphaNum 20`:                       `[a-zA-Z0-9]{20}`,
		`randNumeric 20`:                        `\d{20}`,
		`randAscii 20`:                          `[ -~]{20}`,
		`randBytes 6`:                           `[a-zA-Z0-9+/]{8}`,
		`randInt 3 5`:                           `[34]`,
		`uuidv4`:                                `[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}`,
		`shuffle "abc"`:                         `[abc]{3}`,
		`keys (dict "x" 1 "y" 2)`:               `\[(x y|y x)\]`,
		`values (dict "x" 1 "y" 2)`:             `\[(1 2|2 1)\]`,
		`now | date "2006"`:                     `2\d{3}`,
		`now | unixEpoch`:                       `\d{10}`,
		`date "02" "no date"`:                   `\d\d`,
		`dateInZone "01" nil "UTC"`:             `\d\d`,
		`date_in_zone "15" nil "UTC"`:           `\d\d`,
		`htmlDate ""`:                           `\d{4}-\d\d-\d\d`,
		`htmlDateInZone "" "UTC"`:               `\d{4}-\d\d-\d\d`,
		`ago 0`:                                 `\d+h\d+m\d+s`,
		`durationRound (toDate "06" "01")`:      `\d+y`,
		`bcrypt "x"`:                            `\$2a\$10\$[./a-zA-Z0-9]{53}`,
		`htpasswd "ann" "x"`:                    `ann:\$2a\$10\$[./a-zA-Z0-9]{53}`,
		`encryptAES "k" "text"`:                 `[a-zA-Z0-9+/]{43}=`,
		`tpl "{{ randAlpha 3 }}" .`:             `[a-zA-Z]{3}`,
		`genPrivateKey "ed25519"`:               pem("PRIVATE KEY"),
		ca + `.Key`:                             pem("RSA PRIVATE KEY"),
		`(genCAWithKey "ca" 1 ` + key + `).Key`: pem("EC PRIVATE KEY"),
		`(genSelfSignedCert "a" nil (list "a.test") 1).Cert`:                   certificate,
		`(genSelfSignedCertWithKey "a" nil list 1 ` + key + `).Cert`:           certificate,
		`(genSignedCert "a" (list "10.0.0.1") nil 1 ` + ca + `).Cert`:          certificate,
		`(genSignedCertWithKey "a" nil list 1 ` + ca + ` ` + key + `).Cert`:    certificate,
		`(buildCustomCert (b64enc ` + ca + `.Cert) (b64enc ` + key + `)).Cert`: certificate,
	} {
		t.Run(expression, func(t *testing.T) {
			first := side(t, configMap(expression, `"fixed"`))
			again := side(t, configMap(expression, `"fixed"`))
			if diff := cmp.Diff(first.Texts, again.Texts); diff != "" {
				t.Errorf("two renders differ:\n%s", diff)
			}
			unpinned, err := random.Real(t.Context(), first.Render)
			if err != nil {
				t.Fatal(err)
			}
			for _, out := range []random.Output{first.Output, unpinned} {
				if got := fieldA(t, out); !regexp.MustCompile("^" + shape + "$").MatchString(got) {
					t.Errorf("%q does not match %s", got, shape)
				}
				fields, err := random.Fields(t.Context(), first.Render, out)
				if err != nil || len(fields) == 0 {
					t.Fatalf("got %v, %v", fields, err)
				}
				for _, place := range pathsOf(fields) {
					if place != "changed data.a" {
						t.Errorf("%s is called random", place)
					}
				}
			}
		})
	}
}

func TestPinnedFunctionsFailAsTheRealOnes(t *testing.T) {
	for _, expression := range []string{
		`randInt 1 1`, `randBytes -1`, `randAlpha -1`, `htpasswd "a:b" "x"`, `bcrypt (repeat 73 "x")`, `genPrivateKey "other"`,
		`genSelfSignedCert "a" (list "no address") nil 1`, `genCAWithKey "a" 1 "no key"`, `genSignedCert "a" nil list 1 "no CA"`,
		`buildCustomCert "bm8=" "bm8="`, `encryptAES "k" "text" | decryptAES "k"`, `encryptAES "k" ""`, `keys dict`,
	} {
		render := renderOf(t, configMap(expression))
		want, wantErr := render(t.Context(), nil)
		got, err := random.Pinned(t.Context(), render)
		if diff := cmp.Diff(want, got.Texts); diff != "" || (err == nil) != (wantErr == nil) {
			t.Errorf("%s: got error %v, want %v\n%s", expression, err, wantErr, diff)
		}
	}
}

func TestCompare(t *testing.T) {
	job := func(image string) string {
		return "---\napiVersion: batch/v1\nkind: Job\nmetadata: {name: 'job-{{ randAlpha 5 | lower }}', labels: {image: " + image + "}}\n"
	}
	a, b := []string{"changed data.a"}, []string{"changed data.b"}
	pinned := fieldA(t, side(t, configMap(`randAlpha 9`)).Output)
	for name, c := range map[string]struct {
		before, after  string
		differ, random []string
	}{
		"another user":                 {configMap(`htpasswd "ann" "x"`), configMap(`htpasswd "bob" "x"`), a, nil},
		"another password":             {configMap(`htpasswd "ann" "x"`), configMap(`htpasswd "ann" "y"`), a, nil},
		"the same login":               {configMap(`htpasswd "ann" "x"`), configMap(`htpasswd "ann" "x"`), nil, a},
		"text beside a random part":    {configMap(`print "x" uuidv4`), configMap(`print "y" uuidv4`), a, nil},
		"another length":               {configMap(`randAlpha 8`), configMap(`randAlpha 9`), a, nil},
		"a certificate's name":         {configMap(`(genCA "x" 1).Cert`, `(genCA "x" 1).Key`), configMap(`(genCA "y" 1).Cert`, `(genCA "y" 1).Key`), a, b},
		"a new call shifts no other":   {configMap(`"x"`, `randAlpha 9`), configMap(`randAlpha 9`, `randAlpha 9`), a, b},
		"random becomes fixed":         {configMap(`randAlpha 9`), configMap(`"x"`), a, nil},
		"fixed to the pinned value":    {configMap(`randAlpha 9`), configMap(`"` + pinned + `"`), a, nil},
		"a change in the one branch":   {configMap(`ternary "x" "y" (eq 0 (randInt 0 2))`), configMap(`ternary "z" "y" (eq 0 (randInt 0 2))`), a, nil},
		"a change in the other branch": {configMap(`ternary "x" "y" (eq 0 (randInt 0 2))`), configMap(`ternary "x" "z" (eq 0 (randInt 0 2))`), a, nil},
		"a random name":                {job("x"), job("x"), nil, []string{"renamed metadata.name"}},
		"the first of two random names": {job("x") + job("y"), job("z") + job("y"),
			[]string{"changed metadata.labels.image"}, []string{"renamed metadata.name"}},
		"one more random name": {job("x"), job("x") + job("y"), []string{"added ."}, []string{"renamed metadata.name"}},
	} {
		t.Run(name, func(t *testing.T) {
			differences, fields, err := random.Compare(t.Context(), side(t, c.before), side(t, c.after))
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff([][]string{c.differ, c.random}, [][]string{pathsOf(differences), pathsOf(fields)}); diff != "" {
				t.Errorf("differences and random fields (-want +got)\n%s", diff)
			}
		})
	}
}

func TestRandomNamesDoNotCollide(t *testing.T) {
	out := side(t, "{{ range until 3 }}\n---\n{apiVersion: v1, kind: Pod, metadata: {name: '{{ uuidv4 }}'}}\n{{ end }}")
	objects, err := manifest.Objects(out.Texts)
	if err != nil || len(objects) != 3 {
		t.Errorf("got %d objects, %v", len(objects), err)
	}
}

func TestSteadyOutputIsRenderedOnce(t *testing.T) {
	steady := side(t, configMap(`keys (dict "x" 1 "y" 2) | sortAlpha`, `date "2006" 0`, `tpl "{{ if false }}{{ now }}{{ end }}" .`))
	fields, err := random.Fields(t.Context(), func(context.Context, gotemplate.FuncMap) ([]manifest.Text, error) {
		t.Error("it is rendered again")
		return nil, nil
	}, steady.Output)
	if err != nil || len(fields) > 0 {
		t.Errorf("got %v, %v", fields, err)
	}
}

func TestPinsDoNotOutlastTheirRender(t *testing.T) {
	pinned := side(t, configMap(`randAlpha 30`))
	texts, err := pinned.Render(t.Context(), nil)
	if err != nil || cmp.Equal(texts, pinned.Texts) {
		t.Errorf("got %v, %v", texts, err)
	}
}
