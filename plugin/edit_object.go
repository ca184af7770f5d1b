package plugin

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/appname"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// namesObject reports whether the argument is an object such as deployment/wiki, and not an app such as docs/wiki.
func (o *editOptions) namesObject(ctx context.Context) (bool, error) {
	repo, err := o.tree.Repo(ctx)
	if err != nil {
		return false, err
	}
	if len(appname.Matches(o.kindWord, repo.Apps())) > 0 {
		return false, fmt.Errorf("%s is an app, which takes no second argument; add --path for one value, or write an object as KIND/NAME", o.kindWord)
	}
	name := workload.ParseName(o.name)
	isApp := len(appname.Matches(o.name, repo.Apps())) > 0
	editsValue := len(o.key) > 0 // With --path, the command edits a value of the object's app.
	if o.kindWord != "" {
		return !editsValue, nil
	}
	if name.Kind == "" || editsValue || isApp {
		return false, nil
	}
	// In docs/wki, the supposed kind "docs" is the namespace of an app. So the user has probably mistyped an app.
	beginsWithNamespace := slices.ContainsFunc(repo.Apps(), func(id app.ID) bool { return id.Namespace == name.Kind })
	isMistypedApp := beginsWithNamespace && !name.HasBuiltInKind()
	return !isMistypedApp, nil
}

// readObject returns the text of a rendered object.
func (o *editOptions) readObject(ctx context.Context) (*overrides.Draft, error) {
	o.streams.busy(ctx, "finding the object")
	namespace := o.connection.namedNamespace()
	o.releaseNamespace() // Clear -n: it names the object's namespace, and --wait must not look for Argo CD there.
	repo, err := o.readRepo(ctx)
	if err != nil {
		return nil, err
	}
	return overrides.DraftObject(ctx, repo, namespace, o.name)
}

// readArgoDraft returns the text to edit outside a values repo: an object, or with --path one value of an app.
func (o *editOptions) readArgoDraft(ctx context.Context) (*overrides.Draft, error) {
	o.streams.busy(ctx, "finding the object")
	repo, err := o.readRepo(ctx)
	if err != nil {
		return nil, err
	}
	defer repo.Argo.Close()
	namespace := o.connection.namedNamespace()
	isApp := len(argoapps.Matching(repo.Argo.Apps, o.name)) > 0
	if len(o.key) == 0 && !isApp {
		return overrides.DraftObject(ctx, repo, namespace, o.name)
	}
	name := o.name
	if !isApp {
		apps, err := overrides.AppsOf(ctx, repo, namespace, []string{o.name})
		if err != nil {
			return nil, err
		}
		name = apps[0]
	}
	return overrides.DraftValues(ctx, repo, name, o.key)
}
