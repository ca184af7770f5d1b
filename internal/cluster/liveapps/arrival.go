package liveapps

import (
	"encoding/json"
	"net/url"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Retries returns how often the running sync of an Application has failed. Its phase stays Running until Argo CD has
// used up the retries, which it never does with a negative limit.
func Retries(a *argocd.Application) int {
	if a.Reported().Phase != "Running" {
		return 0
	}
	count, _ := kubefields.Nested[json.Number](a.Object(), "status", "operationState", "retryCount").Int64() // Zero is left out.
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
	name := argocd.ShortRevision(b.Revision)
	otherName := argocd.ShortRevision(other.Revision)
	return name != "HEAD" && otherName != "HEAD" && name != otherName
}

// String describes the branch, without credentials.
func (b Branch) String() string {
	if b.URL == "" {
		return "branch " + argocd.ShortRevision(b.Revision)
	}
	return argocd.RedactURL(b.URL) + " at " + argocd.ShortRevision(b.Revision)
}

// SwitchCommand returns the commands that take the clone in a folder from an old branch to this one.
func (b Branch) SwitchCommand(dir string, old Branch) finding.Advice {
	var commands []finding.Advice
	if (Branch{b.URL, "HEAD"}).Differs(old) {
		commands = append(commands, finding.Git(dir, "remote", "set-url", "origin", argocd.RedactURL(b.URL)))
	}
	if (Branch{"", b.Revision}).Differs(old) {
		commands = append(commands, finding.Git(dir, "fetch"), finding.Git(dir, "switch", argocd.ShortRevision(b.Revision)))
	}
	return finding.JoinAdvice(" && ", append(commands, finding.Git(dir, "pull"))...)
}

// Revision returns the commit of its first source that an Application was last compared with, or "".
func Revision(a *argocd.Application) string {
	return RevisionIn(kubefields.NestedMap(a.Object(), "status", "sync"))
}

// RevisionIn returns the commit of the first source in Argo CD's record of a comparison or a sync, or "".
func RevisionIn(record any) string {
	if revisions := kubefields.Nested[[]any](record, "revisions"); len(revisions) > 0 { // The other field can be stale then.
		return kubefields.NestedString(revisions[0])
	}
	return kubefields.NestedString(record, "revision")
}

// HasRead reports whether Argo CD has ever synced an Application from a branch, as far as its history tells.
func HasRead(a *argocd.Application, b Branch) bool {
	for _, entry := range kubefields.Nested[[]any](a.Object(), "status", "history") {
		for _, source := range append(slices.Clip(kubefields.Nested[[]any](entry, "sources")), kubefields.Nested[any](entry, "source")) {
			read := Branch{kubefields.NestedString(source, "repoURL"), kubefields.NestedString(source, "targetRevision")}
			if read.URL != "" && !read.Differs(b) {
				return true
			}
		}
	}
	return false
}

func withoutLogin(address string) string {
	parsed, err := url.Parse(address)
	if err != nil || parsed.Scheme != "http" && parsed.Scheme != "https" {
		return address
	}
	parsed.User = nil
	return parsed.String()
}
