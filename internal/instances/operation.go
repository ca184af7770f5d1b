package instances

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/apps"
	"github.com/kubectl-apl/kubectl-apl/internal/instances/api/ops"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// DefaultServiceAccount is the service account for Jobs and Workflows that do not name one.
const DefaultServiceAccount = "vworkspace-operation-runner"

// Parameters holds the parameters of all Operation types. CheckOperation sets only the fields that apply to the
// Operation's type. It also fills in WorkflowTemplate, Retention and SnapshotClassName from their aliases.
type Parameters struct {
	Image                   string            `json:"image"`
	Command                 []string          `json:"command"`
	Args                    []string          `json:"args"`
	Env                     map[string]string `json:"env"`
	ServiceAccountName      string            `json:"serviceAccountName"`
	RunAsUser               *int64            `json:"runAsUser"`
	BackoffLimit            int32             `json:"backoffLimit"`
	ActiveDeadlineSeconds   *int64            `json:"activeDeadlineSeconds"`
	TTLSecondsAfterFinished *int32            `json:"ttlSecondsAfterFinished"`
	HookName                string            `json:"hookName"`

	WorkflowTemplate           string         `json:"workflowTemplate"`
	Template                   string         `json:"template"`
	WorkflowTemplateParameters map[string]any `json:"workflowTemplateParameters"`

	Retention            string   `json:"retention"`
	TTL                  string   `json:"ttl"`
	StorageLocation      string   `json:"storageLocation"`
	SnapshotVolumes      *bool    `json:"snapshotVolumes"`
	SnapshotClassName    string   `json:"snapshotClassName"`
	CSISnapshotClassName string   `json:"csiSnapshotClassName"`
	IncludedResources    []string `json:"includedResources"`
	ExcludedResources    []string `json:"excludedResources"`

	BackupName             string            `json:"backupName"`
	RestorePVs             *bool             `json:"restorePVs"`
	ExistingResourcePolicy string            `json:"existingResourcePolicy"`
	NamespaceMapping       map[string]string `json:"namespaceMapping"`

	TargetVersion string                `json:"targetVersion"`
	ValuesPatch   *runtime.RawExtension `json:"valuesPatch"`
}

// describe returns the engine of a type, and the parameters that it takes.
func describe(operationType string) (engine string, parameters []string) {
	const job = "image command args env serviceAccountName runAsUser backoffLimit activeDeadlineSeconds ttlSecondsAfterFinished"
	const filters = " includedResources excludedResources"
	row := map[string][2]string{
		ops.RunCommand: {"job", job},
		ops.Migration:  {"helmHookJob", "hookName " + job},
		ops.Runbook:    {"workflow", "workflowTemplate template workflowTemplateParameters serviceAccountName"},
		ops.Backup:     {"velero", "retention ttl storageLocation snapshotVolumes snapshotClassName csiSnapshotClassName" + filters},
		ops.Restore:    {"velero", "backupName restorePVs existingResourcePolicy namespaceMapping" + filters},
		ops.Upgrade:    {"helm", "targetVersion valuesPatch activeDeadlineSeconds"},
	}[operationType]
	return row[0], strings.Fields(row[1])
}

// Exclusive reports whether an Operation may have to wait for others, or they for it.
func Exclusive(o *ops.Operation) bool {
	return o.Spec.Type != ops.RunCommand && o.Spec.Type != ops.Runbook
}

// Conflict reports whether two Operations of one namespace must not run at the same time. A Backup and a Restore
// conflict whatever their targets, because both cover the whole namespace.
func Conflict(a, b *ops.Operation) bool {
	if a.Spec.Type == ops.Backup || b.Spec.Type == ops.Backup {
		return a.Spec.Type == ops.Restore || b.Spec.Type == ops.Restore
	}
	return Exclusive(a) && Exclusive(b) && a.Spec.TargetRef == b.Spec.TargetRef
}

const inParameters = "spec.parameters."

// CheckOperation checks an Operation but not its target. It returns the parameters, with defaults filled in.
func CheckOperation(o *ops.Operation) (params Parameters, p Problems) {
	ref := o.Spec.TargetRef
	p.Refuse(ref.APIVersion != apps.APIVersion || ref.Kind != apps.Kind || len(validation.IsDNS1123Subdomain(ref.Name)) > 0, "spec.targetRef",
		"must be an ApplicationInstance", "write {apiVersion: "+apps.APIVersion+", kind: "+apps.Kind+", name: NAME}")
	engine, known := describe(o.Spec.Type)
	switch {
	case engine == "":
		p.Refuse(true, "spec.type", "unknown type", "write RunCommand, Runbook, Migration, Backup, Restore or Upgrade")
		return params, p
	case o.Spec.Engine == "volsync":
		p.Refuse(true, "spec.engine", "volsync is not supported", finding.Prose("use "+engine))
	default:
		p.Refuse(o.Spec.Engine != engine, "spec.engine", "not the engine of a "+o.Spec.Type, finding.Prose("write "+engine))
	}
	given := Tree(o.Spec.Parameters)
	p.Refuse(given == nil && o.Spec.Parameters != nil, "spec.parameters", "wrong type", "write a map")
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if !slices.Contains(known, name) {
			if delete(given, name); len(p) < 20 {
				p.add(finding.Warning, inParameters+name, "unknown parameter, ignored"+phrase.Suggest(name, known), "")
			}
		}
	}
	p.decode([]byte(phrase.JSON(given)), inParameters, &params)
	params.ServiceAccountName = cmp.Or(params.ServiceAccountName, DefaultServiceAccount)
	params.WorkflowTemplate, params.Retention = cmp.Or(params.WorkflowTemplate, params.Template), cmp.Or(params.Retention, params.TTL)
	params.SnapshotClassName = cmp.Or(params.SnapshotClassName, params.CSISnapshotClassName)
	if days, err := strconv.ParseUint(strings.TrimSuffix(params.Retention, "d"), 10, 16); err == nil && strings.HasSuffix(params.Retention, "d") {
		params.Retention = fmt.Sprintf("%dh", days*24)
	}
	p.checkParameters(o, params)
	return params, p
}

