package secret

import (
	"net/url"
	"slices"
	"strings"
)

const (
	pemBegin   = "-----BEGIN "
	authScheme = `(?i:bearer|basic|token|apikey|negotiate) +`
)

//nolint:gochecknoglobals // expressions, compiled on first use
var (
	// argumentsForm matches the arguments of a shell command: everything that follows the command's name.
	argumentsForm = lazy(`^(["']?[ \t](?:` + inQuotes + `|\x60[^\x60\n]*\x60|\{\{[^{}\n]*\}\}|` +
		`\$\((?:[^()\n]|\([^()\n]*\))*\)|\\[ \t\r]*\n|.)*?)(?: && | \|\|? |; |\n|$)`)
	// proseForm matches words that follow a flag or directive in a sentence, as in "the --token flag".
	proseForm = lazy(`^(?:(?:arg|argument|flag|option|parameter|param|setting|directive)s?|switch|command-line|` +
		`is|are|was|were|has|have|does|can|cannot|may|must|should|will|not|and|or|but|if|when|unless|instead|the|an|` +
		`to|for|with|without|in|of|as|by|from|that|which|requires?|required|needs|takes|sets|specifies)[.,:;)"']*$`)
	// longFlagForm matches text after -p that is not a password: the rest of -port or -path=x, or a JSON patch.
	longFlagForm = lazy(`^(?:[a-z]{0,2}|ort|rotocol|ath|rint0?|rune|erm|rofile|assword-file|[a-z][a-z.-]*=[^=].*|` +
		`[a-z-]+-(?:interval|timeout|file|dir|path|address|size|url)|[\[{]["{].*)$`)
	syntaxForm = lazy(`^(?:[&|<>]*|\d{2,5}:\d{2,5})$`) // an operator, or the ports of docker run
	sqlForm    = lazy(`(?i)\b((create|alter)\s+(user|role)|grant .* on .* to)\b|\b(encrypted|with login) $|@\S+ $`)
	portForm   = lazy(`^(?:\d*|(?i:port)|[$<{%][^/?#]*|[^/?#]{65,})[/?#]`)
	headerForm = lazy(`^(` + authScheme + `)?([^\s"'\x60,;\\)]*)`)
	// separatorForm matches the separator between a name and its value in a sentence. It captures "is" or "was".
	separatorForm = lazy(`[ \t"'\x60*_)]*(?:[:=][=>]?|->|[ \t](is|was)[ \t:])[ \t]*$`)
)

func always(match) verdict     { return literal }
func ifRandom(m match) verdict { return literal.when(isRandom(m.value, minToken)) }

// byName checks a value by its name. It ignores the name of a Secret in a script, and a task such as tokens:renew_all.
func byName(m match) verdict {
	isObject := m.walker.inScript && tierOf(m.name) == secretOrName && m.value != "" && isObjectName(m.value)
	isTask := strings.HasSuffix(m.name, "tokens") && strings.HasSuffix(m.lead, ":") && strings.Contains(m.value, "_") && consistsOf(m.value, lowerCase+"_")
	return checkText(m.name, m.value).when(!isObject && !isTask)
}

func ofValue(check func(string) verdict) func(match) verdict {
	return func(m match) verdict { return check(m.value) }
}

// checkText checks a value in free text, where a shell or a program may expand references.
func checkText(name, value string) verdict {
	if isVariable(value) { // The closing bracket of a variable is no punctuation.
		return clean
	}
	value = unquote(strings.TrimRight(templateLiteral(value), `;)]},`))
	isUsage := value == "string" || value == "stringArray" || // as in usage text: --password string
		strings.EqualFold(value, strings.TrimLeft(name, "-")) && value != strings.ToLower(value)
	if isUsage || isTextReference(value) {
		return clean
	}
	return tierOf(name).check(value, nil)
}

// checkPassword checks a word whose position in the text marks it as a password.
func checkPassword(m match) verdict {
	m.name = "password"
	return checkOperand(m)
}

