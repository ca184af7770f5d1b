package cluster

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// ArgoCD describes an Argo CD installation. Fields that could not be read are empty, and Unknown gives the reasons.
type ArgoCD struct {
	// Version is a version such as v3.2.11. It comes from the repo server, which renders charts, or else argocd-server.
	Version string
	// TrackingMethod is application.resourceTrackingMethod in argocd-cm: annotation, label or annotation+label. Empty
	// means the version's default.
	TrackingMethod string
	// InstanceLabelKey is application.instanceLabelKey. Empty means the default.
	InstanceLabelKey string
	// InstallationID distinguishes Argo CD installations that deploy to the same cluster. It may be empty.
	InstallationID string
	// CompareOptions is the raw YAML of resource.compareoptions.
	CompareOptions string
	// Repositories lists the sorted, redacted URLs of Argo CD's repositories and credential templates. They come from its
	// Secrets and, before Argo CD 3.0, also from argocd-cm.
	Repositories []string
	// Unknown has one message for each item that could not be read.
	Unknown []string
}

// Operator is the state of the apl-operator Deployment.
type Operator struct {
	// Found is true if the Deployment exists. The Replicas and Ready fields are its desired and ready replica counts.
	Found           bool
	Replicas, Ready int32
	// Unknown is the reason why the Deployment could not be read, if any.
	Unknown string
}

// Running reports whether the operator has desired or ready replicas.
func (o Operator) Running() bool { return o.Found && (o.Replicas > 0 || o.Ready > 0) }

// ArgoCD reads the configuration of the Argo CD in a namespace. Forbidden or missing objects are recorded in Unknown.
// Other failures, such as an unreachable cluster, are returned as errors.
func (c *Client) ArgoCD(ctx context.Context, namespace string) (ArgoCD, error) {
	var out ArgoCD
	for _, read := range []func(context.Context, string, *ArgoCD) error{c.argoVersion, c.configMap, c.repositories} {
		err := read(ctx, namespace, &out)
		switch {
		case err == nil:
		case errors.Is(err, ErrForbidden), errors.Is(err, ErrNotFound):
			out.Unknown = append(out.Unknown, err.Error())
		default:
			return ArgoCD{}, err
		}
	}
	slices.Sort(out.Repositories)
	out.Repositories = slices.Compact(out.Repositories)
	return out, nil
}

func (c *Client) configMap(ctx context.Context, namespace string, out *ArgoCD) error {
	settings, err := c.settings(ctx, namespace)
	if err != nil {
		return err
	}
	out.TrackingMethod = settings[trackingMethod]
	out.InstanceLabelKey = settings["application.instanceLabelKey"]
	out.InstallationID = settings["installationID"]
	out.CompareOptions = settings["resource.compareoptions"]
	for _, key := range []string{"repositories", "repository.credentials", "helm.repositories"} {
		if later, _ := argocd.IsVersion3(out.Version); later || settings[key] == "" {
			continue // Argo CD 3.0 and later ignore these keys
		}
		urls, err := argocd.RepositoryURLs(settings[key])
		if err != nil {
			out.Unknown = append(out.Unknown, "argocd-cm in namespace "+namespace+": key "+key+" is not a list of repositories")
		}
		out.Repositories = append(out.Repositories, urls...)
	}
	return nil
}

// ArgoCDVersion returns only ArgoCD.Version, and so needs no access to Secrets.
func (c *Client) ArgoCDVersion(ctx context.Context, namespace string) (string, error) {
	var out ArgoCD
	err := c.argoVersion(ctx, namespace, &out)
	return out.Version, err
}

// argoVersion sets out.Version from the image tag of the repo server, or else of argocd-server.
func (c *Client) argoVersion(ctx context.Context, namespace string, out *ArgoCD) error {
	what := call{verb: "list", resource: "deployments.apps", namespace: namespace}
	ctx, cancel := c.request(ctx)
	defer cancel()
	const selector = "app.kubernetes.io/name in (argocd-repo-server,argocd-server,argo-cd)"
	list, err := c.kubernetes.AppsV1().Deployments(namespace).List(ctx, metav1.ListOptions{LabelSelector: selector, Limit: defaultChunk})
	if err != nil {
		return c.explain(ctx, what, err)
	}
	for _, deployment := range list.Items {
		version := imageVersion(deployment.Spec.Template.Spec.Containers)
		// Prefer the repo server, because it renders the charts.
		if version != "" && (out.Version == "" || deployment.Labels["app.kubernetes.io/name"] == "argocd-repo-server") {
			out.Version = version
		}
	}
	if out.Version == "" {
		out.Unknown = append(out.Unknown, "no Deployment in namespace "+namespace+" shows the Argo CD version")
	}
	return nil
}

