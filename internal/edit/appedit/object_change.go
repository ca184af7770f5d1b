package appedit

import (
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file has what package objects adds to the report of an edit.

// ObjectChange describes an edit in terms of the objects that you asked to change.
type ObjectChange struct {
	// Changed lists the objects in which the edit sets the requested fields.
	Changed []ObjectName `json:"changed"`
	// Unchanged lists the objects whose fields already have the requested values.
	Unchanged []ObjectName `json:"unchanged,omitempty"`
	// Missed lists the requested fields that the command could not set. If the list has an entry, the command changes no file, and
	// `apps` is empty. To change the objects in `changed` anyway, pass `--keep-going`.
	Missed []MissedField `json:"missed,omitempty"`
	// Others lists the objects that you did not select, but that the new values also change.
	Others []ObjectName `json:"others,omitempty"`
	// PassedOver lists the DaemonSets that `set node-selector` skips, because you specified their app and not the DaemonSets
	// themselves.
	PassedOver []ObjectName `json:"passedOver,omitempty"`
	// UnknownKinds lists the custom resources with pod settings that the command skips, because you specified their app and not the
	// resources themselves.
	UnknownKinds []ObjectName `json:"unknownKinds,omitempty"`
	// Notes lists remarks about the edit, such as where a field of an object is set.
	Notes []string `json:"notes,omitempty"`
	// Moved lists the images that `set registry` moves to a new registry.
	Moved []MovedImage `json:"moved,omitempty"`
	// Promotion is present for `set image --from`, which copies the image tags of another app.
	Promotion *Promotion `json:"promotion,omitempty"`
	// Untagged lists the strings that begin with the old registry but have no tag, such as `docker.io/library/redis`. `set registry`
	// does not change these strings, because they might not be images.
	Untagged []UntaggedName `json:"untagged,omitempty"`
	// RegistriesInUse lists the registries that images still use after `set registry --all`. The mirrors that you passed to the
	// command are not listed.
	RegistriesInUse []string `json:"registriesInUse,omitempty"`
	// OnlyMoved is true if you passed `--all` in the platform's values repo. In that case, the command edits only the apps that have
	// been moved to git, because the other apps have no values files.
	OnlyMoved bool `json:"onlyMoved,omitempty"`
	// IsWhole is true for a command that changes all its objects or none, and so has no --keep-going.
	IsWhole bool `json:"-"`
	// Commands lists the commands that make the same change by setting the chart's keys directly.
	Commands []finding.Advice `json:"commands,omitempty"`
	// Settings lists the platform's own settings for the same purpose. For example, `otomi.nodeSelector` is an alternative to
	// `set node-selector`.
	Settings []string `json:"settings,omitempty"`
	// Template is the file with which the same command makes the whole change, because that template has all its images as
	// constants. It can be "".
	Template string `json:"-"`
}

// ObjectName identifies a rendered object of an app.
type ObjectName struct {
	// App is the name of the app.
	App string `json:"app"`
	// Object is the object, as `kind/name`. It is omitted if the entry applies to all objects of the app.
	Object string `json:"object,omitempty"`
}

// MissedField is a requested field that the command could not set.
type MissedField struct {
	ObjectName
	// Field is the path of the field. It is omitted if the reason applies to the whole object.
	Field string `json:"field,omitempty"`
	// Reason says why the command could not set the field.
	Reason string `json:"reason"`
	// Next is advice on what to do next.
	Next finding.Advice `json:"next,omitempty"`
	// Images lists the images in the field that `set registry` could not move to the new registry.
	Images []string `json:"images,omitempty"`
	// Nameable holds the places that would take the field with --file.
	Nameable []argoapps.Place `json:"-"`
}

// MovedImage is an image that `set registry` moves to a new registry.
type MovedImage struct {
	// App is the name of the app.
	App string `json:"app"`
	// From is the image reference before the edit.
	From string `json:"from"`
	// To is the image reference after the edit.
	To string `json:"to"`
	// PinnedBy is present if the new override has to include the image's tag, as in `image: nginx:1.27`. It is the key of the
	// override. The image then no longer gets new tags from the chart or the platform.
	PinnedBy string `json:"pinnedBy,omitempty"`
}

// UntaggedName is a string in an argument, an environment variable or a ConfigMap that looks like an image, but has no tag.
type UntaggedName struct {
	ObjectName
	// Name is the string that looks like an image.
	Name string `json:"name"`
}

// Promotion describes what `set image --from` copies from a source app to the target apps.
type Promotion struct {
	// From is the name of the source app.
	From string `json:"from"`
	// Paired is the number of target containers that have a matching container in the source app.
	Paired int `json:"paired"`
	// Images lists the containers that get another tag or digest.
	Images []PromotedImage `json:"images,omitempty"`
	// Unpaired lists the containers that have no matching container in the other app. If you selected whole apps, the list includes
	// containers of the source app.
	Unpaired []ContainerName `json:"unpaired,omitempty"`
	// Assumed is true if the source app has no Application in git.
	Assumed bool `json:"assumed,omitempty"`
}

// ContainerName is a container of a rendered workload.
type ContainerName struct {
	ObjectName
	// Container is the name of the container.
	Container string `json:"container"`
}

// PromotedImage is a container that gets the image tag and digest of the matching container in the source app.
type PromotedImage struct {
	ContainerName
	// Before is the container's image before the edit.
	Before string `json:"before"`
	// After is the container's image after the edit.
	After string `json:"after"`
	// Source is the image of the matching container in the source app.
	Source string `json:"source"`
	// OtherRepository is true if the image in `source` has another registry or path.
	OtherRepository bool `json:"otherRepository,omitempty"`
	// Downgrade is true if both tags are versions, and the tag in `before` is the newer one.
	Downgrade bool `json:"downgrade,omitempty"`
}
