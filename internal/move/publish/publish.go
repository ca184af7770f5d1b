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

// Plan describes the manifest files that are written for the objects of the `<app>-artifacts` releases.
//
// Its exported fields contain no secret values.
type Plan struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ArtifactsPlan`.
	Kind string `json:"kind"`
	// Protect is the value of `--protect`. The flag selects the objects that stay in the cluster when their files are removed from
	// git.
	Protect artifact.Protection `json:"protect"`
	// Releases has one entry for each release. The skipped releases come last, and have no objects.
	//
	// The others are in input order.
	Releases []Release `json:"releases"`
	// Summary counts the releases and their objects.
	Summary Summary `json:"summary"`
	// Findings lists the findings that do not belong to a single release.
	Findings []finding.Finding `json:"findings"`
	// Commit is the hash of the new commit. It is omitted after a dry run, with `--no-commit`, and if nothing has changed.
	Commit string `json:"commit,omitempty"`
	// Git lists the reasons why the plugin has to run the `git` program to commit, such as git hooks, commit signing or filters.
	Git []string `json:"git,omitempty"`

	changes []gitrepo.Change
}

// Release is the plan for one release.
type Release struct {
	// App is the name of the release, as `namespace/releaseName`. For objects without a release, it is only the namespace.
	App string `json:"app"`
	// Source says where the command read the objects from.
	Source string `json:"source,omitempty"`
	// Reason says why the release has no objects, for example because it was skipped.
	Reason string `json:"reason,omitempty"`
	// Objects lists the objects of the release.
	Objects []Object `json:"objects"`
	// Findings lists the findings about the release, sorted by position.
	Findings []finding.Finding `json:"findings"`
}

// Object is the plan for one object of a release.
type Object struct {
	// Object is the object, as `Kind/namespace/name`. A cluster-scoped object has the form `Kind/name`.
	Object string `json:"object"`
	// Action says what the command does with the object.
	Action Action `json:"action"`
	// File is the path of the object's file in the values repo, if the object has a file.
	File string `json:"file,omitempty"`
	// Reason explains the action.
	Reason string `json:"reason,omitempty"`
	// Protected is true if the object stays in the cluster when its file is removed from git.
	Protected bool `json:"protected,omitempty"`
	// Line is the line of the object in the release's `source`. It is omitted for a removed object.
	Line int `json:"line,omitempty"`
}

// Summary counts the releases and objects of a plan.
type Summary struct {
	// Releases is the number of releases that were processed.
	Releases int `json:"releases"`
	// Empty is the number of releases that render no objects.
	Empty int `json:"empty"`
	// Objects is the number of rendered objects. It is the sum of `add`, `change`, `unchanged`, `left` and `refused`.
	Objects int `json:"objects"`
	// Add is the number of objects whose `action` is `add`.
	Add int `json:"add"`
	// Change is the number of objects whose `action` is `change`.
	Change int `json:"change"`
	// Unchanged is the number of objects whose `action` is `unchanged`.
	Unchanged int `json:"unchanged"`
	// Left is the number of objects whose `action` is `left out`.
	Left int `json:"left"`
	// Refused is the number of objects whose `action` is `refused`.
	Refused int `json:"refused"`
	// Remove is the number of objects whose `action` is `remove`.
	Remove int `json:"remove"`
	// Protected is the number of objects that would stay in the cluster if their files were removed from git.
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
