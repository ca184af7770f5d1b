package reconcile

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// inlineArtifacts reports whether the release is an -artifacts release without an Application file.
func (d *decision) inlineArtifacts() bool { return d.release.Artifacts() && d.file == nil }

// hasManifests reports whether the objects of an -artifacts release have a file each, so that it must not become an
// app. It reads all manifests, but only for a release that would otherwise be moved.
func (d *decision) hasManifests() (bool, error) {
	if !d.inlineArtifacts() {
		return false, nil
	}
	if d.asManifests == nil {
		adopted, err := publish.Adopted(d.in.Repo, d.in.Registry)
		if err != nil {
			return false, err
		}
		d.asManifests = adopted
	}
	return d.asManifests[d.id], nil
}

// skipArtifactsWithSecret skips a release that migrate would leave inline, and reports whether it did. If a release
// gains a Secret after its move, the secret scan blocks it instead.
func (d *decision) skipArtifactsWithSecret() bool {
	if !d.inlineArtifacts() || !d.release.Present() {
		return false
	}
	managed, _, _ := d.in.Managed.Read(d.id) // planValues reports an error.
	reason := artifactapps.StaysInline(managed)
	if reason == "" {
		return false
	}
	d.Action = Skipped
	d.Reason = reason
	return true
}

// nameChangedObjects notes for the commit message which objects of an -artifacts release an update changes.
func (d *decision) nameChangedObjects(old []byte, updated *values.Document) {
	if !d.release.Artifacts() {
		return
	}
	before, _ := values.DecodeObject("", old) // If it is invalid, all objects count as added.
	changes := artifactapps.Changes(d.id, before, updated.Values, maxLost+1)
	for _, change := range changes[:min(len(changes), maxLost)] {
		change.Object = d.detector.Mask(change.Object)
		d.objects = append(d.objects, phrase.Printable(change.Text(d.detector.MaskPath)))
	}
	if len(changes) > maxLost {
		d.objects = append(d.objects, "and more")
	}
}
