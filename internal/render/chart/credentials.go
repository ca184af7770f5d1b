package chart

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/cli"
	"helm.sh/helm/v3/pkg/repo"
	"oras.land/oras-go/v2/registry/remote/auth"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/render/registry"
)

// helmConfig holds the paths of Helm's credential files.
type helmConfig struct{ repositories, registry string }

func defaultHelmConfig() helmConfig {
	settings := cli.New()
	return helmConfig{settings.RepositoryConfig, settings.RegistryConfig}
}

// withoutUser splits a URL into the URL without user info, and the user info, which may be nil.
func withoutUser(text string) (string, *url.Userinfo) {
	u, err := url.Parse(text)
	if err != nil || u.User == nil {
		return text, nil
	}
	user := u.User
	u.User = nil
	return u.String(), user
}

// find returns the first matching entry saved by helm repo add, or an empty entry.
func (h helmConfig) find(match func(*repo.Entry) bool) (*repo.Entry, error) {
	file, err := repo.LoadFile(h.repositories)
	if _, missing := os.Stat(h.repositories); err != nil && missing == nil {
		return nil, fmt.Errorf("read Helm's %s: invalid repository list", h.repositories)
	}
	if i := slices.IndexFunc(file.Repositories, func(e *repo.Entry) bool { return e != nil && match(e) }); i >= 0 {
		return file.Repositories[i], nil
	}
	return &repo.Entry{}, nil
}

// resolveAlias returns the URL of a dependency's repository, which can be written @NAME or alias:NAME.
func (h helmConfig) resolveAlias(address string) (string, error) {
	if strings.Contains(address, "://") {
		return address, nil
	}
	entry, err := h.find(func(e *repo.Entry) bool { return address == "@"+e.Name || address == "alias:"+e.Name })
	if err != nil {
		return "", err
	}
	if entry.URL == "" {
		return "", fmt.Errorf("%w: %w", ErrNotFound, fetch.ErrUnknownAlias)
	}
	return entry.URL, nil
}

// withTLS returns a client with the CA and the client certificate of a repository. Only trusted hosts get
// the certificate.
func withTLS(policy fetch.Trust, client *http.Client, e *repo.Entry) (*http.Client, error) {
	if e.CAFile == "" && e.CertFile == "" && !e.InsecureSkipTLSverify {
		return client, nil
	}
	config := &tls.Config{InsecureSkipVerify: e.InsecureSkipTLSverify}
	if e.CAFile != "" {
		pem, err := os.ReadFile(e.CAFile)
		if err != nil {
			return nil, err
		}
		config.RootCAs = x509.NewCertPool()
		config.RootCAs.AppendCertsFromPEM(pem) // if no certificate parses, no server is trusted
	}
	anonymous := &http.Transport{Proxy: http.ProxyFromEnvironment, TLSClientConfig: config.Clone(), DisableKeepAlives: true}
	if e.CertFile != "" {
		pair, err := tls.LoadX509KeyPair(e.CertFile, e.KeyFile)
		if err != nil {
			return nil, err
		}
		config.Certificates = []tls.Certificate{pair}
	}
	out := *client
	identified := &http.Transport{Proxy: http.ProxyFromEnvironment, TLSClientConfig: config, DisableKeepAlives: true}
	out.Transport = transport(func(request *http.Request) (*http.Response, error) {
		if policy.Allows(request.URL.String()) {
			return identified.RoundTrip(request)
		}
		return anonymous.RoundTrip(request)
	})
	return &out, nil
}

// registryLogin returns the given credentials or, if they are nil, those saved by helm registry login or docker login.
func (h helmConfig) registryLogin(policy fetch.Trust, host string, user *url.Userinfo) (auth.CredentialFunc, error) {
	if password, _ := user.Password(); user != nil {
		return auth.StaticCredential(host, auth.Credential{Username: user.Username(), Password: password}), nil
	}
	if !policy.Allows(ociScheme + host) {
		return auth.StaticCredential(host, auth.EmptyCredential), nil
	}
	return registry.Logins(h.registry)
}

// RegistryLogins returns the file in which helm registry login saves credentials.
func RegistryLogins() string { return defaultHelmConfig().registry }
