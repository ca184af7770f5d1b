package argocd

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// objectName matches Application and namespace names, which need no quoting in a shell.
var objectName = regexp.MustCompile(`^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$`)

// operation is one operation of a JSON patch (RFC 6902).
type operation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value,omitempty"`
}

// dropSource returns a kubectl command that removes an unused spec.source from an Application with spec.sources. The
// JSON patch first tests that both fields are unchanged, so that it cannot remove a source that was restored in the
// meantime. The tests omit Helm values and URLs, which could contain a password.
//
// The patch also removes a last-applied annotation that holds the old source and its values. spec.source is removed
// rather than set to null, because a null would make the next server-side apply fail.
func (a *Application) dropSource() finding.Advice {
	namespace := a.Namespace()
	if namespace == "" {
		namespace = Namespace
	}
	var patch []operation
	tests := func(at string, tree map[string]any) {
		for _, key := range []string{"chart", "path", "ref", "targetRevision"} {
			if value := text(tree, key); value != "" {
				patch = append(patch, operation{"test", at + "/" + key, value})
			}
		}
	}
	sources, _, err := a.sources()
	for i, s := range sources {
		tests(fmt.Sprintf("/spec/sources/%d", i), s.tree)
	}
	tests("/spec/source", child(a.spec(), "source"))
	patch = append(patch, operation{Op: "remove", Path: "/spec/source"})
	if a.AppliedSource() {
		patch = append(patch, operation{Op: "remove", Path: "/metadata/annotations/" + strings.ReplaceAll(lastApplied, "/", "~1")})
	}
	encoded, encodeErr := json.Marshal(patch)
	if err != nil || encodeErr != nil || !objectName.MatchString(a.Name()) || !objectName.MatchString(namespace) {
		return "use a JSON patch that removes /spec/source"
	}
	quoted := strings.ReplaceAll(string(encoded), "'", `\u0027`) // escape ' as JSON, so it cannot end the shell string
	return patchCommand(namespace, a.Name(), quoted)
}

// EndAutomation returns the kubectl command that disables an Application's automated sync.
func EndAutomation(namespace, name string) finding.Advice {
	return patchCommand(namespace, name, `[{"op":"remove","path":"/spec/syncPolicy/automated"}]`)
}

// patchCommand returns the kubectl command for a JSON patch of an Application. It uses the full resource name, because
// kubectl may resolve a bare "application" to another API group.
func patchCommand(namespace, name, patch string) finding.Advice {
	return finding.Command("kubectl patch applications.argoproj.io", name, "-n", namespace, "--type", "json", "-p", patch)
}

// AppliedSource reports whether the last-applied annotation contains a spec.source.
func (a *Application) AppliedSource() bool {
	var applied map[string]any
	err := json.Unmarshal([]byte(a.Annotation(lastApplied)), &applied)
	return err == nil && child(applied, "spec")["source"] != nil
}
