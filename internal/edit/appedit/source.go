package appedit

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
)

// Ref names an app that need not be loaded yet. No two apps of a repository have the same Ref.
type Ref struct {
	// Name is what reports call the app. The sources of one Application have the same Application.
	Name, Application string
	// Namespace is that of the app's destination.
	Namespace string

	// argo is nil for one of App Platform's own apps.
	argo *argoapps.App
}

// Source has the main differences between a values repo and any other Argo CD repository: where the apps and their layers come
// from, and which layer takes an edit. Code elsewhere tests App.Argo for the other differences. NewPlatformSource and
// NewArgoSource return the two kinds, and NewSourceWithAddOns joins them.
type Source interface {
	// Deployed returns the apps that have an Application.
	Deployed() []Ref
	// Others returns the apps without a known Application that may have an object of a name.
	Others(object string) []Ref
	// Readers returns the apps of all kinds that read a file.
	Readers(file string) []Ref
	// IsApp reports whether a name or a pattern fits an app. That wins over an object of the same name.
	IsApp(name string) bool
	// Named returns the apps that a name or a pattern means. Only a pattern can mean several Applications. The namespace
	// decides between the releases of one name, and can be "".
	Named(name, namespace string) ([]Ref, error)
	// List returns the apps that kubectl apl get lists for some names, or for none, in one namespace unless that is "".
	List(names []string, namespace string) ([]Ref, error)
	// Similar returns the end of a message that suggests an app for a mistyped name, or "".
	Similar(name string) string
	// Likeliest returns the groups of apps in which to look for an object of a name first. The namespace can be "".
	Likeliest(name, namespace string) [][]Ref
	// Load returns an app with its layers and its chart.
	Load(ctx context.Context, r Repo, ref Ref) (App, error)
	// Export returns an app as kubectl apl render prints it, but with only some objects.
	Export(ctx context.Context, r Repo, a App, ids []manifest.ID) ([]output.App, error)
	// Past returns a function that describes the past of the first value in a report of an app.
	Past(ctx context.Context, r Repo, a App, hide func(string) string) func(*origin.Report) ValuePast

	// only returns the source with only some of its apps.
	only(refs []Ref) Source
	// charts is like Named, but returns the apps that have Helm values.
	charts(name string) ([]Ref, error)
	searchKeys(ctx context.Context, r Repo, query ideschema.Query) (*ideschema.KeyList, error)
	// edit makes and checks the edit of one app.
	edit(ctx context.Context, r Repo, a App, request EditRequest, files FileEdit, all batch) (*EditResult, error)
	// try returns an app with the chart and the values that an edit would give it. It checks nothing, and needs no place for the edit.
	try(ctx context.Context, r Repo, a App, request valuesedit.Request) (App, error)
	// previewOptions says where a preview finds the repository and the charts.
	previewOptions(r Repo) source.Options
	// reopen returns the same kind of source for the files of r.Tree, which are the later ones of sides. It takes over the sides, and
	// closes them after an error.
	reopen(ctx context.Context, r Repo, sides *source.Repo) (Source, error)
	// preview returns how to open the repository for the preview of some edits, and what to ask of that preview.
	preview(ctx context.Context, r Repo, edits []*EditResult, hasEarlierCommits bool) (source.Options, preview.Request)
	// isListedAs reports whether an entry of that preview is that of an app.
	isListedAs(a App, entry result.App) bool
	// uncommitted returns the files of an app that a commit can leave out, and uncommittedOfAll those of all apps. Both can
	// also return files that have no changes.
	uncommitted(a App) []string
	uncommittedOfAll(ctx context.Context, tree move.WorkTree) ([]string, error)
	close()
}

// ValuePast says who has last changed a value, and what it has replaced.
type ValuePast struct {
	// LastChange is the commit that last changed the value.
	LastChange *valuehistory.Commit `json:"lastChange,omitempty"`
	// Uncommitted is true if the value differs from the value in `HEAD`.
	Uncommitted bool `json:"uncommitted,omitempty"`
	// Hides lists the values that the key overrides, highest precedence first. It is omitted in the platform's values repo.
	Hides []origin.Overridden `json:"hides,omitempty"`
}

func namesOf(refs []Ref) (names []string) {
	for _, ref := range refs {
		names = append(names, ref.Name)
	}
	return names
}
