package check

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// label checks for the label by which the platform's operator and kubectl apl recognize the Application.
func (s *subject) label() []placed {
	if s.Label(argocd.OwnerLabel) == argocd.LabelManaged {
		return nil
	}
	want := argocd.OwnerLabel + ": " + argocd.LabelManaged
	return shape(values.PathOf("metadata", "labels", argocd.OwnerLabel), "missing label "+want+": not recognized as a platform app",
		finding.Prose("add the label "+want))
}

// protection checks that the Application survives the removal of its file or of the root app. It skips unmigrated
// Applications, because migrate adds the protection.
func (s *subject) protection() []placed {
	if s.inline {
		return nil
	}
	at := values.PathOf("metadata", "annotations", argocd.SyncOptionsAnnotation)
	next := fmt.Sprintf("set %s: %s", argocd.SyncOptionsAnnotation, s.Protection())
	var out []placed
	against := ""
	for _, option := range s.SyncOptions() {
		switch key, value, _ := strings.Cut(option, "="); {
		case (key == "Prune" || key == "Delete") && value != "false":
			against = option
		case (key == "Replace" || key == "Force") && value == "true":
			out = append(out, errorAt(at, RuleShape, "sync option "+option+" wipes the Application's status; Replace with Force recreates all its resources", finding.Prose(next)))
		}
	}
	switch {
	case !s.Protected():
		out = append(out, errorAt(at, RuleShape, "the Application is not protected from deletion. If its file or the root app is removed, Argo CD deletes the app and its resources", finding.Prose(next)))
	case against != "":
		out = append(out, errorAt(at, RuleShape, "sync option "+against+" conflicts with the deletion protection", finding.Prose(next)))
	}
	return out
}

// finalizers reports unknown finalizers in Argo CD's domain. Nothing removes them, so they block deletion forever.
func (s *subject) finalizers() []placed {
	known := []string{argocd.ResourcesFinalizer, argocd.ResourcesFinalizer + "/background", argocd.ResourcesFinalizer + "/foreground"}
	const domain = "argocd.argoproj.io"
	var out []placed
	s.texts(values.PathOf("metadata", "finalizers"), func(at values.Path, f string) {
		if strings.Contains(f, domain) && !slices.Contains(known, f) && !argocd.HookFinalizer(f) {
			out = append(out, shape(at, "unknown finalizer: it would block deletion of the Application",
				"use "+argocd.ResourcesFinalizer+", or remove it")...)
		}
	})
	return out
}

// destination checks that the Application names exactly one cluster, the platform's own.
func (s *subject) destination() []placed {
	at := values.PathOf("spec", "destination")
	server, name := s.text(at.Key("server")), s.text(at.Key("name"))
	const next = "set server: " + argocd.InCluster
	switch {
	case server == "" && name == "":
		return shape(at.Key("server"), "the destination has no server or name", next)
	case server != "" && name != "":
		return shape(at.Key("name"), "the destination cannot have both server and name", "remove one of them")
	case server != "" && strings.TrimSuffix(server, "/") != argocd.InCluster:
		return asWarnings(shape(at.Key("server"), "the destination is not the platform's cluster", next))
	case name != "" && name != argocd.InClusterName:
		return asWarnings(shape(at.Key("name"), "the destination is not the platform's cluster", next))
	}
	return nil
}

// project checks that spec.project is set, as the CRD requires. An empty string is valid and means the default project.
func (s *subject) project() []placed {
	at := values.PathOf("spec", "project")
	if v, _ := values.Lookup(s.Object(), at); v != nil {
		return nil
	}
	return shape(at, "spec.project is required", "set project: default, or the app's own project")
}

// syncPolicy warns about sync options that recreate the app's resources.
func (s *subject) syncPolicy() []placed {
	var out []placed
	s.texts(values.PathOf("spec", "syncPolicy", "syncOptions"), func(at values.Path, option string) {
		if option == "Replace=true" || option == "Force=true" {
			out = append(out, shape(at, option+" applies to all resources; Replace with Force recreates them on every sync",
				"remove it, and annotate only the resource that needs it with "+argocd.SyncOptionsAnnotation)...)
		}
	})
	return asWarnings(out)
}

// text returns the string at a path, or "".
func (s *subject) text(at values.Path) string {
	value, _ := values.Lookup(s.Object(), at)
	text, _ := value.(string)
	return text
}

// texts calls the given function for every string in the list at a path.
func (s *subject) texts(at values.Path, each func(at values.Path, text string)) {
	value, _ := values.Lookup(s.Object(), at)
	list, _ := value.([]any)
	for i, item := range list {
		if text, ok := item.(string); ok {
			each(at.Index(i), text)
		}
	}
}
