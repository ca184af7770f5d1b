package valuehistory

import (
	"context"
	"maps"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// LastRequest is the input of LastCommits.
type LastRequest struct {
	// Owners has the app of each file.
	Owners map[string]app.ID
	// Messages adds what the commits say, at the cost of searching the apps' value files for secrets that it could repeat.
	// Without it, a commit has only its ID, date and cause.
	Messages bool
	WorkTree inventory.Repo
}

// LastCommits returns the newest commit that changes a file of each app. A merge counts if the file differs from all of
// its parents.
func (r *Repo) LastCommits(ctx context.Context, request LastRequest) (map[app.ID]*Commit, error) {
	last, err := r.findLast(ctx, request.Owners)
	if err != nil {
		return nil, err
	}
	for _, c := range last {
		c.Arrived = time.Time{} // Only a walk of all commits would tell.
	}
	described := map[app.ID]*Commit{}
	if !request.Messages {
		for id, c := range last {
			described[id] = &Commit{ID: c.ID, Date: c.Date, Cause: c.cause()}
		}
		return described, nil
	}
	m := newMasker(nil)
	m.AddTexts(r.secretsAround(ctx, last, request, m.detector))
	for id, c := range last {
		described[id] = new(c.describe(id, m.text))
	}
	return described, ctx.Err()
}

// findLast starts with the recent commits, because an upgrade of the platform changes every app.
func (r *Repo) findLast(ctx context.Context, owners map[string]app.ID) (map[app.ID]*commit, error) {
	const recent, fewFiles = 500, 12
	paths := []string{layout.ValuesDir, layout.ApplicationsDir}
	if len(owners) <= fewFiles { // git compares each entry of a tree with each path.
		paths = slices.Collect(maps.Keys(owners))
	}
	last := map[app.ID]*commit{}
	lacksCommit := func(id app.ID) bool { return last[id] == nil }
	for _, part := range []string{"--max-count=", "--skip="} {
		if !slices.ContainsFunc(slices.Collect(maps.Values(owners)), lacksCommit) {
			break
		}
		commits, err := r.log(ctx, paths, "-c", part+strconv.Itoa(recent))
		if err != nil {
			return nil, err
		}
		for _, c := range commits {
			for _, file := range c.Files {
				if id, isOwned := owners[file.Path]; isOwned && lacksCommit(id) {
					last[id] = c
				}
			}
		}
	}
	return last, nil
}

// secretsAround returns the secrets in the apps' value files. It searches the work tree, and the versions that each
// app's last commit has replaced, because a message can name the secret that its commit removes.
func (r *Repo) secretsAround(ctx context.Context, last map[app.ID]*commit, request LastRequest, detector *secret.Detector) secret.Texts {
	blobs := r.Blobs()
	defer blobs.Close()
	var mutex sync.Mutex
	var secrets secret.Texts
	var group concurrent.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	search := func(file string, read func() ([]byte, error)) {
		group.Go(func() error {
			text, _ := read() // A file that is missing or broken has no values to search.
			doc, _ := valuesinput.For(request.WorkTree.Helm).Parse(file, text)
			found := detector.Texts(valuesOf(doc))
			found = append(found, secretvalues.Texts(secretvalues.Suspects(valuesOf(doc)))...)
			mutex.Lock()
			defer mutex.Unlock()
			secrets = append(secrets, found...)
			return nil
		})
	}
	commits := map[*commit]bool{}
	for id, c := range last {
		commits[c] = true
		for _, file := range []string{layout.ManagedFile(id), layout.CustomFile(id)} {
			search(file, func() ([]byte, error) { return request.WorkTree.Read(file) })
		}
	}
	for c := range commits {
		for _, file := range c.Files {
			if last[request.Owners[file.Path]] == c && file.Before != "" && strings.HasPrefix(file.Path, layout.ValuesDir+"/") {
				search(file.Path, func() ([]byte, error) { return blobs.Read(ctx, file.Before, maxFile) })
			}
		}
	}
	_ = group.Wait() // No search returns an error.
	slices.Sort(secrets)
	return slices.Compact(secrets)
}
