package appedit

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/moby/sys/atomicwriter"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// unfinishedName is the file in a clone's git folder that describes an edit from its commit until its command has
// succeeded. Some commands, such as undo or the removal of a list's first item, do something else when they run again.
// Nothing in the repo shows whether the last run has failed after its push, as a wait can.
const unfinishedName = "kubectl-apl-unfinished.json"

// unfinishedEdit is the content of the file unfinishedName. It has no values.
type unfinishedEdit struct {
	// Command is the digest of EditRequest.Command.
	Command string `json:"command"`
	// Files has the digest of each file that an edit can change, as the edit commits it.
	Files map[string]string `json:"files"`
	// Apps holds the names of the edited apps. An older note lacks them, and has the overrides.yaml of each among its files.
	Apps []string `json:"apps,omitempty"`
	// Parent is the commit for which the edit was made, and Subject the digest of its commit's subject. They identify that commit
	// after a rebase has merged other lines into its files. An older note lacks them.
	Parent  string `json:"parent,omitempty"`
	Subject string `json:"subject,omitempty"`
}

func digestOfSubject(message string) string {
	subject, _, _ := strings.Cut(strings.TrimSpace(message), "\n")
	return digest([]byte(subject))
}

// commitIn returns the edit's commit, and reports whether that is the last one that changes any of the edit's files.
func (u unfinishedEdit) commitIn(ctx context.Context, repo *gitrepo.Repo) (filelog.Commit, bool) {
	log := repo.FileLog()
	if u.Parent == "" || log == nil {
		return filelog.Commit{}, false
	}
	last, err := log.LastChangeBelow(ctx, log.Head, slices.Sorted(maps.Keys(u.Files))...)
	if err != nil || len(last.Parents) != 1 || digestOfSubject(last.Message) != u.Subject {
		return filelog.Commit{}, false
	}
	isOlder, err := repo.Contains(ctx, u.Parent, last.ID) // An earlier edit can have the same subject.
	return last, err == nil && !isOlder
}

// hasFilesIn reports whether HEAD has the edit's files as the edit has left them.
func (u unfinishedEdit) hasFilesIn(repo *gitrepo.Repo) bool {
	for file, want := range u.Files {
		text, _, err := repo.HeadFile(file)
		if err != nil || digest(text) != want {
			return false
		}
	}
	return true
}

func digest(text []byte) string { return fmt.Sprintf("%x", sha256.Sum256(yamltext.LF(text))) }

// unfinishedFile returns the path of the file unfinishedName. In a linked work tree, .git is a file that names the git folder.
func unfinishedFile(repo *gitrepo.Repo) string {
	dir := filepath.Join(repo.Root(), ".git")
	link, _ := os.ReadFile(dir) // In most clones, it is a folder.
	if linked, isLinked := strings.CutPrefix(strings.TrimSpace(string(link)), "gitdir: "); isLinked {
		dir = linked
	}
	if !filepath.IsAbs(dir) {
		dir = filepath.Join(repo.Root(), dir)
	}
	return filepath.Join(dir, unfinishedName)
}

// noteUnfinished writes the file unfinishedName for the edit that is about to be committed. It records digests of the
// command and of the edited files, so that a later run can tell that it repeats a failed command.
func (r OverrideRequest) noteUnfinished(repo *gitrepo.Repo) error {
	head, err := repo.Head()
	if err != nil {
		return err
	}
	note := unfinishedEdit{Command: digest([]byte(r.Command)), Files: map[string]string{}, Parent: head.Commit, Subject: digestOfSubject(r.Message)}
	for _, edited := range r.edits {
		note.Apps = append(note.Apps, edited.App)
		for _, f := range edited.files.all() {
			note.Files[f.path] = digest(f.after)
		}
	}
	onlyPushes := r.Message == "" && HasFailed(repo, r.Command)
	if len(note.Files) == 0 || onlyPushes { // An earlier note still describes the commit.
		return nil
	}
	return atomicwriter.WriteFile(unfinishedFile(repo), []byte(phrase.JSON(note)), 0o600)
}

