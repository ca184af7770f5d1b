package check

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// readManifests parses all manifests. It includes unselected files, because rules compare objects across files.
func (r *run) readManifests(ctx context.Context) error {
	r.parsed = make([]*manifest, len(r.manifests)+len(r.applications))
	return parallel(ctx, len(r.parsed), func(i int) {
		if i >= len(r.manifests) {
			r.parsed[i] = r.readApplication(ctx, r.applications[i-len(r.manifests)])
			return
		}
		r.parsed[i] = &manifest{path: r.manifests[i]}
		(&manifestReader{run: r, manifest: r.parsed[i]}).readFile(ctx)
	})
}

// checkManifests reports the findings of each manifest, and misplaced and duplicate objects.
func (r *run) checkManifests(context.Context) error {
	files, p := r.parsed, &placer{run: r, scopes: artifact.NewScopes(nil)}
	r.searchedObjects = map[string]bool{}
	for _, m := range files {
		for _, o := range m.objects {
			r.searchedObjects[o.place()] = r.searchedObjects[o.place()] || o.searched
			if o.defines.Kind != "" {
				_ = p.scopes.DefineKind(o.defines, o.namespaced) // if two CRDs conflict, the first wins
			}
		}
	}
	p.targets(files)
	again := p.duplicates(files)
	for i, m := range files {
		if !r.selected.touches(m.path) {
			continue
		}
		r.found = append(r.found, m.findings...)
		if i < len(r.manifests) {
			r.checked = append(r.checked, finding.Unit{File: m.path})
		}
		if m.applied && !m.silent && !m.incomplete {
			r.found = append(r.found, p.place(m, again)...)
		}
	}
	return nil
}

// readApplication reads the other documents of an Application file, which may contain secrets or duplicate objects.
func (r *run) readApplication(ctx context.Context, a *applicationFile) *manifest {
	if a.searched() && len(a.more) == 0 {
		return &manifest{path: a.path, silent: true}
	}
	m := &manifestReader{run: r, manifest: &manifest{path: a.path, silent: true}, application: a.searched()}
	m.readFile(ctx)
	m.objects = slices.DeleteFunc(m.objects, func(o *object) bool { return o.groupKind() == applicationKind() })
	return m.manifest
}

// searched reports whether checkApplication scans the file's Application for secrets, which requires a known app.
func (a *applicationFile) searched() bool { return a.doc != nil && a.bound && a.id != (app.ID{}) }

func applicationKind() artifact.GroupKind {
	return artifact.GroupKind{Group: "argoproj.io", Kind: "Application"}
}
