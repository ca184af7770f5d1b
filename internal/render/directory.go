package render

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"github.com/gobwas/glob"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/jsonnet"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// maxManifests is the most bytes that Argo CD reads from the manifests of one source, by default.
const maxManifests = 10_000_000

var manifestName = regexp.MustCompile(`\.(yaml|yml|json|jsonnet)$`)

// directory renders a folder of manifests and Jsonnet files.
type directory struct {
	files     []File           // in the order in which Argo CD takes them
	program   *jsonnet.Program // nil if none of them is Jsonnet
	evaluator JsonnetEvaluator
	// version is that of Argo CD, which decides on that of Jsonnet.
	version argoversion.Version
}

// loadDirectory reads the manifests of a folder.
func (s *loading) loadDirectory() {
	if s.options.Directory == nil {
		s.options.Directory = &directoryOptions{}
	}
	options := s.options.Directory
	if options.DisableExtensionFilter { // An older API server drops the field.
		options.DisableExtensionFilter = s.mayHave(argoversion.ExtensionFilterOption, "directory.disableExtensionFilter works")
	}
	s.fail(s.refuseLink())
	takes := options.filter()
	d := &directory{evaluator: s.loader.Jsonnet, version: s.loader.ArgoCD}
	s.fail(fs.WalkDir(s.checkout.Files, s.checkout.Dir, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			s.fail(err)
		case entry.IsDir() && name != s.checkout.Dir && !options.Recurse:
			return fs.SkipDir
		case entry.IsDir():
			s.Folders = append(s.Folders, name)
		case takes(strings.TrimPrefix(name, s.checkout.Dir+"/")):
			d.files = append(d.files, s.readManifest(name)...)
		case manifestName.MatchString(name):
			s.Skipped = append(s.Skipped, name)
		}
		return nil
	}))
	size := 0
	var jsonnetFiles []string
	for _, file := range d.files {
		if file.isJsonnet() {
			jsonnetFiles = append(jsonnetFiles, file.Name)
			continue
		}
		size += len(file.Text)
		s.Manifests = append(s.Manifests, file)
		s.Declares = max(s.Declares, wordsOf(file.Text).likelihood())
	}
	if len(jsonnetFiles) > 0 {
		d.program = s.loadJsonnet(jsonnetFiles)
	}
	if size > maxManifests {
		s.fail(Unsupported("its manifests have over %d MB, which Argo CD refuses unless its limit is raised", maxManifests/1_000_000))
	}
	s.renderer = d
}

// filter returns a function that reports whether Argo CD takes a file, given its path below the folder.
func (o *directoryOptions) filter() func(name string) bool {
	include, errInclude := glob.Compile(o.Include)
	exclude, errExclude := glob.Compile(o.Exclude)
	return func(name string) bool { // An invalid pattern matches nothing.
		if !o.DisableExtensionFilter && !manifestName.MatchString(name) {
			return false
		}
		isExcluded := o.Exclude != "" && errExclude == nil && exclude.Match(name)
		isIncluded := o.Include == "" || (errInclude == nil && include.Match(name))
		return isIncluded && !isExcluded
	}
}

// readManifest returns a list with the one named file, or nil if Argo CD skips the file. If the read fails, it records the
// error and returns nil.
func (s *loading) readManifest(name string) []File {
	info, err := fs.Stat(s.checkout.Files, name)
	linksToNothing := errors.Is(err, fs.ErrNotExist)
	linksToFolder := err == nil && info.IsDir()
	if linksToNothing || linksToFolder {
		return nil
	}
	text, err := fs.ReadFile(s.checkout.Files, name)
	if err != nil {
		s.fail(err)
		return nil
	}
	text = yamltext.AsUTF8(text)
	if bytes.Contains(text, []byte(argocd.SkipMarker)) {
		return nil
	}
	return []File{{name, text}}
}

func (f File) isJsonnet() bool { return path.Ext(f.Name) == ".jsonnet" }

// render returns one document for each object, as JSON.
func (d *directory) render(ctx context.Context, _ Options) ([]chart.Document, error) {
	outputs, err := d.evaluate(ctx)
	if err != nil {
		return nil, err
	}
	var documents []chart.Document
	for _, file := range d.files {
		if file.isJsonnet() {
			file.Text = outputs[file.Name]
		}
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if err := limit.YAML(string(file.Text)); err != nil {
			return nil, fmt.Errorf("%s: %w", file.Name, err)
		}
		objects, ok := file.objects()
		if !ok {
			return nil, file.explain()
		}
		for _, o := range objects {
			text, err := o.MarshalJSON()
			if err != nil || o.GetAPIVersion() == "" {
				return nil, file.explain()
			}
			documents = append(documents, chart.Document{Source: file.Name, Text: string(text)})
		}
	}
	return documents, nil
}

// objects decodes a file, and reports whether Argo CD accepts it. A JSON file must be exactly one object.
func (f File) objects() (objects []*unstructured.Unstructured, ok bool) {
	if f.isJsonnet() {
		return jsonnetObjects(f.Text)
	}
	if path.Ext(f.Name) == ".json" {
		object := &unstructured.Unstructured{}
		decoder := json.NewDecoder(bytes.NewReader(f.Text))
		err := decoder.Decode(object)
		return []*unstructured.Unstructured{object}, err == nil && !decoder.More()
	}
	const lookAhead = 4096
	decoder := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(f.Text), lookAhead)
	for {
		object := &unstructured.Unstructured{}
		switch err := decoder.Decode(&object); {
		case errors.Is(err, io.EOF):
			return objects, true
		case err != nil:
			// Argo CD refuses broken YAML only if it looks like a manifest. It skips other broken files.
			has := func(key string) bool { return bytes.Contains(f.Text, []byte(key)) }
			hasKeysOfObject := has("apiVersion:") && has("kind:") && has("metadata:")
			isManifest := len(objects) > 0 || hasKeysOfObject
			return nil, !isManifest
		case object != nil && len(object.Object) > 0:
			objects = append(objects, object)
		}
	}
}

// explain returns the error for a file that Argo CD refuses. Argo CD's own errors quote the file, and give no line.
func (f File) explain() error {
	if f.isJsonnet() {
		return &values.Error{Name: f.Name, Message: "a Jsonnet file must yield a Kubernetes object or an array of them; name a library *.libsonnet"}
	}
	if path.Ext(f.Name) == ".json" {
		wrong := &values.Error{Name: f.Name, Line: 1, Message: "a JSON file must hold exactly one Kubernetes object"}
		err := json.Unmarshal(f.Text, new(any))
		if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
			textBeforeError := f.Text[:max(syntax.Offset-1, 0)]
			wrong.Line += bytes.Count(textBeforeError, []byte("\n"))
			wrong.Message = "invalid JSON: " + wrong.Message
		}
		return wrong
	}
	if _, err := argocd.Read(f.Name, bytes.NewReader(f.Text), func(*argocd.Application) error { return nil }); err != nil {
		return err
	}
	return &values.Error{Name: f.Name, Message: "a document is not a Kubernetes object"}
}
