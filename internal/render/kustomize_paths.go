package render

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

// includedFile is a file that has been copied to the snapshot.
type includedFile struct {
	File
	// reference leads to it from the kustomization that names it.
	reference    string
	isDownloaded bool
}

// describe returns the name of a file or folder for messages.
func (r *kustomizeRepo) describe(name string) string {
	if r.isRemote {
		return urlmask.URL(r.url) + "//" + name
	}
	return name
}

// relative returns the reference to a path of the snapshot. It starts with "./", so the library takes it for no URL.
func (k *kustomization) relative(to string) string {
	up := "./"
	dir := k.path()
	for dir != "/" && !isAtOrBelow(to, dir) {
		dir = path.Dir(dir)
		up += "../"
	}
	return up + strings.TrimPrefix(strings.TrimPrefix(to, dir), "/")
}

func isAtOrBelow(name, dir string) bool { return dir == "." || strings.HasPrefix(name+"/", dir+"/") }

// realPath resolves the symbolic links in a path that exists.
func realPath(files fs.FS, name string) string {
	resolved := "."
	for name != "" {
		var part string
		part, name, _ = strings.Cut(name, "/")
		target, err := fs.ReadLink(files, path.Join(resolved, part))
		if err != nil {
			resolved = path.Join(resolved, part)
			continue
		}
		name = target + "/" + name
	}
	return resolved
}

// newMount returns a new folder of the snapshot, for what is not in the repo of the source.
func (w *kustomizeWalk) newMount() string {
	w.mounts++
	return fmt.Sprintf("/other/%d", w.mounts)
}

// addFile adds a text to the snapshot, and returns the reference to it.
func (w *kustomizeWalk) addFile(from *kustomization, text []byte) string {
	name := path.Join(w.newMount(), "file")
	w.result.snapshot.Files[name] = text
	return from.relative(name)
}

// resolve reads an entry that can be a folder or a file, here or elsewhere. Both results are nil after an error.
func (w *kustomizeWalk) resolve(ctx context.Context, from *kustomization, entry string) (*kustomization, *includedFile) {
	remote, isRemote := kustomize.ParseRemote(entry)
	if isRemote && !remote.Certain {
		text, err := w.loading.repos.Download(ctx, entry)
		if err == nil && bytes.Contains(text, []byte("apiVersion")) {
			return nil, w.include(ctx, from, entry)
		}
	}
	info, err := fs.Stat(from.repo.files, path.Join(from.dir, entry))
	switch {
	case entry == "":
		w.refuseEntry(from, entry, "is not a path")
		return nil, nil
	case isRemote && (err != nil || info.IsDir()):
		return w.openRemote(ctx, from, entry, remote), nil
	case err == nil && info.IsDir() && !path.IsAbs(entry):
		w.checkFolderPath(from, entry)
		return w.open(from, from.repo, path.Join(from.dir, entry)), nil
	}
	return nil, w.include(ctx, from, entry)
}

func (w *kustomizeWalk) openRemote(ctx context.Context, from *kustomization, entry string, remote kustomize.Remote) *kustomization {
	if strings.HasPrefix(remote.URL, "file://") {
		w.skip(Unsupported("%s refers to a local repo on the Argo CD server", from.file.Name))
		return nil
	}
	key := kustomize.Remote{URL: remote.URL, Ref: remote.Ref}
	if w.repos[key] == nil {
		checkout, err := w.loading.repos.Repo(ctx, remote.URL, remote.Ref)
		if err != nil {
			w.skip(err)
			return nil
		}
		w.repos[key] = &kustomizeRepo{files: checkout.Files, mount: w.newMount(), url: remote.URL, revision: remote.Ref, isRemote: true}
	}
	repo := w.repos[key]
	switch info, err := fs.Stat(repo.files, remote.Dir); {
	case !fs.ValidPath(remote.Dir), errors.Is(err, fs.ErrNotExist), err == nil && !info.IsDir():
		w.refuseEntry(from, entry, "is not a folder of that repo")
	case err != nil:
		w.skip(err)
	default:
		return w.open(from, repo, remote.Dir)
	}
	return nil
}

// include copies a file to the snapshot. It returns nil after an error, and for an empty entry.
func (w *kustomizeWalk) include(ctx context.Context, from *kustomization, entry string) *includedFile {
	if entry == "" {
		return nil
	}
	if kustomize.IsWebAddress(entry) {
		text, err := w.loading.repos.Download(ctx, entry)
		if err != nil || !w.count(len(text)) {
			w.skip(err)
			return nil
		}
		return &includedFile{File: File{urlmask.URL(entry), text}, reference: w.addFile(from, text), isDownloaded: true}
	}
	name := path.Join(from.dir, entry)
	text, ok := w.read(from, entry)
	if !ok || !w.count(len(text)) {
		return nil
	}
	file := &includedFile{File: File{from.repo.describe(name), text}}
	if IsKustomization(path.Base(name)) { // The library would get the rewritten one.
		file.reference = w.addFile(from, text)
		return file
	}
	name = path.Join(from.repo.mount, name)
	w.result.snapshot.Files[name] = text
	file.reference = from.relative(name)
	return file
}

// read reads a file of a repo, if Kustomize would.
func (w *kustomizeWalk) read(from *kustomization, entry string) (text []byte, ok bool) {
	name := path.Join(from.dir, entry)
	if path.IsAbs(entry) || !fs.ValidPath(name) {
		w.refuseEntry(from, entry, "is outside the repo")
		return nil, false
	}
	if info, err := fs.Stat(from.repo.files, name); err == nil && info.IsDir() {
		w.refuseEntry(from, entry, "is a folder, not a file")
		return nil, false
	}
	text, err := fs.ReadFile(from.repo.files, name)
	if errors.Is(err, fs.ErrNotExist) {
		w.refuseEntry(from, entry, "does not exist")
		return nil, false
	}
	if err != nil {
		w.skip(err)
		return nil, false
	}
	w.restrict(from, entry, realPath(from.repo.files, name))
	return text, true
}

// restrict applies the rule that a file must be in or below the folder of its kustomization.
func (w *kustomizeWalk) restrict(from *kustomization, entry, name string) {
	switch {
	case isAtOrBelow(name, from.dir):
	case from.repo.isRemote:
		w.refuseEntry(from, entry, "is not in or below the folder of a remote base")
	default:
		w.need(kustomize.Unrestricted, from, entry)
	}
}
