package argocd

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"regexp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TypeLabel is the label by which Argo CD finds its Secrets. That of a cluster has the value ClusterType.
const (
	TypeLabel   = "argocd.argoproj.io/secret-type"
	ClusterType = "cluster"
)

// Cluster is what a cluster generator takes from the Secret of a cluster. It holds no credentials.
type Cluster struct {
	// Secret and Namespace are the name and the namespace of the Secret.
	Secret, Namespace     string
	Name, Server, Project string
	Labels, Annotations   map[string]string
	// BadConfig is true if the config is not JSON, which makes every cluster generator fail.
	BadConfig bool
}

var (
	// filledLater matches what sops, a vault plugin or a template engine replaces before a Secret is applied.
	filledLater = regexp.MustCompile(`ENC\[|<[^<>]+>|\$[{(A-Z]|\{\{|^ref\+`)
	// secretCopy matches an annotation in which a tool such as kubectl keeps the whole Secret.
	secretCopy = regexp.MustCompile(`"(data|stringData)"\s*:`)
)

// ClusterOf returns the cluster that an object registers. It reports false for any other object, and for a cluster
// Secret whose server is missing, or whose name or server is encrypted or a placeholder.
func ClusterOf(secret map[string]any) (Cluster, bool) {
	metadata := kubefields.NestedMap(secret, "metadata")
	if secret["apiVersion"] != "v1" || secret["kind"] != "Secret" || kubefields.NestedString(metadata, "labels", TypeLabel) != ClusterType {
		return Cluster{}, false
	}
	config := secretEntry(secret, "config")
	c := Cluster{
		Secret: kubefields.NestedString(metadata, "name"), Namespace: kubefields.NestedString(metadata, "namespace"),
		Name: secretEntry(secret, "name"), Server: secretEntry(secret, "server"), Project: secretEntry(secret, "project"),
		Labels: publicTexts(metadata["labels"]), Annotations: publicTexts(metadata["annotations"]),
		BadConfig: config != "" && !filledLater.MatchString(config) && json.Unmarshal([]byte(config), &struct{}{}) != nil,
	}
	if c.Server == "" || filledLater.MatchString(c.Name) || filledLater.MatchString(c.Server) {
		return Cluster{}, false
	}
	c.Server = RedactURL(c.Server)
	return c, true
}

// secretEntry returns an entry of a Secret. One that is not base64 is returned as it is, since it can be a placeholder.
func secretEntry(secret map[string]any, key string) string {
	if text, ok := kubefields.NestedMap(secret, "stringData")[key].(string); ok {
		return text
	}
	text := kubefields.NestedString(secret, "data", key)
	if decoded, err := base64.StdEncoding.DecodeString(text); err == nil {
		return string(decoded)
	}
	return text
}

// publicTexts returns labels or annotations, without those that repeat the data of the Secret.
func publicTexts(tree any) map[string]string {
	texts := map[string]string{}
	for key, value := range kubefields.NestedMap(tree) {
		if text, ok := value.(string); ok && !secretCopy.MatchString(text) {
			texts[key] = text
		}
	}
	return texts
}

// ReadClusters returns the clusters that the documents and lists of a file register. It passes over what is invalid.
func ReadClusters(text []byte) (found []Cluster) {
	if !bytes.Contains(text, []byte(TypeLabel)) {
		return nil
	}
	visit := func(item stream.Item) error {
		if c, ok := ClusterOf(item.Object); ok {
			found = append(found, c)
		}
		return nil
	}
	documents := stream.New("", bytes.NewReader(text), 2*len(text)+1)
	for {
		doc, err := documents.Next()
		if err != nil {
			return found
		}
		if tree, err := doc.Decode(); err == nil && tree != nil {
			_ = doc.Objects(tree, visit, func(*values.Error) error { return nil }) // Neither callback fails.
		}
	}
}
