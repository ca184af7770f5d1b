package secret

// Pattern fragments. Each must stop early when it fails to match, or the search takes quadratic time.
const (
	inQuotes  = `"[^"\n]*"|'[^'\n]*'`
	gap       = `(?:[ \t]|\\\r?\n)+` // whitespace between the words of a command
	shellWord = `(?:(?:[^\s"'=:]*[=:])?(?:` + inQuotes + `|<[^<>\n]*>)\S*|\S+)`
	operand   = `(` + shellWord + `)`
	lineEnd   = `[ \t\r]*(?: #|$)`
	expansion = `\{\{[^{}@]*\}\}|\{[^{}@]*\}|\$\([^()@]*\)|<[^<>@]*>`
	notInURL  = `\x00- "'\x60\\(|`
	crypt64   = `[./A-Za-z0-9]`
	std64     = `[A-Za-z0-9+/]`
	sqlString = `\s+[EN]?\\?('[^'\n]+'|"[^"\n]+")`
	netrcGap  = `(?:\s|\\n)+`
	flagStart = `(?:^|[\s"',\[{])$`

	mysqlTools = "mysql|mysqladmin|mysqldump|mysqlcheck|mysqlimport|mysqlshow|mysqlpump|mysqlbinlog|mysqlsh|" +
		"mysql_upgrade|mariadb|mariadb-admin|mariadb-dump|mariadb-check|mariadb-backup|mariabackup|xtrabackup"
	loginTools = "login|mongo|mongosh|mongodump|mongorestore|mongoexport|mongoimport|cqlsh|cypher-shell|rabbitmqadmin"
)

