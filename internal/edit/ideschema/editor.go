// Package ideschema writes JSON schemas of a values repo's custom files and .apl.yaml, for yaml-language-server. It
// also searches the keys and descriptions that those schemas have.
package ideschema

import (
	"bytes"
	"cmp"
	"context"
	_ "embed"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/moby/sys/atomicwriter"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Dir is the folder of the schemas, at the root of the values repo.
const Dir = ".apl-editor"

//go:embed apl.schema.json
var configSchema []byte

// ConfigSchema returns the schema of .apl.yaml. docs/schema/apl.schema.json is a copy.
func ConfigSchema() []byte {
	var ids []string
	for _, rule := range check.Rules() {
		ids = append(ids, rule.ID)
	}
	return bytes.Replace(configSchema, []byte(`["RULES"]`), []byte(phrase.JSON(ids)), 1)
}

// Result is the setting that tells the YAML language server of your editor which schemas to use. It includes the schemas of
// earlier runs.
//
// Write returns it.
type Result struct {
	Apps, Written int               `json:"-"`
	Findings      []finding.Finding `json:"-"`
	VSCode        bool              `json:"-"` // VSCodeSettings has the setting.
	// Schemas maps each schema to the file that the schema describes.
	Schemas map[string]string `json:"yaml.schemas"`
}

// Request is the input of Write.
type Request struct {
	Apps   []string
	Charts check.Charts
	Helm   helmversion.Major
	// VSCode adds the setting to VSCodeSettings.
	VSCode bool
}

// Write writes the schemas of the named apps, or of all that .apl.yaml does not exclude. An app with a finding of
// severity error keeps its previous schema.
func Write(ctx context.Context, tree *repotree.Tree, request Request) (*Result, error) {
	repo, ids, err := selectApps(ctx, tree, request.Apps, request.Helm)
	if err != nil {
		return nil, err
	}
	if request.VSCode { // A file that cannot be edited stops the run before it writes anything.
		if _, err := readSettings(tree); err != nil {
			return nil, err
		}
	}
	const ignoreFile, configFile = ".gitignore", "apl.schema.json"
	r := &Result{Apps: len(ids), VSCode: request.VSCode, Schemas: map[string]string{}}
	files := map[string]string{ignoreFile: "# " + stamp(ignoreFile) + "\n*\n", configFile: stamped(configFile, string(ConfigSchema()))}
	for _, id := range ids {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if s := r.appSchema(ctx, repo, request.Charts, id); s != nil {
			files[fileOf(id)] = stamped(fileOf(id), phrase.JSON(s)+"\n")
			r.Written++
		}
	}
	targets := map[string]string{configFile: layout.ConfigFile}
	for _, id := range repo.Apps() {
		targets[fileOf(id)] = layout.CustomFile(id)
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	err = r.update(filepath.Join(tree.Dir, Dir), files, targets)
	if err != nil || !request.VSCode {
		return r, err
	}
	return r, writeSettings(tree, r.Schemas)
}

// update writes the files, and removes the schemas of earlier runs that describe none of the targets.
func (r *Result) update(dir string, files, targets map[string]string) error {
	if info, err := os.Lstat(dir); err == nil && !info.IsDir() {
		return fmt.Errorf("%s is a file or a symbolic link; move it away", dir)
	}
	err := os.MkdirAll(dir, 0o755)
	entries, listErr := os.ReadDir(dir)
	ours := map[string]string{}
	for _, e := range entries {
		var text []byte
		if e.Type().IsRegular() {
			text, _ = os.ReadFile(filepath.Join(dir, e.Name())) // an unreadable file is not ours
		}
		if bytes.Contains(text, []byte(stamp(e.Name()))) {
			ours[e.Name()] = string(text)
		} else if files[e.Name()] != "" {
			return fmt.Errorf("%s was not written by this command; move it away", filepath.Join(dir, e.Name()))
		}
	}
	err = cmp.Or(err, listErr)
	for _, name := range values.Keys(files, ours) { // sorted, so .gitignore is first
		switch file := filepath.Join(dir, name); {
		case err != nil:
			return err
		case files[name] == "" && targets[name] == "":
			err = os.Remove(file)
		case files[name] != "" && files[name] != ours[name]:
			err = atomicwriter.WriteFile(file, []byte(files[name]), 0o644)
		}
		// The server resolves "./" from the workspace's root, and matches a pattern against the end of a file's path.
		if targets[name] != "" {
			r.Schemas["./"+Dir+"/"+name] = "/" + targets[name]
		}
	}
	return err
}

// fileOf is unique, because neither part of an ID can have an underscore.
func fileOf(id app.ID) string { return id.Namespace + "_" + id.Release + ".json" }

// stamp marks a file that may be replaced or deleted. It has the file's name, so that a user's copy does not count.
func stamp(name string) string { return "Written by kubectl apl schema editor as " + name + "." }

func stamped(name, object string) string { return `{"$comment":"` + stamp(name) + `",` + object[1:] }

// appSchema returns nil if it reports an error.
func (r *Result) appSchema(ctx context.Context, repo inventory.Repo, charts check.Charts, id app.ID) node {
	reader := appReader{name: id.String(), id: id, findings: &r.Findings}
	read := repo.Read
	repo.Read = func(file string) ([]byte, error) {
		if file == layout.CustomFile(id) { // it may be half written
			return nil, fs.ErrNotExist
		}
		return read(file)
	}
	a, c := reader.load(ctx, repo, charts)
	if c == nil {
		return nil
	}
	s, skipped, err := customSchema(c, a.User())
	if err != nil {
		reader.reportChart(err)
		return nil
	}
	if len(skipped) > 0 {
		reader.report(finding.Warning, check.RuleSchemaUnchecked, "the editor does not follow $ref "+phrase.Value(urlmask.URL(skipped[0])),
			"check these values with "+finding.Command("kubectl apl validate"))
	}
	return s
}
