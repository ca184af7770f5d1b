package controller

import (
	"context"
	"path"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// appFile is what an Application file in git names.
type appFile struct {
	chart  pause.Chart
	values liveapps.Branch
}

// fileCache keeps the Application files between rounds, until a commit changes their folder.
type fileCache struct {
	commit string
	files  map[app.ID]*appFile // nil for a file that is missing or invalid
}

// readFiles must be called whenever the remote's head has moved. It tells the pauser which charts git has.
func (r *round) readFiles(ctx context.Context) error {
	head := r.head.Load().(string)
	if r.cache.commit != head && !r.clone.SameAt(r.cache.commit, head, layout.ApplicationsDir) {
		r.cache.files = map[app.ID]*appFile{}
	}
	r.cache.commit = head
	apps, _ := r.watch.apps()
	charts := map[string]pause.Chart{}
	for name, a := range apps {
		if !a.moved {
			continue
		}
		if file := r.file(ctx, a.id); file != nil {
			charts[name] = file.chart
		}
	}
	if ctx.Err() == nil { // After that, every file looks missing.
		r.charts = charts
		r.pauser.setCharts(charts)
	}
	return ctx.Err()
}

// file returns an app's Application file at the remote's head, or nil if it is missing or invalid.
func (r *round) file(ctx context.Context, id app.ID) *appFile {
	file, known := r.cache.files[id]
	if known {
		return file
	}
	if a := pause.FileAt(ctx, r.clone, r.cache.commit, id); a != nil {
		file = &appFile{chart: pause.ChartOf(a), values: liveapps.ValuesBranch(a)}
	}
	r.cache.files[id] = file
	return file
}

func valuesFolder(id app.ID) string { return path.Dir(layout.ManagedFile(id)) }
