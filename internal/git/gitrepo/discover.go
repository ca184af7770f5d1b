package gitrepo

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const dotGit = ".git"

// discover walks up from dir to the root of its work tree. Like git, it skips a .git folder that is not a repository,
// and follows a .git file to the repository.
func (r *Repo) discover(dir string) error {
	start, err := filepath.Abs(dir)
	if err == nil {
		start, err = filepath.EvalSymlinks(start)
	}
	if err != nil {
		return err
	}
	if !isDir(start) {
		return fmt.Errorf("%w: not a folder", ErrNotRepository)
	}
	for r.root = start; ; r.root = filepath.Dir(r.root) {
		link := filepath.Join(r.root, dotGit)
		r.gitDir = cmp.Or(readPointer(r.root, dotGit), resolve(r.root, dotGit))
		switch r.commonDir = commonDirOf(r.gitDir); {
		case r.commonDir != "":
			r.prefix = strings.TrimPrefix(filepath.ToSlash(start[len(r.root):]), "/")
			return r.checkLocation()
		case exists(link) && !isDir(link):
			return fmt.Errorf("%w: %s does not point to a repository; try git worktree repair", ErrNotRepository, link)
		case commonDirOf(r.root) != "":
			return fmt.Errorf("%w: %s is a bare repository or a .git folder; %s", ErrBare, r.root, useWorkTree)
		case filepath.Dir(r.root) == r.root:
			return fmt.Errorf("%w: run git init, or use a folder in a clone", ErrNotRepository)
		}
	}
}

// checkLocation returns an error if git would use a different repository or index than discover found.
func (r *Repo) checkLocation() error {
	// A copy of a linked worktree shares HEAD and the index with the original. After a commit in the copy, the original
	// would lack the new files, and its next commit could delete them.
	if original := readPointer(r.gitDir, "gitdir"); exists(original) && !sameFile(filepath.Dir(original), r.root) {
		return unsupported("a copy of the linked worktree "+filepath.Dir(original),
			"use the original, or run git worktree add")
	}
	allowed := map[string][]string{ // git sets these variables for its hooks, so accept matching values
		"GIT_DIR": {r.gitDir}, "GIT_WORK_TREE": {r.root}, "GIT_COMMON_DIR": {r.commonDir},
		"GIT_INDEX_FILE":       {r.indexPath(), r.scratchPath("index")},
		"GIT_OBJECT_DIRECTORY": {resolve(r.commonDir, "objects")}, "GIT_ALTERNATE_OBJECT_DIRECTORIES": nil,
	}
	cwd, _ := os.Getwd() // if Getwd fails, the check below rejects relative paths
	for _, name := range slices.Sorted(maps.Keys(allowed)) {
		if value := r.env.Or(name, ""); value != "" && !slices.Contains(allowed[name], resolve(cwd, value)) {
			return unsupported("the environment variable "+name, "unset it")
		}
	}
	return nil
}

// commonDirOf returns the folder with the objects and branches of gitDir, or "" if gitDir is not a repository.
func commonDirOf(gitDir string) string {
	common := cmp.Or(readPointer(gitDir, "commondir"), gitDir)
	if exists(gitDir+"/HEAD") && isDir(common+"/objects") && isDir(common+"/refs") {
		return common
	}
	return ""
}

// readPointer returns the path stored in a one-line file in dir, or "" if the file cannot be read.
func readPointer(dir, name string) string {
	data, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		return ""
	}
	return resolve(dir, strings.TrimPrefix(strings.TrimRight(string(data), "\r\n"), "gitdir: "))
}

// resolve joins a relative path to dir. It also resolves symbolic links if the path exists.
func resolve(dir, path string) string {
	if !filepath.IsAbs(path) {
		path = filepath.Join(dir, path)
	}
	resolved, _ := filepath.EvalSymlinks(path)
	return cmp.Or(resolved, path)
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

func sameFile(a, b string) bool {
	one, errOne := os.Stat(a)
	two, errTwo := os.Stat(b)
	return errOne == nil && errTwo == nil && os.SameFile(one, two)
}
