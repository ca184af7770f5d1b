package secret

import (
	"strings"
	"testing"
)

// Random words in two parts each, so that nothing that reads this file takes them for real.
const (
	signature = "d7PZKyQsIeE6xb%2B1M4Yb" + "56I%2FEEKoNIF65D%2Fs0IFsYcE%3D"
	hookWord  = "8ts3b5oq3jnb" + "fxk1y6z7u9wdqe"
)

func TestScanForms(t *testing.T) {
	runScan(t, map[string]scanCase{
		"Lists": {
			reason: "Arguments stand in lists that a string holds too: JSON, Helm's --set, a container's command.",
			text: `
a: 'args={--user=a,--password=Xk29}'
b: '["--user", "a", "--token", "Xk29"]'
c: 'helm upgrade x --set args={--token,Xk29}'
d: 'x: ["--token", "{{ .x }}"]'
e: '["--token-file", "Xk29"]'
`,
			want: map[string][]string{"a": argument, "b#[3]": argument, "c": argument},
		},
		"Defaults": {
			reason: "What runs where a variable is not set is literal, in a script as in a value; a file's name is none.",
			text: `
a: export DB_PASSWORD=${DB_PASSWORD:-hunter2}
b: run --password="${PW:-hunter2}"
c: export DB_PASSWORD=${DB_PASSWORD:-} TOKEN=${TOKEN:-$OTHER} API_KEY=${API_KEY:-/run/secrets/key}
d: {password: "{{ coalesce .Values.x \"hunter2\" }}"}
e: {password: "{{ printf \"hunter2\" }}"}
f: {password: "{{ printf \"%s\" .x }}"}
`,
			want: map[string][]string{"a": assignment, "b": argument, "d.password": namedKey, "e.password": namedKey},
		},
		"Below": {
			reason: "Below a name that says secret, what reads like a secret is one, whatever it is called; names and settings are not.",
			text: `
secrets:
  pin: S3cr3t!9x
  db: {value: S3cr3t!9x}
  provider: vault
  path: kv/data/a1b2c3d4
  user: svc-a1b2c3d4
  schedule: 0 3 * * *
  server: pg-7f3a9c1e.db.example.test:5432
  sender: sa-a1b2c3d4@mail.example.test
  cluster: lke123456-ctx
  created: 2026-10-05T09:00:00Z
  annotations: {example.test/revision: 3f79bb7b435b}
secureJsonData: {httpHeaderValue1: hunter}
target: {template: {data: {dsn: S3cr3t!9x, DB_USER: admin, port: "5432", pw: "{{ .pw }}"}}}
`,
			want: map[string][]string{"secrets.pin": namedKey, "secrets.db.value": namedKey, "secureJsonData.httpHeaderValue1": namedKey,
				"target.template.data.dsn": namedKey},
		},
		"Capabilities": {
			reason: "Some URLs let in whoever knows them; their other words and parameters say nothing.",
			text: `
a: https://x.blob.example.test/a?sv=2019-12-12&sp=rl&sig=` + signature + `
b: https://chat.example.test/hooks/` + hookWord + `
c: https://argocd.example.test/api/webhook
d: https://x.test/hooks/catch-all-alerts-of-the-platform
e: https://x.test/?sig=` + "{{ .sig }}" + `
`,
			want: map[string][]string{"a": inURL, "b": inURL},
		},
		"Keys": {
			reason: "A JSON Web Key is private by one of its parts, and a key file of SSH2 by its header.",
			text: `
a: {kty: EC, crv: P-256, x: abc, d: Xk29}
b: '{"keys":[{"kty":"oct","k":"Xk29"}]}'
c: {kty: RSA, n: abc, e: AQAB}
d: {d: Xk29, k: Xk29}
e: |
  ---- BEGIN SSH2 ENCRYPTED PRIVATE KEY ----
  P2/56wAAAi4AAAA3
`,
			want: map[string][]string{"a.d": privateKey, "b#keys[0].k": privateKey, "e": privateKey},
		},
		"Files": {
			reason: "A .netrc may have a line for each word, a .pgpass has none that tells; kubectl makes a Secret of what it is given.",
			text: `
a: "machine git.example.test\n  login me\n  password Xk29\n"
.pgpass: "db:5432:app:me:Xk29"
b: kubectl create secret generic x --from-literal=foo=Xk29
c: kubectl create secret generic x --from-literal foo=$FOO
d: kubectl create configmap x --from-literal=foo=Xk29
`,
			want: map[string][]string{"a": assignment, `[".pgpass"]`: namedKey, "b": argument},
		},
		"Beside": {
			reason: "People leave out the sign between a name and its value; what reads like a secret is it then.",
			text:   "a: log in with the password Xk29abcd!\nb: the password db-password-2 is another\nc: a password argon2id-hashed twice\nd: {password: xxx}\n",
			want:   map[string][]string{"a": assignment, "d.password": stub},
		},
		"Hashes": {
			reason: "Databases and frameworks write hashes of passwords in forms of their own.",
			text: `
a: SCRAM-SHA-256$4096:0vuxqZV1zq0Rn5kV9xKj2g==$dRu6h1Q3b0m4uH4q1nq8q0bS2t0zq1b0Z7mX9e5y7Xk=:8m1n1r0s3q2w5e7t9y1u3i5o7p9a1s3d5f7g9h1j3k0=
b: pbkdf2_sha256$260000$saltsalt$P3XkKo1Mh7m0c3y1bVh0s7o1o8JQm0Q2bq8S9C1a2ZU=
c: me:$1$saltsalt$qjXMvbEw8oaL.CzflDtaK/
`,
			want: map[string][]string{"a": hash, "b": hash, "c": hash},
		},
	})
}

func TestScanEncrypted(t *testing.T) {
	runScan(t, map[string]scanCase{
		"Values": {
			reason: "What is encrypted where it stands is made to be in git.",
			text: `
list:
- {password: "$ANSIBLE_VAULT;1.1;AES256\n62313364313461\n"}
- {password: ENC(G6N718UuyPE5bHyWKyuLQSm02auQPUtm)}
- {password: ">>vault:secret/data/web#pw"}
- {password: Ag` + strings.Repeat("BySg7x", 120) + `}
`,
		},
		"NoValues": {
			reason: "A password may begin like them.",
			text:   "a: {password: ENC(x)}\nb: {password: AgBySg7x}\nc: {password: <Xk29#fj!2>}\n",
			want:   map[string][]string{"a.password": namedKey, "b.password": namedKey, "c.password": namedKey},
		},
		"Settings": {
			reason: "A setting about passwords is none, nor is the name of the key that holds one.",
			text:   "updatePassword: on_create\nenv: [{name: PASSWORD_KEY, value: db-password}, {name: SECRET_KEY, value: mysecretkey}]\n",
			want:   map[string][]string{"env[1].value": namedEnv},
		},
	})
}
