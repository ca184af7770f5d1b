package clone

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

func secretData(keys map[string]string) map[string][]byte {
	data := map[string][]byte{}
	for key, value := range keys {
		data[key] = []byte(value)
	}
	return data
}

func TestFromSecret(t *testing.T) {
	const (
		builtIn = "http://git-server.git-server.svc.cluster.local/otomi/values.git"
		gitea   = "http://gitea-http.gitea.svc.cluster.local:3000/otomi/values.git"
		other   = "https://git.example.com/v.git"
	)
	type keys = map[string]string
	access := func(url, username, password string) Access {
		return Access{URL: url, Branch: "main", Email: "pipeline@cluster.local", Username: username, Password: password}
	}
	for name, test := range map[string]struct {
		reason  string
		keys    keys
		address string
		want    Access // the zero value means an error
	}{
		"OnlyPassword": {reason: "every other key has a default", keys: keys{"password": "p"}, want: access(builtIn, "otomi-admin", "p")},
		"BuiltIn":      {reason: "the built-in server has one user", keys: keys{"repoUrl": builtIn + "\n", "password": "p"}, want: access(builtIn, "otomi-admin", "p")},
		"Gitea":        {reason: "an empty username is a missing one", keys: keys{"repoUrl": gitea, "username": "", "password": "p"}, want: access(gitea, "otomi-admin", "p")},
		"OwnUser":      {reason: "a username wins over the default", keys: keys{"username": "ann\n", "password": "p"}, want: access(builtIn, "ann", "p")},
		"OtherHost":    {reason: "another host gets the password as a token", keys: keys{"repoUrl": other, "password": "p"}, want: access(other, "", "p")},
		"Spaces":       {reason: "the operator sends a login as it is", keys: keys{"repoUrl": " " + other, "username": "a ", "password": " p \n"}, want: access(other, "a ", " p ")},
		"EmptyKeys":    {reason: "an empty branch or email is a missing one", keys: keys{"branch": "", "email": "\n", "password": "p"}, want: access(builtIn, "otomi-admin", "p")},
		"AllKeys": {
			reason: "no default replaces a key", keys: keys{"repoUrl": other, "branch": "live", "email": "a@example.com", "username": "a", "password": "p"},
			want: Access{URL: other, Branch: "live", Email: "a@example.com", Username: "a", Password: "p"},
		},
		"LoginInURL": {reason: "the password replaces a login in the URL", keys: keys{"repoUrl": "https://a:50%@x@git.example.com/v.git", "password": "p"}, want: access(other, "", "p")},
		"SSH":        {reason: "the user of an SSH URL stays", keys: keys{"repoUrl": "ssh://ann@example.com/v.git", "password": "p"}, want: access("ssh://ann@example.com/v.git", "", "p")},
		"PublicName": {reason: "the built-in server has the same user from outside", keys: keys{"password": "p"}, address: other, want: access(other, "otomi-admin", "p")},
		"Mirror":     {reason: "a token stays a token", keys: keys{"repoUrl": other + "x", "password": "p"}, address: other, want: access(other, "", "p")},
		"OnlyFlag":   {reason: "an address needs no repoUrl", address: other, want: access(other, "", "")},
		"Nothing":    {reason: "a Secret without a password is not the platform's", keys: keys{"branch": "main"}},
		"EmptyURL":   {reason: "the password may be meant for another host", keys: keys{"repoUrl": "", "password": "p"}},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := FromSecret(secretData(test.keys), test.address)
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("%s\n-want +got:\n%s", test.reason, diff)
			}
			refused := err != nil && strings.Contains(err.Error(), "has no repoUrl")
			if refused != (test.want.URL == "") {
				t.Errorf("%s\nerror: %v", test.reason, err)
			}
		})
	}
}

func TestSecretWithOnlyAPassword(t *testing.T) {
	const generated = "otter!@#$%&*:/+ü" // the platform's passwords have symbols
	f := start(t, gitserver.Options{User: "otomi-admin", Password: generated})
	var err error
	f.access, err = FromSecret(secretData(map[string]string{"password": generated}), f.server.URL)
	f.check(err)
	f.roundTrip("a", "1")
	const want = "apl-controller <pipeline@cluster.local> pipeline@cluster.local"
	if got := f.server.Git(t, "log", "-1", "--format=%an <%ae> %ce"); got != want {
		t.Errorf("committed as %s, want %s", got, want)
	}
}

// The operator parses repoUrl as a browser does, and replaces its login.
func TestSpellingsOfTheURL(t *testing.T) {
	f := start(t, gitserver.Options{User: "otter-token"})
	front := httptest.NewServer(http.StripPrefix("/My Project", f.server))
	defer front.Close()
	host := strings.TrimPrefix(front.URL, "http://")
	for _, address := range []string{
		"http://" + host + "/My%20Project/values.git",
		"http://" + host + "/My Project/values.git/",
		"HTTP://" + host + "/My%20Project/values",
		"http://organization@" + host + "/My%20Project/values.git",
		"http://old:50% off@" + host + "/My%20Project/values.git",
	} {
		var err error
		f.access, err = FromSecret(secretData(map[string]string{"repoUrl": address, "password": "otter-token"}), "")
		f.check(err)
		f.roundTrip("address", address)
	}
}