// checkOperand checks the word after a flag. It ignores another flag, shell syntax and prose.
func checkOperand(m match) verdict {
	isProse := proseForm().MatchString(m.value) || startsWithAny(m.lead, "-") &&
		strings.HasSuffix(strings.ToLower(m.before), "the ") && consistsOf(m.value, lowerCase+".,")
	lead := strings.TrimRight(m.lead, " \t\r\n\\")
	followsFlag := startsWithAny(unquote(lead[strings.LastIndexAny(lead, " \t")+1:]), "-")
	isSyntax := followsFlag && startsWithAny(unquote(m.value), "-") || syntaxForm().MatchString(m.value)
	return byName(m).when(!isSyntax && (m.quoted || !isProse))
}

func checkAttached(m match) verdict {
	isOther := longFlagForm().MatchString(m.value) || syntaxForm().MatchString(m.value) ||
		strings.HasSuffix(m.before, " -h ") || strings.HasSuffix(m.before, "/var/lib/")
	return checkText("password", m.value).when(!isOther && !startsWithAny(m.value, " \t")) // "-p" "x" is not attached
}

// checkFlag checks --name=value. If the flag is inside quotes or a list, the closing quote or a comma ends the value.
func checkFlag(m match) verdict {
	switch opening := m.before[max(0, len(m.before)-1):]; {
	case startsWithAny(opening, "[{,"):
		m.value, _, _ = strings.Cut(m.value, ",")
	case startsWithAny(opening, `"'`) && !strings.Contains(m.lead, opening):
		m.value, _, _ = strings.Cut(m.value, opening)
	}
	return byName(m).when(!strings.HasPrefix(m.name, "-D"))
}

// checkProperty checks -Dname=value. "changeit" is the default password of the JDK's key store.
func checkProperty(m match) verdict {
	var isProperty bool
	if m.name, isProperty = strings.CutPrefix(m.name, "-D"); unquote(strings.TrimRight(m.value, ",]}")) == "changeit" {
		return min(checkFlag(m), wellKnown).when(isProperty)
	}
	return checkFlag(m).when(isProperty)
}

func checkList(m match) (worst verdict) {
	var items []any
	for item := range strings.SplitSeq(m.value, ",") {
		items = append(items, unquote(item))
	}
	for _, v := range m.walker.arguments(nil, items) {
		worst = max(worst, v)
	}
	return worst
}

func checkLiteral(m match) verdict {
	key, value, _ := strings.Cut(m.value, "=")
	_, last := nameWords(key)
	isPublic := isOneOf(last, "user", "username", "name", "namespace", "host", "port", "type", "database", "region")
	return checkText("password", value).when(!isPublic)
}

// checkUser checks user:password. It ignores a numeric uid:gid, and formats such as date -u +%H:%M.
func checkUser(s string) verdict {
	user, pass, _ := strings.Cut(unquote(s), ":")
	return checkText("password", pass).when(user != "" && user[0] != '+' && !consistsOf(user+pass, digits))
}

func checkSetting(m match) verdict { return byName(m).when(m.quoted || !isCode(m.value)) }
func checkClause(m match) verdict  { return checkSetting(m).when(m.value != m.name) }
func checkInline(m match) verdict  { return byName(m).when(m.value != m.name && !isCode(m.value)) }

// checkQuotedKey checks the text after a quoted name and a colon. In a condition of a script, such as visible ? 'password' : 'text',
// the name is no key, so the text counts only if it looks like a secret.
func checkQuotedKey(m match) verdict {
	lead := strings.TrimRight(m.before, nameBytes)
	lead = strings.TrimRight(lead, "\"'\\")
	lead = strings.TrimRight(lead, " \t")
	isOperand := slices.ContainsFunc([]string{"?", "==", "!=", "case"}, func(operator string) bool { return strings.HasSuffix(lead, operator) })
	return byName(m).when(!isOperand || looksSecret(m.value))
}

// checkSQL checks a password in SQL. Signs of SQL are an upper-case keyword, a statement such as CREATE USER earlier in
// the line, or IDENTIFIED with a quoted value that looks like a secret.
func checkSQL(m match) verdict {
	name := strings.ToUpper(m.name)
	if name != "PASSWORD" && name != "IDENTIFIED" {
		return clean
	}
	looksSet := looksSecret(m.value) || startsWithAny(m.after, ";")
	isSQL := name == m.name || name == "IDENTIFIED" && m.quoted && looksSet ||
		(m.quoted || looksSet) && sqlForm().MatchString(m.before)
	return checkText("password", m.value).when(isSQL && (m.quoted || !isOneOf(m.value, "RANDOM", "VALUES")))
}

