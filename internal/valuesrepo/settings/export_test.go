package settings

import (
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// FromEnvApps returns the settings in the files of env/apps, without _rawValues, and a finding for each problem.
// Positions in the result refer to those files.
func FromEnvApps(files []File) (*Apps, []finding.Finding) {
	list, findings := readEnvelopes(files)
	out := &Apps{apps: map[string]located{}}
	for _, e := range list {
		out.apps[e.name] = located{tree: e.kept(false), doc: e.doc, at: values.Path{}.Key("spec")}
	}
	return out, findings
}
