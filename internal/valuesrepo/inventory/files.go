package inventory

import (
	"bytes"
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// WorkTree is the work tree of a values repo.
type WorkTree interface {
	List(folder string) ([]string, error)
	ReadFile(path string) (data []byte, found bool, err error)
}

// Clone reads files of the work tree and of HEAD.
type Clone interface {
	ReadFile(path string) (data []byte, found bool, err error)
	HeadFile(path string) (data []byte, found bool, err error)
}

// ReadOrFollow reads a file that the caller will not change. ReadFile refuses symbolic links, so a committed link is
// resolved in HEAD instead, as Argo CD does.
func ReadOrFollow(repo Clone, file string) (data []byte, found bool, err error) {
	data, found, err = repo.ReadFile(file)
	if errors.Is(err, gitrepo.ErrUnsafePath) {
		if target, inHead, errHead := repo.HeadFile(file); inHead && errHead == nil {
			return target, true, nil
		}
	}
	return data, found, err
}

// IsManifest reports whether Argo CD reads a file of a folder as plain manifests.
func IsManifest(file string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(file))
}

// IsApplication reports whether file is the layout's path for an Application.
func IsApplication(file string) bool {
	place, _ := layout.Parse(file)
	_, ok := place.(layout.Application)
	return ok
}

// RenamedApplications maps the name of each Application in a non-standard file to that file. Argo CD reads the whole
// folder, so adding the standard file would define the Application twice. Unreadable files are skipped.
func RenamedApplications(repo WorkTree) (map[string]string, error) {
	files, err := repo.List(path.Dir(layout.ApplicationsDir))
	found := map[string]string{}
	for _, file := range slices.Backward(files) { // the first file wins
		if !IsManifest(file) {
			continue
		}
		text, _, _ := repo.ReadFile(file)
		_, _ = argocd.Read(file, bytes.NewReader(text), func(a *argocd.Application) error {
			own := layout.Application{Name: a.Name()}.Path()
			if file != own && (a.Namespace() == argocd.Namespace || a.Namespace() == "") {
				found[a.Name()] = file
			}
			return nil
		})
	}
	return found, err
}

// RenamedValueFile guesses which of the files is the missing value file under another name. It returns "" if none is.
func RenamedValueFile(missing string, files []string) (found string) {
	layer := strings.Split(path.Base(missing), ".")[1] // values.LAYER.yaml
	for _, file := range files {
		name := strings.ToLower(path.Base(file))
		_, isOverrides := settings.OverridesOf(file)
		if _, inLayout := layout.Parse(file); inLayout || isOverrides || !strings.HasPrefix(file, path.Dir(missing)+"/") {
			continue
		}
		if strings.Contains(name, layer) {
			return file
		} else if found == "" && strings.Contains(name, ".y") {
			found = file
		}
	}
	return found
}

// PlatformFile returns an object's path in the platform's own folder for its kind, if there is such a folder. Existing
// files stay in that folder, but new files go to the standard layout.
func PlatformFile(id layout.ObjectID) (layout.Object, bool) {
	place := id.Files()[0]
	place.Folder = map[string]string{
		"SealedSecret.bitnami.com":                      "sealedsecrets",
		"CustomResourceDefinition.apiextensions.k8s.io": "crds",
		"ClusterRole.rbac.authorization.k8s.io":         "clusterroles",
	}[id.Kind+"."+id.Group]
	return place, place.Folder != ""
}

// PossibleFiles returns the possible paths of an object's file: first in the standard layout, then in the platform's folder.
func PossibleFiles(id layout.ObjectID) []layout.Object {
	if place, ok := PlatformFile(id); ok {
		return append(id.Files(), place)
	}
	return id.Files()
}

// InPlatformFolder reports whether file is in the folder where the platform expects the object. That folder allows any
// file name, and several objects in one file.
func InPlatformFolder(file string, id layout.ObjectID) bool {
	if id.Namespace == AddOnsNamespace {
		return IsAddOnFile(file)
	}
	place, ok := PlatformFile(id)
	return ok && strings.HasPrefix(file, path.Dir(place.Path())+"/")
}

const (
	// AddOnsNamespace is the second namespace whose Applications the platform's Argo CD watches.
	AddOnsNamespace = "apl-addons"
	// AddOnsDir holds the administrators' own Applications, which the platform calls add-ons.
	AddOnsDir = layout.NamespacesDir + "/" + AddOnsNamespace
)

// IsAddOnFile reports whether a file lies in the folder of the add-ons.
func IsAddOnFile(file string) bool { return strings.HasPrefix(file, AddOnsDir+"/") }

// HasAddOns reports whether the folder of the add-ons has a manifest. The platform itself creates it with only a .gitkeep.
func HasAddOns(files []string) bool {
	return slices.ContainsFunc(files, func(file string) bool {
		return IsAddOnFile(file) && slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(file))
	})
}
