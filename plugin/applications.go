package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/preflight"
)

// maxOtherKinds bounds the warnings about objects in one input that are not Applications.
const maxOtherKinds = 10

// readApplications reads the inputs of -f. Finding none is an error: a command that failed before the pipe looks like
// that, and so does an empty list of another API group's Applications.
func (c *command) readApplications(ctx context.Context, filenames []string) (apps []*argocd.Application, err error) {
	documents, others, empty := 0, 0, ""
	err = eachInput(ctx, "-f", filenames, c.streams.In, func(name string, r io.Reader) error {
		summary, err := argocd.Read(name, r, func(a *argocd.Application) error { apps = append(apps, a); return nil })
		if documents, others = documents+summary.Documents, others+len(summary.Others); summary.Documents == 0 {
			empty = cmp.Or(empty, name)
		}
		for i, o := range summary.Others {
			if i == maxOtherKinds {
				c.warn("%s: skipped %d more kinds of objects", name, len(summary.Others)-i)
				break
			}
			c.warn("%s:%d: %s %s is not an Argo CD Application; skipped %d", name, o.Line, o.APIVersion, o.Kind, o.Count)
		}
		return err
	})
	switch {
	case err != nil:
	case documents == 0:
		err = errEmptyInput
	case empty != "":
		err = fmt.Errorf("-f %s: it is empty; did the command that wrote it fail?", empty)
	case len(apps) == 0 && others > 0:
		err = errors.New("the input of -f holds objects, and none is an Application (argoproj.io/v1alpha1)")
	case len(apps) == 0:
		err = errors.New("the input of -f holds no Application; use kubectl get applications.argoproj.io -A -o yaml")
	default:
		c.warnOfCopies(apps)
	}
	return apps, err
}

// warnOfCopies names the inputs that repeat an Application, once for each pair of files.
func (c *command) warnOfCopies(apps []*argocd.Application) {
	first, warned := map[[2]string]*argocd.Application{}, map[[2]string]bool{}
	for _, a := range apps {
		name := [2]string{a.Namespace(), a.Name()}
		if b := first[name]; b == nil {
			first[name] = a
		} else if pair := [2]string{b.File, a.File}; !warned[pair] {
			warned[pair] = true
			c.warn("%s:%d: Application %s is also at %s:%d; give -f only one copy", a.File, a.Line, a.Name(), b.File, b.Line)
		}
	}
}

// recorded reads Applications from files in place of the cluster. There too, -n names Argo CD's namespace.
func (c *command) recorded(ctx context.Context, filenames []string) ([]*argocd.Application, error) {
	apps, err := c.readApplications(ctx, filenames)
	if namespace := *c.connection.flags.Namespace; err == nil && namespace != "" && !anyIn(namespace, apps) {
		err = fmt.Errorf("the input of -f has no Application in namespace %s; -n names Argo CD's namespace. "+
			"To select apps, name them as namespace/releaseName", namespace)
	}
	return apps, cmp.Or(err, c.connection.checkPlatform(apps))
}

func anyIn(namespace string, apps []*argocd.Application) bool {
	return slices.ContainsFunc(apps, func(a *argocd.Application) bool { return a.Namespace() == namespace })
}

// clientOrFiles connects for a command that can also read -f.
func (c *command) clientOrFiles() (*cluster.Client, error) {
	client, err := c.connection.client()
	if errors.Is(err, errNoCluster) {
		err = fmt.Errorf("%w, or pass the Applications with -f", err)
	}
	return client, err
}

func (c *command) reading(done int) { c.streams.Progress("reading Applications", done, 0) }

// listApplications reads the Applications of Argo CD's namespace, which must have some.
func (c *command) listApplications(ctx context.Context, client *cluster.Client) ([]*argocd.Application, error) {
	apps, err := client.Applications(ctx, cluster.ListOptions{Namespace: c.connection.namespace(), Progress: c.reading})
	if err == nil && len(apps) == 0 {
		err = noApplications(c.connection.namespace())
	}
	return apps, cmp.Or(err, c.connection.checkPlatform(apps))
}

func noApplications(namespace string) error {
	return fmt.Errorf("no Application found in namespace %s; check -n (Argo CD's namespace) and --context", namespace)
}

// readPlatform is readAll for a command that works on the platform's apps.
func (c *command) readPlatform(ctx context.Context, client *cluster.Client) ([]*argocd.Application, *preflight.Facts, error) {
	apps, facts, err := c.readAll(ctx, client)
	return apps, facts, cmp.Or(err, c.connection.checkPlatform(apps))
}

// readAll reads the Applications of all namespaces or, without that permission, of Argo CD's own, where the
// platform's are. The facts say what could not be read.
func (c *command) readAll(ctx context.Context, client *cluster.Client) ([]*argocd.Application, *preflight.Facts, error) {
	namespace := c.connection.namespace()
	apps, denied, err := client.Everywhere(ctx, namespace, c.reading)
	if err != nil || !anyIn(namespace, apps) {
		return nil, nil, cmp.Or(err, noApplications(namespace))
	}
	facts, err := readFacts(ctx, client, namespace)
	if denied != nil {
		unknown := fmt.Sprintf("Applications outside namespace %s: %v", namespace, denied)
		facts.ArgoCD.Unknown = append(facts.ArgoCD.Unknown, unknown)
	}
	return apps, &facts, err
}

// readFacts reads what the preflight checks. A missing permission is noted in the facts, and is no error.
func readFacts(ctx context.Context, client *cluster.Client, namespace string) (facts preflight.Facts, err error) {
	if facts.ArgoCD, err = client.ArgoCD(ctx, namespace); err != nil {
		return facts, err
	}
	if facts.Operator, err = client.Operator(ctx); err != nil {
		return facts, err
	}
	facts.Projects, err = client.Projects(ctx, namespace)
	return facts, err
}
