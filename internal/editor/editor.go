// Package editor writes JSON schemas of a values repo's custom files and .apl.yaml, for yaml-language-server.
package editor

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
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

// Result is what Write did. As JSON, it is the server's setting, which includes the schemas of earlier runs.
type Result struct {
	Apps, Written int               `json:"-"`
	Findings      []finding.Finding `json:"-"`
	Schemas       map[string]string `json:"yaml.schemas"`
}

// Write writes the schemas of the named apps, or of all that .apl.yaml does not exclude. An app with a finding of
// severity error keeps its previous schema.
func Write(ctx context.Context, tree *repotree.Tree, charts *workflow.ChartCache, names []string) (*Result, error) {
	repo, listErr := tree.Repo(ctx)
	ids, selectErr := repo.Select(names)
	config, err := tree.Config()
	if err := cmp.Or(listErr, selectErr, err); err != nil {
		return nil, err
	}
	repo.Helm = charts.Helm
	const ignoreFile, configFile = ".gitignore", "apl.schema.json"
	r := &Result{Schemas: map[string]string{}}
	files := map[string]string{ignoreFile: "# " + stamp(ignoreFile) + "\n*\n", configFile: stamped(configFile, string(ConfigSchema()))}
	for _, id := range ids {
		if _, excluded := config.Excluded(id); (!excluded || len(names) > 0) && ctx.Err() == nil {
			r.Apps++
			if s := r.appSchema(ctx, repo, charts, id); s != nil {
				files[fileOf(id)] = stamped(fileOf(id), phrase.JSON(s)+"\n")
				r.Written++
			}
		}
	}
	targets := map[string]string{configFile: layout.ConfigFile}
	for _, id := range repo.Apps() {
		targets[fileOf(id)] = layout.CustomFile(id)
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return r, r.update(filepath.Join(tree.Dir, Dir), files, targets)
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
			temp := file + "." + rand.Text()
			if err = os.WriteFile(temp, []byte(files[name]), 0o644); err == nil {
				err = os.Rename(temp, file)
			}
			_ = os.Remove(temp) // it only exists after an error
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
	report := func(severity finding.Severity, rule string, message any, next string) node {
		r.Findings = append(r.Findings,
			finding.Finding{Severity: severity, Rule: rule, App: id.String(), Message: fmt.Sprint(message), Next: next})
		return nil
	}
	read := repo.Read
	repo.Read = func(file string) ([]byte, error) {
		if file == layout.CustomFile(id) { // it may be half written
			return nil, fs.ErrNotExist
		}
		return read(file)
	}
	a, err := repo.App(id)
	if err != nil {
		return report(finding.Error, check.RuleParse, err, "run kubectl apl validate")
	}
	if a.Application == nil {
		return report(finding.Warning, check.RuleOrphanValues, "no Application names a chart", "run kubectl apl validate")
	}
	source, err := a.Application.ChartSource()
	if err != nil {
		return report(finding.Error, check.RuleChart, err, "correct the Application's source")
	}
	c, err := charts.Chart(ctx, live.ChartSource(source))
	if err != nil {
		return report(finding.Error, check.RuleChart, err, workflow.NextForChart(err))
	}
	s, skipped, err := customSchema(c, a.User())
	if unusable, ok := errors.AsType[*schema.Error](err); ok {
		return report(finding.Error, check.RuleSchemaUnusable, err, unusable.Next)
	} else if err != nil {
		return report(finding.Error, check.RuleChart, err, "correct the chart")
	}
	if err := c.Incomplete(); err != nil {
		report(finding.Warning, check.RuleSchemaUnchecked, err, "until then, the editor lacks the keys of these subcharts")
	}
	if len(skipped) > 0 {
		report(finding.Warning, check.RuleSchemaUnchecked, "the editor does not follow $ref "+phrase.Value(redact.URL(skipped[0])),
			"check these values with kubectl apl validate")
	}
	return s
}
