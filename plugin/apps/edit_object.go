package apps

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// readDraft returns the text to edit: an object, the custom file, or one value.
func (o *editOptions) readDraft(ctx context.Context) (*appedit.Draft, error) {
	o.Streams.Busy(ctx, "finding what to edit")
	isObject, err := o.mayNameObject(ctx)
	if err != nil {
		return nil, err
	}
	namespace := o.Connection.NamedNamespace()
	opening := o.forEdit(o.name)
	if isObject {
		opening.names = nil
		o.ReleaseNamespace() // Clear -n: it names the object's namespace, and --wait must not look for Argo CD there.
	}
	cli.TuneGCForSmallHeap(o.Env)
	repo, apps, err := o.open(ctx, opening)
	if err != nil {
		return nil, err
	}
	defer repo.Close()
	switch {
	case o.further != nil:
		return objects.DraftObjects(ctx, repo, namespace, append([]string{o.name}, o.further...))
	case repo.IsApp(o.name):
		return appedit.DraftValues(ctx, repo, o.name, o.key)
	case isObject:
		return objects.DraftObjects(ctx, repo, namespace, []string{o.name})
	}
	return appedit.DraftValues(ctx, repo, apps[0], o.key)
}

// mayNameObject reports whether the argument can be an object such as deployment/wiki, and not an app such as docs/wiki.
func (o *editOptions) mayNameObject(ctx context.Context) (bool, error) {
	editsValue := len(o.key) > 0 // With --path, the command edits a value of the object's app.
	// Only in a values repo does the name of an app look like KIND/NAME.
	if o.IsArgoRepo(ctx) || o.further != nil {
		return !editsValue, nil
	}
	tree, err := cli.OpenTree(o.Repo.Dir)
	if err != nil {
		return false, err
	}
	defer tree.Close()
	repo, err := tree.Repo(ctx)
	if err != nil {
		return false, err
	}
	if len(inventory.AppsNamed(o.kindWord, repo.Apps())) > 0 {
		return false, fmt.Errorf("%s is an app, which takes no second argument; add --path for one value, or write an object as KIND/NAME", o.kindWord)
	}
	name := workload.ParseName(o.name)
	isApp := len(inventory.AppsNamed(o.name, repo.Apps())) > 0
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
