package appset

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"regexp"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// SecretTypeLabel is the label by which Argo CD finds its Secrets. That of a cluster has the value ClusterType.
const (
	SecretTypeLabel = "argocd.argoproj.io/secret-type"
	ClusterType     = "cluster"
)

// Cluster is a cluster that Argo CD knows.
type Cluster = argo.Cluster

var (
	// filledLater matches what sops, a vault plugin or a template engine replaces before a Secret is applied.
	filledLater = regexp.MustCompile(`ENC\[|<[^<>]+>|\$[{(A-Z]|\{\{|^ref\+`)
	// secretCopy matches an annotation in which a tool such as kubectl keeps the whole Secret.
	secretCopy = regexp.MustCompile(`"(data|stringData)"\s*:`)
)

// ClusterOf returns the cluster that an object registers. It reports false for any other object, and for a cluster
// Secret whose server is missing, or whose name or server is encrypted or a placeholder.
func ClusterOf(secret map[string]any) (Cluster, bool) {
	metadata := kube.NestedMap(secret, "metadata")
	if secret["apiVersion"] != "v1" || secret["kind"] != "Secret" || kube.NestedString(metadata, "labels", SecretTypeLabel) != ClusterType {
		return Cluster{}, false
	}
	config := secretEntry(secret, "config")
	c := Cluster{
		Secret: kube.NestedString(metadata, "name"), Namespace: kube.NestedString(metadata, "namespace"),
		Name: secretEntry(secret, "name"), Server: secretEntry(secret, "server"), Project: secretEntry(secret, "project"),
		Labels: publicTexts(metadata["labels"]), Annotations: publicTexts(metadata["annotations"]),
		BadConfig: config != "" && !filledLater.MatchString(config) && json.Unmarshal([]byte(config), &struct{}{}) != nil,
	}
	if c.Server == "" || filledLater.MatchString(c.Name) || filledLater.MatchString(c.Server) {
		return Cluster{}, false
	}
	c.Server = argocd.RedactURL(c.Server)
	return c, true
}

// secretEntry returns an entry of a Secret. One that is not base64 is returned as it is, since it can be a placeholder.
func secretEntry(secret object, key string) string {
	if text, ok := kube.NestedMap(secret, "stringData")[key].(string); ok {
		return text
	}
	text := kube.NestedString(secret, "data", key)
	if decoded, err := base64.StdEncoding.DecodeString(text); err == nil {
		return string(decoded)
	}
	return text
}

// publicTexts returns labels or annotations, without those that repeat the data of the Secret.
func publicTexts(tree any) map[string]string {
	texts := map[string]string{}
	for key, value := range kube.NestedMap(tree) {
		if text, ok := value.(string); ok && !secretCopy.MatchString(text) {
			texts[key] = text
		}
	}
	return texts
}

// ReadClusters returns the clusters that the documents and lists of a file register. It passes over what is invalid.
func ReadClusters(text []byte) (clusters []Cluster) {
	if !bytes.Contains(text, []byte(SecretTypeLabel)) {
		return nil
	}
	visit := func(item stream.Item) error {
		if c, ok := ClusterOf(item.Object); ok {
			clusters = append(clusters, c)
		}
		return nil
	}
	documents := stream.New("", bytes.NewReader(text), 2*len(text)+1)
	for {
		doc, err := documents.Next()
		if err != nil {
			return clusters
		}
		if tree, err := doc.Decode(); err == nil && tree != nil {
			_ = doc.Objects(tree, visit, func(*values.Error) error { return nil }) // Neither callback fails.
		}
	}
}
