package history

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
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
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

// commit is a commit as git log prints it.
type commit struct {
	id, author, message string
	// arrived is the time of the committer, until arrivals.note replaces it.
	date, arrived time.Time
	// parentIDs are the nearest ancestors that the log lists too, if it was made with --parents.
	parentIDs []string
	files     []fileChange
	// isCut is true at the start of a shallow clone, where git shows every file as added.
	isCut bool
}

// fileChange is a changed file. Before and after are the IDs of its blobs, or "" where it does not exist.
type fileChange struct {
	path, before, after string
	isRegular           bool
}

// The format of a commit in the log, and its number of fields.
const logFormat, logFields = "%H%x00%P%x00%an%x00%at%x00%ct%x00%B", 6

// log returns the commits of HEAD that change the paths, newest first. A branch without commits has none.
func (r *Repo) log(ctx context.Context, paths []string, options ...string) ([]*commit, error) {
	return r.logOf(ctx, "HEAD", paths, options...)
}

// logOf is like log for other revisions.
func (r *Repo) logOf(ctx context.Context, revisions string, paths []string, options ...string) ([]*commit, error) {
	args := []string{"log", "-z", "--raw", "--root", "--no-abbrev", "--no-renames", "--no-color", "--ignore-missing", "--format=" + logFormat}
	records, err := r.git.Records(ctx, nil, slices.Concat(args, options, []string{revisions, "--"}, paths)...)
	if err != nil {
		return nil, err
	}
	var commits []*commit
	var current *commit
	for len(records) > 0 {
		words := strings.Fields(records[0])
		switch {
		case len(words) == 0:
			records = records[1:]
		case len(words) >= 5 && len(records) > 1 && current != nil:
			current.files = append(current.files, newFileChange(records[1], words))
			records = records[2:]
		case len(words) != 1 || len(records) < logFields:
			return nil, errors.New("git log printed an unknown format; check the log settings in git config")
		case current != nil && current.id == words[0]: // With -m, a merge is printed once for each parent.
			records = records[logFields:]
		default:
			current = &commit{
				id: words[0], parentIDs: strings.Fields(records[1]), author: records[2], date: timeOf(records[3]), arrived: timeOf(records[4]),
				message: records[5], isCut: slices.Contains(r.cut, words[0]),
			}
			commits = append(commits, current)
			records = records[logFields:]
		}
	}
	return commits, nil
}

// newFileChange takes the words of git's raw format: the modes, the IDs and a status. The last mode and ID are those of
// the commit. The others are those of its parents, of which -c lists all.
func newFileChange(path string, words []string) fileChange {
	sides := len(words) / 2
	modes := words[:sides]
	ids := words[sides : 2*sides]
	return fileChange{path: path, before: blobOrNone(ids[0]), after: blobOrNone(ids[sides-1]), isRegular: strings.HasPrefix(modes[sides-1], "100")}
}

func blobOrNone(id string) string {
	if strings.Trim(id, "0") == "" {
		return ""
	}
	return id
}

// unpushed returns a function that reports whether the upstream branch lacks a commit. If there is no such branch, it
// reports whether all remote branches lack it.
func (r *Repo) unpushed(ctx context.Context) func(commit string) bool {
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

// FormerApps returns the apps whose value files a commit has deleted.
func (r *Repo) FormerApps(ctx context.Context) ([]app.ID, error) {
	commits, err := r.log(ctx, []string{layout.ValuesDir}, "--diff-filter=D")
	if err != nil {
		return nil, err
	}
	var deleted inventory.Repo
	for _, c := range commits {
		for _, file := range c.files {
			deleted.Files = append(deleted.Files, file.path)
		}
	}
	return deleted.Apps(), nil
}
