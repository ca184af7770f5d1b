package check

import (
	"context"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// repoContents groups the repo's files by purpose. It omits the files of teams.
type repoContents struct {
	// units are the apps that have at least one file, sorted.
	units []*unit
	// applications are the files in layout.ApplicationsDir, except those that contain only other objects.
	applications []*applicationFile
	// manifests are the other files that Argo CD reads as manifests.
	manifests []string
	// parsed holds the parsed manifests, followed by the parsed Application files.
	parsed []*manifest
	// strays are the unrecognized files in the values and manifests folders. They also include any link in the values,
	// manifests or settings folders.
	strays []File
	// settings are the files below env/settings and env/apps.
	settings []string
	// paths lists all files, sorted.
	paths []string
	// duplicated marks the files that were reported for repeating another file's Application or release.
	duplicated map[string]bool
	// valuesRepo is the values repo that most Applications refer to.
	valuesRepo argocd.ValuesRepo
}

// unit is an app and its files.
type unit struct {
	id              app.ID
	managed, custom bool // whether each value file exists
	overrides       bool // whether overrides.yaml exists
	// application is nil if the app has no Application file.
	application *applicationFile
	selected    bool
	searched    bool   // both value files were scanned for secrets
	release     string // from the managed file's header: the digest of the app's release registry entry
}

// files returns the paths of the unit's files, whether or not they exist.
func (u *unit) files() []string {
	list := []string{layout.ManagedFile(u.id), layout.CustomFile(u.id), layout.ApplicationFile(u.id), u.overridesFile()}
	if u.application != nil {
		list = append(list, u.application.path)
	}
	return list
}

func (u *unit) overridesFile() string { return settings.OverridesFile(u.id) }

// valueFile returns the custom file if it exists, and otherwise the managed file.
func (u *unit) valueFile() string {
	if u.custom {
		return layout.CustomFile(u.id)
	}
	return layout.ManagedFile(u.id)
}

// checked returns the unit's existing files, as entries for Result.Checked.
func (u *unit) checked() []finding.Unit {
	var list []finding.Unit
	add := func(there bool, file string) {
		if there {
			list = append(list, finding.Unit{App: u.id.String(), File: file})
		}
	}
	add(u.managed, layout.ManagedFile(u.id))
	add(u.custom, layout.CustomFile(u.id))
	add(u.overrides, u.overridesFile())
	if u.application != nil {
		add(true, u.application.path)
	}
	return list
}

// readInventory classifies the repo's files, and reads the Applications to assign them to apps.
func (r *run) readInventory(ctx context.Context) error {
	units := map[app.ID]*unit{}
	of := func(id app.ID) *unit {
		if units[id] == nil {
			units[id] = &unit{id: id}
		}
		return units[id]
	}
	for _, file := range r.in.Files {
		if isTeamPath(file.Path) {
			continue
		}
		r.paths = append(r.paths, file.Path)
		place, _ := layout.Parse(file.Path)
		_, object := place.(layout.Object)
		v, value := place.(layout.Values)
		overridden, isOverrides := settings.OverridesOf(file.Path)
		setting := strings.HasPrefix(file.Path, "env/settings/") || strings.HasPrefix(file.Path, layout.AppsDir+"/")
		switch {
		case !setting && !strings.HasPrefix(file.Path, layout.ValuesDir+"/") && !strings.HasPrefix(file.Path, layout.ManifestsDir+"/"):
		case file.Irregular:
			r.strays = append(r.strays, file)
		case setting:
			r.settings = append(r.settings, file.Path)
		case isOverrides && r.hasValueFile(overridden):
			of(overridden).overrides = true
		case value && v.Layer == layout.Managed:
			of(v.ID).managed = true
		case value:
			of(v.ID).custom = true
		case strings.HasPrefix(file.Path, layout.ApplicationsDir+"/") && isManifest(file.Path):
			r.applications = append(r.applications, &applicationFile{path: file.Path})
		case object, strings.HasPrefix(file.Path, layout.ManifestsDir+"/") && isManifest(file.Path):
			r.manifests = append(r.manifests, file.Path)
		default:
			r.strays = append(r.strays, file)
		}
	}
	if err := parallel(ctx, len(r.applications), func(i int) { r.applications[i].read(r.in.Read) }); err != nil {
		return err
	}
	slices.Sort(r.paths)
	r.splitManifests()
	for _, a := range r.applications {
		if !a.bound || a.id == (app.ID{}) {
			continue
		}
		if u := of(a.id); u.application == nil || a.path == layout.ApplicationFile(a.id) {
			u.application = a // if an app has two files, prefer the correctly named one; the other is reported
		}
	}
	r.bindByName(units)
	for id, u := range units {
		u.selected = r.selected.touches(u.files()...)
		if _, excluded := r.in.Config.Excluded(id); excluded {
			r.excluded = append(r.excluded, u)
			continue
		}
		r.units = append(r.units, u)
	}
	slices.SortFunc(r.units, func(a, b *unit) int { return app.Compare(a.id, b.id) })
	return nil
}

func (r *run) hasValueFile(id app.ID) bool {
	return slices.ContainsFunc(r.in.Files, func(f File) bool {
		return !f.Irregular && (f.Path == layout.CustomFile(id) || f.Path == layout.ManagedFile(id))
	})
}

func isTeamPath(file string) bool {
	if strings.HasPrefix(file, "env/teams/") {
		return true
	}
	for _, dir := range []string{layout.ValuesDir, layout.NamespacesDir} {
		if rest, ok := strings.CutPrefix(file, dir+"/"); ok {
			namespace, _, inside := strings.Cut(rest, "/")
			return inside && app.IsTeam(namespace)
		}
	}
	return false
}

// isManifest reports whether Argo CD reads the file as a manifest (see manifestFile in its reposerver/repository).
func isManifest(file string) bool {
	switch path.Ext(file) {
	case ".yaml", ".yml", ".json", ".jsonnet":
		return true
	}
	return false
}
