package registry

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/imageserver"
)

// newImages returns Images that ask only the given hosts, and have only the logins of a Docker configuration.
func newImages(t *testing.T, dockerConfig string, limit time.Duration, hosts ...string) *Images {
	t.Helper()
	dir := t.TempDir()
	t.Setenv("DOCKER_CONFIG", dir)
	t.Setenv("PATH", "") // A credential helper of this machine must not run.
	fixture.Check(t, os.WriteFile(filepath.Join(dir, "config.json"), []byte(dockerConfig), 0o600))
	return NewImages(Options{Hosts: hosts, HelmLogins: filepath.Join(dir, "helm.json"), TimeLimit: limit})
}

// loginFor returns a Docker configuration with the user ada and the password open-sesame.
func loginFor(host string) string {
	return `{"auths": {"` + host + `": {"username": "ada", "password": "open-sesame"}}}`
}

func update(old, image string) (u Update) {
	u.Old, _ = workload.ParseImage(old)
	u.New, _ = workload.ParseImage(image)
	return u
}

func checkOne(t *testing.T, images *Images, u Update) error {
	t.Helper()
	return images.Check(t.Context(), []Update{u})[u]
}

func TestCheck(t *testing.T) {
	otherDigest := strings.ReplaceAll(imageserver.Digest, "1", "2")
	for name, c := range map[string]struct {
		old, image string
		want       error
		requests   []string
	}{
		"it exists":             {"web:1", "web:2", nil, []string{"HEAD web:2"}},
		"it is missing":         {"web:1", "web:3", ErrMissing, []string{"HEAD web:1", "HEAD web:3"}},
		"no tag means latest":   {"web:1", "web", ErrMissing, []string{"HEAD web:1", "HEAD web:latest"}},
		"only a digest counts":  {"web:1", "web:3@" + imageserver.Digest, nil, []string{"HEAD web:" + imageserver.Digest}},
		"the digest is missing": {"web:1", "web:2@" + otherDigest, ErrMissing, []string{"HEAD web:1", "HEAD web:" + otherDigest}},
		"both are missing":      {"web:0", "web:3", errHidden, []string{"HEAD web:0", "HEAD web:3"}},
		"a login":               {"private:1", "private:2", errLogin, []string{"HEAD private:2"}},
		"a rate limit":          {"busy:1", "busy:2", errRateLimit, []string{"HEAD busy:2"}},
		"another name":          {"web:1", "wbe:2", errOtherName, nil},
	} {
		t.Run(name, func(t *testing.T) {
			server := imageserver.Start(0, "web:1", "web:2", "web:"+imageserver.Digest)
			defer server.Close()
			images := newImages(t, "{}", time.Minute, server.Host)
			for range 2 { // The second call sends no request.
				if err := checkOne(t, images, update(server.Host+"/"+c.old, server.Host+"/"+c.image)); !errors.Is(err, c.want) {
					t.Errorf("got %v, want %v", err, c.want)
				}
			}
			fixture.Same(t, "the requests", server.Requests(), c.requests)
		})
	}
}

func TestOtherHostsGetNoRequest(t *testing.T) {
	base, other := imageserver.Start(0, "web:1"), imageserver.Start(0)
	defer base.Close()
	defer other.Close()
	for name, c := range map[string]struct {
		old   string
		hosts []string
	}{
		"the base has another host": {base.Host + "/web:1", []string{base.Host, other.Host}},
		"the base has no image":     {"", []string{other.Host}},
		"the host is not listed":    {other.Host + "/web:1", []string{base.Host}},
		"no host is listed":         {other.Host + "/web:1", nil},
	} {
		err := checkOne(t, newImages(t, "{}", time.Minute, c.hosts...), update(c.old, other.Host+"/web:2"))
		if err == nil || errors.Is(err, ErrMissing) || len(other.Requests()) > 0 {
			t.Errorf("%s: got %v after the requests %v, want an image that is not checked", name, err, other.Requests())
		}
	}
}

func TestRedirectGetsNoLogin(t *testing.T) {
	target := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "" {
			t.Error("the target of the redirect has got the login")
		}
		w.Header().Set("WWW-Authenticate", `Bearer realm="http://`+r.Host+`/token"`)
		w.WriteHeader(http.StatusUnauthorized)
	}))
	defer target.Close()
	server := httptest.NewServer(http.RedirectHandler(target.URL, http.StatusTemporaryRedirect))
	defer server.Close()
	host := server.Listener.Addr().String()
	if err := checkOne(t, newImages(t, loginFor(host), time.Minute, host), update(host+"/web:1", host+"/web:2")); !errors.Is(err, errLogin) {
		t.Errorf("got %v, want %v", err, errLogin)
	}
}

//test:race
func TestOneTimeLimitForTheRun(t *testing.T) {
	server := imageserver.Start(0, "web:2")
	defer server.Close()
	images := newImages(t, "{}", 50*time.Millisecond, server.Host)
	var updates []Update
	for _, tag := range strings.Fields("a b c d e f g h i j k l m n o p q r s t") {
		updates = append(updates, update(server.Host+"/silent:1", server.Host+"/silent:"+tag))
	}
	results := images.Check(t.Context(), updates)
	later := update(server.Host+"/web:1", server.Host+"/web:2")
	results[later] = checkOne(t, images, later)
	for _, u := range append(updates, later) {
		if !errors.Is(results[u], errSilent) {
			t.Errorf("%s: got %v, want %v", u.New, results[u], errSilent)
		}
	}
}
