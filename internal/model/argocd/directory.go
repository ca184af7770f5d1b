package argocd

import (
	"path"
	"regexp"
	"strings"

	"github.com/gobwas/glob"
)

// Directory is a folder of plain manifests in a git repo that an Application applies.
type Directory struct {
	// At is the field path of the source, such as spec.sources[1]. FolderApp.Directory leaves it empty.
	At string
	// RepoURL may contain credentials. Use RedactURL to display it.
	RepoURL string
	// Revision is the target revision, or HEAD if the Application sets none.
	Revision string
	// Path is relative to the repo root, and empty for the root itself.
	Path string
	// Recurse is true if subfolders are applied too.
	Recurse bool

	include, exclude string
}

// manifestName matches the file names that Argo CD's repo server reads as manifests.
var manifestName = regexp.MustCompile(`\.(yaml|yml|json|jsonnet)$`)

// Directories returns the folders of plain manifests that the Application applies. It omits Helm, Kustomize and plugin
// sources, and sources without a path.
func (a *Application) Directories() []Directory {
	sources, _, err := a.sources()
	if err != nil {
		return nil // invalid sources sync nothing
	}
	var out []Directory
	for _, s := range sources {
		if s.Chart != "" || s.Path == "" || s.oci() || !zero(any(s.helm)) || !zero(s.tree["kustomize"]) || s.tree["plugin"] != nil {
			continue
		}
		options := child(s.tree, "directory")
		d := Directory{
			At: s.At, RepoURL: s.RepoURL, Revision: revision(s.TargetRevision), Path: path.Clean("/" + s.Path)[1:],
			include: text(options, "include"), exclude: text(options, "exclude"),
		}
		d.Recurse, _ = options["recurse"].(bool)
		out = append(out, d)
	}
	return out
}

// Takes reports whether Argo CD applies the file at the given repo path. The file must be in the folder, have a
// manifest extension, and pass the include and exclude patterns.
func (d Directory) Takes(file string) bool {
	below := file
	if d.Path != "" {
		var ok bool
		if below, ok = strings.CutPrefix(file, d.Path+"/"); !ok {
			return false
		}
	}
	switch {
	case !d.Recurse && strings.Contains(below, "/"), !manifestName.MatchString(below):
		return false
	case d.exclude != "" && globMatch(d.exclude, below):
		return false
	}
	return d.include == "" || globMatch(d.include, below)
}

// globMatch matches as Argo CD does: an invalid pattern matches nothing.
func globMatch(pattern, name string, separators ...rune) bool {
	compiled, err := glob.Compile(pattern, separators...)
	return err == nil && compiled.Match(name)
}
