package gitrepo

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
)

// The URLs, variables and settings that work without the user's identity. ssh always offers one.
var (
	anonymousURL      = regexp.MustCompile(`^(https?|git)://`)
	anonymousVariable = regexp.MustCompile(`(?i)^(PATH|SYSTEMROOT|TMPDIR|GIT_EXEC_PATH|\w+_PROXY|SSL_CERT_\w+|GIT_SSL_CA\w+)=`)
	anonymousSetting  = regexp.MustCompile(`^http\.(.+\.)?(proxy|sslcainfo|sslcapath|sslbackend)$`)
)

// redirected matches git's error for a redirect that it may not follow.
var redirected = regexp.MustCompile(`returned error: 30\d`)

// dropCredentials keeps only the proxy and CA of the user's environment and git settings. Without a home folder, curl
// finds no .netrc.
func (r *Repo) dropCredentials(address, gitDir string) error {
	if !anonymousURL.MatchString(address) {
		return errors.New("this URL cannot be fetched without credentials; use an https URL")
	}
	environ := slices.DeleteFunc(slices.Clone(r.environ), func(pair string) bool { return !anonymousVariable.MatchString(pair) })
	kept := r.config[:0]
	for _, e := range r.config {
		if anonymousSetting.MatchString(e.Key) { // not as an argument, because a proxy can have a password
			environ = append(environ, fmt.Sprintf("GIT_CONFIG_KEY_%d=%s", len(kept), e.Key), fmt.Sprintf("GIT_CONFIG_VALUE_%d=%s", len(kept), e.Value))
			kept = append(kept, e)
		}
	}
	r.config = kept
	if r.git.Found() {
		git := gitcmd.Find(r.env.Or("PATH", ""), environ, "").WithConfig("http.emptyAuth=false") // no Kerberos ticket
		git.Secrets = r.git.Secrets
		r.git = git.WithEnv("GIT_DIR="+gitDir, "HOME="+os.DevNull, "GIT_CONFIG_NOSYSTEM=1", fmt.Sprint("GIT_CONFIG_COUNT=", len(kept)))
	}
	return nil
}
