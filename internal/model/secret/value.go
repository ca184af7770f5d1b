package secret

import "strings"

const (
	templateString = `("[^"]+"|'[^']+'|\x60[^\x60]+\x60)`
	variableName   = `[A-Za-z_]\w*`
	// environmentCall matches code that reads a variable and has no default, such as ENV["X"] and os.getenv('X').
	environmentCall = `((os|sys|System)\.)?(ENV|ENV\.fetch|env|environ|environ\.get|[gG]etenv)[(\[]["']?` + variableName + `["']?[)\]]`
)

//nolint:gochecknoglobals // expressions, compiled on first use
var (
	// variableForm matches whole values that tools resolve: $VAR, Argo CD's $name:key, %(x)s, %ENV%, {env.X}.
	variableForm = lazy(`^(\$[A-Za-z_]+|\$[A-Z][A-Z0-9_]*|\$[A-Za-z][A-Za-z-]*([.:][\w-]+)+|` +
		`%\(\w+\)s|%[A-Z][A-Z0-9_]*%|%[sdvq]|\{[A-Za-z_][\w.:-]*\}|\$\{?[0-9@*#]\}?)$`)
	// environmentForm matches whole values that name a variable in the notation of one program. The name must be all that they hold.
	environmentForm = lazy(`^(<< *\$` + variableName + ` *>>|` + // the NATS chart
		`\{\$` + variableName + `\}|` + // Caddy
		`\$ENV\{` + variableName + `\}|\$ENV::` + variableName + `|` + // Perl and OpenSSL
		`%env\((\w+:)*` + variableName + `\)%|` + // Symfony
		`!(secret|env_var|env|Env|ENV) +` + variableName + `|` + // the YAML tags of Home Assistant, authentik and others
		`process\.env\.` + variableName + `|` + environmentCall + `|<%=? *` + environmentCall + ` *-?%>)$`)
	// credentialForm matches the ((db.password)) of Concourse and BOSH.
	credentialForm = lazy(`^\(\( *[A-Za-z/][\w./:-]* *\)\)$`)
	// secretKeyForm matches Argo CD's $slack-token and $sso:oidc.secret, and leetForm the passwords that look like it.
	secretKeyForm = lazy(`^\$[A-Za-z][A-Za-z0-9]*([-_.:][A-Za-z0-9]+)+$`)
	leetForm      = lazy(`(?i)^\$(uper|ecret|ecure|trong)`)
	storeForm     = lazy(`^(ref\+[a-z0-9]+://|secretref\+|((>>)?vault|bao|env|file|pullsecret|awssm|ssm|secretsmanager|` +
		`akeyless|<path):|(op|k8s|kubernetes|keyvault|gcpsm|azurekv|doppler)://|ext:/|secret:[a-z0-9.-]+/|` +
		`arn:aws[a-z-]*:(secretsmanager|ssm|kms):|projects/[^/]+/secrets/|@Microsoft\.KeyVault\(|os\.environ/)`)
	// arnForm matches the address of a secret, a parameter or a key in AWS, up to the end of its name and version.
	arnForm       = lazy(`\barn:aws[a-z-]*:(secretsmanager|ssm|kms):[\w-]*:\d*:[\w/+.@!:*-]+`)
	encryptedForm = lazy(`^(ENC\[\w+,|ENC\([A-Za-z0-9+/=]{16,}\)$|\{cipher\}|\$ANSIBLE_VAULT;\d|` +
		`-----BEGIN (AGE ENCRYPTED FILE|PGP MESSAGE)-----)`)
	// placeholderForm does not match "changeme", because charts and users deploy that word as a real password.
	placeholderForm = lazy(`^(<[^<>]+>|[xX]{3,}|\.{3,}|__\w+__|@@?[A-Za-z][\w.-]*@@?|\[REDACTED\]|REDACTED|redacted|` +
		`(CHANGE|REPLACE)[_-]ME|PLACEHOLDER|placeholder(-overridden-by-env)?|TODO|TBD|FIXME|` +
		`YOUR_(PASSWORD|TOKEN|SECRET|API_KEY)|your-(password|token|secret|api-key))$`)
	// dummyForm matches the words that people give to a client that demands a key, although its server needs none.
	dummyForm = lazy(`(?i)^(sk-)?(dummy|fake|unused|ignored|empty|placeholder|n/a|not[-_ ]?(used|needed|required|set)|` +
		`not[-_ ]a[-_ ](secret|key)|no[-_ ]key([-_ ](needed|required))?)([-_ ]?(api[-_ ]?)?(key|token|secret|password|value))?$`)
	// lifetimeForm matches how long a token lasts, in words.
	lifetimeForm = lazy(`^(\d{1,4} (second|minute|hour|day|week|month|year)s?( and |$))+$`)
	// exampleForm matches the words of which people make an example of a secret.
	exampleForm = lazy(`(?i)passw|secret|token|(^|[-_]|api)key|example|sample|change|your`)
	// pemForm matches a PEM block around one short line, as found in documentation.
	pemForm = lazy(`^-----BEGIN [A-Z ]+-----(?:\s|\\n)*([^\n]{0,80}?)(?:\s|\\n)*-----END [A-Z ]+-----(?:\\n)?$`)

	// fallbackForm matches "NAME:-" in ${NAME:-x} and "NAME:" in Spring's ${NAME:x}, but not the lookup ${env:X}.
	fallbackForm   = lazy(`^(?:[A-Za-z_]\w*:[-=]|[A-Z][A-Z0-9_]*:)\s*`)
	expressionForm = lazy(`(?m)\{\{.*?(?:\}\}|$)|\$\{[^}]*\}?|\$\([^)]*\)?`)
	defaultForm    = lazy(`\b(?:default|ternary|coalesce(?:\s+[.$][\w.]*)+)\s+` + templateString)
	lookupForm     = lazy(`\b(index|get|lookup|include|dig)\b`)
	literalForm    = lazy(`^\s*\{\{-?\s*(?:(?:print|printf|printf\s+"%[sv]")\s+)?` + templateString +
		`(?:\s*\|\s*(?:quote|squote|b64enc|trim|toString|upper|lower|toJson|toYaml))*\s*-?\}\}\s*$`)

	urlForm  = lazy(`^[A-Za-z0-9+.:-]+://[^ \t\n]+$`)
	fileForm = lazy(`^([\w.-]+\.(key|pem|crt|cer|json|ya?ml|txt|p12|pfx|jks|conf|cfg|ini|env)|` +
		`(~|\.\.?|[A-Za-z]:)?[/\\][^\s"']*)$`)
	rootForm = lazy(`^/(run|var|etc|opt|mnt|home|tmp|secrets?|usr|root|data|vault|config|certs?|keys?|app|proc|dev|` +
		`srv|bin|credentials)(/|$)`)

	quantityForm = lazy(`^\s*((\d+(\.\d+)?(ns|us|ms|s|m|h|d|w|y))+|\d{1,7})\s*$`)
	digestForm   = lazy(`^sha(1|224|256|384|512)[:-]([0-9a-f]{40,128}|[A-Za-z0-9+/]{27,86}={0,2})$`)
	uuidForm     = lazy(`^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$`)
	// queryIDForm matches the key that Grafana gives to a query. It has a UUID, or in older versions a time and a random number.
	queryIDForm = lazy(`^Q-([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\d{13}-0\.\d+)-\d+$`)
	// termForm matches technical terms with digits that occur in prose about secrets: base64, SHA-256, oauth2, v1.2.
	termForm = lazy(`(?i)^(base|sha|md|pbkdf|argon|scrypt|utf|oauth|pkcs|hs|rs|es|ps|aes|ed|x|s|k|v|tls|ipv|p|rfc|rsa|` +
		`http|h|id|ec|hmac)?\d*(s|id|encoded|bits?|bytes?|chars?|th|nd|st)?$`)
)

