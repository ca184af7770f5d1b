//go:build e2e

package ci

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
)

const (
	giteaPassword = "password-of-a-test"
	runnerService = "/api/actions/runner.v1.RunnerService/"
)

// gitea is a real Gitea on loopback, with the users example and planted.
type gitea struct {
	t   *testing.T
	url string
	// runner holds the headers by which Gitea knows the test as a runner.
	runner files
}

func startGitea(m *machine) *gitea {
	t, dir := m.t, m.t.TempDir()
	listener := must((&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0"))
	port := listener.Addr().(*net.TCPAddr).Port
	must(0, listener.Close())
	g := &gitea{t: t, url: fmt.Sprint("http://127.0.0.1:", port)}
	write(t, dir, files{"custom/conf/app.ini": fmt.Sprintf(`I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = %d
ROOT_URL = %s
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
SQLITE_TIMEOUT = 60000
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2_v1
[cron.update_checker]
ENABLED = false
`, port, g.url)})
	registration := strings.Repeat("r", 40)
	m = m.with("GITEA_WORK_DIR="+dir, "GITEA_RUNNER_REGISTRATION_TOKEN="+registration)
	m.exits(0, dir, "gitea", "migrate")
	for _, name := range []string{"example", "planted"} {
		m.exits(0, dir, "gitea", "admin", "user", "create", "--username", name, "--password", giteaPassword,
			"--email", name+"@example.test", "--must-change-password=false")
	}
	server := exec.CommandContext(t.Context(), "gitea", "web")
	server.Dir, server.Env = dir, m.env
	server.Stdout = must(os.Create(dir + "/log"))
	server.Stderr = server.Stdout
	must(0, server.Start())
	t.Cleanup(func() { _ = server.Wait() }) // The context has killed it.
	await.NoError(t, "Gitea to answer", func() error {
		if _, err := g.send(nil, "GET", "/api/v1/version", nil); err != nil {
			return fmt.Errorf("%w; its log:\n%s", err, must(os.ReadFile(dir+"/log")))
		}
		return nil
	})

	var registered struct{ Runner struct{ UUID, Token string } }
	g.decode(must(g.send(nil, "POST", runnerService+"Register", map[string]any{"name": "test", "token": registration, "labels": []string{"ubuntu-latest"}})), &registered)
	g.runner = files{"x-runner-uuid": registered.Runner.UUID, "x-runner-token": registered.Runner.Token}
	return g
}

func (g *gitea) send(headers files, method, path string, body any) ([]byte, error) {
	request := must(http.NewRequestWithContext(g.t.Context(), method, g.url+path, bytes.NewReader(must(json.Marshal(body)))))
	request.Header.Set("Content-Type", "application/json")
	for name, value := range headers {
		request.Header.Set(name, value)
	}
	if user := headers["user"]; user != "" {
		request.SetBasicAuth(user, giteaPassword)
	}
	response, err := (&http.Client{Timeout: time.Minute}).Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode >= http.StatusBadRequest {
		err = fmt.Errorf("%s %s: %s: %s", method, path, response.Status, text)
	}
	return text, err
}

func (g *gitea) decode(text []byte, into any) { must(0, json.Unmarshal(text, into)) }

// as calls the REST API as a user.
func (g *gitea) as(user, method, path string, body any) []byte {
	return must(g.send(files{"user": user}, method, "/api/v1"+path, body))
}

// jobContext is the part of the context "github" that the action gets from its runner.
type jobContext struct {
	Token, SHA string
	APIURL     string `json:"api_url"`
	Event      struct {
		PullRequest struct {
			Number     int
			Base, Head struct{ SHA string }
		} `json:"pull_request"`
	}
}

// takeJob waits for the job of a pull request's commit, and takes it as a runner does.
func (g *gitea) takeJob(commit string) jobContext {
	var fetched struct{ Task struct{ Context jobContext } }
	await.Until(g.t, "the job of "+commit, func() bool {
		g.decode(must(g.send(g.runner, "POST", runnerService+"FetchTask", files{})), &fetched)
		return fetched.Task.Context.Event.PullRequest.Head.SHA == commit
	})
	return fetched.Task.Context
}
