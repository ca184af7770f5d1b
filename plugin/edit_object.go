package plugin

import (
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/appname"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// namesObject reports whether the argument is the KIND/NAME of an object to edit. An app's name wins, and with --path
// an object stands for its app.
func (o *editOptions) namesObject(ctx context.Context) (bool, error) {
	repo, err := o.tree.Repo(ctx)
	if err != nil {
		return false, err
	}
	name := workload.ParseName(o.app)
	if name.Kind == "" || len(o.key) > 0 || len(appname.Matches(o.app, repo.Apps())) > 0 {
		return false, nil
	}
	for _, id := range repo.Apps() {
		if id.Namespace == name.Kind && !name.HasBuiltInKind() { // It is a typo in namespace/release.
			return false, nil
		}
	}
	return true, nil
}

// editObject opens a rendered object, and turns what is saved into an edit of its app.
func (o *editOptions) editObject(ctx context.Context) error {
	o.streams.busy(ctx, "finding the object")
	namespace := o.connection.namedNamespace()
	o.releaseNamespace()
	if err := o.loadFacts(ctx, o.tree); err != nil {
		return err
	}
	target, err := o.readObject(ctx, namespace)
	if err != nil {
		return err
	}
	original, err := target.Draft(ctx)
	if err != nil {
		return err
	}
	o.edited = target.App()
	const instructions = "%s as the app %s renders it. Your changes become overrides of the keys that reach them.\n%s"
	return o.editDraft(ctx, fmt.Sprintf(instructions, target.Name(), target.App(), howToEnd), original, func(d *draft) (*overrides.Edits, error) {
		o.streams.busy(ctx, "finding the keys")
		o.clone = nil // The branch may have moved while the editor was open.
		current, err := o.readObject(ctx, namespace)
		if err != nil {
			return nil, err
		}
		if !values.Equal(current.Object.Tree, target.Object.Tree) {
			return nil, errOutdatedDraft
		}
		wanted, err := current.WantedAs(d.original, d.text)
		if err != nil {
			return nil, err
		}
		return overrides.ChangeObjects(ctx, overrides.ChangeRequest{EditRequest: o.editRequest(), Wanted: []overrides.Wanted{wanted}})
	})
}

// readObject renders the object from today's files.
func (o *editOptions) readObject(ctx context.Context, namespace string) (overrides.Target, error) {
	finder, err := o.finder(ctx, o.tree)
	if err != nil {
		return overrides.Target{}, err
	}
	finder.Namespace = namespace
	return finder.Object(ctx, o.app)
}
