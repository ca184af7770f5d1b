package gitrepo

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo/internal/gitconfig"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Delegates returns the reasons why committing the changes needs the git binary: hooks, signing, filters, or the
// repository format. It returns nil if go-git could make the commit too, or if there is no git binary.
func (r *Repo) Delegates(ctx context.Context, changes []Change) ([]string, error) {
	v, err := r.review(ctx, changes)
	if err != nil {
		return nil, err
	}
	return v.needsGit, nil
}

// SignsCommits reports whether git's settings make it sign each commit.
func (r *Repo) SignsCommits() bool { return r.config.Bool("commit.gpgsign") }

// Check returns a *RefusedError if the Land method would refuse the changes. It writes nothing.
func (r *Repo) Check(ctx context.Context, changes []Change, keep bool) error {
	if len(changes) == 0 {
		return nil
	}
	v, err := r.review(ctx, changes)
	if err != nil {
		return err
	}
	if keep { // the user commits later; ignored files are still refused, because git add would skip them
		v.refusals = slices.DeleteFunc(v.refusals, func(f Refusal) bool { return !errors.Is(f.Err, ErrIgnored) })
	}
	return v.refusedOrDirty(ctx)
}

// review extends the state struct with the results of checking whether the changes can be committed.
type review struct {
	*state
	identity Identity
	refusals []Refusal
	needsGit []string
}

func (r *Repo) review(ctx context.Context, changes []Change) (*review, error) {
	s, err := r.readState(ctx, changes)
	if err != nil {
		return nil, err
	}
	v := &review{state: s}
	return v, cmp.Or(v.checkRepo(), v.checkRuleFiles(), v.checkPaths(ctx))
}

func (v *review) refuse(err error, path, why string, next finding.Advice) {
	v.refusals = append(v.refusals, Refusal{err, path, why, next})
}

func (v *review) requireGit(err error, path, why string) {
	if !v.git.Found() {
		v.refuse(err, path, why, useGit)
	} else if !slices.Contains(v.needsGit, why) {
		v.needsGit = append(v.needsGit, why)
	}
}

func (v *review) refusedOrDirty(ctx context.Context) error {
	for _, path := range v.dirty(ctx) {
		v.refuse(ErrDirty, path, "uncommitted changes", "commit or stash them")
	}
	return cmp.Or(ctx.Err(), refused(v.refusals))
}

func (v *review) checkRepo() (err error) {
	if v.untrusted {
		v.refuse(ErrNotTrusted, "", "git does not trust a repo owned by another user", finding.Prose(trustRepo+v.root))
	}
	for _, op := range []struct {
		file, what string
		next       finding.Advice
	}{
		{"MERGE_HEAD", "a merge", "commit it, or run " + finding.Command("git merge --abort")},
		{"rebase-merge", "a rebase", "run " + finding.Command("git rebase --continue") + " or --abort"},
		{"rebase-apply", "a rebase or git am", "run git rebase or git am with --continue or --abort"},
		{"CHERRY_PICK_HEAD", "a cherry-pick", "run git cherry-pick --continue or --abort"},
		{"REVERT_HEAD", "a revert", "run " + finding.Command("git revert --continue") + " or --abort"},
		{"sequencer", "a cherry-pick or revert", "run git cherry-pick or git revert with --continue or --abort"},
		{"BISECT_LOG", "a bisect", "run git bisect reset"},
	} {
		id := ""
		if v.usesReftable() && strings.HasSuffix(op.file, "_HEAD") {
			id, _ = v.readRef(op.file) // a broken git is reported later, by git commit
		}
		if id != "" || exists(filepath.Join(v.gitDir, op.file)) {
			v.refuse(ErrInProgress, "", op.what+" is in progress", op.next)
		}
	}
	if paths := slices.Sorted(maps.Keys(v.index.unmerged)); len(paths) > 0 {
		why := fmt.Sprintf("the index has %d unmerged paths: %s", len(paths), listSome(paths))
		v.refuse(ErrUnmerged, "", why, "resolve and commit them, or run "+finding.Command("git merge --abort"))
	}
	if v.head.Branch == "" && !v.detached {
		v.refuse(ErrDetachedHead, "", "HEAD is detached", "check out a branch, or use --allow-detached")
	}
	if v.feature != "" {
		v.requireGit(ErrUnsupported, "", v.feature)
	}
	if shared := v.config.Get("core.sharedrepository").Value; gitconfig.IsTrue(shared) && shared != "umask" {
		v.requireGit(ErrUnsupported, "", "core.sharedRepository is set")
	}
	if e := v.config.Get("commit.gpgsign"); gitconfig.IsTrue(e.Value) {
		v.requireGit(ErrSigning, "", "commit.gpgSign is set ("+e.Origin+")")
	}
	if hooks := v.commitHooks(); len(hooks) > 0 {
		v.requireGit(ErrHooks, "", "the repo has commit hooks: "+strings.Join(hooks, ", "))
	}
	if v.identity, err = v.Identity(); errors.Is(err, ErrNoIdentity) {
		v.refuse(ErrNoIdentity, "", err.Error(), "")
		return nil
	}
	return err
}

