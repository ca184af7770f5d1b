package argocd

import "slices"

// The apiVersion and kind of an Application.
const (
	APIVersion = apiVersion
	Kind       = kind
)

// OwnerLabel is the label that marks the Applications of apl-operator. LabelManaged is its value for Helm apps.
const (
	OwnerLabel   = ownerLabel
	LabelManaged = labelManaged
)

// InCluster is the address of the cluster that Argo CD runs in, and InClusterName its name.
const (
	InCluster     = inClusterAddress
	InClusterName = "in-cluster"
)

// Sources returns the sources that Argo CD uses: spec.sources if it is non-empty, otherwise spec.source. The boolean is
// true if spec.source is set but ignored. Sources returns an error if a field has the wrong type.
func (a *Application) Sources() (list []Source, dead bool, err error) { return a.sources() }

// Renders reports whether Argo CD generates manifests from the source. It is false only for a source that has a ref but
// no chart, path or OCI URL.
func (s Source) Renders() bool { return s.renders() }

// OtherTool returns "kustomize", "directory" or "plugin" if the source is configured for that tool, or "" otherwise.
func (s Source) OtherTool() string { return s.otherTool() }

// OCI reports whether the source is an OCI artifact.
func (s Source) OCI() bool { return s.oci() }

// Helm returns the source's helm field, or nil. The caller must not modify it.
func (s Source) Helm() map[string]any { return s.helm }

// SameRepo reports whether both sources use the same git repo, comparing URLs as Argo CD does.
func (s Source) SameRepo(other Source) bool {
	git := func(s Source) bool { return s.Chart == "" && !s.oci() }
	return git(s) && git(other) && sameRepo(s.RepoURL, other.RepoURL)
}

// SameRevision reports whether both sources name the same revision. An empty revision means HEAD.
func (s Source) SameRevision(other Source) bool {
	return SameRevision(s.TargetRevision, other.TargetRevision)
}

// Inline returns the sorted names of the source's helm fields that set values on top of its value files. An empty
// valuesObject counts, because it overrides helm.values.
func (s Source) Inline() []string {
	var out []string
	for _, key := range inlineFields() {
		if key == "valuesObject" && s.helm[key] != nil || !zero(s.helm[key]) {
			out = append(out, key)
		}
	}
	slices.Sort(out)
	return out
}

// ResolveValueFile resolves an entry of a source's helm.valueFiles as Argo CD does. If Argo CD rejects the entry, or
// the outcome depends on the Argo CD version, the second result gives the reason.
func (a *Application) ResolveValueFile(s Source, entry string) (file ValueFile, refused string) {
	r := resolver{liveBuilder: &liveBuilder{app: a}, chart: s, environment: a.environment(s), seen: map[string]string{}}
	if s.At != "spec.source" {
		r.multiSource = true
		r.sources, _, _ = a.sources() // cannot fail: s is one of these sources
	}
	return r.resolve(s.At+".helm.valueFiles", entry)
}

// Same reports whether r and other are the same repo and revision, compared as Argo CD does.
func (r ValuesRepo) Same(other ValuesRepo) bool {
	return sameRepo(r.URL, other.URL) && SameRevision(r.Revision, other.Revision)
}

// Records returns the sorted keys of the Application's bookkeeping annotations, such as last-applied, tracking-id and
// refresh. They must not go to git, where they would be reapplied on every sync.
func (a *Application) Records() []string {
	var out []string
	for key := range child(a.metadata(), "annotations") {
		if isTransient(key) {
			out = append(out, key)
		}
	}
	slices.Sort(out)
	return out
}
