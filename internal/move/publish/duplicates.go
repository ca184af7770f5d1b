package publish

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const ruleDuplicate = "artifact-file-twice"

// findDuplicates reports planned objects that also appear in another file synced by the same Argo CD Application. It
// skips the files that the plan writes or removes.
func (p *planner) findDuplicates(ctx context.Context) error {
	folders := map[string]bool{}
	for id := range p.written {
		folders[folderOf(id.Namespace)] = true
	}
	paths, err := p.in.Repo.List(layout.ManifestsDir)
	if err != nil {
		return err
	}
	for _, file := range paths {
		namespace := namespaceOf(file)
		if p.taken[file] || p.gone[file] || !folders[folderOf(namespace)] || !strings.HasPrefix(file, folderOf(namespace)+"/") || !inventory.IsManifest(file) {
			continue
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		data, _, err := p.in.Repo.ReadFile(file)
		if errors.Is(err, gitrepo.ErrUnsafePath) {
			continue // symbolic links are not checked here
		}
		if err != nil {
			return errRead(file, err)
		}
		stream, err := artifact.Read(bytes.NewReader(data))
		if err != nil {
			return errRead(file, err) // not reached: reading from memory cannot fail
		}
		p.reportDuplicates(file, namespace, stream.Objects)
	}
	return nil
}

// reportDuplicates adds a finding for each object that is both in the given file and in the plan.
func (p *planner) reportDuplicates(file, namespace string, objects []artifact.Object) {
	for _, o := range objects {
		if o.ID.Namespace == "" {
			o.ID.Namespace = namespace
		}
		w, ok := p.written[o.ID]
		if !ok {
			continue
		}
		r, severity := p.releases[w.From], finding.Warning
		if inventory.InPlatformFolder(file, o.ID) { // the platform's file takes precedence over the planned one
			severity = finding.Error
		}
		r.addFinding(severity, ruleDuplicate, file, o.Place(),
			fmt.Sprintf("duplicate of the resource in %s; Argo CD applies only one", w.path),
			"remove the resource from this file or from the release")
		r.Findings[len(r.Findings)-1].Line = o.Line
	}
}

type plannedFile struct {
	*artifact.Item
	path string
}

func folderOf(namespace string) string {
	if namespace == "" {
		return layout.GlobalDir
	}
	return layout.NamespacesDir + "/" + layout.EncodeName(namespace)
}

// namespaceOf returns the namespace whose folder contains file, or "".
func namespaceOf(file string) string {
	rest, ok := strings.CutPrefix(file, layout.NamespacesDir+"/")
	folder, _, _ := strings.Cut(rest, "/")
	namespace, plain := layout.DecodeName(folder)
	if !ok || !plain {
		return ""
	}
	return namespace
}