// classify returns the verdict for a value where a secret is expected. URLs count as clean; other rules check them.
func classify(s string) verdict {
	s = strings.TrimSpace(s)
	if isTrivial(s) || isFile(s) || urlForm().MatchString(s) || lifetimeForm().MatchString(s) {
		return clean
	}
	return checkPayload(s)
}

// checkPayload checks the data of a Secret. Unlike classify, it treats paths and URLs as secrets too.
func checkPayload(s string) verdict {
	switch s = strings.TrimSpace(s); {
	case s == "", isReference(s):
		return clean
	case isPlaceholder(s):
		return placeholder
	}
	return literal
}

// isTrivial reports whether s is empty, a keyword such as "true" or "none", or a mask such as "***".
func isTrivial(s string) bool {
	return len(s) == 1 && !isAlnum(s[0]) || consistsOf(s, "*•") ||
		isOneOf(strings.ToLower(s), "true", "false", "yes", "no", "on", "off", "null", "nil", "none", "undefined",
			"{}", "[]", `""`, "''", "enabled", "disabled", "always", "never", "on_create")
}

// isPlaceholder reports whether all of s is a placeholder. A value that only starts like one may be a real secret.
func isPlaceholder(s string) bool {
	if strings.HasPrefix(s, pemBegin) {
		s = pemForm().ReplaceAllString(s, "$1")
	}
	if dummyForm().MatchString(s) {
		return true
	}
	return placeholderForm().MatchString(s) && (s[0] != '<' || !looksGenerated(s[1:len(s)-1]))
}

