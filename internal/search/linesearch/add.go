package linesearch

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file adds an object to an app without a chart.

// Added is an object that an app gets.
type Added struct {
	// Edited holds its new file, and the kustomization that lists it.
	Edited Texts
	// Object is what the app renders from that. It can have more than was wanted, such as the labels of the kustomization.
	Object manifest.Object
}

// Add gives an object a file in the app's folder, and proves by a render that the app gets it and nothing else. The file lacks what
// the kustomization adds by itself, such as a prefix or the namespace. It returns an error that says why the app cannot take it.
func (a App) Add(ctx context.Context, folder string, object map[string]any) (Added, error) {
	s := a.start(nil)
	file, err := s.fileFor(folder, object)
	if err != nil {
		return Added{}, err
	}
	written := kubefields.NestedMap(s.withoutHashes(s.withoutAffixes(object)))
	whole, err := s.addAs(ctx, file, written)
	if err != nil {
		return Added{}, err
	}
	for _, change := range treediff.Changes(object, values.AsInFile(whole.Object.Tree)) {
		if !treediff.IsAbsent(change.Before) && change.Before != nil {
			return Added{}, s.errOfChange(change)
		}
	}
	if lean, isProven := s.addWithoutTransformed(ctx, file, written); isProven && values.Equal(lean.Object.Tree, whole.Object.Tree) {
		return lean, nil
	}
	return whole, nil
}

// fileFor returns a free path for the manifest of an object, or an error if the folder is not the app's own.
func (s state) fileFor(folder string, object map[string]any) (string, error) {
	owner := s.Kustomization
	if owner == "" {
		files := slices.Sorted(maps.Keys(s.Files))
		i := slices.IndexFunc(files, func(file string) bool { return s.Exists(file) && s.Access(file) <= Joint })
		if i < 0 {
			return "", fmt.Errorf("the folder %s is not specific to this app; add a file there by hand, for all apps that read it", folder)
		}
		owner = files[i]
	}
	if s.access(owner) > Joint {
		return "", fmt.Errorf("the new object must be listed in %s, which is shared or is not the file given in --file; apply the new object separately, with --file %[1]s", owner)
	}
	name := kubefields.NestedString(s.withoutAffixes(object), "metadata", "name")
	stem := notInFileName.ReplaceAllString(strings.ToLower(kubefields.NestedString(object, "kind")+"-"+name), "-")
	return path.Join(path.Dir(owner), s.freeName(path.Dir(owner), stem)), nil
}

// withoutAffixes returns an object without the prefix and the suffix that the app's kustomization gives its name.
func (s state) withoutAffixes(object map[string]any) map[string]any {
	own := s.kustomization()
	if own == nil {
		return object
	}
	name := strings.TrimPrefix(kubefields.NestedString(object, "metadata", "name"), kubefields.NestedString(own.Values, "namePrefix"))
	return values.With(object, values.PathOf("metadata", "name"), strings.TrimSuffix(name, kubefields.NestedString(own.Values, "nameSuffix")))
}

// errOfChange returns the error for a field of a new object to which the kustomization gives another value.
func (s state) errOfChange(change treediff.Change) error {
	if field := itempath.String(change.Path); field != "metadata.name" {
		return fmt.Errorf("%s overrides %s of the new object; leave that field out, or give it the value of the other objects", s.Kustomization, field)
	}
	return fmt.Errorf("%s would rename the new object; in your manifest, give the object its final name, %v", s.Kustomization, change.After)
}

// addWithoutTransformed is like addAs, but leaves out the namespace, labels and annotations that the object gets anyway. It reports
// false if there are none.
func (s state) addWithoutTransformed(ctx context.Context, file string, object map[string]any) (Added, bool) {
	if s.Kustomization == "" {
		return Added{}, false
	}
	bare := maps.Clone(object)
	bare["metadata"] = map[string]any{"name": kubefields.NestedString(object, "metadata", "name")}
	if values.Equal(bare, object) {
		return Added{}, false
	}
	probe, err := s.addAs(ctx, file, bare)
	if err != nil {
		return Added{}, false
	}
	lean := object
	for _, leaf := range values.Leaves(probe.Object.Tree["metadata"], values.PathOf("metadata")) {
		if leaf.Path[1].Key != "name" && values.Equal(values.At(object, leaf.Path), leaf.Value) {
			lean = values.Without(lean, leaf.Path)
		}
	}
	for _, key := range []string{"labels", "annotations"} {
		if len(kubefields.NestedMap(lean, "metadata", key)) == 0 {
			lean = values.Without(lean, values.PathOf("metadata", key))
		}
	}
	added, err := s.addAs(ctx, file, lean)
	return added, err == nil
}

// addAs writes a manifest to a file, and renders the app. It returns an error unless that adds exactly one object.
func (s state) addAs(ctx context.Context, file string, object map[string]any) (Added, error) {
	text, err := manifestText(object)
	if err != nil {
		return Added{}, err
	}
	option := candidate{created: Texts{file: text}}
	if own := s.kustomization(); own != nil {
		option.places = []place{place{document: own}.appendTo("resources", path.Base(file))}
		if bytes.Contains(s.text(own.file), []byte("\r\n")) {
			option.created[file] = bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n"))
		}
	}
	next, err := s.try(ctx, option)
	if err != nil {
		return Added{}, fmt.Errorf("the app does not render with it: %w", err)
	}
	differences, err := manifest.Compare(s.Objects, next.objects)
	switch {
	case err != nil:
		return Added{}, err
	case len(differences) == 0:
		return Added{}, fmt.Errorf("the app would not read %s, for example because of directory.include or directory.exclude; add the file by hand", file)
	case len(differences) > 1, differences[0].Change != manifest.Added:
		return Added{}, errors.New("the new object would change other objects too; add its file by hand")
	}
	return Added{Edited: next.edited, Object: next.object(differences[0].Object)}, nil
}

// manifestText returns an object as YAML, with apiVersion, kind and metadata first.
func manifestText(object map[string]any) (text []byte, _ error) {
	first := []string{"apiVersion", "kind", "metadata"}
	for _, key := range group.Once(slices.Concat(first, slices.Sorted(maps.Keys(object)))) {
		field, err := values.Marshal(map[string]any{key: object[key]})
		if err != nil {
			return nil, err
		}
		text = append(text, field...)
	}
	return text, nil
}
