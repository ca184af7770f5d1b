package preview

import (
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

// object returns the entry of an object, without secrets.
func (m *masker) object(o objectEffect) Object {
	out := Object{ID: m.maskedID(o.id), Change: o.change, Hook: o.hook, Recreated: o.recreated, Kept: o.kept, MayRestart: o.mayRestart}
	if m.showsManifests && o.isNew {
		out.Manifest = m.maskedManifest(o.id, o.after)
	}
	found := sync.OnceValue(func() *mask.Masker { return m.For(o.before, o.after) }) // The detector is slow.
	for _, field := range o.fields {
		f := m.objectField(o.id, field.Difference, found())
		f.Ignored = field.ignored
		f.NotSynced = field.notSynced
		out.Fields = append(out.Fields, f)
	}
	for _, r := range o.risks {
		if r.Kind == Image && m.Fields.HasKey(o.id, "image") {
			r.Detail = m.hideFollowed(r.Detail)
		}
		if r.paths != nil || o.fields != nil { // The other risks have fixed texts.
			r.Risk = maskedRisk(r, found())
		}
		out.Risks = append(out.Risks, r.Risk)
	}
	return out
}

// maskedRisk returns a risk without the secrets of its object.
func maskedRisk(r risk, found *mask.Masker) Risk {
	if r.paths != nil {
		var fields []string
		for _, at := range r.paths {
			fields = append(fields, found.PathText(at))
		}
		r.Detail = phrase.List(slices.Compact(fields), maxReasons)
	}
	r.Detail = found.Hide(r.Detail)
	r.Reason = found.Hide(r.Reason)
	r.Next = found.Hide(r.Next)
	return r.Risk
}
