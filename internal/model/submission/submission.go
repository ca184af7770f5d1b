// Package submission defines the ConfigMap through which users submit an app's custom values, and builds and parses it.
// The package neither validates the values nor accesses a cluster.
package submission

const (
	// Namespace is the only namespace in which submissions are accepted.
	Namespace = "apl-submissions"
	// Label marks a ConfigMap as a submission and routes it to the webhook, if its value is LabelCustom.
	Label = "apl.io/values"
	// LabelCustom is the value of Label.
	LabelCustom = "custom"
	// AppAnnotation names the app, as namespace/releaseName.
	AppAnnotation = "apl.io/app"
	// Key is the only key in the ConfigMap's data. It holds the values.
	Key = "values.custom.yaml"
	// ByAnnotation names the submitter. It is optional, but if set it must match the user who wrote the values.
	ByAnnotation = "apl.io/submitted-by"
	// BaseAnnotation is the hexadecimal SHA-256 of the custom file in the values repo, as the submitter last saw it.
	BaseAnnotation = "apl.io/base"
	// CollectedAnnotation is "<commit> <SHA-256 of the values>". kubectl apl collect sets it, and the next submission
	// removes it. The digest ensures that values edited afterwards no longer count as collected.
	CollectedAnnotation = "apl.io/collected"
	// Webhook is the name of the admission webhook that validates submissions.
	Webhook = "values.apl.io"
	// ProbeKey is a data key that no valid submission has. kubectl apl submit sends it in a dry run to test whether the
	// webhook responds.
	ProbeKey = "is-anybody-there"
)
