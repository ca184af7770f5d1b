// Package urlmask masks credentials in URLs and in the output of other programs. It does not search values for secrets;
// internal/model/secret does.
package urlmask

import (
	"encoding/base64"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// Mask is shown in place of a secret.
const Mask = "***"

// URL masks the user and password (either can be a token), the query and the fragment of a URL. An SSH user without a
// password stays. The URL need not parse: a password can hold an unescaped "@", "/" or "?".
func URL(address string) string {
	scheme, rest := "", address
	if before, after, ok := strings.Cut(address, "://"); ok {
		scheme, rest = before+"://", after
	}
	authority, _, _ := strings.Cut(rest, "/")
	user := ""
	if at := strings.LastIndexByte(rest, '@'); at >= 0 && strings.ContainsAny(authority, "@:") {
		user, rest = rest[:at], rest[at:]
		ssh := slices.Contains([]string{"", "ssh://", "git+ssh://"}, strings.ToLower(scheme))
		if !ssh || strings.ContainsAny(user, ":/@?#") {
			user = Mask
		}
	}
	if i := strings.IndexAny(rest, "?#"); i >= 0 {
		rest = rest[:i+1] + Mask
	}
	return scheme + user + rest
}

// minKnown is the minimum length of a secret that is masked. Masking shorter ones would only garble the text.
const minKnown = 4

// Text masks the credentials of all URLs and Authorization headers in a message, and each of the known secrets.
func Text(text string, known ...string) string {
	// Such messages are rare, so the expressions are compiled here and not at startup.
	if strings.Contains(text, "://") {
		// If the user info has a ":", it extends to the last "@", because the password can contain a "/".
		text = regexp.MustCompile(`://(?:[^\s/'"<>]*:[^\s'"<>]*|[^\s/'"<>]*)@`).ReplaceAllString(text, "://"+Mask+"@")
		text = regexp.MustCompile(`(://[^\s'"<>?#]*[?#])[^\s'"<>]*`).ReplaceAllString(text, "${1}"+Mask)
	}
	if strings.Contains(strings.ToLower(text), "authorization:") {
		text = regexp.MustCompile(`(?i)(authorization:\s*(?:[a-z]+\s+)?)\S+`).ReplaceAllString(text, "${1}"+Mask)
	}
	longestFirst := func(a, b string) int { return len(b) - len(a) }
	for _, secret := range slices.SortedFunc(slices.Values(known), longestFirst) {
		if len(secret) >= minKnown {
			text = strings.ReplaceAll(text, secret, Mask)
		}
	}
	return text
}

// GitCredentials returns the secrets in one entry of `git config --list`, in every form in which git, a hook or a
// server may print them. Pass the result to the Text function.
func GitCredentials(key, value string) []string {
	switch {
	case strings.HasPrefix(key, "http.") && strings.HasSuffix(key, ".extraheader"):
		value = strings.TrimSpace(value)
		_, token, _ := strings.Cut(value, ":")
		token = token[strings.LastIndexAny(token, " \t")+1:]
		plain, _ := base64.StdEncoding.DecodeString(token) // only Basic credentials decode
		_, password, _ := strings.Cut(string(plain), ":")
		return []string{token, password}
	case strings.HasPrefix(key, "remote.") && strings.HasSuffix(key, "url") && !strings.Contains(value, "://"):
		return userInfo(value) // a remote URL without a scheme
	}
	return append(urlCredentials(value), urlCredentials(key)...) // a key can hold a URL: url.<base>.insteadOf
}

func urlCredentials(address string) []string {
	_, rest, _ := strings.Cut(address, "://")
	authority, _, _ := strings.Cut(rest, "/")
	list := userInfo(authority)
	if strings.Contains(authority, ":") {
		// git ends the host at a "/" in the password, and reports the part before it as a bad port.
		for _, password := range userInfo(rest) {
			list = append(append(list, password), strings.Split(password, "/")...)
		}
	}
	return list
}

// userInfo returns the password from the text before the last "@", and also the user name if it is long enough to be a
// token. It returns each in three forms: raw, URL-decoded and Basic-encoded.
func userInfo(text string) []string {
	const minToken = 16
	login, _, found := strings.CutLast(text, "@")
	if !found {
		return nil
	}
	user, password, _ := strings.Cut(login, ":")
	if len(user) < minToken {
		user = ""
	}
	unescape := func(s string) string {
		plain, _ := url.PathUnescape(s) // empty for a bad escape
		return plain
	}
	basic := base64.StdEncoding.EncodeToString([]byte(unescape(login)))
	return []string{user, password, unescape(user), unescape(password), basic}
}