func (r *Repo) commitHooks() []string {
	return r.hooks("pre-commit", "prepare-commit-msg", "commit-msg", "post-commit", "reference-transaction")
}

// hooks returns the hooks that git would run for the events: executable hook files and hooks from the git config.
func (r *Repo) hooks(events ...string) (found []string) {
	dir := r.pathSetting("core.hookspath", filepath.Join(r.commonDir, "hooks"))
	for _, event := range events {
		info, err := os.Stat(filepath.Join(dir, event))
		if dir != "" && err == nil && !info.IsDir() && (runtime.GOOS == "windows" || info.Mode()&0o111 != 0) {
			found = append(found, filepath.Join(dir, event))
		}
	}
	for name, e := range r.config.Each("hook", "event") {
		if slices.Contains(events, e.Value) && r.enabled("hook."+name+".enabled") {
			found = append(found, e.Value+" ("+e.Origin+")")
		}
	}
	return found
}

// enabled returns a boolean setting that defaults to true.
func (r *Repo) enabled(key string) bool { return r.config.Get(key).Key == "" || r.config.Bool(key) }

// checkRuleFiles rejects a symlinked .gitattributes or .gitignore. git ignores such a file, so no filter would apply.
func (v *review) checkRuleFiles() error {
	for dir := range foldersOf(v.paths(nil)) {
		for _, name := range []string{attributesFile, ignoreFile} {
			if _, err := v.lstat(path.Join(dir, name), "file", fs.FileMode.IsRegular); err != nil {
				return err
			}
		}
	}
	return nil
}

func (v *review) checkPaths(ctx context.Context) error {
	ignored, err := v.ignored(ctx, v.paths(v.isNew))
	collision := v.collisions()
	for _, t := range v.targets {
		if why := collision(t.Path); why != "" {
			v.refuse(ErrNotAFile, t.Path, why, "move or remove it, and commit that")
		}
		if v.index.skipped[t.Path] {
			v.refuse(ErrUnsupported, t.Path, "excluded from the work tree (sparse checkout, skip-worktree)",
				"run git sparse-checkout add on its folder, or git update-index --no-skip-worktree on it")
		}
		if rule := ignored[t.Path]; rule != "" {
			v.refuse(ErrIgnored, t.Path, "ignored by "+rule, "change that rule")
		}
		c := v.converted[t.Path]
		switch filter := "filter." + c.driver; {
		case t.Delete, c.why == "", c.onlyCRLF && !bytes.Contains(t.Data, []byte("\r\n")):
		case c.driver != "" && v.config.Get(filter+".clean").Value+v.config.Get(filter+".process").Value == "":
			v.refuse(ErrFilterMissing, t.Path, "filter not set up in this clone, so git would commit plaintext: "+c.why,
				"set up the filter (such as git-crypt unlock or git lfs install)")
		case c.garbles(t.Data):
			v.refuse(ErrConverted, t.Path, "git would recode the file, which is UTF-8: "+c.why, "remove that attribute for this path")
		default:
			v.requireGit(ErrConverted, t.Path, "git would convert the file on commit: "+c.why)
		}
	}
	return err
}

// collisions returns a function that explains a path's collision with HEAD or the index, or gives "" for no collision.
func (v *review) collisions() func(path string) string {
	tracked := slices.AppendSeq(slices.Collect(maps.Keys(v.committed)), maps.Keys(v.index.files))
	dirs, spellings := foldersOf(tracked), map[string]string{}
	if v.config.Bool("core.ignorecase") {
		for _, path := range slices.AppendSeq(tracked, maps.Keys(dirs)) {
			spellings[strings.ToLower(path)] = path
		}
	}
	return func(path string) string {
		if dirs[path] {
			return "git has a folder at " + path
		}
		for at := path; at != "."; at = parent(at) {
			known := dirs[at]
			for _, kind := range []string{v.committed[at].kind(), v.index.files[at].kind()} {
				if known = known || kind != ""; kind != "" && (at != path || kind != "file") {
					return fmt.Sprintf("git has a %s at %s", kind, at)
				}
			}
			if other := spellings[strings.ToLower(at)]; other != "" && !known {
				return "collides with the tracked path " + other + " on this file system"
			}
		}
		return ""
	}
}
