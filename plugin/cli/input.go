package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/move/recording"
)

// input is one stream of YAML or JSON documents that -f named.
type input struct {
	name string // for error messages
	open func() (io.ReadCloser, error)
}

// standardInput is the name of the input -.
const standardInput = "standard input"

// flagInputs resolves the values of a flag as kubectl does for -f. "-" means standard input, unless the reader is nil.
// A folder means the .yaml, .yml and .json files directly in it, sorted by name.
func flagInputs(flag string, filenames []string, stdin io.Reader) ([]input, error) {
	var out []input
	for i, name := range filenames {
		if name == "-" && stdin != nil {
			if slices.Contains(filenames[:i], "-") {
				return nil, fmt.Errorf("%s -: standard input can be read only once", flag)
			}
			out = append(out, input{name: standardInput, open: func() (io.ReadCloser, error) { return io.NopCloser(stdin), nil }})
			continue
		}
		files, err := manifestFiles(flag, name)
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			out = append(out, input{name: file, open: func() (io.ReadCloser, error) { return os.Open(file) }})
		}
	}
	return out, nil
}

func manifestFiles(flag, name string) ([]string, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", flag, name, repotree.WithoutPath(err))
	}
	if !info.IsDir() {
		return []string{name}, nil
	}
	if recorded, err := recording.Read(name); recorded != nil || err != nil {
		if err == nil && recorded.Installation != nil && recorded.Installation.OutsideGit {
			err = fmt.Errorf("%s %s: the recording omits the Applications that are in git; record again without --outside-git", flag, name)
		}
		return []string{filepath.Join(name, recording.ApplicationsFile)}, err
	}
	entries, err := os.ReadDir(name)
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", flag, name, repotree.WithoutPath(err))
	}
	var files []string
	for _, e := range entries {
		if !e.IsDir() && IsManifestFile(e.Name()) {
			files = append(files, filepath.Join(name, e.Name()))
		}
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("%s %s: the folder has no .yaml, .yml or .json file", flag, name)
	}
	return files, nil
}

// FindRepo returns dir if it is set. Otherwise it searches from the working directory upwards for a folder with env/.
func FindRepo(dir string) (string, error) {
	if dir != "" {
		return dir, repotree.CheckFolder("repo", dir)
	}
	at, err := os.Getwd()
	if err != nil {
		return "", fmt.Errorf("find the values repo: %w", err)
	}
	for {
		if IsValuesRepo(at) {
			return at, nil
		}
		parent := filepath.Dir(at)
		if parent == at {
			return "", errNoRepo
		}
		at = parent
	}
}

var errNoEnv = errors.New("there is no env/ folder; pass the root folder of App Platform's values repo")

// OpenTree opens the work tree of the values repo that FindRepo finds.
func OpenTree(dir string) (*repotree.Tree, error) {
	dir, err := FindRepo(dir)
	if err != nil {
		return nil, err
	}
	if info, err := os.Lstat(filepath.Join(dir, "env")); err != nil || !info.IsDir() {
		return nil, fmt.Errorf("--repo %s: %w", dir, errNoEnv)
	}
	return repotree.Open(dir)
}

// IsValuesRepo reports whether a folder is the root of a values repo.
func IsValuesRepo(dir string) bool {
	return dir != "" && repotree.CheckFolder("", filepath.Join(dir, "env")) == nil
}

// ErrEmptyInput is the error for an input of -f without objects.
var ErrEmptyInput = errors.New("the input of -f holds no object; did the command that wrote it fail?")

// EachInput opens each input of a flag, and calls read(name, reader) for it.
func EachInput(ctx context.Context, flag string, names []string, stdin io.Reader, read func(string, io.Reader) error) error {
	list, err := flagInputs(flag, names, stdin)
	if err != nil {
		return err
	}
	for _, in := range list {
		file, err := in.open()
		if err != nil {
			return fmt.Errorf("%s %s: %w", flag, in.name, repotree.WithoutPath(err))
		}
		if err := cmp.Or(read(in.name, Interruptible{Context: ctx, Reader: file}), file.Close()); err != nil {
			return err
		}
	}
	return nil
}

// IsPipe reports whether an input of EachInput is a pipe or a terminal, and not a saved file. A file that the shell has redirected to
// standard input is still a file.
func IsPipe(name string, stdin io.Reader) bool {
	stat := func() (os.FileInfo, error) { return os.Stat(name) }
	if name == standardInput {
		file, isFile := stdin.(*os.File)
		if !isFile {
			return true
		}
		stat = file.Stat
	}
	info, err := stat()
	return err == nil && !info.Mode().IsRegular()
}

// IsManifestFile reports whether a file in a folder of -f is read, as in kubectl.
func IsManifestFile(name string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(name)))
}

// ApplicationsFlag takes the place of -f in a command whose -f has other objects than Applications.
const ApplicationsFlag = "applications"

// FlagOfApplications returns the name of the flag with which the command reads Applications.
func (c *Command) FlagOfApplications() string {
	if c.Cmd.Flags().Lookup(ApplicationsFlag) != nil {
		return ApplicationsFlag
	}
	return "filename"
}
