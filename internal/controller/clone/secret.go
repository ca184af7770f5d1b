package clone

import (
	"cmp"
	"errors"
	"regexp"
	"strings"
)

// apl-operator stores only the keys that its installer was given, and fills in these when it reads the Secret
// (createRepoConfig in src/common/git-config.ts of linode/apl-core).
const (
	builtInURL    = "http://git-server.git-server.svc.cluster.local/otomi/values.git"
	giteaURL      = "http://gitea-http.gitea.svc.cluster.local:3000/otomi/values.git"
	platformUser  = "otomi-admin" // only for the two URLs above
	defaultBranch = "main"
	defaultEmail  = "pipeline@cluster.local"
)

// urlLogin matches an HTTP URL up to the end of its credentials, which need not be escaped.
var urlLogin = regexp.MustCompile(`(?i)^(https?://)[^/?#]*@`)

// FromSecret reads the data of the platform's git Secret, with apl-operator's defaults for the keys that are missing.
// It reaches the repo at address, unless that is empty. The Secret's own URL still decides on the default user, because
// the built-in server wants the same login under its public name.
func FromSecret(data map[string][]byte, address string) (Access, error) {
	text := func(key string) string { return strings.TrimSpace(string(data[key])) }
	// Spaces can be part of a login. A line break cannot: it is the end of the file that the key was made from.
	login := func(key string) string { return strings.TrimRight(string(data[key]), "\r\n") }
	a := Access{
		URL:        text("repoUrl"),
		Branch:     cmp.Or(text("branch"), defaultBranch),
		Email:      cmp.Or(text("email"), defaultEmail),
		Username:   login("username"),
		Password:   login("password"),
		CA:         data["ca.crt"],
		SSHKey:     data["sshPrivateKey"],
		KnownHosts: data["knownHosts"],
	}
	// The operator refuses an empty repoUrl, and takes no Secret without a password for its own.
	_, hasURL := data["repoUrl"]
	if !hasURL && a.Password != "" {
		a.URL = builtInURL
	}
	if a.Username == "" && (a.URL == builtInURL || a.URL == giteaURL) {
		a.Username = platformUser
	}
	a.URL = cmp.Or(strings.TrimSpace(address), a.URL)
	if a.URL == "" {
		return Access{}, errors.New("the git Secret has no repoUrl; set it to the URL of the values repo")
	}
	if a.Password != "" {
		a.URL = urlLogin.ReplaceAllString(a.URL, "$1")
	}
	return a, nil
}