// readUnfinished returns the note that noteUnfinished wrote for command. It returns an empty note if the last edit has
// succeeded, or if another command made that edit.
func readUnfinished(repo *gitrepo.Repo, command string) (note unfinishedEdit) {
	text, _ := os.ReadFile(unfinishedFile(repo)) // Mostly there is no such file.
	if json.Unmarshal(text, &note) != nil || note.Command != digest([]byte(command)) {
		return unfinishedEdit{}
	}
	return note
}

// Unfinished returns the apps that an earlier run of the given command edited and committed before it failed.
// It returns nil if a later commit has changed the edited files. The command is EditRequest.Command.
func Unfinished(ctx context.Context, repo *gitrepo.Repo, command string) []string {
	if repo == nil {
		return nil
	}
	note := readUnfinished(repo, command)
	if _, isLast := note.commitIn(ctx, repo); !isLast && !note.hasFilesIn(repo) {
		return nil
	}
	apps := note.Apps
	for file := range note.Files {
		if id, isOverridesFile := settings.OverridesOf(file); isOverridesFile {
			apps = append(apps, id.String())
		}
	}
	slices.Sort(apps)
	return slices.Compact(apps)
}

// needsSecondEdit reports whether the repeat of an unfinished edit has to make it again, because a rebase has brought a new managed
// file. A followed list then takes over the platform's change. An edit that could change a second item or key is not made again.
func needsSecondEdit(repo *gitrepo.Repo, request EditRequest) bool {
	isIndex := func(step treediff.Step) bool { return step.IsIndex }
	hasIndex := func(item valuesedit.ItemEdit) bool { return slices.ContainsFunc(item.Path, isIndex) }
	if len(request.Rename) > 0 || slices.ContainsFunc(request.Items, hasIndex) {
		return false
	}
	note := readUnfinished(repo, request.Command)
	maps.DeleteFunc(note.Files, func(file, _ string) bool {
		place, _ := layout.Parse(file)
		valueFile, _ := place.(layout.Values)
		return valueFile.Layer != layout.Managed
	})
	return !note.hasFilesIn(repo)
}

// HasFailed reports whether the last edit in the clone was begun by the given command, and has not succeeded.
func HasFailed(repo *gitrepo.Repo, command string) bool {
	return repo != nil && readUnfinished(repo, command).Files != nil
}

// HasUnpushed reports whether HEAD has another text in one of some files than the upstream branch had when it was last fetched.
func HasUnpushed(ctx context.Context, repo *gitrepo.Repo, files []string) bool {
	if repo == nil {
		return false
	}
	upstream, _, err := repo.Tracked(ctx)
	ahead, _ := repo.Ahead(ctx) // A push reports the error.
	if err != nil || ahead == 0 {
		return false
	}
	log := repo.FileLog()
	return slices.ContainsFunc(files, func(file string) bool { return !log.SameAt(upstream, log.Head, file) })
}

// isUnpushedEdit reports whether an earlier run of a command has made one of the commits that the upstream branch lacks.
func isUnpushedEdit(ctx context.Context, repo *gitrepo.Repo, command string) bool {
	if Unfinished(ctx, repo, command) == nil {
		return false
	}
	return HasUnpushed(ctx, repo, slices.Collect(maps.Keys(readUnfinished(repo, command).Files)))
}

// checkRebasedByHand returns an error if the user has rebased the unpushed commit of a command's earlier run, and the command asks
// for something else on that commit's new parent.
func (r Repo) checkRebasedByHand(ctx context.Context, request EditRequest) error {
	if !isUnpushedEdit(ctx, r.Head, request.Command) {
		return nil
	}
	note := readUnfinished(r.Head, request.Command)
	own, isFound := note.commitIn(ctx, r.Head)
	if !isFound || own.Parents[0] == note.Parent {
		return nil
	}
	why, err := r.whyOtherRequest(ctx, request.Asked, note.Parent, own.Parents[0])
	if err == nil && why == "" && request.WhyNotMeant != nil {
		why, err = request.WhyNotMeant(ctx, own.Parents[0])
	}
	if err != nil || why == "" {
		return err
	}
	const format = "commit %.10s of an earlier run was rebased, and on its new parent %s; nothing was pushed, so revert it with %s"
	return finding.Errorf(format, own.ID, why, finding.Command("git revert", fmt.Sprintf("%.10s", own.ID)))
}
