package settings

import (
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Leftover is the result of comparing apps.yaml with an env/apps folder that still exists after the migration.
type Leftover struct {
	// Differences lists the paths at which apps.yaml and env/apps differ, relative to the root of apps.yaml. If apps.yaml
	// holds only flags, the other settings in env/apps do not count.
	Differences []values.Path
	// Edited is true if apps.yaml was edited since it was generated. Changed is true if env/apps changed since then. Both
	// are true if the header of apps.yaml has no digest.
	Edited, Changed bool
	envelopes       []*envelope
}

// CompareLeftover compares apps.yaml with the files of env/apps, and lists differences up to the given limit. The first
// two arguments are apps.yaml in parsed and in text form. It returns false if a file of env/apps is invalid.
func CompareLeftover(apps *Apps, text []byte, files []File, limit int) (l *Leftover, ok bool) {
	list, findings := readEnvelopes(files)
	if finding.HasError(findings) {
		return nil, false
	}
	body, head := splitHeader(text)
	l = &Leftover{envelopes: list, Edited: head.sum != digest(body) || head.edited, Changed: true}
	for _, flagsOnly := range []bool{false, true} {
		c, err := compose(list, flagsOnly)
		if err != nil {
			return nil, false
		}
		paths := values.Differences(apps.Tree(), map[string]any{appsKey: c.tree}, limit)
		if !flagsOnly || len(paths) < len(l.Differences) {
			l.Differences = paths
		}
		l.Changed = l.Changed && head.sum != digest(c.body)
	}
	return l, true
}

// Position returns the position in env/apps for a path in apps.yaml. If env/apps lacks the app, the file name is empty.
func (l *Leftover) Position(at values.Path) (file string, line, column int) {
	for _, e := range l.envelopes {
		if len(at) > 1 && at[1].Key == e.name {
			line, column = e.doc.Position(append(values.Path{}.Key("spec"), at[2:]...))
			return e.file, line, column
		}
	}
	return "", 0, 0
}

// Empty reports whether env/apps has no apps.
func (l *Leftover) Empty() bool { return len(l.envelopes) == 0 }
