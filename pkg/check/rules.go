package check

import (
	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmdiff"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/scan"
)

// The rules about values.
const (
	// RuleParse: Helm cannot read a value file, or reads it otherwise than it is written.
	RuleParse = "values-parse"
	// RuleSecret: a value file holds a literal secret.
	RuleSecret = "values-secret"
	// RuleEdited: a managed file is not what the tool wrote.
	RuleEdited = "managed-edited"
	// RuleSchema: the vendor's schema refuses the values, as Helm coalesces them.
	RuleSchema = "values-schema"
	// RuleSchemaUnusable: the vendor's schema cannot judge.
	RuleSchemaUnusable = "schema-unusable"
	// RuleSchemaUnchecked: a part of the vendor's schema was not looked at.
	RuleSchemaUnchecked = "schema-unchecked"
	// RuleSchemaMissing: the chart has no schema.
	RuleSchemaMissing = "schema-missing"
	// RuleChart: the chart is not at hand.
	RuleChart = "chart-missing"
	// RuleUnknownKey: a key that the chart does not know (Options.StrictKeys).
	RuleUnknownKey = "unknown-key"
	// ruleType: a custom value has another type than the chart's default.
	ruleType = "values-type"
	// RuleException: an entry of .apl.yaml accepts nothing.
	RuleException = scan.RuleUnused
	// RuleShadowed: custom overrides what the platform sets.
	RuleShadowed = "shadowed-managed"
)

// The rules about Applications.
const (
	// RuleShape: the Application is not what the layout needs.
	RuleShape = "application-shape"
	// RuleOrder: the value files are not managed and then custom, once each.
	RuleOrder = "value-files-order"
	// RuleInline: the Application holds values itself.
	RuleInline = "inline-values"
	// RuleFileMissing: a value file that the Application names is not there.
	RuleFileMissing = "value-file-missing"
	// RuleOrphanApplication: the settings or the registry have no such app.
	RuleOrphanApplication = "orphan-application"
	// RuleOrphanValues: no Application reads the value files.
	RuleOrphanValues = "orphan-values"
	// RuleOwnedTwice: two Applications apply the same.
	RuleOwnedTwice = "path-owned-twice"
)

// The rules about other files.
const (
	// RuleManifest: a manifest cannot be read, so that Argo CD syncs nothing of its folder.
	RuleManifest = "manifest-parse"
	// ruleInvalid: the API server would refuse an object.
	ruleInvalid = "manifest-invalid"
	// ruleInstance: apl-webhook would refuse an ApplicationInstance or an Operation.
	ruleInstance = "instance-invalid"
	// RulePath: an object is not in the file that is its own.
	RulePath = "artifact-path"
	// RuleArtifactSecret: a manifest holds a literal secret.
	RuleArtifactSecret = "artifact-secret"
	// RuleDuplicate: two files hold one object.
	RuleDuplicate = "duplicate-object"
	// RuleCase: two paths differ in case alone.
	RuleCase = "file-name-case"
	// RuleStray: a file that nothing reads, or a link.
	RuleStray = "stray-file"
	// RuleApps: env/settings/apps.yaml is not as it has to be.
	RuleApps = "apps-yaml"
	// RuleSettings: a settings file is no YAML.
	RuleSettings = "settings-parse"
	// RuleSettingsSecret: a settings file holds a literal secret.
	RuleSettingsSecret = "settings-secret"
	// RuleLeftover: env/apps is still there beside apps.yaml.
	RuleLeftover = "leftover-env-apps"
)

// Rules lists all rules, sorted, with the worst severity that their findings have by themselves.
func Rules() []finding.Rule {
	const e, w, i = finding.Error, finding.Warning, finding.Info
	return []finding.Rule{
		{ID: RuleShape, Severity: e, Summary: "an Application does not match the layout"},
		{ID: RuleApps, Severity: e, Summary: "env/settings/apps.yaml is invalid"},
		{ID: RulePath, Severity: e, Summary: "a resource is in the wrong file"},
		{ID: RuleArtifactSecret, Severity: e, Summary: "a manifest contains a plaintext secret"},
		{ID: RuleChart, Severity: e, Summary: "the chart is not available, so values are not validated"},
		{ID: RuleDuplicate, Severity: e, Summary: "a resource is defined twice"},
		{ID: RuleException, Severity: w, Summary: "an exception in .apl.yaml is unused"},
		{ID: RuleCase, Severity: e, Summary: "two paths differ only in case"},
		{ID: helmdiff.Rule, Severity: w, Summary: "a value differs between Helm 3 and Helm 4"},
		{ID: RuleInline, Severity: e, Summary: "an Application has inline values"},
		{ID: ruleInstance, Severity: e, Summary: "an ApplicationInstance or Operation would be refused"},
		{ID: RuleLeftover, Severity: w, Summary: "env/apps still exists next to env/settings/apps.yaml"},
		{ID: RuleEdited, Severity: e, Summary: "a managed file was edited by hand"},
		{ID: ruleInvalid, Severity: e, Summary: "the API server would reject a resource"},
		{ID: RuleManifest, Severity: e, Summary: "an invalid manifest stops Argo CD from syncing its folder"},
		{ID: RuleOrphanApplication, Severity: w, Summary: "an Application's app is not installed by the platform"},
		{ID: RuleOrphanValues, Severity: w, Summary: "no Application reads these values"},
		{ID: RuleOwnedTwice, Severity: e, Summary: "two Applications manage the same resources"},
		{ID: RuleSchemaMissing, Severity: i, Summary: "the chart has no schema, so values are not validated"},
		{ID: RuleSchemaUnchecked, Severity: w, Summary: "part of the chart's schema was skipped"},
		{ID: RuleSchemaUnusable, Severity: e, Summary: "the chart's schema cannot be used"},
		{ID: RuleSettings, Severity: e, Summary: "a settings file has invalid YAML or a duplicate key"},
		{ID: RuleSettingsSecret, Severity: e, Summary: "a settings file contains a plaintext secret"},
		{ID: RuleShadowed, Severity: i, Summary: "a custom value overrides a managed value"},
		{ID: RuleStray, Severity: e, Summary: "a file is unused"},
		{ID: RuleUnknownKey, Severity: w, Summary: "a key is unknown to the chart"},
		{ID: RuleFileMissing, Severity: e, Summary: "an Application lists a value file that does not exist"},
		{ID: RuleOrder, Severity: e, Summary: "valueFiles is not exactly the managed file, then the custom file"},
		{ID: RuleParse, Severity: e, Summary: "Helm cannot parse a value file, or misreads it"},
		{ID: RuleSchema, Severity: e, Summary: "the values do not match the chart's schema"},
		{ID: RuleSecret, Severity: e, Summary: "a value file contains a plaintext secret"},
		{ID: ruleType, Severity: i, Summary: "a custom value has another type than the chart's default"},
	}
}
