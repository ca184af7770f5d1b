package plugin

import (
	"bytes"
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/appname"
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
	target, original, err := o.readObject(ctx, namespace)
	if err != nil {
		return err
	}
	o.edited = target.App()
	const instructions = "%s as the app %s renders it. Your changes become overrides of the keys that reach them.\n%s"
	return o.editDraft(ctx, fmt.Sprintf(instructions, target.Name(), target.App(), howToEnd), original, func(d *draft) (*overrides.Edits, error) {
		o.streams.busy(ctx, "finding the keys")
		o.clone = nil // The branch may have moved while the editor was open.
		target, current, err := o.readObject(ctx, namespace)
		if err != nil {
			return nil, err
		}
		if !bytes.Equal(current, d.original) {
			return nil, errOutdatedDraft
		}
		wanted, err := target.WantedAs(ctx, d.text)
		if err != nil {
			return nil, err
		}
		return overrides.ChangeObjects(ctx, overrides.ChangeRequest{EditRequest: o.editRequest(), Wanted: []overrides.Wanted{wanted}})
	})
}

// readObject renders the object from today's files, and returns the text to edit.
func (o *editOptions) readObject(ctx context.Context, namespace string) (overrides.Target, []byte, error) {
	finder, err := o.finder(ctx, o.tree)
	if err != nil {
		return overrides.Target{}, nil, err
	}
	finder.Namespace = namespace
	target, err := finder.Object(ctx, o.app)
	if err != nil {
		return target, nil, err
	}
	text, err := target.Draft(ctx)
	return target, text, err
}
