package appset

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"github.com/Masterminds/sprig/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

type object = map[string]any

// Files returns the files of a git repository at a revision.
type Files func(ctx context.Context, url, revision string) (fs.FS, error)

// ErrUnsupported reports that a set needs a cluster, a service or a feature that Generate lacks.
var ErrUnsupported = errors.New("not supported")

// Generate returns the Applications of an ApplicationSet, sorted by name. An error that wraps neither ErrUnsupported
// nor an error of files means that the ApplicationSet controller fails too.
func Generate(ctx context.Context, set map[string]any, files Files) ([]*argocd.Application, error) {
	apps := map[string]*argocd.Application{}
	for i, item := range kube.Nested[[]any](set, "spec", "generators") {
		generator, _ := item.(object)
		list, err := parameters(ctx, generator, files)
		if err != nil {
			return nil, fmt.Errorf("spec.generators[%d]: %w", i, err)
		}
		for _, item := range list {
			params, _ := item.(object)
			a, err := application(set, params)
			if err != nil {
				return nil, fmt.Errorf("spec.template: %w", err)
			}
			if apps[a.Name()] != nil {
				return nil, fmt.Errorf("it generates %s twice", a.Name())
			}
			apps[a.Name()] = a
		}
	}
	return slices.SortedFunc(maps.Values(apps), func(a, b *argocd.Application) int { return cmp.Compare(a.Name(), b.Name()) }), nil
}

func parameters(ctx context.Context, generator object, files Files) (list []any, err error) {
	supported := []string{"list.elements", "git.repoURL", "git.revision", "git.files", "git.requeueAfterSeconds"}
	for _, leaf := range values.Leaves(generator, nil) {
		// The controller writes an empty template into each generator.
		empty := len(leaf.Path) > 1 && leaf.Path[1].Key == "template" && (leaf.Value == "" || values.Equal(leaf.Value, object{}))
		if !empty && !slices.Contains(supported, leaf.Path.String()) {
			return nil, fmt.Errorf("%s is %w, only plain list and git files generators", leaf.Path, ErrUnsupported)
		}
	}
	git := kube.NestedMap(generator, "git")
	if git == nil {
		return kube.Nested[[]any](generator, "list", "elements"), nil
	}
	repo, err := files(ctx, kube.NestedString(git, "repoURL"), kube.NestedString(git, "revision"))
	if err != nil {
		return nil, err
	}
	for _, item := range kube.Nested[[]any](git, "files") {
		entry, _ := item.(object)
		names, err := fs.Glob(repo, kube.NestedString(entry, "path"))
		if err != nil || entry["exclude"] == true || strings.Contains(kube.NestedString(entry, "path"), "**") {
			return nil, fmt.Errorf("** and exclude in git.files are %w", ErrUnsupported)
		}
		for _, name := range names {
			text, errRead := fs.ReadFile(repo, name)
			params, err := values.DecodeObject(name, text)
			if len(params) == 0 {
				return nil, cmp.Or(errRead, err, fmt.Errorf("%s is empty", name))
			}
			dir := path.Dir(name)
			params["path"] = object{"path": dir, "basename": path.Base(dir), "filename": path.Base(name), "segments": strings.Split(dir, "/")}
			list = append(list, params)
		}
	}
	return list, nil
}

// application builds an Application by rendering each string of the set's template and then merging in templatePatch.
func application(set, params object) (*argocd.Application, error) {
	spec := kube.NestedMap(set, "spec")
	var failed error
	var render func(any) any
	render = func(value any) any {
		switch v := value.(type) {
		case string:
			text, err := expand(v, params, spec)
			failed = cmp.Or(failed, err)
			return text
		case object:
			for key := range v {
				v[key] = render(v[key])
			}
		case []any:
			for i := range v {
				v[i] = render(v[i])
			}
		}
		return value
	}
	tree := values.Merge(argocd.Copy(kube.NestedMap(spec, "template")), object{"apiVersion": apiVersion, "kind": "Application"})
	render(tree)
	patch, err := values.DecodeObject("templatePatch", fmt.Append(nil, render(kube.NestedString(spec, "templatePatch"))))
	if err = cmp.Or(failed, err); err != nil {
		return nil, err
	}
	return argocd.New(values.Merge(values.Merge(tree, patch), object{"metadata": object{"namespace": kube.NestedString(set, "metadata", "namespace")}}))
}

var placeholder = regexp.MustCompile(`\{\{[^{}]*\}\}`)

func expand(text string, params, spec object) (string, error) {
	if spec["goTemplate"] != true || !strings.Contains(text, "{{") {
		return placeholder.ReplaceAllStringFunc(text, func(match string) string {
			return cmp.Or(kube.NestedString(params, strings.Split(strings.Trim(match, "{} "), ".")...), match)
		}), nil
	}
	t := template.New("").Funcs(sprig.HermeticTxtFuncMap()) // templates cannot read the environment or use DNS
	if slices.Contains(kube.Nested[[]any](spec, "goTemplateOptions"), "missingkey=error") {
		t.Option("missingkey=error")
	}
	var out strings.Builder
	_, err := t.Parse(text)
	if err == nil {
		err = t.Execute(&out, params)
	}
	return out.String(), err
}