// isExample reports whether s only shows the form of a setting, as "admin" and "my-api-token" do in a comment. A word with a digit
// or a symbol, and any other phrase, can be the secret of a line that was commented out.
func isExample(s string) bool {
	const shortestPhrase = 16
	s = strings.TrimSuffix(unquote(s), "123")
	isPlainWord := consistsOf(s, letters) && len(s) < shortestPhrase
	hasOnlyWords := consistsOf(s, letters+"-_") && isWordLike(s)
	return hasOnlyWords && (isPlainWord || exampleForm().MatchString(s))
}

// unlessExample lowers the verdict on a value that is an example in a comment.
func (w *walker) unlessExample(v verdict, value string) verdict {
	if v == literal && w.hasExamples && isExample(value) {
		return wellKnown
	}
	return v
}

// isFile reports whether s names a file. Random base64 may start with a slash, so the parts must look like names.
func isFile(s string) bool {
	return len(s) <= 512 && fileForm().MatchString(s) && (rootForm().MatchString(s) || isWordLike(s))
}

// isReference reports whether s is encrypted, or contains an expression that is resolved later.
func isReference(s string) bool {
	for _, pair := range [...][2]string{
		{"{{", "}}"}, {"$(", ")"}, {"#{", "}"}, {"$__", "}"}, {"[[", "]]"}, {"%{", "}"}, {"${", "}"},
	} {
		_, rest, _ := strings.Cut(s, pair[0])
		if inner, _, ok := strings.Cut(rest, pair[1]); ok && (pair[0] != "${" || !hasLiteralDefault(inner)) {
			return true
		}
	}
	// Recognize the output of kubeseal --raw, which starts with the length of its session key, 512.
	const minRaw = (2+512+16)*4/3 + 1
	isSealed := len(s) >= minRaw && strings.HasPrefix(s, "Ag") && s[2] <= 'D' && consistsOf(s, base64Bytes)
	isKey := isDollarName(s) && hasNameStem(s)
	isNamed := isKey || isVariable(s) || storeForm().MatchString(s)
	return isNamed || isSealed || encryptedForm().MatchString(s)
}

// isVariable reports whether all of s names a variable, as $PASSWORD, << $PASSWORD >> and ((db.password)) do.
func isVariable(s string) bool {
	isCredential := credentialForm().MatchString(s) && isWordLike(s)
	return isCredential || variableForm().MatchString(s) || environmentForm().MatchString(s)
}

// isGeneratedID reports whether s is an id that a program writes. A UUID with another prefix, such as sk-, can be a key.
func isGeneratedID(s string) bool { return uuidForm().MatchString(s) || queryIDForm().MatchString(s) }

// isDollarName reports whether s is "$" and a name of several words.
func isDollarName(s string) bool {
	if !secretKeyForm().MatchString(s) || leetForm().MatchString(s) {
		return false
	}
	return isWordLike(s) || isWordLike(shortWordForm().ReplaceAllString(s[1:], "${1}word${3}"))
}

// isTextReference reports whether a shell or a program would expand the word s. A hash such as $2a$10$... is literal.
func isTextReference(s string) bool {
	if inner, ok := strings.CutPrefix(s, "${"); ok {
		inner, _, _ = strings.Cut(inner, "}")
		return !hasLiteralDefault(inner)
	}
	return strings.HasPrefix(s, "{{") || startsWithAny(s, "`") ||
		startsWithAny(s, "$") && (len(s) == 2 || startsWithAny(s[1:], letters+"_("))
}

// hasLiteralDefault reports whether the text inside ${...} has a literal default, as in ${PASSWORD:-hunter2}.
func hasLiteralDefault(inner string) bool {
	name := fallbackForm().FindString(inner)
	return name != "" && !startsWithAny(inner[len(name):], "$?") && classify(inner[len(name):]) == literal
}

// checkTemplate checks the literal parts of a template: a default value, and random-looking text between expressions.
func checkTemplate(value string) verdict {
	if !containsOneOf(value, "{{", "${", "$(") {
		return clean
	}
	if found := defaultForm().FindStringSubmatch(value); found != nil && !lookupForm().MatchString(value) {
		if v := classify(found[1][1 : len(found[1])-1]); v != clean {
			return v
		}
	}
	const shortest = 6
	rest := expressionForm().ReplaceAllString(value, " ")
	for word := range strings.FieldsSeq(rest) {
		hasSymbol := strings.ContainsAny(word, "!#^~$%&*+") && !strings.Contains(word, "=")
		if isRandom(word, shortest) || len(word) >= shortest && hasSymbol {
			// Skip URLs, which have their own rule, and the remains of nested expressions.
			return literal.when(!strings.Contains(rest, "://") && !strings.ContainsAny(rest, "{}()"))
		}
	}
	return clean
}

// templateLiteral returns x for {{ "x" }}, {{ printf "x" }} and {{ "x" | quote }}, and any other value as it is.
func templateLiteral(value string) string {
	if found := literalForm().FindStringSubmatch(value); found != nil {
		return found[1][1 : len(found[1])-1]
	}
	return value
}
