// Package gitlog reads the commits of a clone with the git binary, and reverts them outside the work tree. The histories of values
// and of objects both walk their commits through it. It knows nothing of apps, and masks no secret.
package gitlog

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
)

// Repo is a clone. Reading it needs the git binary, and never the network.
type Repo struct {
	git gitcmd.Git
	// cut holds the commits whose parents a shallow clone lacks.
	cut []string
	// isPartial is true for a clone that was made with --filter.
	isPartial bool
}

// Open opens the clone that has its root at dir.
func Open(ctx context.Context, dir string) (*Repo, error) {
	git := gitcmd.FindReader(dir).WithConfig("log.follow=false", "log.showSignature=false", "log.diffMerges=separate")
	git = git.WithEnv("GIT_LITERAL_PATHSPECS=1")
	if !git.Found() {
		return nil, errors.New("reading the history needs git; install it, or add it to PATH")
	}
	out, err := git.Output(ctx, "rev-parse", "--show-prefix", "--git-path", "shallow")
	if err != nil {
		return nil, fmt.Errorf("%s has no history (%w); use a clone of the values repo", dir, err)
	}
	prefix, shallowFile, _ := strings.Cut(strings.TrimSuffix(out, "\n"), "\n")
	if prefix != "" {
		return nil, fmt.Errorf("%s is not the root of a git repository; use a clone of the values repo", dir)
	}
	if !filepath.IsAbs(shallowFile) {
		shallowFile = filepath.Join(dir, shallowFile)
	}
	cut, err := os.ReadFile(shallowFile)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	isPartial := git.Run(ctx, "config", "--get-regexp", `^remote\..*\.partialclonefilter$`) == nil
	return &Repo{git: git, cut: strings.Fields(string(cut)), isPartial: isPartial}, nil
}

// Commit is a commit with the files that it changes. Its texts are not masked.
type Commit struct {
	ID, Author, Message string
	// Date is that of the author. Arrived is that of the committer, which is too early for a commit of a merged branch; see Arrivals.
	Date, Arrived time.Time
	// Parents are the nearest ancestors that the log lists too, if it was made with --parents.
	Parents []string
	Files   []ChangedFile
	// IsCut is true at the start of a shallow clone, where git shows every file as added.
	IsCut bool
}

// Parent returns the first parent, or "" for the oldest commit of the clone.
func (c Commit) Parent() string {
	if len(c.Parents) == 0 {
		return ""
	}
	return c.Parents[0]
}

// IsMerge reports whether the commit has several parents.
func (c Commit) IsMerge() bool { return len(c.Parents) > 1 }

// ChangedFile is a file of a Commit. Before and After are the IDs of its blobs, or "" where it does not exist.
type ChangedFile struct {
	Path, Before, After string
	// IsRegular is true if the commit leaves a regular file at the path.
	IsRegular bool
}

// The format of a commit in the log, and its number of fields.
const logFormat, logFields = "%H%x00%P%x00%an%x00%at%x00%ct%x00%B", 6

// Log returns the commits of some revisions that change one of the paths, newest first. The revisions and the options are those of
// git log. Each commit lists only the files below the paths. A branch without commits has none.
func (r *Repo) Log(ctx context.Context, revisions string, paths []string, options ...string) ([]Commit, error) {
	args := []string{"log", "-z", "--raw", "--root", "--no-abbrev", "--no-renames", "--no-color", "--ignore-missing", "--format=" + logFormat}
	records, err := r.git.Records(ctx, nil, slices.Concat(args, options, []string{revisions, "--"}, paths)...)
	if err != nil {
		return nil, err
	}
	var commits []Commit
	var current *Commit
	for len(records) > 0 {
		words := strings.Fields(records[0])
		switch {
		case len(words) == 0:
			records = records[1:]
		case len(words) >= 5 && len(records) > 1 && current != nil:
			current.Files = append(current.Files, newChangedFile(records[1], words))
			records = records[2:]
		case len(words) != 1 || len(records) < logFields:
			return nil, errors.New("git log printed an unknown format; check the log settings in git config")
		case current != nil && current.ID == words[0]: // With -m, a merge is printed once for each parent.
			records = records[logFields:]
		default:
			commits = append(commits, Commit{
				ID: words[0], Parents: strings.Fields(records[1]), Author: records[2], Date: timeOf(records[3]), Arrived: timeOf(records[4]),
				Message: records[5], IsCut: slices.Contains(r.cut, words[0]),
			})
			current = &commits[len(commits)-1]
			records = records[logFields:]
		}
	}
	return commits, nil
}

// newChangedFile takes the words of git's raw format: the modes, the IDs and a status. The last mode and ID are those of
// the commit. The others are those of its parents, of which -c lists all.
func newChangedFile(path string, words []string) ChangedFile {
	sides := len(words) / 2
	modes := words[:sides]
	ids := words[sides : 2*sides]
	return ChangedFile{Path: path, Before: blobOrNone(ids[0]), After: blobOrNone(ids[sides-1]), IsRegular: strings.HasPrefix(modes[sides-1], "100")}
}

func blobOrNone(id string) string {
	if strings.Trim(id, "0") == "" {
		return ""
	}
	return id
}

// Unpushed returns a function that reports whether the upstream branch lacks a commit. If there is no such branch, it
// reports whether all remote branches lack it.
func (r *Repo) Unpushed(ctx context.Context) func(commit string) bool {
	out, err := r.git.Output(ctx, "rev-list", "@{upstream}..HEAD", "--")
	if err != nil {
		out, err = r.git.Output(ctx, "rev-list", "HEAD", "--not", "--remotes", "--")
	}
	ahead := map[string]bool{}
	for id := range strings.FieldsSeq(out) {
		ahead[id] = true
	}
	return func(commit string) bool { return err != nil || ahead[commit] }
}

// Uncommitted returns the tracked and untracked files at or below the paths that differ from HEAD.
func (r *Repo) Uncommitted(ctx context.Context, paths ...string) ([]string, error) {
	args := []string{"status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", "--"}
	records, err := r.git.Records(ctx, nil, append(args, paths...)...)
	if err != nil {
		return nil, err
	}
	for i, record := range records {
		records[i] = record[len("XY "):]
	}
	return records, nil
}

// FilesAt returns those of some files that a commit has, each as if the commit had added it.
func (r *Repo) FilesAt(ctx context.Context, commit string, paths []string) (files []ChangedFile, _ error) {
	records, err := r.git.Records(ctx, nil, append([]string{"ls-tree", "-z", commit, "--"}, paths...)...)
	if err != nil {
		return nil, err
	}
	for _, record := range records { // MODE TYPE ID\tPATH
		head, path, _ := strings.Cut(record, "\t")
		files = append(files, ChangedFile{Path: path, After: strings.Fields(head)[2], IsRegular: strings.HasPrefix(head, "100")})
	}
	return files, nil
}
