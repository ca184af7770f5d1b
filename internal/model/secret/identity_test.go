package secret

import "testing"

func TestIdentities(t *testing.T) {
	runScan(t, map[string]scanCase{
		"Accounts": {
			reason: "An item of staticPasswords describes an account, and only its hash or password is secret.",
			text: `
a:
  staticPasswords:
  - {email: ada@example.test, username: ada, userID: 08a8684b-db88-4b73-90a9-3cd1661f5466, groups: [admins], hash: "{{ .hash }}"}
  - {name: Bob, preferredUsername: bob, hashFromEnv: BOB_HASH}
b: {staticPasswords: [{username: ada, hash: sunshine}]}
c: {staticPasswords: [{username: ada, password: sunshine, recovery: walnut}]}
`,
			want: map[string][]string{
				"b.staticPasswords[0].hash": namedKey, "c.staticPasswords[0].password": namedKey, "c.staticPasswords[0].recovery": namedKey,
			},
		},
		"Names": {
			reason: "Outside an account, a key can be the user whose password it holds.",
			text: `
a: {passwords: {username: ada, email: ada@example.test}}
b: {passwords: {root: sunshine, user: sunshine, name: sunshine, email: sunshine}}
c: {secrets: {ADMIN_USER: ada, ADMIN_EMAIL: ada@example.test, DB_USER_NAME: shop}}
d: {secrets: {BASIC_USER: "ada:sunshine", PASSWORD_OF_USER: sunshine, PUSH_USER: ` + vendorWord + `}}
`,
			want: map[string][]string{
				"b.passwords.root": namedKey, "b.passwords.user": namedKey, "b.passwords.name": namedKey, "b.passwords.email": namedKey,
				"d.secrets.BASIC_USER": namedKey, "d.secrets.PASSWORD_OF_USER": namedKey, "d.secrets.PUSH_USER": namedKey,
			},
		},
		"Clients": {
			reason: "The ID of an OAuth client is public, unlike its secret.",
			text: `
a: {secretEnv: {OAUTH_CLIENT_ID: ` + vendorWord + `}, secureJsonData: {clientId: wiki}}
b: {OAUTH2_PROXY_CLIENT_ID: ` + hexWord + `, adobeClientId: ` + hexWord + `}
c: [{name: GF_AUTH_GENERIC_OAUTH_CLIENT_ID, value: ` + vendorWord + `}]
d: {secretEnv: {OAUTH_CLIENT_SECRET: ` + vendorWord + `}}
`,
			want: map[string][]string{"d.secretEnv.OAUTH_CLIENT_SECRET": namedKey},
		},
		"Conditions": {
			reason: "A word in a condition is no key, so the word after its colon is no value.",
			text: `
a: "field.type = visible ? 'password' : 'text'"
b: 'source = (isApi ? "token" : "cookie")'
c: "case 'password': 'text'"
d: "visible ? 'password' : 'Tr0ub4dor-xK93mQ'"
e: "post({'password' : 'sunshine'})"
`,
			want: map[string][]string{"d": assignment, "e": assignment},
		},
	})
}