// checkNextWord checks the word after "password", in a sentence or in a two-word line as in Fluent Bit's config.
func checkNextWord(m match) verdict {
	name, value := strings.ToLower(m.name), m.word()
	if !looksSecret(value) {
		return clean
	}
	isLine := isOneOf(strings.TrimSpace(m.before), "", "ENV") && (m.after == "" || startsWithAny(m.after, "\r\n"))
	isSet := isLine && strings.Contains(name, "passw") && tierOf(name) == password ||
		isOneOf(name, "requirepass", "masterauth")
	isGenerated := isOneOf(name, "password", "passwd", "passphrase") && looksGenerated(value)
	return checkText("password", value).when(isSet && isAlnum(value[0]) || isGenerated)
}

// checkSentence checks a sentence such as "the api key is x". Most of these contain no secret, so x counts only if it
// looks like a secret, or if it is a single quoted word in a comment.
func checkSentence(m match) verdict {
	inComment := m.walker.inComment || startsWithAny(strings.TrimSpace(m.before), "#")
	value := m.word()
	isQuote := inComment && m.quoted && !strings.ContainsAny(value, " \t")
	if !isQuote && !looksSecret(value) {
		return clean
	}
	separator := separatorForm().FindStringSubmatch(m.lead)
	left := m.before + strings.TrimSuffix(m.lead, separator[0])
	name, rest := "", left
	for range 3 { // find the shortest secret-like name; "access key" may be the end of "secret access key"
		rest = strings.TrimRight(strings.TrimRight(rest, " \t"), nameBytes)
		if startsWithAny(left[len(rest):], "-") || rest != "" && !startsWithAny(rest[len(rest)-1:], " \t:,;(\"'`*#") {
			break // the word is part of a flag, label matcher, expansion or path
		}
		if name = left[len(rest):]; !isOneOf(tierOf(name), plain, accessID) {
			break
		}
	}
	return checkText(name, value).when(separator[1] == "" || looksSecret(value))
}

func (m match) word() string {
	if m.quoted {
		return m.value
	}
	return strings.Trim(strings.TrimRight(m.value, ".,;:)]}\"'"), "`*\"'")
}

// checkURLPassword checks the password in a URL. "/", "?" and "#" are part of it, unless they follow a port or host.
func checkURLPassword(m match) verdict {
	s := m.value
	isPath := strings.HasPrefix(m.lead, "://") && portForm().MatchString(s) ||
		strings.ContainsAny(s, "/?#") && strings.Contains(expressionForm().ReplaceAllString(m.name, ""), "@")
	if plain, err := url.PathUnescape(s); err == nil {
		s = plain
	}
	isRegexp := containsOneOf(s, "[^", ".*", ".+")
	return checkPayload(s).when(!isPath && !isRegexp && !consistsOf(s, "*•"))
}

// checkHeader checks the value of an Authorization header. A plain word without a scheme is treated as a setting.
func checkHeader(value string) verdict {
	parts := headerForm().FindStringSubmatch(strings.TrimSpace(value))
	scheme, credentials := parts[1], parts[2]
	isProse := isOneOf(strings.ToLower(credentials),
		"token", "auth", "authentication", "authorization", "credentials", "bearer", "basic", "required", "header")
	return classify(credentials).when(!isProse && !isTextReference(credentials) && (scheme != "" || !isWordLike(value)))
}

// checkPEM checks the text after the header of a private key. Line breaks may be real or escaped.
func checkPEM(m match) verdict {
	body, footer, _ := strings.Cut(m.after, "-----")
	body = strings.NewReplacer(`\r`, "\n", `\n`, "\n", "\r", "", `\`, "", `"`, "", "'", "").Replace(body)
	for line := range strings.Lines(body) {
		if line = strings.TrimSpace(line); line == "" || strings.Contains(line, ": ") { // skip headers such as Proc-Type
			continue
		}
		if v := classify(line); v != literal {
			return v
		}
		for word := range strings.FieldsSeq(line) {
			if isBase64 := consistsOf(word, base64Bytes); !isBase64 || len(word) >= minToken {
				return literal.when(isBase64)
			}
		}
		// Without a footer, a short word counts as key data only if it is alone on its line.
		return literal.when(strings.HasPrefix(footer, "END") || body[0] == '\n' && !strings.Contains(line, " "))
	}
	return clean
}
