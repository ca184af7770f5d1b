package appedit

import (
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file has what package objects adds to the report of an edit.

// ObjectChange says how the objects that a user has named get their wanted fields.
type ObjectChange struct {
	// Changed holds the objects that an edit can give their fields. Unchanged holds the objects that have them already.
	Changed   []ObjectName `json:"changed"`
	Unchanged []ObjectName `json:"unchanged,omitempty"`
	// Missed holds the fields that no edit gives to the other objects.
	Missed []MissedField `json:"missed,omitempty"`
	// Others holds the further objects that the edit changes.
	Others []ObjectName `json:"others,omitempty"`
	// PassedOver holds the DaemonSets that keep their nodes, because only their app was named.
	PassedOver []ObjectName `json:"passedOver,omitempty"`
	// UnknownKinds holds the custom resources with pod settings that stay, because only their app was named.
	UnknownKinds []ObjectName `json:"unknownKinds,omitempty"`
	// Notes holds sentences about where the objects have their fields from.
	Notes []string `json:"notes,omitempty"`
	// Moved holds the images that move to a mirror.
	Moved []MovedImage `json:"moved,omitempty"`
	// Promotion is nil unless the images come from another app.
	Promotion *Promotion `json:"promotion,omitempty"`
	// Untagged holds the names below an old registry that stay, because they lack a tag and so may be no images.
	Untagged []UntaggedName `json:"untagged,omitempty"`
	// RegistriesInUse holds the hosts of the images that are not at a mirror after set registry --all.
	RegistriesInUse []string `json:"registriesInUse,omitempty"`
	// OnlyMoved is true if all apps of a values repo were asked for. An app that is still inline has no files to edit.
	OnlyMoved bool `json:"onlyMoved,omitempty"`
	// IsWhole is true for a command that changes all its objects or none, and so has no --keep-going.
	IsWhole bool `json:"-"`
	// Commands make the same edit by its keys.
	Commands []finding.Advice `json:"commands,omitempty"`
	// Settings names the platform's own settings for the same purpose.
	Settings []string `json:"settings,omitempty"`
	// Template is the file with which the same command makes the whole change, because that template has all its images as
	// constants. It can be "".
	Template string `json:"-"`
}

// ObjectName is a rendered object, as KIND/NAME. Object is "" for all objects of an app.
type ObjectName struct {
	App    string `json:"app"`
	Object string `json:"object,omitempty"`
}

// MissedField is a wanted field that is not set. Field is "" if the reason holds for the whole object.
type MissedField struct {
	ObjectName
	Field  string `json:"field,omitempty"`
	Reason string `json:"reason"`
	// Next may be a command that helps.
	Next finding.Advice `json:"next,omitempty"`
	// Images holds the images in the field that do not move to their mirror.
	Images []string `json:"images,omitempty"`
	// Nameable holds the places that would take the field with --file.
	Nameable []argoapps.Place `json:"-"`
}

// MovedImage is an image of an app that moves to a mirror.
type MovedImage struct {
	App  string `json:"app"`
	From string `json:"from"`
	To   string `json:"to"`
	// PinnedBy is the key that now holds the image with its tag, or "" if the tag still follows the chart and the platform.
	PinnedBy string `json:"pinnedBy,omitempty"`
}

// UntaggedName is a name in an argument, a variable or a ConfigMap that begins like an image, but has no tag.
type UntaggedName struct {
	ObjectName
	Name string `json:"name"`
}

// Promotion says what set image --from takes from another app.
type Promotion struct {
	From string `json:"from"`
	// Paired counts the containers of the targets that have a partner. Images holds those that get another tag or digest.
	Paired int             `json:"paired"`
	Images []PromotedImage `json:"images,omitempty"`
	// Unpaired holds the containers without a partner. It has those of the source too, if whole apps were named.
	Unpaired []ContainerName `json:"unpaired,omitempty"`
	// Assumed is true if git does not show the Application of the source.
	Assumed bool `json:"assumed,omitempty"`
}

// ContainerName is a container of a rendered workload.
type ContainerName struct {
	ObjectName
	Container string `json:"container"`
}

// PromotedImage is the image of a container that gets the tag and the digest of its partner, whose image is Source.
type PromotedImage struct {
	ContainerName
	Before string `json:"before"`
	After  string `json:"after"`
	Source string `json:"source"`
	// OtherRepository is true if Source has another registry or path.
	OtherRepository bool `json:"otherRepository,omitempty"`
	// Downgrade is true if both tags are versions, and that of Before is newer.
	Downgrade bool `json:"downgrade,omitempty"`
}
