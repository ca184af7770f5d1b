package bootstrap

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/preflight"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// twoOwners adds an error for each other Application that auto-syncs objects defined in f's folder. Once f auto-syncs
// too, both Applications would keep deleting and recreating these objects.
func (p *Plan) twoOwners(f *folderApp, files []string) {
	for _, other := range p.in.Applications {
		if other.Name() == f.Name && other.Namespace() == f.Namespace || !other.Automated() {
			continue
		}
		var both []string
		for _, r := range other.Resources() {
			for _, place := range inventory.PossibleFiles(r.ObjectRef) {
				if file := place.Path(); strings.HasPrefix(file, f.Path+"/") && slices.Contains(files, file) && p.hasGroup(file, r.Group) {
					both = append(both, file)
				}
			}
		}
		if len(both) == 0 {
			continue
		}
		slices.Sort(both)
		p.add(finding.Finding{Rule: preflight.RuleOverlap, Severity: finding.Error, App: f.Name, File: both[0],
			Message: fmt.Sprintf("Application %s in namespace %s auto-syncs %d of the resources of %s; two owners can delete them",
				other.Name(), other.Namespace(), len(both), f.Name),
			Next: "run " + finding.Command("kubectl apl migrate --artifacts") +
				" first (for -artifacts apps), remove the files, or pass --sync=manual"})
	}
}

// hasGroup reports whether the object in a file of HEAD belongs to the API group. Kinds in different groups can share a
// name. It returns true if the file cannot be read.
func (p *Plan) hasGroup(file, group string) bool {
	data, found, err := p.in.Repo.HeadFile(file)
	if err != nil || !found {
		return true
	}
	tree, err := values.DecodeObject(file, data)
	if err != nil {
		return true
	}
	version, _ := tree["apiVersion"].(string)
	of, _, grouped := strings.Cut(version, "/")
	return grouped && of == group || !grouped && group == ""
}
