package appdiff

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// hidden matches what the tests treat as a secret.
var hidden = regexp.MustCompile(`hidden\w*`)

// sideOf returns an app whose release and namespace have its name. The objects are YAML, in which APP stands for that name.
func sideOf(t *testing.T, name string, objects ...string) side {
	t.Helper()
	s := side{title: name, name: name, releases: []string{name}}
	var documents []output.Document
	for _, text := range objects {
		text = strings.ReplaceAll(text, "APP", name)
		plain, err := manifest.Objects([]manifest.Text{{Content: text}})
		fixture.Check(t, err)
		documents = append(documents, output.Document{Plain: plain[0], Masked: fixture.Tree(t, hidden.ReplaceAllString(text, "x"+urlmask.Mask))})
	}
	fixture.Check(t, s.addObjects(documents, nil, name))
	return s
}

// linesOf returns a line for each difference, and for each object without a partner.
func linesOf(c *Comparison) (lines []string) {
	for _, d := range c.Differences {
		values := phrase.JSON(d.App) + " " + phrase.JSON(d.Other)
		if d.Lines != nil {
			values = strings.Join(d.Lines, "|")
		}
		lines = append(lines, fmt.Sprintf("%s %s %s", d.Topic, strings.TrimPrefix(d.Path, "spec.template.spec."), values))
	}
	for _, name := range c.OnlyInApp {
		lines = append(lines, "- "+name)
	}
	for _, name := range c.OnlyInOther {
		lines = append(lines, "+ "+name)
	}
	return lines
}

func deployment(name, pod string) string {
	return fmt.Sprintf("{apiVersion: apps/v1, kind: Deployment, metadata: {name: %s}, spec: {template: {spec: %s}}}", name, pod)
}

func configMap(name, data string) string {
	return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: %s}", name, data)
}

const service = "{apiVersion: v1, kind: Service, metadata: {name: APP-db}}"

// Each row compares the container web of two Deployments. Both apps also have a Service APP-db. An empty other is the same text.
func TestContainers(t *testing.T) {
	t.Parallel()
	const web = "containers[name=web]."
	for name, tc := range map[string]struct {
		app, other string
		want       []string
	}{
		"a Service":                   {app: "args: ['--db=tcp://APP-db:5432', APP-db.APP, APP-db-0.APP-db.APP.svc.cluster.local]"},
		"a Service of another app":    {app: "env: [{name: URL, value: 'http://mail.APP.svc:25'}]"},
		"a namespace":                 {app: "env: [{name: WATCH_NAMESPACE, value: APP}]"},
		"a Secret named by a release": {app: "envFrom: [{secretRef: {name: APP-tls}}]"},
		"the same Service in both":    {app: "args: [staging-db]"},
		"one quantity":                {app: "resources: {limits: {cpu: 500m}}", other: "resources: {limits: {cpu: 0.5}}"},
		"the order of variables":      {app: "env: [{name: A, value: a}, {name: B, value: b}]", other: "env: [{name: B, value: b}, {name: A, value: a}]"},
		"a qualified name":            {app: "args: ['--publish=$(POD_NAMESPACE)/APP-db', APP/APP-db, 'system:serviceaccount:APP:ci', --namespace=APP]"},
		"a null":                      {app: "args: null", other: "name: web"},

		"a tag like the namespace":    {app: "image: 'web:APP'", want: []string{`image ` + web + `image "web:staging" "web:prod"`}},
		"an image like an object":     {app: "image: APP-db", want: []string{`image ` + web + `image "staging-db" "prod-db"`}},
		"the environment":             {app: "env: [{name: ENV, value: APP}]", want: []string{`variable ` + web + `env[name=ENV].value "staging" "prod"`}},
		"a public host":               {app: "args: [APP-db.example.test]", want: []string{`other ` + web + `args[0] "staging-db.example.test" "prod-db.example.test"`}},
		"a name that ends alike":      {app: "envFrom: [{secretRef: {name: ca-APP}}]", want: []string{`variable ` + web + `envFrom[0].secretRef.name "ca-staging" "ca-prod"`}},
		"each has the other's":        {app: "args: [prod-db]", other: "args: [staging-db]", want: []string{`other ` + web + `args[0] "prod-db" "staging-db"`}},
		"a variable that one has":     {app: "env: [{name: A, value: a}]", other: "env: []", want: []string{`variable ` + web + `env[name=A].value "a" null`}},
		"limits that one has":         {app: "name: web", other: "resources: {limits: {cpu: 1}}", want: []string{`resources ` + web + `resources.limits.cpu null 1`}},
		"an empty map that one has":   {app: "securityContext: {}", other: "name: web", want: []string{`other ` + web + `securityContext {} null`}},
		"the order of arguments":      {app: "args: [a, b]", other: "args: [b, a]", want: []string{`other ` + web + `args ["a","b"] ["b","a"]`}},
		"a secret beside a plain one": {app: "args: [hidden1]", other: "args: [weak]", want: []string{`other ` + web + `args[0] "***" "***"`}},
		"a bucket like an object":     {app: "args: ['s3://APP-db/x']", want: []string{`other ` + web + `args[0] "s3://staging-db/x" "s3://prod-db/x"`}},
		"a database like an object":   {app: "args: ['pg://db/APP-db']", want: []string{`other ` + web + `args[0] "pg://db/staging-db" "pg://db/prod-db"`}},
		"a profile like the release":  {app: "args: [--profile=APP]", want: []string{`other ` + web + `args[0] "--profile=staging" "--profile=prod"`}},
		"a namespace of another system": {
			app: "env: [{name: QUEUE_NAMESPACE, value: APP}]", want: []string{`variable ` + web + `env[name=QUEUE_NAMESPACE].value "staging" "prod"`},
		},
		"a variable twice": {
			app: "env: [{name: A, value: a}, {name: A, value: b}]", other: "env: [{name: A, value: b}, {name: A, value: a}]",
			want: []string{`variable ` + web + `env [{"name":"A","value":"a"},{"name":"A","value":"b"}] [{"name":"A","value":"b"},{"name":"A","value":"a"}]`},
		},
		"the order of references": {
			app: "env: [{name: A, value: a}, {name: B, value: $(A)}]", other: "env: [{name: B, value: $(A)}, {name: A, value: a}]",
			want: []string{`variable ` + web + `env ["name=A","name=B"] ["name=B","name=A"]`},
		},
		"the topics in their order": {
			app: "args: [a], env: [{name: A, value: a}], image: 'web:1'", other: "args: [b], env: [{name: A, value: b}], image: 'web:2'",
			want: []string{`image ` + web + `image "web:1" "web:2"`, `variable ` + web + `env[name=A].value "a" "b"`, `other ` + web + `args[0] "a" "b"`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			with := func(fields string) string {
				return deployment("APP-web", "{containers: [{name: web, "+strings.TrimPrefix(fields, "name: web")+"}]}")
			}
			got := compare(sideOf(t, "staging", service, with(tc.app)), sideOf(t, "prod", service, with(cmp.Or(tc.other, tc.app))))
			fixture.Same(t, "the differences", linesOf(got), tc.want)
			fixture.Conceals(t, got, "hidden", "weak")
		})
	}
}