func (p *Problems) checkParameters(o *ops.Operation, params Parameters) {
	refuse := func(condition bool, name, message string, next finding.Advice) {
		p.Refuse(condition, inParameters+name, message, next)
	}
	objectName := func(name, value string) {
		refuse(len(validation.IsDNS1123Subdomain(value)) > 0, name, "missing or invalid name", "use lower-case letters, digits and -")
	}
	objectName("serviceAccountName", params.ServiceAccountName)
	refuse(params.ActiveDeadlineSeconds != nil && *params.ActiveDeadlineSeconds < 1, "activeDeadlineSeconds", "must be greater than 0", "")
	switch o.Spec.Type {
	case ops.RunCommand, ops.Migration:
		refuse(strings.TrimSpace(params.Image) == "", "image", "required", "name the container image")
		refuse(o.Spec.Type == ops.Migration && (params.HookName == "" || len(validation.IsValidLabelValue(params.HookName)) > 0),
			"hookName", "missing or invalid name", "use up to 63 letters, digits and -")
		refuse(params.RunAsUser != nil && len(validation.IsValidUserID(*params.RunAsUser)) > 0, "runAsUser", "not a user ID", "write a number like 1000")
		refuse(params.BackoffLimit < 0, "backoffLimit", "must not be negative", "")
		refuse(*cmp.Or(params.TTLSecondsAfterFinished, new(int32)) < 0, "ttlSecondsAfterFinished", "must not be negative", "")
	case ops.Runbook:
		objectName("workflowTemplate", params.WorkflowTemplate)
	case ops.Backup:
		duration, err := time.ParseDuration(cmp.Or(params.Retention, "0s"))
		refuse(err != nil || duration < 0, "retention", "not a duration", "write it like 720h or 30d")
		if params.SnapshotClassName != "" {
			objectName("snapshotClassName", params.SnapshotClassName)
		}
	case ops.Restore:
		objectName("backupName", params.BackupName)
		refuse(!slices.Contains([]string{"", "none", "update"}, params.ExistingResourcePolicy), "existingResourcePolicy", "unknown policy", "write none or update")
		refuse(len(params.NamespaceMapping) > 0 && !maps.Equal(params.NamespaceMapping, map[string]string{o.Namespace: o.Namespace}),
			"namespaceMapping", "a Restore stays in its own namespace", "remove it")
	case ops.Upgrade:
		refuse(params.TargetVersion == "" && params.ValuesPatch == nil, "targetVersion", "nothing to upgrade", "set targetVersion or valuesPatch")
		refuse(params.ValuesPatch != nil && Tree(params.ValuesPatch) == nil, "valuesPatch", "wrong type", "write a map")
		if params.TargetVersion != "" {
			p.checkVersion(inParameters+"targetVersion", params.TargetVersion)
		}
	}
}

// CheckTarget checks that the target allows the Operation. target is nil if it does not exist.
func CheckTarget(o *ops.Operation, target *apps.ApplicationInstance) (p Problems) {
	const path = "spec.targetRef.name"
	name, capability := apps.Kind+" "+o.Spec.TargetRef.Name, ops.Group+"/"+strings.ToLower(o.Spec.Type)
	switch {
	case target == nil || target.DeletionTimestamp != nil:
		p.Refuse(true, path, name+" not found in namespace "+o.Namespace, "create it first")
	case target.Annotations[capability] != o.Spec.Engine:
		p.Refuse(true, path, name+" lacks the annotation "+capability+": "+o.Spec.Engine, "have its owner add that")
	case o.Spec.Type == ops.Upgrade && (target.Placeholder() || target.Spec.Chart == nil):
		p.Refuse(true, path, name+" has no release to upgrade", "name a managed instance")
	case o.Spec.Type == ops.Upgrade:
		p.Refuse(Tree(o.Spec.Parameters)["valuesPatch"] != nil && Inline(target.Spec.Values) == nil, inParameters+"valuesPatch",
			name+" has no inline values", "edit its Secret or ConfigMap instead")
	}
	return p
}

// SameParameters reports whether two Operations have the same parameters.
func SameParameters(a, b *ops.Operation) bool {
	return values.Equal(Tree(a.Spec.Parameters), Tree(b.Spec.Parameters))
}

// CheckOperationUpdate refuses changes to immutable fields. Approving or starting an Operation freezes its parameters.
func CheckOperationUpdate(old, updated *ops.Operation) (p Problems) {
	const fixed, again = "cannot be changed", "create a new Operation"
	was, is := old.Spec, updated.Spec
	p.Refuse(was.TargetRef != is.TargetRef, "spec.targetRef", fixed, again)
	p.Refuse(was.Type != is.Type, "spec.type", fixed, again)
	p.Refuse(was.Engine != is.Engine, "spec.engine", fixed, again)
	approved := was.Approvals.ApprovedBy != ""
	p.Refuse((approved || old.Started()) && !SameParameters(old, updated), "spec.parameters", fixed+" after an approval or the start", again)
	p.Refuse(approved && was.Approvals != is.Approvals, "spec.approvals", fixed+" after an approval", "delete the Operation to withdraw it")
	p.Refuse(was.Approvals.Required && !is.Approvals.Required, "spec.approvals.required", "cannot be turned off", "have it approved")
	return p
}
