package scan_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/scan"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestEachSecretOfSeveralDocumentsIsReportedOnce(t *testing.T) {
	const second, both = "a: 1\n---\npassword: otter-83\n", "password: heron-12\n---\npassword: otter-83\n"
	for name, tc := range map[string]struct {
		helm helmversion.Major
		text string
		want []string // the line, or "ignored" for text that Helm does not use
	}{
		"Helm 3 reads the first": {helmversion.V3, second, []string{"ignored"}},
		"Helm 4 reads both":      {helmversion.V4, second, []string{"3"}},
		"Helm 3, the same key":   {helmversion.V3, both, []string{"1", "ignored"}},
		"Helm 4, the same key":   {helmversion.V4, both, []string{"3", "ignored"}},
	} {
		t.Run(name, func(t *testing.T) {
			doc, err := tc.helm.Parse("values.yaml", []byte(tc.text))
			if err != nil {
				t.Fatal(err)
			}
			scanner, err := scan.New(&config.Config{}, secret.New())
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, f := range scanner.Values(app.ID{Namespace: "shop", Release: "web"}, doc.Name, doc, 0) {
				if strings.HasSuffix(f.Message, "but it is still in git") {
					got = append(got, "ignored")
				} else {
					got = append(got, fmt.Sprint(f.Line))
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("-want +got\n%s", diff)
			}
		})
	}
}

func TestRenderedClientIDIsNoSecret(t *testing.T) {
	doc := fixture.Document(t, "values.yaml", "oidc:\n  clientID: otomi\n  other: heron-12\n")
	scanner := fixture.Must(scan.New(&config.Config{}, secret.New()))
	oidc := values.Path{}.Key("oidc")
	found := scanner.Rendered(app.ID{Namespace: "shop", Release: "web"}, doc.Name, doc, 0, []values.Path{oidc.Key("clientID"), oidc.Key("other")})
	if len(found) != 1 || found[0].Line != 3 {
		t.Errorf("want one finding in line 3, got %v", found)
	}
}
