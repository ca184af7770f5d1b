package artifactapps_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestStaysInline(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{
		"resources: [{kind: Secret, data: {a: Yg==}}]":                        true,
		"resources: [null, {kind: Secret, stringData: {a: b}}]":               true,
		"resources: [{kind: List, items: [{kind: Secret, data: {a: Yg==}}]}]": true,
		`templates: ["kind: Secret\nstringData: {a: b}"]`:                     true,
		"resources: [{kind: Secret, data: {}}, {kind: Secret}]":               false,
		"resources: [{kind: ExternalSecret, spec: {data: [a]}}]":              false,
		"resources: [{kind: ConfigMap, data: {a: b}}]":                        false,
		"resources: null": false,
		"":                false,
	} {
		if got := artifactapps.StaysInline([]byte(text)) != ""; got != want {
			t.Errorf("%s stays inline: %t, want %t", text, got, want)
		}
	}
}

func TestChanges(t *testing.T) {
	t.Parallel()
	const (
		issuer  = "{kind: ClusterIssuer, metadata: {name: custom-ca}, spec: {ca: {secretName: old}}}"
		renewed = "{kind: ClusterIssuer, metadata: {name: custom-ca}, spec: {ca: {secretName: new}}}"
		mail    = "{kind: ConfigMap, metadata: {name: mail, namespace: shop}}"
	)
	cases := map[string]struct {
		reason, release, before, after string
		limit                          int
		want                           []string
	}{
		"Field": {
			reason: "a field is named with its object",
			before: "resources: [" + mail + ", " + issuer + "]", after: "resources: [" + mail + ", " + renewed + "]",
			want: []string{"ClusterIssuer custom-ca: spec.ca.secretName"},
		},
		"Shifted": {
			reason: "an object at the front does not change those behind it",
			before: "resources: [" + issuer + "]", after: "resources: [" + mail + ", " + renewed + "]",
			want: []string{"ClusterIssuer custom-ca: spec.ca.secretName", "ConfigMap mail (added)"},
		},
		"Emptied": {
			reason: "the platform writes null for an empty list; other values keep their keys",
			before: "resources: [" + mail + "]", after: "{resources: null, nameOverride: x}",
			want: []string{"ConfigMap mail (removed)", "nameOverride"},
		},
		"SameName": {
			reason: "the namespace or the group tells two objects of one name apart",
			before: "resources: [" + mail + ", {apiVersion: v1, kind: Service, metadata: {name: web}}]",
			after: "resources: [" + mail + ", {kind: ConfigMap, metadata: {name: mail, namespace: team}}," +
				"{apiVersion: v1, kind: Service, metadata: {name: web}}, {apiVersion: serving.example.test/v1, kind: Service, metadata: {name: web}}]",
			want: []string{"ConfigMap team/mail (added)", "Service.serving.example.test web (added)"},
		},
		"Order": {
			reason: "a new order is still a change of the values",
			before: "resources: [" + mail + ", " + issuer + "]", after: "resources: [" + issuer + ", " + mail + "]", limit: 1,
			want: []string{"resources[0].kind"},
		},
		"Twice": {
			reason: "a repeated object cannot hide the change of its twin",
			before: "resources: [" + issuer + ", " + issuer + "]", after: "resources: [" + renewed + ", " + issuer + "]",
			want: []string{"resources[0].spec.ca.secretName"},
		},
		"Limit": {
			reason: "the limit holds across objects and other values",
			before: "{}", after: "{a: 1, resources: [" + mail + ", " + issuer + "]}", limit: 1,
			want: []string{"ClusterIssuer custom-ca (added)"},
		},
		"OrdinaryApp": {
			reason: "in any other chart, resources means something else", release: "web",
			before: "resources: [" + issuer + "]", after: "resources: [" + renewed + "]",
			want: []string{"resources[0].spec.ca.secretName"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			id := app.ID{Namespace: "shop", Release: "web-artifacts"}
			if tc.release != "" {
				id.Release = tc.release
			}
			limit := 10
			if tc.limit > 0 {
				limit = tc.limit
			}
			var got []string
			for _, change := range artifactapps.Changes(id, fixture.Tree(t, tc.before), fixture.Tree(t, tc.after), limit) {
				got = append(got, change.Text(func(p values.Path) values.Path { return p }))
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s (-want +got)\n%s", tc.reason, diff)
			}
		})
	}
}
