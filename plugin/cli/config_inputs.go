package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// FromInputs marks a flag that takes its default from the inputs section of .apl.yaml. A pull request can edit that
// file. So in the validate command, no flag that starts a program or uses the network may have this mark.
const FromInputs = "kubectl-apl/input"

// ApplyInputs fills in unset flags from .apl.yaml.
func (c *Command) ApplyInputs() error {
	read := sync.OnceValues(c.ReadInputs)
	if c.Cmd.Flag("helm") != nil || c.Cmd.Flag(ArgoVersionFlag) != nil {
		if err := c.applyVersions(read); err != nil {
			return err
		}
	}
	// An input is skipped if it would conflict with a flag.
	artifacts := c.Cmd.Name() == "artifacts"
	stream, rendered := artifacts && c.Has("filename"), c.Has("rendered") && c.Cmd.Name() != "migrate"
	ownHelmfile := c.Has("helmfile") // --helmfile overrides inputs.charts: its checkout has the charts
	for _, in := range []struct {
		key, flag string
		skip      bool
		unless    []string // skip the input if one of these flags is set, even by an earlier row
	}{
		{"helmfile", "helmfile", stream, []string{"releases", "managed"}},
		{"releases", "releases", stream && !c.Has("prune"), []string{"helmfile"}},
		{"managed", "managed", stream || artifacts && rendered, []string{"helmfile"}},
		{"charts", "charts", stream || rendered || ownHelmfile, []string{"skip-charts"}},
		{"apps", "apps", false, nil},
		{"tenants", "tenants", false, nil},
		{"defaults", "defaults", false, nil},
		{"repoURL", "values-repo-url", false, nil},
		{"revision", "values-revision", false, nil},
	} {
		f := c.Cmd.Flag(in.flag)
		if f == nil || f.Changed || in.skip || !marked(f, FromInputs) || slices.ContainsFunc(in.unless, c.Has) {
			continue
		}
		file, err := read()
		if err != nil {
			return err
		}
		for i, key := 1, in.key; file.Inputs[key].Value != ""; i, key = i+1, fmt.Sprintf("%s[%d]", in.key, i) {
			input := file.Inputs[key]
			if isPath := in.key == in.flag; isPath {
				input.Value, err = c.inputPath(input.Value)
				if errors.Is(err, fs.ErrNotExist) && c.Cmd.Name() == "collect" { // It works without charts too.
					continue
				}
				location := fmt.Sprintf("%s:%d:%d: inputs.%s", layout.ConfigFile, input.Line, input.Column, in.key)
				if errors.Is(err, fs.ErrNotExist) && in.key == "charts" { // CI and other clones often lack the folder.
					c.note("%s: %v, so this setting is ignored", location, err)
					continue
				}
				if err != nil {
					return fmt.Errorf("%s: %w; correct it, or pass --%s", location, err, in.flag)
				}
			}
			_ = f.Value.Set(input.Value) // a string flag takes any text
		}
	}
	return nil
}

// applyVersions takes the versions of Argo CD and Helm from .apl.yaml, unless flags set them.
func (c *Command) applyVersions(read func() (config.Config, error)) error {
	file, err := read()
	isHelmTyped := c.Cmd.Flags().Changed("helm")
	if err != nil && !isHelmTyped {
		return err
	}
	if !c.Has("base") { // A preview takes that version from its base.
		c.ArgoCDSetting = file.ArgoCD
	}
	hasOwnHelm := file.Helm != helmversion.Auto && !file.HelmFollowsArgoCD
	switch {
	case c.Helm != helmversion.OfArgoCD:
	case hasOwnHelm && !isHelmTyped:
		c.Helm = file.Helm
	case c.ArgoCDSetting != "" && !c.Has(ArgoVersionFlag):
		c.Helm = move.HelmOf(c.Helm, c.ArgoCDSetting)
	}
	return nil
}

// ReadInputs reads .apl.yaml. It returns an error only if the file is invalid and seems to set "inputs", "helm" or "argocd".
// Other errors, including a missing repo, are left for the command to report.
func (c *Command) ReadInputs() (config.Config, error) {
	t, _ := repotree.Open(cmp.Or(c.StagedDir, c.ConfigDir()))
	if t == nil {
		return config.Config{}, nil
	}
	defer t.Close()
	data, _ := t.ConfigText()
	parsed, err := config.Parse(layout.ConfigFile, data)
	switch {
	case err == nil:
		return *parsed, nil
	case setsDefaults.Match(data):
		return config.Config{}, err
	}
	return config.Config{}, nil
}

var setsDefaults = regexp.MustCompile(`(?i)input|helm:|argocd:`)

// inputPath resolves a path relative to the folder of .apl.yaml, and checks that it is a folder or a regular file.
func (c *Command) inputPath(path string) (string, error) {
	if strings.HasPrefix(path, `\`) || strings.HasPrefix(path, "//") || strings.HasPrefix(path, `/\`) {
		return "", errors.New("network paths are not allowed")
	}
	if !filepath.IsAbs(path) {
		path = filepath.Join(c.ConfigDir(), path)
	}
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return "", fmt.Errorf("%q: %w", path, repotree.WithoutPath(err))
	case !info.IsDir() && !info.Mode().IsRegular(): // reading a pipe or a device may never end
		return "", fmt.Errorf("%q: %w", path, repotree.ErrIrregular)
	}
	return path, nil
}

// ConfigDir returns the folder of .apl.yaml, which is --repo if that is set. Otherwise it is the nearest folder upwards
// that has .apl.yaml or env/, or "." if there is none.
func (c *Command) ConfigDir() string {
	here, _ := os.Getwd() // on an error, the loop is skipped
	for dir := "."; c.Repo.Dir == "" && here != filepath.Dir(here); dir, here = filepath.Join(dir, ".."), filepath.Dir(here) {
		if _, err := os.Lstat(filepath.Join(dir, layout.ConfigFile)); err == nil || IsValuesRepo(dir) {
			return dir
		}
	}
	return cmp.Or(c.Repo.Dir, ".")
}
