package secret

import (
	"slices"
	"strings"
	"sync"
)

// tier classifies a name, and determines which values under that name count as secrets.
type tier int8

const (
	plain        tier = iota // not a secret-like name
	password                 // any literal is a secret, even a number
	passwords                // like the password tier, but also covers every entry of a map under the name
	credential               // any literal text is a secret: tokens, API keys, client secrets
	accessID                 // an access key; public if it looks like a user name or is next to a secret key
	userPassword             // user:password; the secret follows the colon
	secretOrPath             // a secret, or the namespace/name of a Secret
	secretOrName             // a secret, or the name of a Secret
	objectName               // usually the name of a Secret
	keyName                  // usually the name of a key in a Secret
	hinted                   // a plain name under a secret-like parent; only generated-looking values count
)

const (
	// maxName limits how much of a name is examined: only its last maxName bytes.
	maxName = 128
	// nameStems lists substrings; every secret-like name contains at least one of them.
	nameStems = "pass pw psk secret token cred cookie key auth salt"
	keyMap    = `key(s|_?names|_?map(pings?)?)`
	// argoCustomization starts the keys of Argo CD that end in a kind, such as ExternalSecret, and hold a script for it.
	argoCustomization = "resource.customizations."
)

//nolint:gochecknoglobals // constant, and built on first use
var (
	stemIndex = sync.OnceValue(func() *keywords { return new(keywords).add(0, strings.Fields(nameStems)) })
	nameTiers = sync.OnceValue(tiersByEnding)
	// namedForm matches harmless values that look random: hosts, email addresses, suffixed object names, timestamps.
	namedForm     = lazy(`^(([\w.-]+@)?([a-z0-9-]+\.)+[a-z]{2,}(:\d+)?|[a-z0-9]+([-_/.][a-z0-9]+)+|[0-9TZ:.+-]+)$`)
	shortWordForm = lazy(`(^|[-./])(s3|k8s|v\d)($|[-./])`)
	envNameForm   = lazy(`^[A-Z][A-Z0-9_]+$`)
	// keyMapForm recognizes, by the end of its path, a map that holds the names of a Secret's keys.
	keyMapForm = lazy(`(?i)(secret[_-]?` + keyMap + `|(existing\w*secret|secret_?ref)([._-]?(` + keyMap + `|mappings?))?)$`)
)

// tiersByEnding maps the last two words of a secret-like name to its tier. "*" matches any other word, or no word.
func tiersByEnding() map[[2]string]tier {
	tiers := map[[2]string]tier{}
	add := func(t tier, lasts, befores string) {
		for last := range strings.FieldsSeq(lasts) {
			for before := range strings.FieldsSeq(befores) {
				tiers[[2]string{before, last}] = t
			}
		}
	}
	add(password, "password passwd passphrase passcode pwd pass pw psk requirepass masterauth storepass keypass", "*")
	add(password, "dbpass userpass rootpass adminpass smtppass mysqlpass pgpass sshpass", "*")
	add(password, "auth", "rediscli")
	add(passwords, "passwords passphrases", "*")
	add(credential, "token tokens", "*")
	add(plain, "token tokens", "max min num")
	add(credential, "cookie", "erlang")
	add(userPassword, "auth", "basic")
	add(secretOrName, "secret secrets credential credentials creds cred", "*")
	add(secretOrName, "id", "secret")
	add(secretOrPath, "secret secrets", `client cookie app application consumer oauth oauth2 oidc jwt session shared
		signing encryption hmac core jobservice api admin root user master access state bot xsrf csrf turn http rpc
		authenticator hash`)
	add(objectName, "secret secrets", `pull tls cert certs certificate certificates ca mounted scripts config env from
		image storage ssh key keys users password token credentials creds auth vars volume external ingress account
		custom extra ref source target kubeconfig license backup sealed name k8s kube kubernetes
		credential cred passwords keystore truststore keytab htpasswd connection registry repository`)
	add(objectName, "env envs vars data", "secret secrets env")
	add(accessID, "key keys", "access")
	add(credential, "key keys", `api private signing encryption encrypt decryption license master account hmac unseal
		recovery ingest deploy`)
	add(keyName, "key keys", `secret auth session shared storage service xsrf csrf jwt webhook aes cookie crypto crypt
		admin root password token`)
	add(keyName, "salt", "*")
	return tiers
}

func hasNameStem(s string) bool { return stemIndex().in(s) }

