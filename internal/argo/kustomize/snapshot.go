package kustomize

import (
	"cmp"
	"encoding/json"
	"io/fs"
	"path"
	"path/filepath"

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
	stopped func() error
}

// CleanedAbs knows only the folders that have a kustomization. Without load restrictions, the library asks for no others.
func (f fileSystem) CleanedAbs(name string) (filesys.ConfirmedDir, string, error) {
	if f.Kustomizations[filepath.ToSlash(name)] == nil {
		return "", "", fs.ErrNotExist
	}
	return filesys.ConfirmedDir(name), "", f.stopped()
}

func (f fileSystem) ReadFile(name string) ([]byte, error) {
	if err := f.stopped(); err != nil {
		return nil, err
	}
	name = filepath.ToSlash(name)
	if k := f.Kustomizations[path.Dir(name)]; k != nil && path.Base(name) == konfig.DefaultKustomizationFileName() {
		served := *k
		served.MetaData = cmp.Or(k.MetaData, &types.ObjectMeta{}) // It would count as empty if it had only empty lists.
		return json.Marshal(served)
	}
	text, found := f.Files[name]
	if !found {
		return nil, fs.ErrNotExist
	}
	return text, nil
}
