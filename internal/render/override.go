package render

import (
	"encoding/json"
	"io/fs"
	"regexp"

	jsonpatch "github.com/evanphx/json-patch/v5"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// OverridePrefix starts the name of each file that overrides the options of a source.
const OverridePrefix = ".argocd-source"

// usualNamespace matches the namespaces in which people run Argo CD.
var usualNamespace = regexp.MustCompile(`argo|gitops`)

// IsUsualNamespace reports whether a namespace is taken for Argo CD's own, if the user has named none.
func IsUsualNamespace(namespace string) bool { return usualNamespace.MatchString(namespace) }

func overrideFile(instance string) string { return OverridePrefix + "-" + instance + ".yaml" }

// nameInstance finds Argo CD's name for the Application. That depends on where Argo CD runs, which git does not say.
func (s *loading) nameInstance() error {
	plain := s.app.Name()
	qualified := s.namespace + "_" + plain
	s.instance = qualified
	switch own := s.loader.Namespace; {
	case s.namespace == "" || s.namespace == own:
		s.instance = plain
	case own != "", s.has(s.file(overrideFile(qualified))):
	case IsUsualNamespace(s.namespace):
		s.instance = plain
	case s.has(s.file(overrideFile(plain))):
		s.instance = plain
		return finding.WithNext(Unsupported("Argo CD reads %s only if it runs in the namespace %s", overrideFile(plain), s.namespace),
			"pass Argo CD's namespace with --namespace")
	}
	return nil
}

// applyOverrides applies the override files in the folder of the source.
func (s *loading) applyOverrides() error {
	for _, name := range []string{OverridePrefix + ".yaml", overrideFile(s.instance)} {
		name = s.file(name)
		if !s.has(name) {
			continue
		}
		text, err := fs.ReadFile(s.checkout.Files, name)
		if err != nil {
			return err
		}
		if err := s.options.override(name, text); err != nil {
			return err
		}
		s.Overrides = append(s.Overrides, File{name, text})
	}
	return nil
}

// override applies a file as a JSON merge patch. Like Argo CD, it decodes the result over the old options. So keys
// match in any case, a null removes nothing, and an item of a list keeps the fields that the new item leaves out.
func (o *options) override(name string, text []byte) error {
	tree, err := values.DecodeObject(name, text)
	if err != nil {
		return err
	}
	if tree == nil {
		return &values.Error{Name: name, Line: 1, Message: "Argo CD refuses an empty override file; remove it"}
	}
	patch, err := json.Marshal(tree)
	if err != nil {
		return err
	}
	old, err := json.Marshal(o)
	if err != nil {
		return err
	}
	merged, err := jsonpatch.MergePatch(old, patch)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(merged, o); err != nil {
		return &values.Error{Name: name, Message: withoutValue(err).Error()}
	}
	return nil
}
