package gitrepo

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
)

// gateway stands before a git server, and loses the answer to a push.
type gateway struct {
	// dropsPush keeps the push from the server. hangsUp closes the connection in place of HTTP 504.
	dropsPush, hangsUp bool
	// staysDown fails every request after the push.
	staysDown bool
	// othersPush adds another commit before the client hears of the failure.
	othersPush bool
}

func (g gateway) start(t *testing.T, r remote) {
	t.Helper()
	address, err := url.Parse(strings.TrimSpace(r.Git(t, "config", "remote.origin.url")))
	if err != nil {
		t.Fatal(err)
	}
	server := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: address.Scheme, Host: address.Host})
	var isDown atomic.Bool
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		isPush := strings.HasSuffix(req.URL.Path, "/git-receive-pack")
		if !isPush && !isDown.Load() {
			server.ServeHTTP(w, req)
			return
		}
		if isPush && !g.dropsPush {
			server.ServeHTTP(httptest.NewRecorder(), req)
		}
		if g.othersPush {
			r.others(t, map[string]string{"other/b": "2\n"})
		}
		isDown.Store(g.staysDown)
		if g.hangsUp {
			panic(http.ErrAbortHandler)
		}
		w.WriteHeader(http.StatusGatewayTimeout)
	}))
	t.Cleanup(front.Close)
	address.Host = front.Listener.Addr().String()
	setConfig("remote.origin.url", address.String())(t, r.Repo)
}

func TestPushWithoutAnswer(t *testing.T) {
	const notPushed, unknown = "not pushed", "may have it already"
	for name, test := range map[string]struct {
		gateway
		want string // It is empty if the push succeeds.
	}{
		"Arrived":          {},
		"HungUp":           {gateway: gateway{hangsUp: true}},
		"OthersCameAfter":  {gateway: gateway{othersPush: true}},
		"Dropped":          {gateway{dropsPush: true}, notPushed},
		"Unreadable":       {gateway{staysDown: true}, unknown},
		"HungUpUnreadable": {gateway{hangsUp: true, staysDown: true}, unknown},
	} {
		t.Run(name, func(t *testing.T) {
			bothWays(t, func(t *testing.T, way Option) {
				r := newRemote(t)
				serve(t, r, nil)
				test.start(t, r)
				repo := openTest(t, r.Repo, way)
				_, err := repo.Push(t.Context(), save(t, repo, map[string]string{"env/a": "2\n"}), nil)
				diff(t, fmt.Sprint("it fails: ", err), test.want != "", errors.Is(err, ErrNotPushed))
				diff(t, "it is unconfirmed", test.want == unknown, errors.As(err, &gitcmd.UnconfirmedPushError{}))
				text := fmt.Sprint(err)
				if !strings.Contains(text, test.want) || strings.Contains(text, token) {
					t.Errorf("got %v, want it to say %q", err, test.want)
				}
				if ahead, _ := repo.Ahead(t.Context()); err == nil && ahead > 0 {
					t.Error("the commit still counts as unpushed")
				}
			})
		})
	}
}
