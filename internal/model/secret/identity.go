package secret

import (
	"slices"
	"strings"
)

// This file tells the name of a user or a client from its secret, below a key such as passwords or secretEnv.

// IsClientID reports whether a key holds the ID of an OAuth client, as clientID and OIDC_CLIENT_ID do. Such an ID is public.
func IsClientID(name string) bool { return endsInID(name, "client") }

// endsInID reports whether a name ends in the ID of an owner, in any case style: userID, user_id and userid are that of "user".
func endsInID(name, owner string) bool {
	name = strings.ToLower(name[max(0, len(name)-maxName):])
	rest, found := strings.CutSuffix(name, "id")
	return found && strings.HasSuffix(strings.TrimRight(rest, "_-."), owner)
}

// isIdentity reports whether the key of a string says that it names a user or a client, as username and ADMIN_EMAIL do. A generated
// name and the form user:password do not count, nor does the bare key user: passwords: {user: x} has that user's password.
func isIdentity(name, value string) bool {
	words, last := nameWords(name[max(0, len(name)-maxName):])
	mentionsSecret := slices.ContainsFunc(words, func(word string) bool { return tierOf(word) != plain })
	switch {
	case mentionsSecret, strings.Contains(value, ":"):
		return false
	case IsClientID(name), endsInID(name, "user"):
		return true
	case last == "email":
		return strings.Contains(value, "@") && namedForm().MatchString(value)
	}
	isQualifiedUser := last == "user" && len(words) > 2 // The first word is always empty.
	isUserName := last == "username" || (last == "name" && words[len(words)-2] == "user")
	return (isUserName || isQualifiedUser) && !looksGenerated(value)
}

// isAccount reports whether a map describes one account, as an item of Dex's staticPasswords does. It then has a field for the
// password, or for its hash. Any other map below passwords has a password under each key.
func isAccount(m map[string]any) bool {
	hasPassword, hasName := false, false
	for key := range m {
		hasPassword = hasPassword || isOneOf(key, "password", "passwordHash", "passwordFile", "hash", "hashFromEnv")
		hasName = hasName || isOneOf(key, "user", "username", "name", "email", "login")
	}
	return hasPassword && hasName
}

// describesAccount reports whether a field of an account holds something else than its password.
func describesAccount(name string) bool {
	_, last := nameWords(name[max(0, len(name)-maxName):])
	return isOneOf(last, "user", "username", "name", "login", "email", "id", "group", "groups", "role", "roles", "file", "env")
}
