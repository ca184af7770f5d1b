package liveapps

import (
	"encoding/json"
	"net/url"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Retries returns how often the running sync of an Application has failed. Its phase stays Running until Argo CD has
// used up the retries, which it never does with a negative limit.
func Retries(a *argocd.Application) int {
	if a.Reported().Phase != "Running" {
		return 0
	}
	count, _ := kube.Nested[json.Number](a.Object(), "status", "operationState", "retryCount").Int64() // Zero is left out.
	return int(count)
}

// Branch is a branch of the values repo. An empty URL stands for any repo, and the revision HEAD for any branch.
type Branch struct{ URL, Revision string }

// Failing reports whether Argo CD cannot compare an app, or has tried in vain to sync it.
func Failing(a *argocd.Application) bool {
	reported := a.Reported()
	if len(reported.Errors) > 0 || Retries(a) > 0 {
		return true
	}
	return reported.Sync != "Synced" && (reported.Phase == "Failed" || reported.Phase == "Error")
}

// ValuesBranch returns where an Application reads its value files, or the zero Branch.
func ValuesBranch(a *argocd.Application) Branch {
	url, revision, _ := a.ValuesSource()
	return Branch{url, revision}
}

// RootBranch returns where the root app reads the Application files. It is zero if root is nil, or does not read them.
func RootBranch(root *argocd.Application) Branch {
	if root == nil {
		return Branch{}
	}
	for _, folder := range root.Directories() {
		if folder.Takes(layout.Application{Name: "app"}.Path()) {
			return Branch{folder.RepoURL, folder.Revision}
		}
	}
	return Branch{}
}

// Differs reports whether two branches are known to be different ones.
func (b Branch) Differs(other Branch) bool {
	if b.URL != "" && other.URL != "" && !argocd.SameRepo(withoutLogin(b.URL), withoutLogin(other.URL)) {
		return true
	}
	name := argo.ShortRevision(b.Revision)
	otherName := argo.ShortRevision(other.Revision)
	return name != "HEAD" && otherName != "HEAD" && name != otherName
}

// String describes the branch, without credentials.
func (b Branch) String() string {
	if b.URL == "" {
		return "branch " + argo.ShortRevision(b.Revision)
	}
	return argocd.RedactURL(b.URL) + " at " + argo.ShortRevision(b.Revision)
}

func withoutLogin(address string) string {
	parsed, err := url.Parse(address)
	if err != nil || parsed.Scheme != "http" && parsed.Scheme != "https" {
		return address
	}
	parsed.User = nil
	return parsed.String()
}
