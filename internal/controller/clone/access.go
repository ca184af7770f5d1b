package clone

import (
	"cmp"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/transport"
	githttp "github.com/go-git/go-git/v5/plumbing/transport/http"
	"github.com/go-git/go-git/v5/plumbing/transport/ssh"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
)

// Access holds a branch's location and the credentials for it. If Username is empty, Password is a token and is sent as
// the user name. If Password is empty, the credentials in URL are used.
type Access struct {
	URL, Branch, Email, Username, Password string
	CA, SSHKey, KnownHosts                 []byte
}

// remote is a checked Access.
type remote struct {
	url        string // without credentials
	branch     plumbing.ReferenceName
	email      string
	endpoint   transport.Endpoint
	client     transport.Transport
	key        *ssh.PublicKeys // for SSH
	login      fetch.HTTPLogin // for HTTP
	secrets    []string
	stallLimit time.Duration
}

// newRemote validates an Access. Its errors never quote the URL, because a malformed URL can have a password anywhere.
func (c *Clone) newRemote(a Access) (*remote, error) {
	e, err := transport.NewEndpoint(a.URL)
	if err != nil || e.Protocol != "https" && e.Protocol != "http" && e.Protocol != "ssh" {
		return nil, errors.New("repoUrl is not an HTTP, HTTPS or SSH URL; correct it in the git Secret")
	}
	r := &remote{branch: plumbing.NewBranchReferenceName(a.Branch), email: a.Email, stallLimit: c.stallLimit}
	if r.branch.Validate() != nil {
		return nil, fmt.Errorf("%q is not a branch name; correct branch in the git Secret", a.Branch)
	}
	if e.Protocol == "ssh" {
		err = r.useSSH(a, e, filepath.Dir(c.dir))
	} else {
		err = r.useHTTP(a, e)
	}
	r.url = e.String()
	r.endpoint = *e
	if urlmask.URL(r.url) != r.url {
		return nil, errors.New("repoUrl has a query or unescaped credentials; put the login in username and password of the git Secret")
	}
	return r, err
}

func (r *remote) useHTTP(a Access, e *transport.Endpoint) error {
	login := githttp.BasicAuth{Username: cmp.Or(e.User, a.Username), Password: e.Password}
	if a.Password != "" {
		login = githttp.BasicAuth{Username: a.Username, Password: a.Password}
	}
	if login.Username == "" {
		login = githttp.BasicAuth{Username: login.Password}
	}
	if login.Username != "" {
		header := base64.StdEncoding.EncodeToString([]byte(login.Username + ":" + login.Password))
		r.login = fetch.HTTPLogin{User: login.Username, Password: login.Password}
		r.secrets = []string{cmp.Or(login.Password, login.Username), header}
	}
	e.User, e.Password, e.CaBundle, e.Path = "", "", a.CA, strings.TrimSuffix(e.Path, "/")
	// go-git copies the transport for each session with a CA, and never closes the copy's idle connections.
	r.client = githttp.NewClient(&http.Client{Transport: &http.Transport{Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true}})
	if len(a.CA) > 0 && !x509.NewCertPool().AppendCertsFromPEM(a.CA) {
		return errors.New("ca.crt of the git Secret holds no certificate; use the PEM format")
	}
	return nil
}

// useSSH writes the known hosts to a temporary file in dir, because the SSH library reads them only from files.
func (r *remote) useSSH(a Access, e *transport.Endpoint, dir string) error {
	e.Password = ""
	if len(a.SSHKey) == 0 || len(a.KnownHosts) == 0 {
		return errors.New("SSH needs sshPrivateKey and knownHosts in the git Secret; ssh-keyscan prints a host's keys")
	}
	key, err := ssh.NewPublicKeys(cmp.Or(e.User, "git"), a.SSHKey, "")
	if err != nil {
		return errors.New("sshPrivateKey of the git Secret is not a private key; use one without a passphrase")
	}
	_ = os.MkdirAll(dir, 0o700) // CreateTemp reports any failure
	file, err := os.CreateTemp(dir, "known_hosts")
	if err != nil {
		return err
	}
	_, errWrite := file.Write(a.KnownHosts)
	hosts, err := ssh.NewKnownHostsDb(file.Name())
	if err := errors.Join(errWrite, file.Close(), os.Remove(file.Name())); err != nil {
		return err
	}
	if err != nil {
		return errors.New("knownHosts of the git Secret is malformed; use the output of ssh-keyscan")
	}
	key.HostKeyCallback = hosts.HostKeyCallback()
	key.HostKeyAlgorithms = hosts.HostKeyAlgorithms(net.JoinHostPort(e.Host, strconv.Itoa(cmp.Or(e.Port, ssh.DefaultPort))))
	r.client = ssh.DefaultClient
	r.key = key
	e.Proxy = expireAfter(connectTime + transferTime)
	return nil
}

// explain returns an error with the next step, if one is known. It wraps no error that can quote credentials.
func (r *remote) explain(err error) error {
	if errors.Is(err, fetch.ErrStalled) {
		return fmt.Errorf("%s: %w; check the server, and the network to it", r.url, err)
	}
	text := gitcmd.Quote(withReason(err), r.secrets...)
	switch {
	case errors.Is(err, transport.ErrAuthenticationRequired), errors.Is(err, transport.ErrAuthorizationFailed):
		text = "the server refused the login (" + strings.TrimSuffix(text, ":") +
			"); check username and password in the git Secret, and that they may push"
	case errors.Is(err, transport.ErrRepositoryNotFound):
		text = "repository not found; check repoUrl in the git Secret, and that the login may read it"
	case strings.Contains(text, "x509: "):
		text += "; put the server's CA in ca.crt of the git Secret"
	case strings.Contains(text, "knownhosts: "):
		text += "; verify the host's key, and put it in knownHosts of the git Secret"
	case strings.Contains(text, "unable to authenticate"):
		text = "the server refused the key; check sshPrivateKey in the git Secret"
	}
	return fmt.Errorf("%s: %s", r.url, text)
}

// withReason returns the text of an error, and adds the body of an HTTP answer, which go-git leaves out.
func withReason(err error) string {
	unexpected, ok := errors.AsType[*plumbing.UnexpectedError](err)
	if !ok {
		return err.Error()
	}
	answer, ok := errors.AsType[*githttp.Err](unexpected.Err)
	if !ok || answer.Reason == "" {
		return err.Error()
	}
	return err.Error() + ": " + answer.Reason
}
