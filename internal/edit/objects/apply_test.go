package objects

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

const savedNote = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: note}\n"

func TestFreshness(t *testing.T) {
	t.Parallel()
	const (
		current = "# App: prod\n# Digest: new\n"
		earlier = "# App: prod\n# Digest: old\n"
		list    = "kind: List\nitems:\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: note}}\n"
	)
	for name, tc := range map[string]struct {
		file           string
		isNew, isPiped bool
		want           freshness
	}{
		"today's digest":                       {file: current + savedNote, want: fresh},
		"a file with CRLF":                     {file: strings.ReplaceAll(current+savedNote, "\n", "\r\n"), want: fresh},
		"another digest":                       {file: earlier + savedNote, want: changedInGit},
		"another digest in a pipe":             {file: earlier + savedNote, isPiped: true, want: changedInGit},
		"the comments of a deleted object":     {file: current + earlier + savedNote, want: changedInGit},
		"an object that git has removed":       {file: earlier + savedNote, isNew: true, want: removedInGit},
		"a renamed copy of a current object":   {file: current + savedNote, isNew: true, want: fresh},
		"a new object":                         {file: savedNote, isNew: true, want: fresh},
		"no digest":                            {file: savedNote, want: withoutDigest},
		"no digest in a pipe":                  {file: savedNote, isPiped: true, want: fresh},
		"a digest inside the object":           {file: savedNote + "# Digest: new\n", want: withoutDigest},
		"the items of a List have no digest":   {file: current + list, want: withoutDigest},
		"the items of a List in a pipe":        {file: list, isPiped: true, want: fresh},
		"another app with an equal object":     {file: "# App: staging\n# Digest: new\n" + savedNote, want: ofOtherApp},
		"another app's object that this lacks": {file: "# App: staging\n" + savedNote, isNew: true, isPiped: true, want: ofOtherApp},
	} {
		var m Manifests
		fixture.Check(t, m.Add("objects.yaml", []byte(tc.file), tc.isPiped))
		today := printedToday{appNames: []string{"prod"}, digests: []string{"new"}, hasObject: !tc.isNew}
		fixture.Same(t, name, freshnessOf(m.documents[0], today), tc.want)
	}
}

func TestSetNamespace(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		id                    manifest.ID
		flag, want, wantError string
	}{
		"an object without one gets it":     {id: manifest.ID{Kind: "ConfigMap"}, flag: "monitoring", want: "monitoring"},
		"so does an unknown kind":           {id: manifest.ID{Group: "example.test", Kind: "Board"}, flag: "monitoring", want: "monitoring"},
		"a cluster-scoped kind has none":    {id: manifest.ID{Kind: "Namespace"}, flag: "monitoring"},
		"the object names the same one":     {id: manifest.ID{Kind: "ConfigMap", Namespace: "shop"}, flag: "shop", want: "shop"},
		"the object names another one":      {id: manifest.ID{Kind: "ConfigMap", Namespace: "shop"}, flag: "monitoring", wantError: `objects.yaml:1: the object has the namespace "shop"`},
		"without the flag, nothing changes": {id: manifest.ID{Kind: "ConfigMap", Namespace: "shop"}, want: "shop"},
	} {
		t.Run(name, func(t *testing.T) {
			saved := []savedObject{{savedDocument: savedDocument{file: "objects.yaml", text: savedNote}, Object: manifest.Object{ID: tc.id}}}
			if !fixture.FailsAs(t, setNamespace(saved, tc.flag), tc.wantError) {
				fixture.Same(t, "the namespace", saved[0].ID.Namespace, tc.want)
			}
		})
	}
}
