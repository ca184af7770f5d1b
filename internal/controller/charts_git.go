package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// gitWithLogins adds a login to the URLs of private repos. The image has no git, and so no credential helper. The
// client masks the login in its errors, and drops it on a redirect to another host.
type gitWithLogins struct {
	client chart.Git
	logins []*url.URL
}

func (g gitWithLogins) Resolve(ctx context.Context, address, revision string) (string, error) {
	return g.client.Resolve(ctx, g.withLogin(address), revision)
}

func (g gitWithLogins) Fetch(ctx context.Context, address, revision, dir string) (string, error) {
	return g.client.Fetch(ctx, g.withLogin(address), revision, dir)
}

// withLogin returns the address with the first login that is for it, unless it has a password of its own.
func (g gitWithLogins) withLogin(address string) string {
	repo, err := url.Parse(address)
	if err != nil {
		return address
	}
	if _, hasPassword := repo.User.Password(); hasPassword {
		return address
	}
	for _, login := range g.logins {
		if origin(login) == origin(repo) && strings.HasPrefix(repoFolder(repo), repoFolder(login)) {
			repo.User = login.User
			return repo.String()
		}
	}
	return address
}

// origin returns the scheme, host and port of an HTTP or HTTPS URL in one spelling.
func origin(u *url.URL) string {
	defaultPort := "443"
	if u.Scheme == "http" {
		defaultPort = "80"
	}
	return u.Scheme + " " + strings.ToLower(u.Hostname()) + " " + cmp.Or(u.Port(), defaultPort)
}

// repoFolder returns the path of a URL without ".git", and with a final slash.
func repoFolder(u *url.URL) string {
	clean := strings.TrimSuffix(path.Clean("/"+u.Path), ".git")
	return strings.TrimSuffix(clean, "/") + "/"
}

// readGitLogins reads a file of git's credential helper "store". A missing file has no logins. If a line is invalid, it
// returns the others too.
func readGitLogins(file string) ([]*url.URL, error) {
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var logins []*url.URL
	var invalid error
	for i, line := range strings.Split(string(text), "\n") {
		line = strings.TrimSpace(line)
		if line == "" {
			continue
		}
		login := parseGitLogin(line)
		if login == nil {
			invalid = errors.Join(invalid, fmt.Errorf("line %d of %s is not a login; write an HTTPS URL with a user and a password, both percent-encoded", i+1, file))
			continue
		}
		logins = append(logins, login)
	}
	return logins, invalid
}

// parseGitLogin returns the URL on a line, or nil if that is no HTTP or HTTPS URL with a login.
func parseGitLogin(line string) *url.URL {
	// git writes the colon before a port as %3a, which Go refuses in a host.
	hostStart := strings.LastIndexByte(line, '@') + 1
	line = line[:hostStart] + strings.NewReplacer("%3a", ":", "%3A", ":").Replace(line[hostStart:])
	login, err := url.Parse(line)
	if err != nil || login.User == nil || login.Host == "" || login.Scheme != "https" && login.Scheme != "http" {
		return nil
	}
	return login
}
