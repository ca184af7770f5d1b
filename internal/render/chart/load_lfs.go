package chart

import (
	"io"
	"io/fs"
	"os"
	"path"
	"strings"
)

// lfsPointerStart starts the text that git has in place of a file of Git LFS.
const lfsPointerStart = "version https://git-lfs.github.com/spec/"

// lfsAdvice has a second step, because the base of a preview is read from git, which has only the pointer.
const lfsAdvice = "run git lfs pull, or remove the file and let the dependency in Chart.yaml name its repository"

// packageInLFS returns the path below a chart's folder of the first packed subchart that is only a pointer of Git LFS, or "".
func packageInLFS(dir string) (pointer string) {
	files := os.DirFS(dir)
	_ = fs.WalkDir(files, "charts", func(name string, _ fs.DirEntry, _ error) error { // Helm's loader has reported an unreadable folder.
		if path.Ext(name) != packageSuffix || !isLFSPointer(files, name) {
			return nil
		}
		pointer = name
		return fs.SkipAll
	})
	return pointer
}

func isLFSPointer(files fs.FS, name string) bool {
	file, err := files.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()
	start, _ := io.ReadAll(io.LimitReader(file, int64(len(lfsPointerStart)))) // A folder has no text.
	return strings.HasPrefix(string(start), lfsPointerStart)
}
