// Package helmfileinput assembles values-repo.yaml, the input of the platform's helmfile, from the settings under env/.
// It follows getFileMaps and loadValues in src/common/repo.ts of linode/apl-core.
package helmfileinput

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// File is the name of the assembled file in ENV_DIR.
const File = "values-repo.yaml"

// shape selects how the files of a pattern are combined.
type shape int

const (
	merged shape = iota // the files' specs are merged
	named               // a map of specs, by metadata.name
	listed              // a list of specs, each with its name
)

// fileMap maps the files that match a pattern under env/ to a key. The key may contain the placeholders TEAM, for the
// name of the team's folder, and FILE, for the name of the file.
type fileMap struct {
	pattern, key string
	shape        shape
}

func fileMaps() []fileMap {
	all := []fileMap{
		{"apps/*", "apps.FILE", merged},
		{"catalogs/*", "catalogs.FILE", merged},
		{"databases/*", "databases.FILE", merged},
		{"users/*", "users", listed},
		{"teams/*/*settings", "teamConfig.TEAM.settings", merged},
		{"teams/*/*apps", "teamConfig.TEAM.apps", merged},
		{"teams/*/policies/*", "teamConfig.TEAM.policies", named},
	}
	for _, name := range []string{"cluster", "ingress", "versions"} {
		all = append(all, fileMap{"settings/" + name, name, merged})
	}
	for _, name := range []string{"alerts", "dns", "kms", "obj", "oidc", "otomi", "platformBackups", "smtp"} {
		all = append(all, fileMap{"settings/*" + name, name, merged})
	}
	for _, name := range []string{"builds", "codeRepos", "netpols", "projects", "services", "workloads"} {
		all = append(all, fileMap{"teams/*/" + name + "/*", "teamConfig.TEAM." + name, listed})
	}
	return all
}

// Input is a file that the operator loads into its settings.
type Input struct {
	Name    string
	fileMap fileMap
}

// Inputs returns the files that the operator loads, in the order in which they are merged. A decrypted copy named
// FILE.dec takes the place of FILE.
func Inputs(repo fs.FS) []Input {
	var inputs []Input
	for _, m := range fileMaps() {
		files, _ := fs.Glob(repo, "env/"+m.pattern+".yaml*") // the patterns are valid
		for _, file := range files {
			if info, err := fs.Stat(repo, file); err == nil && info.IsDir() || strings.Contains(file, "/.") ||
				path.Ext(strings.TrimSuffix(file, ".dec")) != ".yaml" || slices.Contains(files, file+".dec") {
				continue
			}
			inputs = append(inputs, Input{Name: file, fileMap: m})
		}
	}
	return inputs
}

// AddTo merges the file's document into the settings. It can modify the document, and keep parts of it.
func (in Input) AddTo(settings, doc map[string]any) error {
	return in.fileMap.add(settings, in.Name, doc)
}

// Assemble returns the combined settings of a values repo. They lack otomi.git, which the operator adds from its
// Secret. An encrypted file is an error, unless the same folder has a decrypted copy named FILE.dec.
func Assemble(repo fs.FS) (map[string]any, error) {
	tree := map[string]any{}
	for _, input := range Inputs(repo) {
		doc, err := Read(repo, input.Name)
		if err != nil {
			return nil, err
		}
		if err := input.AddTo(tree, doc); err != nil {
			return nil, err
		}
	}
	return tree, nil
}

func (m fileMap) add(tree map[string]any, file string, doc map[string]any) error {
	base := strings.TrimPrefix(strings.TrimSuffix(strings.TrimSuffix(path.Base(file), ".dec"), ".yaml"), "secrets.")
	var at values.Path
	for key := range strings.SplitSeq(strings.NewReplacer("TEAM", strings.Split(file, "/")[2], "FILE", base).Replace(m.key), ".") {
		at = at.Key(key)
	}
	name, order := kubefields.NestedString(doc, "metadata", "name"), "name"
	if m.key == "users" {
		name, order = base, "email"
	}
	spec, isMap := doc["spec"].(map[string]any)
	if !isMap && doc["spec"] != nil || m.shape != merged && (spec == nil || name == "") {
		return fmt.Errorf("%s: expected metadata.name and a map under spec; correct the file", file)
	}
	before, _ := values.Lookup(tree, at)
	switch m.shape {
	case merged:
		values.Put(tree, at, merge(before, spec))
	case named:
		values.Put(tree, at, merge(before, map[string]any{name: spec}))
	case listed:
		spec["name"] = name
		list, _ := before.([]any)
		list = append(list, spec)
		locale := collate.New(language.English) // sort as JavaScript's localeCompare does
		slices.SortStableFunc(list, func(a, b any) int {
			return locale.CompareString(kubefields.NestedString(a.(map[string]any), order), kubefields.NestedString(b.(map[string]any), order))
		})
		values.Put(tree, at, list)
	}
	return nil
}

// merge modifies base as lodash's merge does. Unlike Helm, it merges lists item by item.
func merge(base, over any) any {
	switch over := over.(type) {
	case map[string]any:
		into, ok := base.(map[string]any)
		if !ok {
			into = map[string]any{}
		}
		for key, value := range over {
			into[key] = merge(into[key], value)
		}
		return into
	case []any:
		into, _ := base.([]any)
		into = append(into, make([]any, max(0, len(over)-len(into)))...)
		for i, item := range over {
			into[i] = merge(into[i], item)
		}
		return append([]any{}, into...) // copied so that an empty list is not nil
	}
	return over
}
