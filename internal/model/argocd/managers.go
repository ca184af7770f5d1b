package argocd

import "slices"

// Manager is a field manager, as recorded in managedFields.
type Manager struct {
	// Name is the name of the field manager.
	Name string `json:"name"`
	// Operation is `Apply` or `Update`. It is omitted if the field manager was inferred from the last-applied annotation.
	Operation string `json:"operation,omitempty"`
}

// The annotation and the field manager name of client-side kubectl apply.
const (
	lastApplied     = "kubectl.kubernetes.io/last-applied-configuration"
	clientSideApply = "kubectl-client-side-apply"
)

// SourceOwners returns the distinct managers that own spec.source or a field below it. It includes client-side kubectl
// apply if the last-applied annotation is set, even without managedFields. It returns nil if spec.source is not set.
func (a *Application) SourceOwners() []Manager {
	if a.spec()["source"] == nil {
		return nil
	}
	var out []Manager
	entries, _ := a.metadata()["managedFields"].([]any)
	for _, e := range entries {
		entry, _ := e.(map[string]any)
		if _, owns := child(child(entry, "fieldsV1"), "f:spec")["f:source"]; !owns {
			continue
		}
		m := Manager{Name: text(entry, "manager"), Operation: text(entry, "operation")}
		if !slices.Contains(out, m) {
			out = append(out, m)
		}
	}
	byApply := slices.ContainsFunc(out, func(m Manager) bool { return m.Name == clientSideApply })
	if a.Annotation(lastApplied) != "" && !byApply {
		out = append(out, Manager{Name: clientSideApply})
	}
	return out
}

// HasManagedFields reports whether the Application was read with its metadata.managedFields.
func (a *Application) HasManagedFields() bool {
	entries, _ := a.metadata()["managedFields"].([]any)
	return len(entries) > 0
}

// Heals reports whether spec.syncPolicy.automated.selfHeal is true.
func (a *Application) Heals() bool {
	heals, _ := child(child(a.spec(), "syncPolicy"), "automated")["selfHeal"].(bool)
	return heals
}

// HasSyncOption reports whether spec.syncPolicy.syncOptions holds an option, such as ServerSideApply=true.
func (a *Application) HasSyncOption(option string) bool {
	options, _ := child(a.spec(), "syncPolicy")["syncOptions"].([]any)
	return slices.Contains(options, any(option))
}

// RepoURLs returns the URLs of the Application's sources. They may contain credentials.
func (a *Application) RepoURLs() []string {
	sources, _, err := a.sources()
	if err != nil {
		return nil // invalid sources sync nothing
	}
	out := make([]string, len(sources))
	for i, s := range sources {
		out[i] = s.RepoURL
	}
	return out
}
