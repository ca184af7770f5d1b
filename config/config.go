// Package config embeds the kustomize tree that installs apl-webhook, and renders it as a YAML stream. The same tree
// can be applied directly with kubectl apply -k.
package config

import (
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"regexp"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

//go:embed base cert-manager default instances mode policy
var tree embed.FS

// Modes returns the webhook's enforcement modes for Applications, from strictest to most lenient. The first is the default.
func Modes() []string { return []string{"enforce", "warn", "audit"} }

// Options customizes the manifests. The zero value renders config/default unchanged.
type Options struct {
	Helm  string // the webhook's --helm flag: auto (or ""), 3 or 4
	Mode  string // one of Modes; "" means enforce
	Image string // the webhook image with registry and tag; "" keeps the default
	// CertManager makes cert-manager, not the webhook itself, issue the serving certificate (config/cert-manager).
	CertManager bool
	// Policy renders only the ValidatingAdmissionPolicy (config/policy), which needs no webhook. It cannot be combined
	// with Image, CertManager or Instances.
	Policy bool
	// Instances adds support for ApplicationInstance and Operation (config/instances).
	Instances bool
}

// ErrOptions is wrapped in the error that Manifests returns for invalid Options.
var ErrOptions = errors.New("invalid options")

// image is a loose check of an image reference. The container runtime does the full validation.
var image = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._/:@-]*$`)

// Manifests runs kustomize on the tree that o selects, and returns the objects as a YAML stream in apply order. For
// invalid options, the error wraps ErrOptions.
func Manifests(o Options) ([]byte, error) {
	kustomization, err := o.kustomization()
	if err != nil {
		return nil, err
	}
	files := filesys.MakeFsInMemory()
	err = fs.WalkDir(tree, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := tree.ReadFile(path)
		if err != nil {
			return err
		}
		return files.WriteFile("/"+path, data)
	})
	if err != nil {
		return nil, fmt.Errorf("read the webhook manifests: %w", err)
	}
	if err := files.WriteFile("/chosen/kustomization.yaml", kustomization); err != nil {
		return nil, fmt.Errorf("select the webhook manifests: %w", err)
	}
	options := krusty.MakeDefaultOptions()
	options.Reorder = krusty.ReorderOptionLegacy // the order of kubectl apply -k: namespaces first, webhooks last
	objects, err := krusty.MakeKustomizer(options).Run(files, "/chosen")
	if err != nil {
		return nil, fmt.Errorf("build the webhook manifests: %w", err)
	}
	out, err := objects.AsYaml()
	if err != nil {
		return nil, fmt.Errorf("write the webhook manifests: %w", err)
	}
	return out, nil
}

// kustomization returns the kustomization.yaml that implements the options.
func (o Options) kustomization() ([]byte, error) {
	type renamed struct {
		Name    string `json:"name"`
		NewName string `json:"newName"`
	}
	file := struct {
		Resources  []string  `json:"resources"`
		Components []string  `json:"components,omitempty"`
		Images     []renamed `json:"images,omitempty"`
		Patches    []any     `json:"patches,omitempty"`
	}{Resources: []string{"../default"}}
	switch {
	case o.Policy && (o.CertManager || o.Image != ""):
		return nil, fmt.Errorf("%w: a policy-only install takes no certificate or image", ErrOptions)
	case o.Policy && o.Instances:
		return nil, fmt.Errorf("%w: instances need the webhook, not only the policy", ErrOptions)
	case o.Policy:
		file.Resources = []string{"../policy"}
	case o.CertManager:
		file.Resources = []string{"../cert-manager"}
	}
	switch o.Mode {
	case "", "enforce":
	case "warn", "audit":
		file.Components = []string{"../mode/" + o.Mode}
	default:
		return nil, fmt.Errorf("%w: mode %q must be one of %v", ErrOptions, o.Mode, Modes())
	}
	switch major, err := helmversion.ParseMajor(o.Helm); {
	case err != nil:
		return nil, fmt.Errorf("%w: Helm version %q: %w", ErrOptions, o.Helm, err)
	case major != helmversion.Auto:
		patch := "- {op: add, path: /spec/template/spec/containers/0/args/-, value: --helm=" + o.Helm + "}"
		file.Patches = []any{map[string]any{"target": map[string]string{"kind": "Deployment"}, "patch": patch}}
	}
	if o.Instances {
		file.Components = append(file.Components, "../instances")
	}
	if o.Image != "" {
		if !image.MatchString(o.Image) {
			return nil, fmt.Errorf("%w: %q is not a valid image name", ErrOptions, o.Image)
		}
		file.Images = []renamed{{Name: "apl-webhook", NewName: o.Image}}
	}
	return json.Marshal(file) // JSON is valid YAML
}
