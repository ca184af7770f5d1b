package changeset

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

var (
	// documentation matches the paths of files that are written for people.
	documentation = regexp.MustCompile(`(?i)(\.(md|markdown|rst|adoc)|(^|/)(readme|licen[cs]e|changelog|notice|owners|codeowners)(\.txt)?)$`)
	// toolFolder matches the folders in which CI systems and editors keep their settings.
	toolFolder = regexp.MustCompile(`(^|/)\.(github|gitlab|gitea|forgejo|circleci|woodpecker|buildkite|tekton|devcontainer|vscode|idea)/`)
	// hidden matches the paths with a dot file or a dot folder.
	hidden = regexp.MustCompile(`(^|/)\.[^/]`)
	// otherTool matches the paths of the YAML files that well-known tools read, and otherFormat their first keys.
	otherTool = regexp.MustCompile(`(?i)(^|/)((action|(docker-)?compose([.-][^/]*)?|mkdocs|_config|taskfile[^/]*|(azure|bitbucket)-pipelines[^/]*|` +
		`cloudbuild[^/]*|buildspec[^/]*|codecov|lefthook|goreleaser|pnpm-[^/]*|artifacthub-[^/]*)\.ya?ml$|(ansible|group_vars|host_vars)/)|^docs/`)
	otherFormat = regexp.MustCompile(`(?m)^(openapi|swagger|AWSTemplateFormatVersion):|^- (hosts|import_playbook):`)
	// versionKey starts with a literal, which makes the search fast. So IsManifest checks what comes before it.
	versionKey = regexp.MustCompile(`apiVersion["']?\s*:`)
	// program matches the names of the files that a tool or plugin turns into manifests.
	program = regexp.MustCompile(`\.(jsonnet|libsonnet|gotmpl|cue)$`)
)

// IsDocumentation reports whether a file is written for people, judged by its name.
func IsDocumentation(name string) bool { return documentation.MatchString(name) }

// IsData reports whether a file can hold manifests, judged by its name.
func IsData(name string) bool {
	ext := path.Ext(name)
	return ext == ".yaml" || ext == ".yml" || ext == ".json"
}

// isDeployable reports whether a tree has a file that an app could read: a manifest, a value file, or a part of a
// chart, a kustomization or a Jsonnet program. A YAML file counts unless it is known to be another tool's.
func isDeployable(tree *source.Tree, name string) bool {
	info, err := tree.Lstat(name)
	if err != nil {
		return false
	}
	base := path.Base(name)
	_, isOverrides := settings.OverridesOf(name)
	switch {
	case IsDocumentation(name), toolFolder.MatchString(name), isOverrides:
		return false
	case strings.HasPrefix(base, render.OverridePrefix), render.IsKustomization(base), program.MatchString(base):
		return true
	case info.IsDir(): // A submodule can hold anything, but a clone that merely lies in the work tree is not deployed.
		modules, _ := tree.ReadFile(".gitmodules")
		return bytes.Contains(modules, []byte(name))
	case IsInChart(tree, name), IsInKustomization(tree, name):
		return true
	case !IsData(name):
		target, err := tree.Stat(name)
		return err == nil && target.IsDir() // It is a link to a folder.
	}
	text, err := tree.ReadFile(name)
	return err != nil || isDeployableData(name, yamltext.AsUTF8(text))
}

// isDeployableData reports whether a YAML or JSON file can be a manifest, a value file or the input of a generator.
func isDeployableData(name string, text []byte) bool {
	base := path.Base(name)
	switch {
	case len(text) == 0, strings.HasSuffix(base, ".schema.json"):
		return false
	case IsManifest(text), strings.Contains(base, "values"):
		return true
	case path.Ext(name) == ".json":
		return base == "config.json" && !hidden.MatchString(name)
	}
	return !hidden.MatchString(name) && !otherTool.MatchString(name) && !otherFormat.Match(text)
}

// IsManifest reports whether a text has the keys of a Kubernetes object. It need not be valid.
func IsManifest(text []byte) bool {
	for rest := text; ; {
		at := versionKey.FindIndex(rest)
		if at == nil {
			return false
		}
		start := len(text) - len(rest) + at[0]
		if start == 0 || strings.ContainsRune("{,\"' \t\n\f\r", rune(text[start-1])) {
			return bytes.Contains(text, []byte("kind"))
		}
		rest = rest[at[1]:]
	}
}

// IsInToolFolder reports whether a file is among the settings of a CI system or an editor.
func IsInToolFolder(name string) bool {
	return strings.Contains("/"+name, "/.") && toolFolder.MatchString(name) // The pattern alone is slow.
}

// IsFixture reports whether a path is at or below a folder that holds the inputs of tests.
func IsFixture(name string) bool {
	name = "/" + name + "/"
	return strings.Contains(name, "/testdata/") || strings.Contains(name, "/fixtures/")
}

// IsBootstrapOfFlux reports whether a file is in the folder that flux bootstrap writes, and that Flux itself applies.
func IsBootstrapOfFlux(tree *source.Tree, name string) bool {
	dir := path.Dir(name)
	return path.Base(dir) == "flux-system" && Has(tree, path.Join(dir, "gotk-components.yaml"))
}

// HasManifests reports whether a tree has a chart, a kustomization or a manifest, which Applications elsewhere may deploy.
func HasManifests(tree *source.Tree) bool {
	return slices.ContainsFunc(tree.Paths(), func(name string) bool {
		if base := path.Base(name); base == render.ChartFile || render.IsKustomization(base) {
			return true
		}
		if !IsData(name) || IsInToolFolder(name) {
			return false
		}
		text, _ := tree.ReadFile(name) // A file that cannot be read is no manifest.
		return IsManifest(yamltext.AsUTF8(text))
	})
}
