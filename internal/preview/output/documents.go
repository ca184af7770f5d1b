package output

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
)

// Document is one object, or a file of CRDs, as YAML that ends in a newline.
type Document struct {
	// Source is the template or the file that it comes from.
	Source string
	Text   string
	// StandIns holds the fields whose values are random in a real render.
	StandIns []string
	// MasksMore is true if something other than the data of a Secret is masked.
	MasksMore bool
	// Plain is the object with its secrets, and Masked has masks only in the lines that need one. They are set only as Trees, or with Options.Objects.
	Plain  manifest.Object
	Masked map[string]any

	// stem names the file of one object. It is empty for CRDs that were not parsed.
	stem string
}

// documentsOf returns the objects of an app, in the order of its sources. A nil masker leaves the secrets in.
func documentsOf(ctx context.Context, c *rendered.Comparison, m *secrets.ValidMasker, options Options) (documents []Document, err error) {
	random, err := c.After.RandomFields(ctx)
	if err != nil {
		return nil, err
	}
	for _, text := range c.After.Texts {
		if syncrisk.OnlyCRDs(text.Content) && (m == nil || !hasSecret(m, outline(text.Content))) { // They can be megabytes.
			documents = append(documents, Document{Source: text.Source, Text: asDocument(text.Content)})
			continue
		}
		hasKind := func(id manifest.ID) bool { return strings.Contains(text.Content, id.Kind) }
		if len(options.Objects) > 0 && !slices.ContainsFunc(options.Objects, hasKind) {
			continue
		}
		objects, err := manifest.Objects([]manifest.Text{text})
		if err != nil {
			return nil, err
		}
		for _, o := range objects {
			if !isSelected(o.ID, options.Objects) {
				continue
			}
			d := Document{Source: text.Source, StandIns: standIns(random, text.Source, o.ID)}
			tree := o.Tree
			keepsTrees := options.Form == Trees || slices.Contains(options.Objects, o.ID)
			if m != nil {
				m.ByLine = keepsTrees
				tree, d.MasksMore = m.Masked(o)
				d.Source = m.Hide(d.Source)
				for i, field := range d.StandIns {
					d.StandIns[i] = m.Hide(field)
				}
			}
			if keepsTrees {
				d.Plain, d.Masked = o, tree
			}
			if keepsTrees && d.MasksMore && options.Form != Trees { // The Text has the masks that kubectl apl render prints.
				m.ByLine = false
				tree, _ = m.Masked(o)
			}
			d.stem = stemOfTree(tree)
			if options.Form != Trees {
				text, err := helmengine.ToYAML(tree)
				if err != nil {
					return nil, err
				}
				d.Text = text + "\n"
			}
			documents = append(documents, d)
		}
	}
	return documents, ctx.Err()
}

func hasSecret(m *secrets.ValidMasker, text string) bool { return m.Hide(text) != text }

// outline returns the lines of CRDs that a value can reach: those outside the depths of their schemas.
func outline(text string) string {
	const schemaIndent = "          "
	var out strings.Builder
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, schemaIndent) {
			out.WriteString(line)
		}
	}
	return out.String()
}

// asDocument returns a text without a leading separator, and with a final newline.
func asDocument(text string) string {
	return strings.TrimSuffix(strings.TrimPrefix(text, "---\n"), "\n") + "\n"
}

// standIns returns the random fields of an object. One with a random name is known only by its template and kind.
func standIns(random []manifest.Difference, source string, id manifest.ID) (fields []string) {
	for _, d := range random {
		hasRandomName := strings.HasPrefix(d.Object.Name, "*") && d.Source == source && d.Object.Kind == id.Kind
		switch {
		case d.Change == manifest.Renamed && d.Source == source && d.Object.Kind == id.Kind:
			fields = append(fields, "metadata.name")
		case d.Object == id, hasRandomName:
			fields = append(fields, d.Path.String())
		}
	}
	slices.Sort(fields)
	return slices.Compact(fields)
}