// versionedImage matches an image of Argo CD and captures its version. Repackaged images drop the "v". Such a tag must
// start with 2 to 9, because images with added tools often count their own versions from 0 or 1, or by date.
var versionedImage = regexp.MustCompile(`argo-?cd[^/:]*:(?:v([^/]+)|([2-9]\.\d[^/]*))$`)

// imageVersion returns the version of the Argo CD container, with a leading "v", or "".
func imageVersion(containers []corev1.Container) string {
	isServer := func(c corev1.Container) bool {
		return slices.Contains([]string{"repo-server", "server"}, strings.TrimPrefix(c.Name, "argocd-"))
	}
	if i := slices.IndexFunc(containers, isServer); i >= 0 { // a sidecar, such as argocd-vault-plugin, has its own versions
		containers = containers[i : i+1]
	}
	for _, container := range containers {
		image, _, _ := strings.Cut(container.Image, "@")
		if m := versionedImage.FindStringSubmatch(image); m != nil {
			return "v" + m[1] + m[2]
		}
	}
	return ""
}

// repositories reads the URLs, and nothing else, from Argo CD's repository Secrets.
func (c *Client) repositories(ctx context.Context, namespace string, out *ArgoCD) error {
	what := call{verb: "list", resource: "secrets", namespace: namespace}
	secrets, err := listAll(ctx, c, what, func(ctx context.Context, o metav1.ListOptions) ([]corev1.Secret, string, error) {
		o.LabelSelector = "argocd.argoproj.io/secret-type in (repository,repo-creds)"
		list, err := c.kubernetes.CoreV1().Secrets(namespace).List(ctx, o)
		if err != nil {
			return nil, "", err
		}
		return list.Items, list.Continue, nil
	})
	for _, secret := range secrets {
		if url := string(secret.Data["url"]); url != "" {
			out.Repositories = append(out.Repositories, argocd.RedactURL(url))
		}
	}
	return err
}

// NamespaceUID returns the uid of a Namespace, or "" if that is missing or may not be read.
func (c *Client) NamespaceUID(ctx context.Context, name string) (string, error) {
	what := call{verb: "get", resource: "namespaces", name: name}
	ctx, cancel := c.request(ctx)
	defer cancel()
	namespace, err := c.kubernetes.CoreV1().Namespaces().Get(ctx, name, metav1.GetOptions{})
	switch err := c.explain(ctx, what, err); {
	case errors.Is(err, ErrNotFound), errors.Is(err, ErrForbidden):
		return "", nil
	case err != nil:
		return "", err
	}
	return string(namespace.UID), nil
}

// Operator reads the Deployment apl-operator in the namespace apl-operator. A missing Deployment or a forbidden request
// is reported in the result, not as an error.
func (c *Client) Operator(ctx context.Context) (Operator, error) {
	what := call{verb: "get", resource: "deployments.apps", namespace: "apl-operator", name: "apl-operator"}
	ctx, cancel := c.request(ctx)
	defer cancel()
	deployment, err := c.kubernetes.AppsV1().Deployments(what.namespace).Get(ctx, what.name, metav1.GetOptions{})
	err = c.explain(ctx, what, err)
	switch {
	case errors.Is(err, ErrNotFound):
		return Operator{}, nil
	case errors.Is(err, ErrForbidden):
		return Operator{Unknown: err.Error()}, nil
	case err != nil:
		return Operator{}, err
	}
	replicas := int32(1) // the Kubernetes default
	if deployment.Spec.Replicas != nil {
		replicas = *deployment.Spec.Replicas
	}
	return Operator{Found: true, Replicas: replicas, Ready: deployment.Status.ReadyReplicas}, nil
}
