package admission

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// DefaultBudget is the default time limit for schema validation. The webhook should respond within a second, and the
// largest values take half a second before schema validation starts.
const DefaultBudget = 400 * time.Millisecond

// Judge validates submitted custom values. It is safe for concurrent use.
type Judge struct {
	Detector *secret.Detector
	Schemas  *schema.Cache
	// UnknownChart applies when only other versions of the chart are published. Unevaluable applies when the schema cannot be
	// evaluated, or takes longer than Budget.
	UnknownChart, Unevaluable Policy
	// CallerRenders is true if the caller also checks the values against the chart itself. Otherwise, values are denied
	// if no version of their chart is published, because nothing has checked them.
	CallerRenders bool
	// Budget is the time limit for schema validation; 0 means DefaultBudget. Callers other than the webhook can allow
	// more.
	Budget time.Duration
	// Helm is the major version, "3" or "4". If empty, each chart uses the version that it was published for.
	Helm helmversion.Major
}

// Values is the input of Judge.Values: an app's custom values and the context needed to validate them.
type Values struct {
	App app.ID
	// Name is the file name used in findings; it defaults to submission.Key. Text is the YAML to validate.
	Name, Text string
	// Application is the app's live Application, which identifies the chart.
	Application *argocd.Application
	Catalog     *catalog.Catalog
}

// Submission is a request to create or update a ConfigMap that has submission.Label.
type Submission struct {
	Old, New *corev1.ConfigMap // Old is nil on creation
	User     string            // the requesting user
	Catalog  *catalog.Catalog
	// Application returns the named live Application in Argo CD's namespace, or nil if it does not exist.
	Application func(ctx context.Context, name string) (*argocd.Application, error)
	// MayPatch reports whether User may patch the named Application.
	MayPatch func(ctx context.Context, name string) (bool, error)
}
