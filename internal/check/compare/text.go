package compare

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Text is the input for a diff program: the live and the repo version of an object, or of an app's values. Both are
// YAML with secrets masked. A missing version is empty.
type Text struct {
	// Name is the display name, and File is a valid file name.
	Name, File string
	Live, Repo string
}

// Texts returns a Text for each app whose values differ, and for each object that differs in more than version labels
// (see Object.Relabelled). Values are reduced to the differing paths, but lists stay whole. Objects are complete.
func (r *Report) Texts() ([]Text, error) {
	var out []Text
	add := func(name, file string, live, repo map[string]any) error {
		t := Text{Name: name, File: file}
		for _, side := range []struct {
			tree map[string]any
			into *string
		}{{live, &t.Live}, {repo, &t.Repo}} {
			if len(side.tree) == 0 {
				continue
			}
			text, err := values.Marshal(side.tree)
			if err != nil {
				return fmt.Errorf("write the diff of %s: %w", name, err)
			}
			*side.into = finding.Visible(string(text))
		}
		out = append(out, t)
		return nil
	}
	for _, a := range r.Apps {
		if len(a.Values) > 0 {
			live, repo := trees(a.Values)
			if err := add(a.App, strings.ReplaceAll(a.App, "/", "."), live, repo); err != nil {
				return nil, err
			}
		}
		for _, o := range a.Objects {
			if o.Relabelled() {
				continue
			}
			if err := add(o.ID.String(), fileName(o.ID), o.live, o.repo); err != nil {
				return nil, err
			}
		}
	}
	return out, nil
}

// More reports whether there are differences that Texts omits: Relabelled objects, or objects only in the cluster.
func (r *Report) More() bool {
	return slices.ContainsFunc(r.Apps, func(a App) bool {
		return len(a.OnlyLive) > 0 || slices.ContainsFunc(a.Objects, func(o Object) bool { return o.Relabelled() })
	})
}

func trees(differences []Difference) (live, repo map[string]any) {
	live, repo = map[string]any{}, map[string]any{}
	for _, d := range differences {
		if d.Change != Added {
			values.Put(live, d.At, d.Live)
		}
		if d.Change != Removed {
			values.Put(repo, d.At, d.Repo)
		}
	}
	return live, repo
}

// fileName names an object's file as kubectl diff does, but without the version. It escapes characters that some file
// systems reject, such as the colon in system:node.
func fileName(id manifest.ID) string {
	var parts []string
	for _, part := range []string{id.Group, id.Kind, id.Namespace, id.Name} {
		if part != "" {
			parts = append(parts, url.QueryEscape(part))
		}
	}
	return strings.Join(parts, ".")
}
