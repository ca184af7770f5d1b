package secret

import "testing"

// Random words in two parts each, so that nothing that reads this file takes them for real.
const (
	hexWord    = "a14b1e4a2b21e4b1" + "4e2ab14e21ba4e12" // too few distinct digits for gitleaks
	vendorWord = "T7kQw2ZpLx9" + "VbN4cRm6HsD"
)

func TestScanInContext(t *testing.T) {
	runScan(t, map[string]scanCase{
		"ArgoReferences": {
			reason: "Argo CD reads $name from its Secret. A password that only starts with a dollar sign is still one.",
			text: `
a: {token: $chat-token, privateKey: $forge-privateKey, clientSecret: $team1-oauth-secret}
b: "host: mail.example.test\npassword: $smtp-pass\n"
c: {password: $uper-secret}
d: {password: $x7Gk-92mQ}
`,
			want: map[string][]string{"c.password": namedKey, "d.password": namedKey},
		},
		"ArgoSettings": {
			reason: "The SSO settings refer to keys of any name, and a customization is named after its kind.",
			text: `
dex.config: |
  clients: [{secret: $workflows-sso}, {secret: $x7Gk-92mQ}]
  connectors: [{clientSecret: $dex-oauth2.secret}, {clientSecret: "$k8s-sso:oidc.auth0.clientSecret"}]
other: {secret: $workflows-sso}
resource.customizations.health.example.test_SealedSecret: "hs = {}\nreturn hs\n"
resource.customizations.health.example.test_Password: return {}
resource.customizations.health.example.test_Token: "password = \"hunter2\"\nreturn {}\n"
`,
			want: map[string][]string{
				`["dex.config"]#clients[1].secret`: namedKey, "other.secret": namedKey,
				`["resource.customizations.health.example.test_Token"]`: assignment,
			},
		},
		"Names": {
			reason: "Names of Secrets, of their keys and of variables are no secrets.",
			text: `
- {secretEnv: SSO_CLIENT_SECRET}
- {secret_vars: [wiki_hostname, cache_password]}
- {secrets: [DB_PASSWORD, API_KEY]}
- {secret: db, key: password}
- {secret: certs, mountPath: /certs}
- {existingSecret: s3, accessKey: AWS_ACCESS_KEY_ID, secretKey: AWS_SECRET_ACCESS_KEY}
- {secret: {name: s3, accessKey: access-key, secretKey: secret-key}}
- {keys: {clientSecret: client-secret, password: password}}
- {existingSecretMappings: {DB_PASS: DB_PASS, MAIL_PASSWORD: mail-password, API_TOKEN: token}}
- {targetCredentialSecret: store, keystoreSecret: java, registrySecret: pull}
`,
		},
		"NotNames": {
			reason: "The same keys hold secrets where nothing says that they are names.",
			text: `
a: {key: storage, secret: sunshine}
b: {secretName: db, password: my-password}
c: {secretEnv: {LICENSE: MY_LICENSE_WORD}}
d: {existingSecret: "", accessKey: admin, secretKey: secret-key}
e: {secrets: [Xk29_abcd]}
f: {existingSecretMappings: {DB_PASS: hunter2}, targetCredentialSecret: Xk29_abcd}
`,
			want: map[string][]string{
				"a.secret": namedKey, "b.password": namedKey, "c.secretEnv.LICENSE": namedKey, "d.secretKey": namedKey, "e.secrets[0]": namedKey,
				"f.existingSecretMappings.DB_PASS": namedKey, "f.targetCredentialSecret": namedKey,
			},
		},
		"Scripts": {
			reason: "A script is searched line by line, whatever its key says, and may name a Secret.",
			text: `
create-secret: "#!/bin/sh\nexec ./create\n"
refresh-token: "set -e\nlogin | kubectl create secret generic a --from-file=token=/dev/stdin\n"
a: "SECRET=wiki\nkubectl get secret $SECRET -o json\n"
b: access_tokens:renew_expiring
rotate-password: "#!/bin/sh\nexport DB_PASSWORD=hunter2\n"
c: "SECRET=sunshine\nkubectl get pods\n"
d: "PASSWORD=sunshine\nkubectl get secret $NAME\n"
`,
			want: map[string][]string{"rotate-password": assignment, "c": assignment, "d": assignment},
		},
		"Vendors": {
			reason: "Vendors name their keys and headers freely, so the value has to look generated.",
			text: `
a: {routing_key: ` + hexWord + `, integrationKey: ` + hexWord + `}
b: {secret: {extra: {ldap.bind: sunshine, sso.clientID: wiki, url: "https://sso.example.test"}}}
c: {secret: {data: {forge: ` + vendorWord + `, mode: fast}}}
d: {headers: {x-vendor-team: ` + vendorWord + `}}
e: {httpHeaders: [{name: X-Vendor-Team, value: ` + vendorWord + `}]}
f: [{name: OTLP_HEADERS, value: "x-dataset=web,x-vendor-team=` + vendorWord + `"}]
g: "otlp:\n  headers:\n    x-vendor-team: ` + vendorWord + `\n"
h: {routing_key: orders.created, routingKey: "orders.#", appKey: web}
i: {headers: {Strict-Transport-Security: max-age=31536000, X-Scope-OrgID: ` + hexWord + `, X-Frame-Options: SAMEORIGIN}}
`,
			want: map[string][]string{
				"a.routing_key": namedKey, "a.integrationKey": namedKey, `b.secret.extra["ldap.bind"]`: namedKey, "c.secret.data.forge": namedKey,
				"d.headers.x-vendor-team": namedKey, "e.httpHeaders[0].value": namedEnv, "f[0].value": namedEnv, "g#otlp.headers.x-vendor-team": namedKey,
			},
		},
	})
}
