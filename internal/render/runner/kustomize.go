package runner

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

// maxImage limits an entry of images, which can be written to any number of containers. Registries allow half of it.
const maxImage = 1024

// Build returns the objects of the kustomization in a folder of a snapshot, as YAML. It builds equal inputs once.
func (t *Tools) Build(ctx context.Context, snapshot kustomize.Snapshot, dir string) ([]string, error) {
	b, err := newBuild(snapshot, dir)
	if err != nil {
		return nil, err
	}
	b.IsAlone = t.pool != nil
	a, err := t.built.get(ctx, b.digest(), func() (answer, error) { return t.run(ctx, job{Build: b}) })
	switch {
	case errors.Is(err, ErrGaveUp):
		return nil, kustomize.ErrCrash
	case err != nil:
		return nil, err
	case a.Failure != nil:
		return nil, errors.New(a.Failure.Message)
	}
	return slices.Clone(a.Texts), nil
}

// build is one run of kustomize build.
type build struct {
	Dir string
	// Files has each kustomization under its usual name, and Folders the folders of those.
	Files   map[string][]byte
	Folders map[string]bool
	// HasOwnSchema is true if a kustomization sets openapi.
	HasOwnSchema bool
	// IsAlone is true in a worker, which does one job at a time.
	IsAlone bool
	// Version is as in a snapshot.
	Version string
}

func newBuild(snapshot kustomize.Snapshot, dir string) (_ *build, err error) {
	if snapshot.IsOlder {
		snapshot, err = kustomize.AsOlder(snapshot)
		if err != nil {
			return nil, err
		}
	}
	b := &build{Dir: dir, Files: map[string][]byte{}, Folders: map[string]bool{}, Version: snapshot.Version}
	maps.Copy(b.Files, snapshot.Files)
	for folder, k := range snapshot.Kustomizations {
		if slices.ContainsFunc(k.Images, isTooLong) {
			return nil, limit.Errorf("an entry of images has more than %d characters", maxImage)
		}
		served := *k
		served.MetaData = &types.ObjectMeta{} // The encoding drops "resources: []", and the library refuses an empty file.
		text, err := json.Marshal(served)
		if err != nil {
			return nil, kustomize.WithoutValues(err)
		}
		b.Files[path.Join(folder, konfig.DefaultKustomizationFileName())] = text
		b.Folders[folder] = true
		b.HasOwnSchema = b.HasOwnSchema || len(k.OpenAPI) > 0
	}
	return b, nil
}

func isTooLong(image types.Image) bool {
	return len(image.NewName+image.NewTag+image.TagSuffix+image.Digest) > maxImage
}

func (b *build) run() ([]string, *failure) {
	var objects []string
	var err error
	if b.IsAlone && !b.HasOwnSchema {
		objects, err = kustomize.UseAlone(b.objects)
	} else {
		objects, err = kustomize.UseLibrary(b.HasOwnSchema, b.objects)
	}
	if err != nil {
		return nil, &failure{Message: err.Error()}
	}
	return objects, nil
}

func (b *build) objects() ([]string, error) {
	options := krusty.MakeDefaultOptions() // They turn off Helm, and all plugins but the built-in ones.
	options.Reorder = krusty.ReorderOptionUnspecified
	options.LoadRestrictions = types.LoadRestrictionsNone
	built, err := krusty.MakeKustomizer(options).Run(fileSystem{build: b}, filepath.FromSlash(b.Dir))
	if err != nil {
		return nil, b.withoutValues(err)
	}
	var objects []string
	for _, object := range built.Resources() {
		if b.Version != "" { // The library does not know which program it replaces.
			labels := object.GetLabels()
			labels[konfig.ManagedbyLabelKey] = "kustomize-" + b.Version
			if err := object.SetLabels(labels); err != nil {
				return nil, b.withoutValues(err)
			}
		}
		text, err := object.AsYAML()
		if err != nil {
			return nil, fmt.Errorf("%s %s has a duplicate key, or a key or number that JSON does not allow", object.GetKind(), object.GetName())
		}
		objects = append(objects, string(text))
	}
	return objects, nil
}

func (b *build) withoutValues(err error) error {
	return kustomize.WithoutValues(err, slices.Collect(maps.Values(b.Files))...)
}

// fileSystem serves the files of a build to the library.
type fileSystem struct {
	filesys.FileSystem // It is nil, because a build of local paths calls only the methods below.
	build              *build
}

// CleanedAbs knows only folders with a kustomization. Without load restrictions, the library asks for no others.
func (f fileSystem) CleanedAbs(name string) (filesys.ConfirmedDir, string, error) {
	if !f.build.Folders[filepath.ToSlash(name)] {
		return "", "", fs.ErrNotExist
	}
	return filesys.ConfirmedDir(name), "", nil
}

func (f fileSystem) ReadFile(name string) ([]byte, error) {
	text, found := f.build.Files[filepath.ToSlash(name)]
	if !found {
		return nil, fs.ErrNotExist
	}
	return text, nil
}
