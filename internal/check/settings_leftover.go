package check

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// maxLeftover bounds how many differences are counted.
const maxLeftover = 100

// leftover reports that env/apps exists in addition to apps.yaml. A platform reads only one of them, and the repo does
// not show which one. The finding is a warning. It is only an info if the contents match or apps.yaml is newer.
// Unreadable files are left to other rules.
func (r *run) leftover(apps *settings.Apps, text []byte, files []string) []finding.Finding {
	var left []settings.File
	for _, file := range files {
		if data, err := r.in.Read(file); err == nil {
			left = append(left, settings.File{Path: file, Data: data})
		}
	}
	compared, ok := settings.CompareLeftover(apps, text, left, maxLeftover)
	if len(left) == 0 || !ok || compared.Empty() {
		return nil
	}
	f := finding.Finding{Rule: RuleLeftover, Severity: finding.Info, File: left[0].Path, Message: layout.AppsDir + " still exists and matches " + layout.AppsFile,
		Next: "once the platform reads " + layout.AppsFile + ", run " +
			finding.Command("kubectl apl settings migrate --remove-env-apps --platform-reads-apps-yaml")}
	if len(compared.Differences) == 0 {
		return []finding.Finding{f}
	}
	first := compared.Differences[0]
	if len(first) > 1 {
		f.App = first[1].Key
		_, f.Line, f.Column = apps.Position(f.App, first[2:])
	}
	f.File, f.Path = layout.AppsFile, r.in.Detector.MaskPath(first).String()
	where := layout.AppsDir
	switch file, line, column := compared.Position(first); {
	case file != "" && f.Line == 0: // the app is not in apps.yaml
		f.File, f.Line, f.Column, where = file, line, column, layout.AppsFile
	case file != "":
		where = fmt.Sprintf("%s:%d", file, line)
	}
	f.Message = "apps.yaml differs from " + where
	if n := len(compared.Differences); n >= maxLeftover {
		f.Message += fmt.Sprintf(" (at least %d differences)", n)
	} else if n > 1 {
		f.Message += fmt.Sprintf(" (%d differences)", n)
	}
	if !compared.Changed {
		f.Message += "; apps.yaml is newer, and a platform that reads " + layout.AppsDir + " misses the change"
		return []finding.Finding{f}
	}
	f.Severity = finding.Warning
	f.Next = "make apps.yaml and env/apps match, or choose which one to keep with " + finding.Command("kubectl apl settings migrate")
	if compared.Edited {
		f.Message += "; cannot tell which of the two is newer"
	} else {
		f.Message += "; " + layout.AppsDir + " is newer, and a platform that reads apps.yaml misses the change"
	}
	return []finding.Finding{f}
}