// textShapes returns the table of ways in which secrets are written in text. Add a row to detect another.
func textShapes() []shape {
	return []shape{
		// Keys and hashes.
		{rule: RulePrivateKey, scope: inText, keywords: "private key", check: checkPEM,
			pattern: `(-----BEGIN (?:-?[^\n-])*PRIVATE KEY[^\n-]*-----)`,
			find:    pemBegin + `EC PRIVATE KEY-----\nMHcC`, leave: "starts with " + pemBegin + "PRIVATE KEY----- or so"},
		{rule: RulePrivateKey, keywords: "putty-user-", needs: "Private-Lines:", pattern: `(PuTTY-User-Key-File-)`,
			check: always, find: "PuTTY-User-Key-File-3: rsa\nPrivate-Lines: 1\nAAAA", leave: "a PuTTY-User-Key-File-3"},
		{rule: RulePrivateKey, scope: inText, keywords: "age-secret-|begin ssh2", check: always,
			pattern: `(AGE-SECRET-KEY-1[A-Za-z0-9]{20}|---- BEGIN SSH2 ENCRYPTED PRIVATE KEY ----\r?\n)`,
			find:    "AGE-SECRET-KEY-1QQPZRY9X8GF2TVDW0S3JN", leave: "AGE-SECRET-KEY-1..."},
		{rule: RulePasswordHash, keywords: "$2|$1$|$apr1$|$y$|$5$|$6$", check: always,
			pattern: `\$(2[abxy]\$\d\d\$` + crypt64 + `{53}|(?:apr)?1\$` + crypt64 + `{1,8}\$` + crypt64 + `{22}|` +
				`(?:y\$` + crypt64 + `+|[56](?:\$rounds=\d+)?)\$` + crypt64 + `+\$` + crypt64 + `{43})`,
			find: "me:$1$saltsalt$qjXMvbEw8oaL.CzflDtaK/", leave: "rewrite $1$2/$5$a"},
		{rule: RulePasswordHash, keywords: "$argon2|scram-sha-|pbkdf2|sha}", check: always,
			pattern: `(\$argon2(?:id|i|d)\$v=\d+\$m=\d+,t=\d+,p=\d+\$` + std64 + `+\$` + std64 + `{16}|` +
				`(?:(?:SCRAM-SHA-\d+\$\d+:|pbkdf2[_:]sha\d+[:$]\d+\$)` + std64 + `+=*\$|\{S?SHA\})` + std64 + `{27})`,
			find: "{SSHA}5en6G6MezRroT3XKqkdPOmY/BfQ4xKXv", leave: "method SCRAM-SHA-256"},

		// URLs and headers.
		{rule: RuleURLPassword, keywords: "://", needs: "@", check: checkURLPassword,
			pattern: `\b://(?P<name>(?:` + expansion + `|\{[^/]*?\}|<[^/>]*>|[^` + notInURL + `:/?#\[^{<])*):` +
				`((?:` + expansion + `|/?[^` + notInURL + `@/])*/?(?:@[^` + notInURL + `/?#]*)?)@`,
			find: "redis://:hunter@cache", leave: "https://host:8443/@scope"},
		// Git hosts accept a token as the user name. The public key in a Sentry DSN is too short to match.
		{rule: RuleURLPassword, keywords: "://", needs: "@", check: ifRandom,
			pattern: `://([^` + notInURL + `:/?#]{40,})@`,
			find:    "https://7f3a9c1e5b8d2f4a6c0e9b7d5a3f1c8e6b4d2a0f@git.test", leave: "https://7f3a9c1e@sentry.test"},
		{rule: RuleURLPassword, keywords: "@tcp(|@unix(", check: checkURLPassword,
			pattern: `[\w.-]:([^\s:/"'\x60]+)@(?:tcp|unix)\([^\s()]*\)/`,
			find:    "app:hunter@tcp(db:3306)/app", leave: "app:${PW}@tcp(db:3306)/app"},
		{rule: RuleURLPassword, keywords: "jdbc:oracle:", check: checkURLPassword, pattern: `:(?:thin|oci):\w+/([^\s@]+)@`,
			find: "jdbc:oracle:thin:app/hunter@db:1521/x", leave: "jdbc:oracle:thin:@db:1521/x"},
		{rule: RuleURLPassword, keywords: "sig=|signature=", check: ifRandom,
			pattern: `(?i)[?&;](?:sig|x-(?:amz|goog)-signature)=([\w%+/=-]{20,})`,
			find:    "https://a.test/?sig=d7PZKyQsIeE6xb1M4Yb56I", leave: "https://a.test/?sig={{ .sig }}"},
		{rule: RuleURLPassword, keywords: "hook/|hooks/", check: ifRandom,
			pattern: `://[^\s"'<>]+/(?:web)?hooks?/(?:[\w-]+/)*([\w-]{20,})`,
			find:    "https://a.test/hooks/8ts3b5oq3jnbfxk1y6z7", leave: "https://a.test/hooks/all-alerts-of-the-team"},
		{rule: RuleAuthorization, keywords: "authorization", needs: " ", check: ofValue(checkHeader),
			pattern: `(?i)authorization(?:["'\\ ]*[:=,]["'\\ ]*|["'\\]* ["'\\ ]*["'])(` + authScheme + `[^\s,;]+)`,
			find:    `proxy_set_header Authorization "Basic dTpw";`, leave: "send Authorization: Bearer token"},
		{rule: RuleAuthorization, scope: inText, keywords: "bearer |basic ", check: ofValue(checkHeader),
			pattern: `\A\s*((?i:bearer|basic) (?:\S{20,}|\S*[\d.]\S*))\s*\z`,
			find:    "Bearer Xk29", leave: "Basic authentication"},

		// Command lines.
		{rule: RuleArgument, scope: afterFlag, before: flagStart, pattern: `["']?=` + operand, check: checkFlag,
			find: "run --db-password=hunter", leave: `run "--password=" "x"`},
		{rule: RuleJavaProperty, scope: afterFlag, before: flagStart, pattern: `["']?=` + operand, check: checkProperty,
			find: "java -Ddb.password=hunter", leave: "java -Ddb.password=${PW}"},
		{rule: RuleArgument, scope: afterFlag, argv: true, check: checkOperand,
			before: `(?:^|[\s"'])$`, pattern: `["']?` + gap + operand,
			find: "run --token hunter", leave: "check that the --token argument is set"},
		{rule: RuleArgument, keywords: "\"-|'-|[-|[ -|={|,-|, -|,  |,\t", needs: ",", check: checkList,
			pattern: `\[([^\]]*)|=\{([^}]*)`,
			find:    `CMD ["redis-cli", "-a", "hunter"]`, leave: "--set args={--token-file,Xk29}"},
		{rule: RuleArgument, scope: inCommand, keywords: "curl|etcdctl", before: `(?:^|[\s/])$`, check: ofValue(checkUser),
			pattern: `\s["']?(?:-[sSfkLv]*[uU]|--(?:proxy-)?user\b=?)(?:["']?` + gap + `)?` + operand,
			find:    "curl -su admin:hunter a.test", leave: "curl -u admin:$PW a.test"},
		{rule: RuleArgument, scope: inCommand, keywords: "curl", before: `(?:^|[\s/])$`, check: byName,
			pattern: `\s(?:-H|--header)` + gap + `\\?["']?(?P<name>[^:"'\n]{1,80}):[ \t]*(?:` + authScheme + `)?` + operand,
			find:    `curl -H "Private-Token: hunter"`, leave: `curl -H "Accept: text/html"`},
		{rule: RuleArgument, scope: inCommand, keywords: mysqlTools + "|" + loginTools, check: checkAttached,
			pattern: `\s["']?-p=?` + operand,
			find:    "mysql -uroot -phunter", leave: "mysql -p shop -port=3306"},
		{rule: RuleArgument, scope: inCommand, keywords: loginTools, pattern: `\s["']?-p["']?` + gap + operand,
			find: "docker login -u me -p hunter", leave: "docker login r.test && mkdir -p out"},
		{rule: RuleArgument, scope: inText, argv: true, keywords: "sshpass",
			pattern: `sshpass["']?(?:` + gap + `(?:-v|-P\s*` + shellWord + `)){0,2}` + gap + `-p(?:` + gap + `)?` + operand,
			find:    "sshpass -phunter ssh host", leave: "sshpass -e ssh -p 2222 host"},
		{rule: RuleArgument, scope: inCommand, keywords: "redis-cli|valkey-cli|keydb-cli|redis-benchmark",
			pattern: `\s["']?(?:-a(?:["']?` + gap + `)?|AUTH` + gap + `(?:default )?)` + operand,
			find:    `sh -c "redis-cli -a hunter ping"`, leave: "redis-cli info | tee -a log"},
		{rule: RuleArgument, scope: inCommand, keywords: "ldapsearch|ldapadd|ldapmodify|ldapdelete|ldappasswd|ldapwhoami",
			pattern: `\s["']?-w(?:["']?` + gap + `)?` + operand,
			find:    "ldapsearch -x -w hunter", leave: "ldapsearch -x -W uid=me"},
		//nolint:misspell // the name of the MQTT broker
		{rule: RuleArgument, scope: inCommand, keywords: "sqlcmd|mosquitto_pub|mosquitto_sub|ipmitool",
			pattern: `\s-P(?:` + gap + `)?` + operand,
			find:    "sqlcmd -U sa -P hunter", leave: "mosquitto_pub -p 1883"},
		{rule: RuleArgument, scope: inCommand, keywords: "secret", needs: "--from-literal", check: checkLiteral,
			pattern: `--from-literal(?:=|["']?` + gap + `)` + operand,
			find:    "create secret generic a --from-literal=b=hunter", leave: "create configmap a --from-literal=b=c"},
		{rule: RuleArgument, scope: inCommand, fallback: true, keywords: "htpasswd",
			pattern: `\A(?: -\w+)* -\w*b\w* [^<>)]* (` + inQuotes + `|[^\s<>)]*[^\s<>)}])(?: \d?>|\)|\s*\z)`,
			find:    "htpasswd -nb admin hunter > auth", leave: "htpasswd -c auth admin"},
		{rule: RuleArgument, scope: inCommand, fallback: true, keywords: "rabbitmqctl",
			pattern: `\s(?:add_user|change_password)` + gap + `[^\s{]+` + gap + operand,
			find:    "rabbitmqctl add_user app hunter", leave: "rabbitmqctl add_user app $PW"},
		{rule: RuleAssignment, fallback: true, keywords: "openssl", pattern: `[\s"']pass:` + operand,
			find: "openssl rsa -passin pass:hunter", leave: "openssl rsa -passin env:PW"},
		{rule: RuleArgument, fallback: true, keywords: "--password-stdin|chpasswd",
			pattern: `(?:echo (?:-n )?|printf (?:["']?%s(?:\\n)?["']? )?)(?:["']?\w+:)?` + operand +
				` *\|(?:[^|]*--password-stdin|(?: sudo)? *chpasswd)|--password-stdin[^|<]*<<< *` + operand,
			find: "echo hunter | docker login --password-stdin", leave: `echo "root:$PW" | chpasswd`},
		{rule: RuleArgument, fallback: true, keywords: "mc alias set|aws configure set|reset-admin-password",
			pattern: `(?:mc alias set \S+ \S+ [^\s{]+|set (?:\S+\.)?aws_secret_access_key|reset-admin-password) ([^\s-]\S*)`,
			find:    "mc alias set s3 http://minio admin hunter", leave: "grafana cli admin reset-admin-password --help"},

		// Configuration files and programs.
		{rule: RuleAssignment, scope: afterName, check: checkSetting,
			before:  `^[\s;]*(?:- )*(?:export |set |ENV |ARG )*[\s"'\\]*$`,
			pattern: `[ \t"'\\]*[:=][ \t]*(?:(` + inQuotes + `)|([^\s=~:|>{[(&*"']\S*?) *[,;]*` + lineEnd + `)`,
			find:    "db.password = hunter", leave: "password = config.password"},
		{rule: RuleAssignment, scope: afterName, needs: "=", before: `(?:^|[^$({<>!\x60|+])$`, check: checkInline,
			pattern: `(?:[ "':\]]*= *|=\\+)(` + inQuotes + `)|=\\*([^\s&;,"'\x60<>|=~\\][^\s&;,"'\x60<>|]*)`,
			find:    "Server=db;Password=hunter;", leave: `rate({token="x9"}[5m])`},
		{rule: RuleAssignment, scope: afterStem, needs: ":", before: `["']$`, check: checkQuotedKey,
			pattern: `\\*" *: *\\?("[^"\n]*")|' *: *('[^'\n]*')`,
			find:    `post '{"password":"hunter"}'`, leave: `post '{"password":"$PW"}'`},
		{rule: RuleAssignment, scope: afterName, needs: ":", before: `[{,;(] *$`, check: checkClause,
			pattern: `:[ \t]*(` + inQuotes + `)|: +([^\s,;)}{[|>&*"'][^\s,;)}]*)[ \t\r]*(?:[,;)}]|$)`,
			find:    "e.g. {user: x, password: hunter}", leave: "f({password: password})"},
		{rule: RuleAssignment, scope: afterName, needs: "</", before: `<$`, check: byName,
			pattern: `(?:\s[^<>]*)?>([^>\n]*)</`,
			find:    "<password>hunter</password>", leave: "<password>${PW}</password>"},
		{rule: RuleAssignment, scope: afterName, check: byName,
			before:  `(?:(?:name|key)=["']|<name>|define\( ?["'])$`,
			pattern: `["'](?:\s+value=|, *)(` + inQuotes + `)|</name>\s*<value>([^<\n]*)</`,
			find:    `<add key="Password" value="hunter"/>`, leave: `define('DB_PASSWORD', getenv('PW'));`},
		{rule: RuleAssignment, scope: afterName, needs: "=", before: `^\s*\$?$`, check: byName,
			pattern: ` *= *(?:"""([^"\n]+)"""|(` + inQuotes + `);)`,
			find:    `$db_password = 'hunter';`, leave: `password = """$__env{PW}"""`},
		{rule: RuleAssignment, scope: afterName, pattern: sqlString, check: checkSQL,
			find: "alter role app password 'hunter'", leave: "set the password 'as you like'"},
		{rule: RuleAssignment, scope: inText, keywords: "identified", check: checkSQL,
			pattern: `(?i)\b(?P<name>identified)\s+(?:(?:with|via)\s+(?:\S+\s+){1,8}?)?(?:by|as)` +
				`(?:` + sqlString + `|\s+(\w[^\s;]*))`,
			find: `grant all on a.* to b identified by "hunter"`, leave: `a pod is identified by "name"`},
		{rule: RuleAssignment, fallback: true, keywords: "password for|password(",
			pattern: `(?:(?i:set password for \S+ *= *)|\bPASSWORD\()('[^']+')`,
			find:    "SET PASSWORD FOR app = 'hunter'", leave: "SET PASSWORD FOR app = PASSWORD('$PW')"},
		{rule: RuleAssignment, scope: inText, keywords: "machine|login", needs: "password",
			pattern: `(?:(?:\bmachine\s+\S+|\bdefault)(?:` + netrcGap + `(?:login|account|port)\s+\S+){1,3}|` +
				`\bmachine\s+\S+\.\w+|^[ \t]*login \S+)` + netrcGap + `password\s+(\S+)|` +
				`\bmachine\s+\S+\s+password\s+(\S+)\s+login\s`,
			find: "machine git.test password hunter login me", leave: "the machine account password expires"},
		{rule: RuleAssignment, keywords: "requirepass|masterauth|primaryauth|auth_pass|auth-pass|rootpw|bindpw",
			pattern: `(?i)(?:^[\s;]*(?:- )*|["']|\\n|; |\b(?:set|echo|export) )` +
				`(?:requirepass|masterauth|primaryauth|auth_pass|sentinel auth-pass [^\s{]+|rootpw|bindpw)[ \t]+` + operand,
			find: "CONFIG SET requirepass hunter", leave: "requirepass is not set"},
		{rule: RuleAssignment, fallback: true, keywords: "insecure-password|stats auth| on ",
			pattern: `\A\s*(?:user \S+ (?:insecure-password |on (?:\S+ )*?>)|stats auth [^\s:]+:)(\S+)`,
			find:    "user default on >hunter ~*", leave: "user default on nopass ~*"},

		// Notes and sentences.
		{rule: RuleAssignment, scope: afterName, fallback: true, pattern: `[ \t]+(` + inQuotes + `|\S+)`,
			check: checkNextWord, find: "use the password Xk29abcd!", leave: "password reset"},
		{rule: RuleAssignment, scope: afterStem, fallback: true, check: checkSentence,
			pattern: `(?:[ \t]+[\w.-]+){0,2}?[ \t"'\x60*)]*(?:[:=][=>]?|->|[ \t](?:is|was)[ \t:])[ \t]*` +
				`(` + inQuotes + `|\S+)`,
			find: "the api key is hunter2", leave: "the password is base64-encoded"},
	}
}
