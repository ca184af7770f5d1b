package synced

import (
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
)

// This file recognizes a stall: the API server refuses the status of an Application when the root app applies its file. An
// earlier sync has written that status back, so Argo CD's field manager owns a part of it, and the file would remove that
// part. Neither a setting nor an upgrade ends a stall.

var (
	// invalidApplication matches the API server's refusal of an Application, and captures the name and the list of causes.
	invalidApplication = regexp.MustCompile(`Application\.argoproj\.io "([a-z0-9.-]+)" is invalid: \[?(.*)`)
	// statusCause matches a cause in that list whose field is below status, and captures the first key below status.
	statusCause = regexp.MustCompile(`(?:^|, )status\.([A-Za-z]+)[\w.\[\]]*: `)
)

// refusedStatus is a message's refusal of the status of an Application.
type refusedStatus struct {
	app string
	// keys holds the keys of the status that have a refused field.
	keys []string
	// text is the refusal without what Argo CD has put before it. It is not masked.
	text string
}

// refusedStatusIn returns the first refusal of a status in some messages, and reports whether there is one.
func refusedStatusIn(messages []string) (refusedStatus, bool) {
	for _, message := range messages {
		match := invalidApplication.FindStringSubmatch(message)
		if match == nil {
			continue
		}
		refused := refusedStatus{app: match[1], text: match[0]}
		for _, cause := range statusCause.FindAllStringSubmatch(match[2], -1) {
			refused.keys = append(refused.keys, cause[1])
		}
		if refused.keys != nil {
			return refused, true
		}
	}
	return refusedStatus{}, false
}

// requiredInStatus returns the fields of a status that the CRD requires, and that change with each sync.
func requiredInStatus() [][]string {
	return [][]string{
		{"status", "sync", "status"},
		{"status", "operationState", "phase"},
		{"status", "operationState", "startedAt"},
	}
}

// withOldStatus returns the names of the apps whose managed fields show that they stall a root app. Argo CD names only the
// first of them, and none while it takes its diff from the cache.
func withOldStatus(root *argocd.Application, apps []*argocd.Application) (names []string) {
	for _, a := range apps {
		wouldLose := func(field []string) bool { return applyRemovesOnly(a, field) }
		if a.TrackedBy() == root.Name() && slices.ContainsFunc(requiredInStatus(), wouldLose) {
			names = append(names, a.Name())
		}
	}
	return names
}

// applyRemovesOnly reports whether Argo CD's apply of a file without a status would remove a field, and leave the map that has it.
func applyRemovesOnly(a *argocd.Application, field []string) bool {
	isOther := func(w argocd.Write) bool { return w.Name != managedfields.ArgoCDManager || w.Operation != "Apply" }
	owners := a.Writes(field...)
	isRemoved := len(owners) > 0 && !slices.ContainsFunc(owners, isOther)
	return isRemoved && slices.ContainsFunc(a.Writes(field[:len(field)-1]...), isOther)
}
