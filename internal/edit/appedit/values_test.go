package appedit

import (
	"fmt"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
)

func TestListValues(t *testing.T) {
	t.Parallel()
	const managed = "replicas: 2\nenv: [{name: A, value: a}, {name: B, value: b}]\nseed: " + generated + "\n"
	repo := newFolder(t, platformFiles("shop/web", managed, "replicas: 3\nmetrics: {path: /m}\n"))
	for name, tc := range map[string]struct {
		path           string
		origin         origin.Layer
		want, findings []string
		wantError      string
	}{
		"a path selects its values":       {path: "replicas", want: []string{"replicas=3 custom"}},
		"and the findings about them":     {path: "metrics", want: []string{"metrics.enabled=false default", `metrics.path="/m" custom`}, findings: []string{"override-idle"}},
		"an origin selects one layer":     {path: "metrics", origin: origin.Default, want: []string{"metrics.enabled=false default"}, findings: []string{"override-idle"}},
		"an item can be named":            {path: "env[name=B].value", want: []string{`env[1].value="b" managed`}},
		"what reaches a Secret is masked": {path: "seed", want: []string{`seed="***" managed`}},
		"a path must have a value":        {path: "replikas", wantError: "shop/web has no such value"},
	} {
		t.Run(name, func(t *testing.T) {
			list, err := ListValues(t.Context(), repo.Repo, ValuesRequest{App: "web", Path: fixture.Must(itempath.Parse(tc.path)), Origin: tc.origin})
			if fixture.FailsAs(t, err, tc.wantError) {
				return
			}
			var listed, rules []string
			for _, leaf := range list.Values {
				listed = append(listed, fmt.Sprintf("%s=%s %s", leaf.Path, phrase.JSON(leaf.Value), leaf.Origin.Layer))
			}
			for _, f := range list.Findings {
				rules = append(rules, f.Rule)
			}
			fixture.Same(t, "the values", listed, tc.want)
			fixture.Same(t, "the findings", rules, tc.findings)
		})
	}
}

// No render shows whether the value of a removed key is a secret.
func TestRemovedSecretIsMasked(t *testing.T) {
	t.Parallel()
	repo := newFolder(t, platformFiles("shop/web", "banner: "+generated+"\n", ""))
	edits, err := EditApps(t.Context(), repo.Repo, []string{"web"}, EditRequest{Remove: keys("banner")})
	fixture.Check(t, err)
	list, _, err := edits.Apps[0].After.Origins(t.Context())
	fixture.Check(t, err)
	fixture.Same(t, "the file that removes the key", list.Removed[len(list.Removed)-1].Origin.File, choicesPath)
	fixture.Conceals(t, list, generated)
}

func TestListOverrides(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		custom string
		apis   []string
		want   string
	}{
		"an override has an effect":           {custom: "replicas: 3", want: "replicas=3 ok"},
		"the platform has the same value":     {custom: "replicas: 2", want: "replicas=2 redundant"},
		"the chart does not read the key":     {custom: "replikas: 3", want: "replikas=3 dead"},
		"a switch is off":                     {custom: "metrics: {path: /m}", want: `metrics.path="/m" idle`},
		"the cluster has the API that counts": {custom: "route: a", apis: []string{"example.test/v1"}, want: `route="a" ok`},
		"the schema refuses the value":        {custom: "replicas: many", want: `replicas="many" invalid`},
		"the chart does not render":           {custom: "image: {tag: ''}", want: `image.tag="" invalid`},
		"the API server refuses an object":    {custom: "replicas: -1", want: "replicas=-1 invalid"},
		"what reaches a Secret is masked":     {custom: "seed: " + generated, want: `seed="***" ok`},
	} {
		t.Run(name, func(t *testing.T) {
			repo := newClone(t, platformFiles("shop/web", "replicas: 2\n", tc.custom))
			files := fixture.Must(repo.Tree.Repo(t.Context()))
			request := ListRequest{Repo: files, Apps: files.Apps(), Charts: onlyWeb{}, History: repo.History(), Cluster: facts.Cluster{APIVersions: tc.apis}}
			list, err := ListOverrides(t.Context(), request)
			fixture.Check(t, err)
			var listed []string
			for _, o := range list.Items {
				listed = append(listed, fmt.Sprintf("%s=%s %s", o.Path, phrase.JSON(o.Value), o.State))
			}
			fixture.Same(t, "the overrides", listed, []string{tc.want})
		})
	}
}
