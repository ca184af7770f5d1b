package clone

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// behind puts a handler in front of the fixture's server.
func (f *fixture) behind(handler http.HandlerFunc) {
	front := httptest.NewServer(handler)
	f.t.Cleanup(front.Close)
	f.access.URL = front.URL + "/values.git"
}

// mustFetch syncs with a single fetch. A second one would be the new clone that follows a failed fetch.
func (f *fixture) mustFetch() {
	f.t.Helper()
	f.server.Requests()
	f.mustSync()
	f.wantRequests("refs", "fetch")
}

func TestServerNeedsMultiACK(t *testing.T) {
	part.LeaveToGate(t)
	f := start(t, gitserver.Options{NeedsMultiACK: true})
	addCommits(t, f.server, depth+10, 3)
	// git sends a new version of this file as a delta on the old one, if the client asks for a thin pack.
	edit := func(version int) {
		f.server.Commit(t, "Edit", files{"long": noise(4000) + fmt.Sprint(version)})
	}
	edit(1)
	f.mustFetch()
	got := f.git("rev-list", "--count", "HEAD")
	if got != fmt.Sprint(depth) {
		t.Errorf("the clone has %s commits", got)
	}
	f.roundTrip("mine", "after the clone")
	edit(2)
	f.mustFetch()

	f.commit("mine", "rejected")
	f.server.BeforePush(func() { edit(3) })
	f.wantError(f.tryPush(t.Context()), "refs/heads/main")
	f.server.BeforePush(nil)
	f.mustFetch()
	f.roundTrip("mine", "after a rejected push")

	f.server.Git(t, "update-ref", "refs/heads/main", "main~1")
	f.server.Git(t, "prune")
	edit(4)
	f.mustFetch()
	f.roundTrip("mine", "after the server has lost the clone's head")
	f.git("fsck", "--strict")
}

func TestServerRefusesIncrementalFetch(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.behind(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		if bytes.Contains(body, []byte("0032have ")) {
			http.Error(w, "no negotiation", http.StatusBadRequest)
			return
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		f.server.ServeHTTP(w, r)
	})
	f.mustSync()
	f.server.Commit(t, "Other", files{"other": ""})
	f.roundTrip("a", "1")
}

func TestHostURLs(t *testing.T) {
	f := start(t, gitserver.Options{User: "admin", Password: password})
	const azure = "/org/My Project/_git/values"
	f.behind(func(w http.ResponseWriter, r *http.Request) {
		// GitLab redirects only the first request for a URL without .git.
		if r.URL.Path == "/values/info/refs" {
			http.Redirect(w, r, "/values.git/info/refs?"+r.URL.RawQuery, http.StatusMovedPermanently)
			return
		}
		r.URL.Path = strings.Replace(r.URL.Path, azure, "/values.git", 1)
		f.server.ServeHTTP(w, r)
	})
	host := strings.TrimSuffix(f.access.URL, "/values.git")
	for _, address := range []string{host + "/values", strings.Replace(host, "://", "://org@", 1) + "/org/My%20Project/_git/values"} {
		var err error
		f.access, err = FromSecret(f.server.Secret(), address)
		f.check(err)
		f.roundTrip("a", address)
	}
}

func TestHostErrors(t *testing.T) {
	f := start(t, gitserver.Options{User: "admin", Password: password})
	for want, answer := range map[string]struct {
		status int
		body   string
	}{
		"status code: 400: TF401041: not as expected from ***": {http.StatusBadRequest, "TF401041: not as expected\nfrom " + password},
		"such as a sign-in page; check repoUrl":                {http.StatusNonAuthoritativeInfo, "\r\n<!DOCTYPE html><title>Sign in</title>"},
	} {
		f.behind(func(w http.ResponseWriter, _ *http.Request) { http.Error(w, answer.body, answer.status) })
		f.wantError(f.trySync(t.Context()), want)
	}
}
