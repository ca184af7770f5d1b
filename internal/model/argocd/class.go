package argocd

import "strings"

// Class categorizes an Application by who manages it.
type Class string

// The classes. Only Platform Applications are ever planned, written, migrated or deleted.
const (
	Platform Class = "platform"
	Team     Class = "team"
	GitOps   Class = "gitops"
	Other    Class = "other"
)

// The labels and name prefixes that apl-operator gives its Applications.
const (
	ownerLabel    = "otomi.io/app"
	labelManaged  = "managed"
	labelGitOps   = "generic-gitops"
	labelTeam     = "team-gitops"
	teamPrefix    = "team-"
	gitopsPrefix  = "gitops-"
	reasonUnknown = "unmanaged: no label " + ownerLabel + "=" + labelManaged
)

// Class returns the Application's class and the reason for it. The owner label values "managed" and "generic-gitops"
// take precedence over the name. Team apps can have the same label as platform apps and differ only in their
// destination namespace. Applications outside Argo CD's namespace are always Other.
func (a *Application) Class() (class Class, reason string) {
	label, destination := a.Label(ownerLabel), a.DestinationNamespace()
	switch {
	case a.Namespace() != Namespace:
		return Other, "not in namespace " + Namespace
	case label == labelManaged && strings.HasPrefix(destination, teamPrefix):
		return Team, "team app: deploys to namespace " + destination
	case label == labelManaged:
		return Platform, "has the label " + ownerLabel + "=" + labelManaged
	case label == labelGitOps:
		return GitOps, "gitops app: has the label " + ownerLabel + "=" + labelGitOps
	case strings.HasPrefix(a.Name(), gitopsPrefix):
		return GitOps, "gitops app: named " + gitopsPrefix + "*"
	case label == labelTeam:
		return Team, "team app: has the label " + ownerLabel + "=" + labelTeam
	case strings.HasPrefix(destination, teamPrefix):
		return Team, "team app: deploys to namespace " + destination
	case strings.HasPrefix(a.Project(), teamPrefix):
		return Team, "team app: in project " + a.Project()
	case strings.HasPrefix(a.Name(), teamPrefix):
		return Team, "team app: named " + teamPrefix + "*"
	}
	return Other, reasonUnknown
}
