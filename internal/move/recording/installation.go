package recording

import (
	"context"
	"encoding/base64"
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/argoproject"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/resourcefilter"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

type object = map[string]any

// Installation is what a preview and validate need of a cluster. A list is null if it could not be read.
type Installation struct {
	Time time.Time
	// Namespace is that of Argo CD.
	Namespace string
	// OutsideGit is true if the recording lacks the Applications that git has.
	OutsideGit bool
	Namespaces []string
	Projects   []argoproject.Project
	Clusters   []argocd.Cluster
	// BuildOptions is kustomize.buildOptions of argocd-cm, or nil if that could not be read.
	BuildOptions   *string
	ServerSideDiff bool
	// Filter is nil if argocd-cm could not be read, and in the recordings of older versions.
	Filter *resourcefilter.Filter `json:",omitempty"`
	// PodSecurity holds the levels of the namespaces that enforce one. The recordings of older versions lack it.
	PodSecurity map[string]podsecurity.Level `json:",omitempty"`
	// APIServer is zero if it could not be read, and in the recordings of older versions.
	APIServer release.APIServer `json:",omitzero"`
	// Unread has one message for each thing that could not be read.
	Unread []string

	definitions map[string][]object // by API group
}

// ReadInstallation reads the Argo CD of a namespace and its cluster. What the user may not read is listed in Unread.
func ReadInstallation(ctx context.Context, client *cluster.Client, namespace string, now time.Time) (*Installation, error) {
	in := &Installation{Time: now.UTC().Truncate(time.Second), Namespace: namespace}
	steps := []func(context.Context, *cluster.Client) error{
		in.readNamespaces, in.readProjects, in.readSecrets, in.readSettings, in.readDefinitions, in.readAPIServer,
	}
	for _, read := range steps {
		switch err := read(ctx, client); {
		case errors.Is(err, cluster.ErrForbidden), errors.Is(err, cluster.ErrNotFound), errors.Is(err, cluster.ErrNoKind):
			in.Unread = append(in.Unread, err.Error())
		case err != nil:
			return nil, err
		}
	}
	return in, nil
}

func (in *Installation) readNamespaces(ctx context.Context, client *cluster.Client) error {
	namespaces, err := client.ListMetadata(ctx, "", "Namespace")
	if err != nil {
		return err
	}
	in.PodSecurity = map[string]podsecurity.Level{}
	for _, namespace := range namespaces {
		in.Namespaces = append(in.Namespaces, namespace.Name)
		if level := podsecurity.LevelOf(namespace.Labels); level.Name != "" {
			in.PodSecurity[namespace.Name] = level
		}
	}
	slices.Sort(in.Namespaces)
	return nil
}

func (in *Installation) readAPIServer(ctx context.Context, client *cluster.Client) (err error) {
	in.APIServer, err = client.APIServer(ctx)
	return err
}

// readProjects keeps only the rules of each project. Its roles can hold tokens.
func (in *Installation) readProjects(ctx context.Context, client *cluster.Client) error {
	objects, err := client.Objects(ctx, "argoproj.io", argoproject.Kind, cluster.ListOptions{Namespace: in.Namespace})
	if err != nil {
		return err
	}
	in.Projects = []argoproject.Project{}
	for _, o := range objects {
		spec := object{}
		for key, value := range kubefields.NestedMap(o, "spec") {
			listsKinds := strings.HasSuffix(key, "ResourceWhitelist") || strings.HasSuffix(key, "ResourceBlacklist")
			if listsKinds || key == "destinations" || key == "sourceNamespaces" {
				spec[key] = value
			}
		}
		p := argoproject.Project{Name: kubefields.NestedString(o, "metadata", "name"), Namespace: in.Namespace, Spec: spec}
		for _, url := range kubefields.NestedStrings(o, "spec", "sourceRepos") {
			permit(p, "sourceRepos", argocd.RedactURL(url))
		}
		in.Projects = append(in.Projects, p)
	}
	return nil
}

func permit(p argoproject.Project, list string, item any) {
	p.Spec[list] = append(kubefields.Nested[[]any](p.Spec, list), item)
}

// readSecrets keeps the names, addresses and labels of the clusters. It gives each project the repos and clusters that a
// Secret assigns to it, as Argo CD does.
func (in *Installation) readSecrets(ctx context.Context, client *cluster.Client) error {
	objects, err := client.Objects(ctx, "", "Secret", cluster.ListOptions{Namespace: in.Namespace})
	if err != nil {
		return err
	}
	in.Clusters = []argocd.Cluster{}
	detector := secret.New()
	for _, o := range objects {
		c, isCluster := argocd.ClusterOf(o)
		if isCluster {
			found := mask.Find(detector, kubefields.NestedMap(o, "metadata"))
			for key, text := range c.Annotations {
				c.Annotations[key] = found.Hide(text)
			}
			in.Clusters = append(in.Clusters, c)
		}
		i := slices.IndexFunc(in.Projects, func(p argoproject.Project) bool { return p.Name == entryOf(o, "project") })
		switch {
		case i < 0:
		case isCluster:
			permit(in.Projects[i], "destinations", object{"name": c.Name, "server": c.Server, "namespace": "*"})
		case kubefields.NestedString(o, "metadata", "labels", argocd.TypeLabel) == "repository":
			permit(in.Projects[i], "sourceRepos", argocd.RedactURL(entryOf(o, "url")))
		}
	}
	return nil
}

func entryOf(secret object, key string) string {
	text, _ := base64.StdEncoding.DecodeString(kubefields.NestedString(secret, "data", key)) // The API server has checked it.
	return string(text)
}

// readSettings leaves out the arguments of --env, which can be secret, and which no preview needs.
func (in *Installation) readSettings(ctx context.Context, client *cluster.Client) error {
	settings, err := client.ConfigMap(ctx, in.Namespace, "argocd-cm")
	if err != nil {
		return err
	}
	in.BuildOptions = new(environmentOption.ReplaceAllString(settings.Data["kustomize.buildOptions"], ""))
	if filter, ok := resourcefilter.Parse(func(key string) string { return settings.Data[key] }); ok {
		in.Filter = &filter
	}
	parameters, err := client.ConfigMap(ctx, in.Namespace, "argocd-cmd-params-cm")
	if errors.Is(err, cluster.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	in.ServerSideDiff = parameters.Data["controller.diff.server.side"] == "true"
	return nil
}

var environmentOption = regexp.MustCompile(`(^|\s)(--env|-e)[\s=]+\S+`)

// Known returns the facts of a recording, without its Applications. The recording may be nil.
func (c *Cluster) Known() facts.Cluster {
	if c == nil {
		return facts.Cluster{}
	}
	known := facts.FromCapabilities(c.Capabilities, c.Facts.ArgoCD.Version)
	known.Recording = c.name
	in := c.Installation
	if in == nil {
		return known
	}
	known.Time = in.Time
	known.Namespace = in.Namespace
	known.Namespaces = in.Namespaces
	known.PodSecurity = in.PodSecurity
	known.Clusters = in.Clusters
	known.Projects = in.Projects
	known.AllProjects = in.Projects != nil
	known.GlobalProjects = c.Facts.Projects.Inherited
	known.ServerSideDiff = in.ServerSideDiff
	known.Filter = in.Filter
	known.APIServer = in.APIServer
	known.BuildOptions = in.BuildOptions
	known.Definitions = []dryrun.Source{definitionsOf(c.files)}
	return known
}