// tierOf classifies a name by its last words, in any case style: adminPassword, DB_PASSWORD, client-secret, apikey. A
// name that continues after the secret-like word is plain: passwordMinLength, secretName, PASSWORD_FILE.
func tierOf(name string) tier {
	name = name[max(0, len(name)-maxName):]
	if name == "secureJsonData" || name == "secureSettings" {
		return passwords // Grafana encrypts every value under these keys
	}
	if !hasNameStem(name) || strings.HasPrefix(name, argoCustomization) {
		return plain
	}
	words, last := nameWords(name)
	before := words[max(0, len(words)-2)]
	t, ok := nameTiers()[[2]string{before, last}]
	if !ok {
		t = nameTiers()[[2]string{"*", last}]
	}
	has := func(word string) bool { return slices.Contains(words, word) }
	switch {
	case t == plain, has("existing"), last == "tokens" && has("max"),
		words[1] == "checksum", // charts use checksum/secret to restart pods
		t == objectName && before == "env" && !has("secret") && last != "secrets":
		return plain
	case t == secretOrPath && has("token"): // such as tokenReviewerJwtSecret
		return objectName
	case t == accessID && has("secret"), // such as AWS_SECRET_ACCESS_KEY
		t == keyName && name == strings.ToUpper(name) && !isOneOf(before, "password", "token"): // such as SECRET_KEY
		return credential
	}
	return t
}

// nameWords splits a name into lower-case words, and also returns the last word. The first element is always "". It
// drops trailing words that only describe the format, such as VALUE, _B64 or a number.
func nameWords(name string) (words []string, last string) {
	words = []string{""}
	for _, w := range splitWords(name) {
		words = appendParts(words, strings.ToLower(w))
	}
	for ; len(words) > 1; words = words[:len(words)-1] {
		last = strings.TrimRight(words[len(words)-1], digits)
		if !isOneOf(last, "", "value", "val", "base", "b", "encoded", "plain", "plaintext", "literal", "raw", "hash",
			"hashed", "bcrypt", "string", "text") {
			return append(words[:len(words)-1], last), last
		}
	}
	return words, ""
}

// appendParts appends w to words, splitting compounds such as clientsecret, accesskeysecret and apikey.
func appendParts(words []string, w string) []string {
	for _, tail := range [...]string{
		"password", "passwords", "passwd", "passphrase", "secret", "secrets", "token", "tokens", "credentials", "key",
	} {
		head, ok := strings.CutSuffix(w, tail)
		if ok && head != "" && (tail != "key" || isOneOf(head, "api", "access", "secret", "private", "account", "auth",
			"master", "license", "signing", "encryption")) {
			return append(appendParts(words, head), tail)
		}
	}
	if w == "secretaccesskey" {
		return append(words, "secret", "access", "key")
	}
	return append(words, w)
}

// isMetadataKey reports whether a key's last word denotes a name, location or version. The caller can add more words.
func isMetadataKey(name string, further ...string) bool {
	words, last := nameWords(name)
	return isOneOf(last, "", "name", "names", "ref", "file", "path", "dir", "url", "uri", "class", "image", "tag",
		"digest", "version", "checksum", "fingerprint", "revision", "commit", "host", "endpoint", "namespace") ||
		isOneOf(last, further...) || words[1] == "checksum" || last == "key" && slices.Contains(words, "remote")
}

// allowsNumbers reports whether a number counts as a secret in this tier.
func (t tier) allowsNumbers() bool { return t == password || t == passwords }

// check returns the verdict for a value under a name of tier t. The siblings argument is the enclosing map, or nil.
func (t tier) check(value string, siblings map[string]any) verdict {
	if t == plain {
		return clean
	}
	if value = templateLiteral(value); t == userPassword {
		return checkUser(value)
	}
	if v := checkTemplate(value); v != clean && isOneOf(t, password, passwords, credential, secretOrPath) {
		return v
	}
	if v := classify(value); v != literal || t.allowsNumbers() {
		return v
	}
	hasSibling := func(keys ...string) bool {
		return slices.ContainsFunc(keys, func(k string) bool { return siblings[k] != nil && siblings[k] != "" })
	}
	named := false
	switch t {
	case hinted:
		named = !looksGenerated(value) || namedForm().MatchString(value)
	case accessID:
		named = isWordLike(value) ||
			hasSibling("secretKey", "secret_key", "secretAccessKey", "secret_access_key", "secretkey", "secret")
	case secretOrPath:
		named = isObjectName(value) && strings.Contains(value, "/")
	case secretOrName:
		named = isObjectName(value) && strings.ContainsAny(value, "-./")
	case objectName:
		named = isObjectName(value)
	case keyName:
		named = isKeyName(value) && !hasSibling("accessKey", "access_key", "accesskey") || hasSibling("remoteRef", "remoteKey")
	}
	return literal.when(!named && !quantityForm().MatchString(value) && !digestForm().MatchString(value))
}

// isObjectName reports whether s looks like the name of a Kubernetes object, with or without a namespace.
func isObjectName(s string) bool {
	return len(s) <= 253 && strings.Count(s, "/") <= 1 && isAlnum(s[0]) && consistsOf(s, lowerCase+digits+"-./") &&
		(isWordLike(s) || isWordLike(shortWordForm().ReplaceAllString(s, "${1}word${3}")))
}

// isKeyName reports whether s looks like a key of a Secret's data.
func isKeyName(s string) bool { return len(s) <= 253 && consistsOf(s, nameBytes) && isWordLike(s) }
