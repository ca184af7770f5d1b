package secrets

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

func TestMaskedObjectsStayValid(t *testing.T) {
	const (
		login = "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: " +
			"{user: mysql, port: '3306', sslmode: verify, login: juniper, password: redis, pass2: tulip77, pin: '4821', id: '48151623', hook: Rb5Ym2Wk8Nd3}}"
		secretHead = "apiVersion: v1, kind: Secret, "
		pod        = "apiVersion: v1, kind: Pod, "
		custom     = "apiVersion: example.test/v1, kind: Queue, metadata: {name: jobs}, "
		app        = "apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: web}, "
	)
	for name, tc := range map[string]struct {
		object, want string // An empty want means that the object stays as it is.
		masksMore    bool
	}{
		"a Secret keeps all but its data": {
			object: secretHead + "metadata: {name: db-01, labels: {a: mysql}, annotations: {helm.sh/hook: pre-install, copy: abc}}, " +
				"immutable: true, data: {a: YWJj}, stringData: {host: db-01, .dockerconfigjson: '{}'}",
			want: secretHead + "metadata: {name: db-01, labels: {a: mysql}, annotations: {helm.sh/hook: pre-install, copy: '***'}}, " +
				`immutable: true, data: {a: Kioq}, stringData: {host: '***', .dockerconfigjson: '{"***":{}}'}`,
		},
		"names, labels, ports and settings stay": {
			object: pod + "metadata: {name: redis, labels: {app: mysql}}, spec: {securityContext: {runAsUser: 4821}, " +
				"containers: [{name: mysql, args: [--user=mysql, --port=3306, --tls=verify], ports: [{containerPort: 3306}]}]}",
		},
		"a detected word stays in the names of fields and objects": {
			object: pod + "metadata: {name: external-secrets}, spec: {volumes: [{name: secret, secret: {secretName: tls-secret}}], " +
				"containers: [{name: a, args: [--watch-secrets, --from=secret]}]}",
		},
		"words of a Secret are masked in free text": {
			object:    pod + "metadata: {name: redis}, spec: {containers: [{name: a, args: [--as=juniper, --with=redis, -pmaple]}]}",
			want:      pod + "metadata: {name: redis}, spec: {containers: [{name: a, args: ['***', '***', '***']}]}",
			masksMore: true,
		},
		"a secret in a name gets a valid mask": {
			object:    pod + "metadata: {name: job-rb5ym2wk8nd3, labels: {a: tulip77, Rb5Ym2Wk8Nd3: b}}",
			want:      pod + "metadata: {name: job-masked, labels: {a: masked, masked: b}}",
			masksMore: true,
		},
		"a secret number stays a number": {
			object:    custom + "spec: {code: 4821, account: 48151623, port: 3306, size: 2000, caBundle: UmI1WW0yV2s4TmQz}",
			want:      custom + "spec: {code: 0, account: 0, port: 3306, size: 2000, caBundle: Kioq}",
			masksMore: true,
		},
		"inline values keep their form": {
			object: app + "spec: {generators: [{clusters: {selector: {matchExpressions: [{key: a, values: [b]}]}}}], " +
				"template: {spec: {source: {helm: {valuesObject: {a: [b, true, 2]}, parameters: [{name: a, value: b, forceString: true}]}}}}}",
			want: app + "spec: {generators: [{clusters: {selector: {matchExpressions: [{key: a, values: [b]}]}}}], " +
				"template: {spec: {source: {helm: {valuesObject: {a: ['***', true, 2]}, parameters: [{name: a, value: '***', forceString: true}]}}}}}",
			masksMore: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			texts := []manifest.Text{{Content: "{" + tc.object + "}"}, {Content: login}}
			objects := []manifest.Object{parse(t, texts[0].Content), parse(t, login)}
			m := &Masker{Masker: marker.NewMasker(secret.New(), object{"secretKey": "secret", "password": "maple"})}
			m.Contents = mask.NewContents(marker.Data(texts))
			got, masksMore := m.Valid(objects, EntriesOf(objects)).Masked(objects[0])
			want := objects[0]
			if tc.want != "" {
				want = parse(t, "{"+tc.want+"}")
			}
			if diff := cmp.Diff(phrase.JSON(want.Tree), phrase.JSON(got)); diff != "" || masksMore != tc.masksMore {
				t.Errorf("masksMore is %v; (-want +got):\n%s", masksMore, diff)
			}
		})
	}
}

func parse(t *testing.T, text string) manifest.Object {
	t.Helper()
	objects, err := manifest.Objects([]manifest.Text{{Content: text}})
	if err != nil {
		t.Fatal(err)
	}
	return objects[0]
}
