// Package publish plans how the objects of a platform's -artifacts releases are written to the values repo, one file
// for each object and all in one commit. Package artifact decides which objects are allowed and which are namespaced.
// The caller supplies access to the repo. The package parses no flags and prints nothing.
package publish

import (
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// APIVersion and Kind identify the JSON and YAML format of a Plan. Within a version, fields may be added, but existing
// fields keep their name and meaning.
const (
	APIVersion = "kubectl-apl/v1"
	Kind       = "ArtifactsPlan"
)

// Action is what a plan does with an object.
type Action string

// The possible actions. Each rendered object gets exactly one. Remove applies to a file whose object is no longer
// rendered.
const (
	Add       Action = "add"
	Change    Action = "change"
	Remove    Action = "remove"
	Unchanged Action = "unchanged"
	// Left means that the object is left out of git. Object.Reason explains why.
	Left Action = "left out"
	// Refused means that the object cannot be written, which blocks the whole plan. A finding explains why.
	Refused Action = "refused"
)

// Plan lists the action for every object of the releases. Its exported fields contain no secret values.
type Plan struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	// Protect is the setting that selected the protected objects.
	Protect artifact.Protection `json:"protect"`
	// Releases are in input order, followed by the skipped releases, which have no objects.
	Releases []Release `json:"releases"`
	Summary  Summary   `json:"summary"`
	// Findings holds the findings that do not belong to a single release.
	Findings []finding.Finding `json:"findings"`
	// Commit is the hash of the new commit. It is empty for a dry run, with --no-commit, or if nothing changed.
	Commit string `json:"commit,omitempty"`
	// Git lists the reasons why the commit needs the git binary, if there are any.
	Git []string `json:"git,omitempty"`

	changes []gitrepo.Change
}

// Release is the plan for one release.
type Release struct {
	// App is namespace/releaseName, or only the namespace for objects without a release.
	App string `json:"app"`
	// Source names the stream that the objects were read from.
	Source string `json:"source,omitempty"`
	// Reason explains why there are no objects, for example because the release is skipped. Otherwise it is empty.
	Reason  string   `json:"reason,omitempty"`
	Objects []Object `json:"objects"`
	// Findings are sorted by position.
	Findings []finding.Finding `json:"findings"`
}

// Object is the plan for one object of a release.
type Object struct {
	// Object is Kind/namespace/name, or Kind/name for a cluster-scoped object.
	Object string `json:"object"`
	Action Action `json:"action"`
	// File is the object's path in the values repo, or "" if it has no file.
	File   string `json:"file,omitempty"`
	Reason string `json:"reason,omitempty"`
	// Protected reports whether the object stays in the cluster when its file is removed.
	Protected bool `json:"protected,omitempty"`
	// Line is the object's line in the release's source, or 0 for a removed object.
	Line int `json:"line,omitempty"`
}

// Summary counts the releases and objects of a plan.
type Summary struct {
	// Releases counts the processed releases, and Empty counts those that render nothing.
	Releases int `json:"releases"`
	Empty    int `json:"empty"`
	// Objects counts the rendered objects. It is the sum of Add, Change, Unchanged, Left and Refused.
	Objects   int `json:"objects"`
	Add       int `json:"add"`
	Change    int `json:"change"`
	Unchanged int `json:"unchanged"`
	Left      int `json:"left"`
	Refused   int `json:"refused"`
	Remove    int `json:"remove"`
	// Protected counts the protected objects that have a file.
	Protected int `json:"protected"`
}

// Refused reports whether the plan has an error finding. No part of such a plan is written.
func (p *Plan) Refused() bool {
	for i := range p.Releases {
		if finding.HasError(p.Releases[i].Findings) {
			return true
		}
	}
	return finding.HasError(p.Findings)
}

// Changes returns the files to write and remove, sorted by path. It returns nil if the plan is refused.
func (p *Plan) Changes() []gitrepo.Change {
	if p.Refused() {
		return nil
	}
	return p.changes
}