func TestObjects(t *testing.T) {
	t.Parallel()
	const namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: APP}}"
	withChecksum := func(digit string) string {
		return "{apiVersion: v1, kind: Pod, metadata: {name: web, annotations: {checksum/config: a" + strings.Repeat(digit, 63) + "}}}"
	}
	for name, tc := range map[string]struct {
		app, other []string
		want       []string
	}{
		"a suffix and a hash": {
			app:   []string{namespace, deployment("web-APP", "{volumes: [{name: a, configMap: {name: flags-APP-gg69k7ft95}}]}"), configMap("flags-APP-gg69k7ft95", "{}")},
			other: []string{namespace, deployment("web", "{volumes: [{name: a, configMap: {name: flags-t6948btmg5}}]}"), configMap("flags-t6948btmg5", "{}")},
		},
		"objects and containers named as their release": {app: []string{deployment("APP", "{containers: [{name: APP}]}"), configMap("APP", "{}")}},
		"a prefix without a workload":                   {app: []string{configMap("APP-a", "{}"), configMap("APP-b", "{}")}},
		"one name in two namespaces":                    {app: []string{service, configMap("a", "{k: own}"), configMap("a, namespace: shared", "{k: shared}")}},
		"a checksum":                                    {app: []string{withChecksum("1")}, other: []string{withChecksum("2")}},
		"the last of two copies":                        {app: []string{configMap("a", "{k: old}"), configMap("a", "{k: new}")}, other: []string{configMap("a", "{k: new}")}},
		"a Secret in two spellings": {
			app:   []string{"{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {k: v}}"},
			other: []string{"{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {k: dg==}}"},
		},
		"a database named as the release": {
			app:  []string{deployment("APP", "{}"), configMap("a", "{DB_HOST: APP, DB_NAME: APP}")},
			want: []string{`other data.DB_NAME "blue" "green"`},
		},
		"other workloads": {
			app: []string{deployment("mail", "{}")}, other: []string{deployment("web", "{}")}, want: []string{"- deployment/mail", "+ deployment/web"},
		},
		"an object in another namespace": {
			app:   []string{configMap("a", "{}"), configMap("b", "{}"), configMap("c", "{}")},
			other: []string{configMap("a", "{}"), configMap("b", "{}"), configMap("c, namespace: shared", "{}")},
			want:  []string{`other metadata.namespace "blue" "shared"`},
		},
		"the lines of a file": {
			app:   []string{service, configMap("a", `{f: "db: APP-db\nnamespace: APP\nlevel: debug\ntoken: hidden1\n"}`)},
			other: []string{service, configMap("a", `{f: "db: APP-db\nnamespace: APP\nlevel: warn\ntoken: hidden2\n"}`)},
			want:  []string{"other data.f - level: debug|+ level: warn|- token: x***|+ token: x***"},
		},
		"a key that is a secret": {
			app: []string{configMap("a", "{hidden1: a, k: v}")}, other: []string{configMap("a", "{k: v}")}, want: []string{`other data["***"] "***" null`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			other := tc.other
			if other == nil {
				other = tc.app
			}
			got := compare(sideOf(t, "blue", tc.app...), sideOf(t, "green", other...))
			fixture.Same(t, "the differences", linesOf(got), tc.want)
			fixture.Conceals(t, got, "hidden")
		})
	}
}
