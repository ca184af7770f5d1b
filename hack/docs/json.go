package main

import (
	"bytes"
	_ "embed"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"text/template"
)

//go:embed json.tmpl
var jsonTemplate string

// output is a type that commands print with -o json.
type output struct {
	// Commands is Markdown.
	Commands string
	// Kind is the value of the field kind, or "" if the type has no such field.
	Kind   string
	goType string
	// name is the heading of the type, if that is not its kind.
	name    string
	Section *section
}

// outputs returns the rows of the page's first table. TestEveryKindIsDocumented fails if a type is missing.
func outputs() []output {
	return []output{
		{Commands: "`validate`", Kind: "ValidationReport", goType: "pkg/finding.Report"},
		{Commands: "`get` in a values repo", Kind: "AppList", goType: "internal/edit/applist.List"},
		{Commands: "`get APP` for one app of the platform", Kind: "App", goType: "internal/edit/applist.App"},
		{Commands: "`get` in any other repository, or for one add-on", Kind: "SourceList", goType: "internal/edit/argoapps.List"},
		{Commands: "`get --overrides`", Kind: "OverrideList", goType: "internal/edit/appedit.OverrideList"},
		{Commands: "`get --images`", Kind: "ImageList", goType: "internal/preview/output.ImageList"},
		{Commands: "`get --workloads`", Kind: "ContainerList", goType: "internal/edit/objects.ContainerList"},
		{Commands: "`values` for one app", Kind: "EffectiveValues", goType: "internal/edit/appedit.ValueList"},
		{Commands: "`values` for several apps", Kind: "ValuesList", goType: "internal/edit/appedit.ValuesByApp"},
		{Commands: "`values --search`", Kind: "KeyList", goType: "internal/edit/ideschema.KeyList"},
		{Commands: "`why`", Kind: "FieldOrigin", goType: "internal/edit/objects.FieldOrigin"},
		{Commands: "`history APP` for an app of the platform", Kind: "AppHistory", goType: "internal/edit/valuehistory.Report"},
		{Commands: "`history APP` for any other app", Kind: "ObjectHistory", goType: "internal/edit/objecthistory.History"},
		{Commands: "`history` without an app", Kind: "RepoHistory", goType: "internal/edit/objecthistory.Recent"},
		{Commands: "`values --blame`", Kind: "EffectiveValues", goType: "internal/edit/valuehistory.Blame", name: "BlamedValues"},
		{
			Commands: "`values --set`, `values --unset`, `edit APP` and `undo`, for the values of one app",
			Kind:     "EffectiveValues", goType: "internal/edit/appedit.EditResult", name: "EditedValues",
		},
		{
			Commands: "`set`, `patch`, `apply`, `edit KIND/NAME`, an `undo` that reverts files, and any edit of several apps",
			Kind:     "Edits", goType: "internal/edit/appedit.Edits",
		},
		{Commands: "`undo`, if no edit can revert the commit", Kind: "Edits", goType: "internal/edit/undo.Result", name: "RejectedUndo"},
		{Commands: "`diff`", Kind: "DiffReport", goType: "internal/check/compare.Report"},
		{Commands: "`diff --against`", Kind: "AppComparison", goType: "internal/edit/appdiff.Comparison"},
		{Commands: "`diff --base`", Kind: "ChangeReport", goType: "internal/preview/result.Report"},
		{Commands: "`status`", Kind: "StatusReport", goType: "internal/move/status.Report"},
		{Commands: "`status` for several kubeconfig contexts", Kind: "FleetStatusReport", goType: "internal/move.Fleet"},
		{Commands: "`migrate`", Kind: "MigratePlan", goType: "internal/move/migrate.Plan"},
		{Commands: "`migrate --artifacts`", Kind: "HandoverPlan", goType: "internal/move/handover.Plan"},
		{Commands: "`artifacts`", Kind: "ArtifactsPlan", goType: "internal/move/publish.Plan"},
		{Commands: "`settings migrate`", Kind: "SettingsPlan", goType: "internal/valuesrepo/settings.Plan"},
		{Commands: "`reconcile`", Kind: "ReconcilePlan", goType: "internal/edit/reconcileeffect.Result"},
		{Commands: "`remove`", Kind: "RemovePlan", goType: "internal/move/remove.Plan"},
		{Commands: "`rollback`", Kind: "RollbackPlan", goType: "internal/edit/rollbackeffect.Result"},
		{Commands: "`rollback --list`", Kind: "BackupList", goType: "plugin/platform.backupList"},
		{Commands: "`collect`", Kind: "CollectPlan", goType: "internal/move/collect.Plan"},
		{Commands: "`export` with `--dir` or `--repo`", Kind: "ExportPlan", goType: "internal/move/export.Plan"},
		{Commands: "`handoff`", Kind: "HandoffPlan", goType: "internal/move/handoff.Plan"},
		{Commands: "`chart list`", Kind: "ChartList", goType: "internal/move/environments.List"},
		{Commands: "`chart set`, `chart sync` and `chart upgrade`", Kind: "ChartPlan", goType: "internal/move/environments.Plan"},
		{Commands: "`chart adopt`", Kind: "AdoptPlan", goType: "internal/move/environments/appsets.Plan"},
		{Commands: "`schema diff`", goType: "internal/check/drift.Report", name: "SchemaDiff"},
		{Commands: "`schema editor`", goType: "internal/edit/ideschema.Result", name: "EditorSettings"},
		{Commands: "`version`", Kind: "Version", goType: "plugin/platform.versionInfo"},
	}
}

// scalarOf returns the JSON type of a built-in type, or of a type with its own JSON. It returns "" for any other type.
func scalarOf(goType string) string {
	switch goType {
	case "string", "pkg/finding.Advice":
		return "string"
	case "bool", "internal/preview/result.Reach":
		return "boolean"
	case "int", "int32", "int64":
		return "integer"
	case "time.Time":
		return "timestamp"
	case "any":
		return "any"
	}
	return ""
}

// marshalsAsDeclared reports whether a type's own MarshalJSON prints the fields that its tags declare.
func marshalsAsDeclared(goType string) bool { return goType == "internal/cluster.Operation" }

// writeJSON writes the page of JSON fields from the Go files of the module.
func writeJSON(file string, module fs.FS) error {
	page, err := jsonPage(module, outputs())
	if err != nil {
		return fmt.Errorf("describe the JSON fields: %w", err)
	}
	return os.WriteFile(file, page, 0o644)
}

func jsonPage(module fs.FS, outputs []output) ([]byte, error) {
	sections, err := describeTypes(module, outputs)
	if err != nil {
		return nil, err
	}
	functions := template.FuncMap{"cell": strings.NewReplacer("|", `\|`).Replace}
	page := template.Must(template.New("").Funcs(functions).Parse(jsonTemplate))
	var b bytes.Buffer
	err = page.Execute(&b, map[string]any{"Outputs": outputs, "Sections": sections})
	return b.Bytes(), err
}
