package secret

import (
	"slices"
	"strings"
)

//nolint:gochecknoglobals // an expression, compiled on first use
var vendorKeyForm = lazy(`(?i)(routing|integration|user|write|insert|subscription|app|application|agent|enrollment)[_.-]?key$`)

// isPublicField reports whether a key in the data of a Secret usually holds no secret.
func isPublicField(name string) bool {
	return isMetadataKey(name, "user", "username", "login", "email", "account", "id", "key", "keys", "realm", "tenant",
		"domain", "region", "bucket")
}

// namesKey reports whether s names a key of a Secret, as in existingSecretKeys: {password: smtp-password}. It returns
// false for a value that looks like a password.
func (w *walker) namesKey(s string) bool {
	above := w.keyAbove(2)[max(0, len(w.keyAbove(2))-maxName):] + "." + w.keyAbove(1)[:min(len(w.keyAbove(1)), maxName)]
	if w.keyAbove(0) == "" || !isKeyName(s) || !keyMapForm().MatchString(above) {
		return false
	}
	mentionsKeys := containsOneOf(strings.ToLower(above), "key", "mapping") // a bare existingSecret map may hold a password
	return strings.ContainsAny(s, "-_.") && tierOf(s) != plain || s == w.keyAbove(0) || mentionsKeys && !looksSecret(s)
}

// isArgoReference reports whether s refers to a key of a Secret in the SSO settings of Argo CD. Argo CD looks up any
// value there that starts with "$", but uses it as it is if the key is missing, so the key must look like a name.
func (w *walker) isArgoReference(s string) bool {
	if !w.embedded || len(w.document) == 0 {
		return false
	}
	return isOneOf(w.document[len(w.document)-1].Key, "dex.config", "oidc.config") && isDollarName(s)
}

// isName reports whether s, under a key of tier t, is the name of a Secret, of one of its keys, or of a variable.
func (w *walker) isName(t tier, s string, siblings map[string]any) bool {
	if !isKeyName(s) {
		return false
	}
	text := func(key string) string {
		value, _ := siblings[key].(string)
		return value
	}
	listed := len(w.path) > 0 && w.path[len(w.path)-1].IsIndex
	own := w.keyAbove(0)
	if listed {
		own = w.keyAbove(1)
	}
	_, last := nameWords(own[max(0, len(own)-maxName):])
	switch {
	case t == objectName && isOneOf(last, "env", "envs", "vars"), // secretEnv: CLIENT_SECRET
		t == secretOrName && listed && envNameForm().MatchString(s): // secrets: [DB_PASSWORD]
		return strings.Contains(s, "_")
	case own == "secret" && isObjectName(s): // {secret: db, key: password}
		return tierOf(text("key")) != plain || siblings["mountPath"] != nil || siblings["hosts"] != nil
	}
	// Next to the name of a Secret, a value such as secretKey: secret-key names a key of that Secret.
	// That does not hold for a password, from which a chart may create the Secret.
	_, repeated := nameWords(s)
	named := t == keyName && (text("secretName")+text("existingSecret") != "" || w.keyAbove(1) == "secret" && text("name") != "")
	return repeated == last && (named || w.keyAbove(1) == "keys" && strings.EqualFold(strings.Join(splitWords(s), ""), own))
}

// isScript reports whether s is a shell script. Its lines are searched, but its key does not make it a secret.
func isScript(s string) bool {
	return strings.Contains(s, "\n") && (strings.HasPrefix(s, "#!/") || strings.Contains(s, "kubectl "))
}

// isVendorSecret reports whether s is a secret although its own key is plain. A generated-looking value is one under a
// name such as PagerDuty's routing_key, and in free-form data that charts copy into a Secret. In the argo-cd chart's
// secret.extra, any literal is.
func (w *walker) isVendorSecret(s string) bool {
	name := w.label.name[max(0, len(w.label.name)-maxName):]
	inData := isOneOf(w.keyAbove(1), "extra", "extraData", "data", "values") &&
		isOneOf(w.tier(w.keyAbove(2)), secretOrName, objectName) && !isPublicField(name)
	if inData && w.keyAbove(1) == "extra" && w.keyAbove(2) == "secret" {
		return classify(s) == literal
	}
	return (inData || hasNameStem(name) && vendorKeyForm().MatchString(name)) && hinted.check(s, nil) == literal
}

// isHeaderToken reports whether s is or has a token in an HTTP header, which vendors name freely. It knows a map of
// headers, a list of name/value entries, and the form "a=x,b=y" under a name such as OTLP_HEADERS.
func (w *walker) isHeaderToken(s string) bool {
	isHeaders := func(key string) bool { return len(key) >= 7 && strings.EqualFold(key[len(key)-7:], "headers") }
	isToken := func(entry string) bool {
		name, value, _ := strings.Cut(strings.TrimSpace(entry), "=")
		return len(value) >= minToken && consistsOf(value, nameBytes) && !isMetadataKey(name, "id", "etag", "tenant") && hinted.check(value, nil) == literal
	}
	switch {
	case len(s) < minToken:
		return false
	case isHeaders(w.label.name):
		return slices.ContainsFunc(strings.Split(s, ","), isToken)
	}
	return (isHeaders(w.keyAbove(1)) || w.keyAbove(0) == "value" && isHeaders(w.keyAbove(2))) && isToken(w.label.name+"="+s)
}
