package secret

import "testing"

func TestVariablesAreNoSecrets(t *testing.T) {
	detector := New()
	for value, isSecret := range map[string]bool{
		"<< $DB_PASSWORD >>":           false,
		"<<$db_password>>":             false,
		"{$DB_PASSWORD}":               false,
		"{env.DB_PASSWORD}":            false,
		"$ENV{DB_PASSWORD}":            false,
		"$ENV::DB_PASSWORD":            false,
		"%env(trim:DB_PASSWORD)%":      false,
		"!secret db_password":          false,
		"process.env.DB_PASSWORD":      false,
		"os.environ['DB_PASSWORD']":    false,
		"sys.env('DB_PASSWORD')":       false,
		"<%= ENV['DB_PASSWORD'] %>":    false,
		"((db.password))":              false,
		"<< warm-kettle-19 >>":         true,
		"<< $DB_PASSWORD >>Xk29":       true,
		"{$DB_PASSWORD:warm-kettle}":   true,
		"os.getenv('DB', 'warm-19')":   true,
		"!secret9":                     true,
		"((Xk29fQ7z))":                 true,
		"process.env.DB || 'warm-19x'": true,
	} {
		for place, tree := range map[string]map[string]any{
			"a value": {"password": value},
			"a text":  {"app.conf": "listen 80\npassword = \"" + value + "\"\n"},
		} {
			if hits := detector.Scan(tree); (len(hits) > 0) != isSecret {
				t.Errorf("%s in %s: got %v", value, place, hits)
			}
		}
	}
}

func TestTagsThatNameVariables(t *testing.T) {
	runScan(t, map[string]scanCase{
		"Tags": {
			reason: "In an embedded document, a tag can make a value the name of a variable. Other tags leave it a secret.",
			text: `
a: |
  db:
    password: !secret db_password
    client_secret: !Env CLIENT_SECRET
    signing_key: !Find [crypto.keypair, [name, site2]]
b: |
  db:
    password: !!str db_password
`,
			want: map[string][]string{"b#db.password": namedKey},
		},
	})
}
