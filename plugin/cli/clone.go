package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

var errNoRepo = errors.New("no values repo here: env/ not found in this folder or above; pass --repo")

// WithCloneLine adds a git clone command to the error for a missing values repo. It reads the Applications from -f, or
// else from the cluster, and they must name exactly one values repo. In all other cases the error is unchanged.
func (c *Command) WithCloneLine(ctx context.Context, err error, filenames []string) error {
	if !errors.Is(err, errNoRepo) && !errors.Is(err, gitrepo.ErrNotRepository) && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	var apps []*argocd.Application
	var client *cluster.Client
	if c.Connection != nil {
		client, _ = c.Connection.Client() // the missing repo is the error to report
	}
	if len(filenames) > 0 {
		apps, _ = c.ReadApplications(ctx, filenames) // errors are ignored, as above
	} else if client != nil {
		apps, _ = c.Deps().Applications(ctx, client) // errors are ignored, as above
	}
	repos := argocd.ValuesRepos(apps)
	if len(repos) != 1 {
		return err
	}
	return fmt.Errorf("%w\nto get a clone: %s", err, cloneLine(repos[0], apps))
}

// cloneLine returns the command that clones the repo from outside the cluster. It omits credentials.
func cloneLine(repo argocd.ValuesRepo, apps []*argocd.Application) string {
	address, note := argocd.RedactURL(repo.URL), ""
	if u, err := url.Parse(repo.URL); err == nil && (u.Scheme == "http" || u.Scheme == "https") {
		u.User, u.RawQuery, u.Fragment = nil, "", ""
		if host := u.Hostname(); strings.HasSuffix(host, ".svc") || strings.Contains(host, ".svc.") {
			if public := gitServerHost(apps); public != "" && strings.HasPrefix(host, "git-server.") {
				u.Scheme, u.Host = "https", public
				note = "\nthe user is otomi-admin, and the password is in Secret apl-secrets/apl-git-config"
			} else {
				note = "\nthat host is inside the cluster; use its public name, or kubectl port-forward"
			}
		}
		address = u.String()
	}
	branch := ""
	if name := argocd.ShortRevision(repo.Revision); name != "HEAD" {
		branch = "--branch " + finding.ShellQuote(name) + " "
	}
	return "git clone " + branch + finding.ShellQuote(address) + " values" + note
}

// gitServerHost returns the public host name of the platform's built-in git server, or "" if it has no route.
func gitServerHost(apps []*argocd.Application) string {
	server, found := argocd.Find(apps, "git-server-git-server")
	if !found {
		return ""
	}
	// Values that cannot be decoded count as having no route.
	tree, _ := values.DecodeObject("", []byte(kubefields.NestedString(server.Object(), "spec", "source", "helm", "values")))
	for _, host := range kubefields.Nested[[]any](tree, "httproute", "hostnames") {
		return kubefields.NestedString(host)
	}
	return ""
}
