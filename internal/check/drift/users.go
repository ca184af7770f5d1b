package drift

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Names returns the names by which an Application can refer to the old or the new chart. These are the names in
// Chart.yaml, and the given names of the charts' folders or packages.
func Names(old, new *chart.Chart, folders ...string) []string {
	list := append([]string{old.Title(), new.Title()}, folders...)
	slices.Sort(list)
	return slices.DeleteFunc(slices.Compact(list), func(name string) bool { return name == "" || name == "." })
}

// Users returns the apps that use a chart with one of the given names, according to their Application files. Each App
// includes its value files. If the last argument lists apps, Users returns these apps instead, regardless of their
// chart. Team apps are skipped, and unreadable files become findings. The error wraps inventory.ErrNoApp if a listed
// app does not exist.
func Users(repo inventory.Repo, names []string, wanted []app.ID) ([]App, []finding.Finding, error) {
	var out []App
	var unread []finding.Finding
	open := slices.Clone(wanted)
	for _, file := range repo.Files {
		if !strings.HasPrefix(file, layout.ApplicationsDir+"/") || !inventory.IsManifest(file) {
			continue
		}
		found, bad := readApplication(repo, file)
		if bad != nil {
			unread = append(unread, *bad)
		}
		for _, a := range found {
			id, err := a.ID()
			if err != nil || app.IsTeam(id.Namespace) {
				continue
			}
			if len(wanted) > 0 && !slices.Contains(wanted, id) || len(wanted) == 0 && !uses(a, names) {
				continue
			}
			open = slices.DeleteFunc(open, func(o app.ID) bool { return o == id })
			one, more := valueFiles(repo, id)
			one.Rendering = new(live.Rendering(a, id, nil, "", nil))
			one.application = a
			out, unread = append(out, one), append(unread, more...)
		}
	}
	if len(open) > 0 {
		return nil, nil, fmt.Errorf("%w: %s", inventory.ErrNoApp, open[0])
	}
	return out, unread, nil
}

// readApplication returns the Applications in a file, normally one, and a finding if the file cannot be read.
func readApplication(repo inventory.Repo, file string) ([]*argocd.Application, *finding.Finding) {
	bad := finding.Finding{Rule: "application-unread", Severity: finding.Error, File: file,
		Message: "cannot read the Application to check whether it uses the chart", Next: "run " + finding.Command("kubectl apl validate") +
			", and fix the file"}
	out, err := repo.Applications(file)
	if err == nil {
		return out, nil
	}
	if placed, ok := errors.AsType[*values.Error](err); ok {
		bad.Line, bad.Column = placed.Line, placed.Column
		bad.Message += ": " + placed.Message
	}
	return out, &bad
}

// uses reports whether the Application's chart has one of the names.
func uses(a *argocd.Application, names []string) bool {
	source, err := a.ChartSource()
	if err != nil {
		return false // the Application has no single chart source
	}
	name := source.Chart
	if name == "" {
		name = source.Path
	}
	return slices.Contains(names, path.Base(path.Clean(name)))
}

// valueFiles reads an app's value files. A missing file counts as empty, with a finding if it seems to be renamed.
func valueFiles(repo inventory.Repo, id app.ID) (App, []finding.Finding) {
	out := App{ID: id, Managed: File{Path: layout.ManagedFile(id)}, Custom: File{Path: layout.CustomFile(id)}}
	var unread []finding.Finding
	for _, f := range []*File{&out.Managed, &out.Custom} {
		data, err := repo.Read(f.Path)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			if other := inventory.RenamedValueFile(f.Path, repo.Files); other != "" {
				unread = append(unread, finding.Finding{Rule: "value-file-missing", Severity: finding.Error, App: id.String(), File: f.Path,
					Message: "the file is missing, and " + other + " is not read", Next: "rename that file, or remove it"})
			}
		case err != nil:
			unread = append(unread, finding.Finding{Rule: "values-parse", Severity: finding.Error, App: id.String(), File: f.Path,
				Message: "cannot read the file", Next: "fix the file"})
		default:
			f.Data = data
		}
	}
	return out, unread
}
