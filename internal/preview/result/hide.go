package result

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
)

// Hide marks the objects and fields that the entries of preview.hide match. It removes nothing, so risks, findings and
// the exit code stay as they are.
func (r *Report) Hide(entries []config.HiddenChange) {
	for _, entry := range entries {
		kind, name, field := pattern(entry.Kind, "$"), pattern(entry.Name, "$"), pattern(dotted(entry.Field), `($|[.\[])`)
		for _, a := range r.Apps {
			for i, o := range a.Objects {
				if !kind.MatchString(o.Kind) || !name.MatchString(o.Name) {
					continue
				}
				if entry.Field == "" {
					a.Objects[i].Hidden = true
					continue
				}
				for j, f := range o.Fields {
					o.Fields[j].Hidden = f.Hidden || field.MatchString(dotted(f.Path)) || field.MatchString(dotted(f.NamedPath))
				}
			}
		}
	}
}

// pattern matches the start of a text in any case. A * stands for any characters, and an empty pattern for any text.
func pattern(text, end string) *regexp.Regexp {
	if text == "" {
		text = "*"
	}
	return regexp.MustCompile("(?is)^" + strings.ReplaceAll(regexp.QuoteMeta(text), `\*`, ".*") + end)
}

// dotted writes each key of a path after a dot, so that labels["a.b/c"] equals labels.a.b/c.
func dotted(path string) string {
	return strings.NewReplacer(`["`, ".", `"]`, "", `['`, ".", `']`, "").Replace(path)
}

// WithoutHidden returns the objects of an app without the hidden ones and their hidden fields, and counts both.
func (a App) WithoutHidden() (shown []Object, objects, fields int) {
	for _, o := range a.Objects {
		if o.Hidden {
			objects++
			continue
		}
		all := len(o.Fields)
		o.Fields = slices.DeleteFunc(slices.Clone(o.Fields), func(f Field) bool { return f.Hidden })
		fields += all - len(o.Fields)
		if all == 0 || len(o.Fields) > 0 {
			shown = append(shown, o)
		}
	}
	return shown, objects, fields
}
