package argo

// Cluster is what a cluster generator takes from the Secret of a cluster. It holds no credentials.
type Cluster struct {
	// Secret and Namespace are the name and the namespace of the Secret.
	Secret, Namespace     string
	Name, Server, Project string
	Labels, Annotations   map[string]string
	// BadConfig is true if the config is not JSON, which makes every cluster generator fail.
	BadConfig bool
}
