package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxOtherKinds limits the warnings, for each input, about objects that are not Applications.
const maxOtherKinds = 10

// ReadApplications reads the Applications in the files of -f. It is an error if there are none: the command that wrote
// the input has probably failed, or has listed the Applications of another API group.
func (c *Command) ReadApplications(ctx context.Context, filenames []string) ([]*argocd.Application, error) {
	return c.readApplicationsWith(ctx, filenames, argocd.Read, func() bool { return false })
}

// applicationReader is argocd.Read, or a function that wraps it.
type applicationReader func(name string, r io.Reader, each func(*argocd.Application) error) (argocd.Summary, error)

// readApplicationsWith reads each file with a function. If hasMore holds after that, the files need no Application.
func (c *Command) readApplicationsWith(ctx context.Context, filenames []string, read applicationReader, hasMore func() bool) ([]*argocd.Application, error) {
	var apps []*argocd.Application
	documents, others, empty := 0, 0, ""
	err := EachInput(ctx, "-f", filenames, c.Streams.In, func(name string, r io.Reader) error {
		summary, err := read(name, r, func(a *argocd.Application) error { apps = append(apps, a); return nil })
		if documents, others = documents+summary.Documents, others+len(summary.Others); summary.Documents == 0 {
			empty = cmp.Or(empty, name)
		}
		for i, o := range summary.Others {
			if i == maxOtherKinds {
				c.Warn("%s: skipped %d more kinds of objects", name, len(summary.Others)-i)
				break
			}
			c.Warn("%s:%d: %s %s is not an Argo CD Application; skipped %d", name, o.Line, o.APIVersion, o.Kind, o.Count)
		}
		return err
	})
	switch {
	case err != nil:
	case documents == 0:
		err = ErrEmptyInput
	case empty != "":
		err = fmt.Errorf("-f %s: it is empty; did the command that wrote it fail?", empty)
	case len(apps) == 0 && hasMore():
	case len(apps) == 0 && others > 0:
		err = errors.New("the input of -f has objects, but no Application (argoproj.io/v1alpha1)")
	case len(apps) == 0:
		err = finding.Errorf("the input of -f holds no Application; use %s", finding.Command("kubectl get applications.argoproj.io -A -o yaml"))
	default:
		c.warnDuplicates(apps)
	}
	return apps, err
}

// warnDuplicates warns about Applications that appear twice, once for each pair of files.
func (c *Command) warnDuplicates(apps []*argocd.Application) {
	first, warned := map[[2]string]*argocd.Application{}, map[[2]string]bool{}
	for _, a := range apps {
		name := [2]string{a.Namespace(), a.Name()}
		if b := first[name]; b == nil {
			first[name] = a
		} else if pair := [2]string{b.File, a.File}; !warned[pair] {
			warned[pair] = true
			c.Warn("%s:%d: the Application %q is defined a second time, after %s:%d; pass only one of the copies with -f", a.File, a.Line, a.Name(), b.File, b.Line)
		}
	}
}

// ReadLiveFiles reads the live Applications from files. As with a cluster, -n names Argo CD's namespace.
func (c *Command) ReadLiveFiles(ctx context.Context, filenames []string) ([]*argocd.Application, error) {
	apps, err := c.ReadApplications(ctx, filenames)
	if err != nil {
		return nil, err
	}
	if namespace := *c.Connection.Flags.Namespace; namespace != "" && !move.AnyIn(namespace, apps) {
		return nil, fmt.Errorf("the files passed with -f have no Application in namespace %s. Use -n only for Argo CD's own namespace. "+
			"To select an app, pass NAMESPACE/RELEASE as an argument", namespace)
	}
	return apps, move.CheckNamespace(c.Connection.Namespace(), apps)
}

// ClientOrFiles returns a cluster client. If no cluster is configured, the error suggests -f.
func (c *Command) ClientOrFiles() (*cluster.Client, error) {
	client, err := c.Connection.Client()
	if errors.Is(err, move.ErrNoCluster) {
		err = fmt.Errorf("%w, or pass the Applications with -f", err)
	}
	return client, err
}
