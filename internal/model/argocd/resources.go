package argocd

// Resource is an entry of an Application's status.resources, as of the last comparison with git.
type Resource struct {
	ObjectRef
	// Version is the API version without the group, such as v1.
	Version string
	// Gone is true if the object is no longer in git, so that a sync with pruning deletes it.
	Gone bool
}

// Resources returns the entries of status.resources in order, skipping those without a kind or a name.
func (a *Application) Resources() []Resource {
	list, _ := child(a.object, "status")["resources"].([]any)
	out := make([]Resource, 0, len(list))
	for _, r := range list {
		resource, _ := r.(map[string]any)
		found := Resource{Version: text(resource, "version"), ObjectRef: ObjectRef{
			Group: text(resource, "group"), Kind: text(resource, "kind"),
			Namespace: text(resource, "namespace"), Name: text(resource, "name"),
		}}
		found.Gone, _ = resource["requiresPruning"].(bool)
		if found.Kind != "" && found.Name != "" {
			out = append(out, found)
		}
	}
	return out
}
