package kustomize

import (
	"context"
	"encoding/json"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"
)

// Snapshot is all that the library can read in a build. The keys are absolute slash paths.
type Snapshot struct {
	// Kustomizations holds the kustomization of each folder. Their references must start with "./".
	Kustomizations map[string]*types.Kustomization
	Files          map[string][]byte
}

// fileSystem serves a snapshot to the library.
type fileSystem struct {
	filesys.FileSystem // It is nil, because a build of local paths calls only the methods below.
	Snapshot
	top    string
	budget *budget
}

// CleanedAbs knows only the folders that have a kustomization. Without load restrictions, the library asks for no others.
func (f fileSystem) CleanedAbs(name string) (filesys.ConfirmedDir, string, error) {
	if f.Kustomizations[filepath.ToSlash(name)] == nil {
		return "", "", fs.ErrNotExist
	}
	return filesys.ConfirmedDir(name), "", context.Cause(f.budget.ctx)
}

// ReadFile charges the budget each time, because the library parses a file again wherever it is included.
func (f fileSystem) ReadFile(name string) ([]byte, error) {
	name = filepath.ToSlash(name)
	if strings.HasSuffix(name, budgetFile) && f.Files[name] == nil { // On Windows, the library takes the path as relative.
		return nil, budgetError{f.budget}
	}
	text, err := f.text(name)
	if err != nil {
		return nil, err
	}
	if err := f.budget.spend(textSize(string(text))); err != nil {
		return nil, err
	}
	return text, nil
}

func (f fileSystem) text(name string) ([]byte, error) {
	dir := path.Dir(name)
	if k := f.Kustomizations[dir]; k != nil && path.Base(name) == konfig.DefaultKustomizationFileName() {
		served := *k
		if dir == f.top && len(f.budget.vars) > 0 {
			served.Transformers = append(slices.Clone(k.Transformers), f.relativeToTop(lastStepFile))
		}
		if err := hideDeprecated(&served); err != nil {
			return nil, err
		}
		return json.Marshal(served)
	}
	if name == lastStepFile {
		return []byte(lastStep), nil
	}
	text, found := f.Files[name]
	if !found {
		return nil, fs.ErrNotExist
	}
	return text, nil
}

func (f fileSystem) relativeToTop(name string) string {
	return "./" + strings.Repeat("../", strings.Count(f.top, "/")) + name[1:]
}
