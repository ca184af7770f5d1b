//go:build e2e

package ci

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

type gitlabJob struct {
	Variables files
	Script    []string
	Artifacts struct {
		Paths   []string
		Reports struct{ JUnit string }
	}
}

// include returns the job that the manual's include gives, with some more inputs.
func include(t *testing.T, more files) gitlabJob {
	var pipeline struct {
		Include []struct {
			File   string
			Inputs files
		}
	}
	parse(t, snippet(t, "include:"), &pipeline)
	inputs := pipeline.Include[0].Inputs
	maps.Copy(inputs, more)

	header, body, _ := strings.Cut(read(root, pipeline.Include[0].File), "\n---\n")
	var template struct {
		Spec struct {
			Inputs map[string]struct{ Default *string }
		}
	}
	parse(t, header, &template)
	for name, input := range template.Spec.Inputs {
		if _, given := inputs[name]; !given && input.Default != nil {
			inputs[name] = *input.Default
		}
	}
	if len(inputs) != len(template.Spec.Inputs) {
		t.Fatalf("the inputs %q are not those of the template", inputs)
	}
	var jobs map[string]gitlabJob
	parse(t, body, &jobs)
	j := jobs["$[[ inputs.name ]]"]
	lacks(t, strings.Join(j.Script, "\n"), "$[[")
	for name, value := range j.Variables {
		input, ok := inputs[regexp.MustCompile(`^\$\[\[ inputs\.(\S+) \]\]$`).ReplaceAllString(value, "$1")]
		if !ok {
			t.Fatalf("%s: unknown input in %q", name, value)
		}
		j.Variables[name] = input
	}
	return j
}

func TestGitLab(t *testing.T) {
	t.Parallel()
	outer := newMachine(t)
	values, _ := outer.platform()
	// A private copy of this repository. The server has one repository, whose name is fixed.
	server := gitserver.Start(t, gitserver.Options{User: "gitlab-ci-token", Password: token})
	serverURL := strings.TrimSuffix(server.URL, "/values.git")
	tool := t.TempDir()
	outer.git(tool, "init", "--quiet", "--initial-branch=main")
	outer.commit(tool, source(t, realRelease()))
	outer.git(tool, "tag", version)
	server.Git(t, "fetch", "--quiet", tool, "refs/*:refs/*")

	const good, planted = "config:\n  motto: one\n", "<img src=planted>\x1b[0Ksection_start:1:planted\r"
	for name, c := range map[string]struct {
		change, inputs   files
		event            string // of the merge request; empty for a branch
		env              []string
		code             int
		log, junit, page string // an empty report is one that must not exist
	}{
		"a merge request": {change: files{custom: good}, event: "detached", junit: `failures="0"`, page: "1 changed"},
		"merged results":  {change: files{custom: good}, event: "merged_result", junit: `failures="0"`, page: "1 changed"},
		"the default branch, with a planted report": {change: files{"kubectl-apl-diff.html": "planted"}, junit: `failures="0"`},
		"a secret": {change: files{custom: "config:\n  password: " + secret + "\n"}, event: "detached",
			code: 1, log: custom + ":2:", junit: `<failure type="values-secret"`, page: "1 changed"},
		"text stays text": {change: files{"env/manifests/global/clusterrole/" + planted + ".yaml": "apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: reader}\n"},
			event: "detached", junit: "&lt;img src=planted&gt;", page: "1 changed"},
		"only the preview": {change: files{custom: "config:\n  password: " + secret + "\n"}, inputs: files{"validate": "false"}, event: "detached", page: "1 changed"},
		"diff fails":       {inputs: files{"diff-args": "no-such-app"}, event: "detached", code: 2, log: "diff could not compare", junit: `failures="0"`},
		"fail-on lets a change pass": {change: files{custom: good}, inputs: files{"fail-on": "data-loss"}, event: "detached",
			junit: `failures="0"`, page: "The check passes with --fail-on=data-loss"},
		"fail-on blocks": {change: files{custom: "image: {tag: v2}\n"}, inputs: files{"fail-on": "image"}, event: "merged_result",
			code: 1, log: "Blocked: this change has a risk (fail-on: image)", junit: `failures="0"`, page: "The check fails because of --fail-on=image"},
		"a base that cannot be fetched": {event: "detached", env: []string{"CI_MERGE_REQUEST_DIFF_BASE_SHA=" + strings.Repeat("1", 40)},
			code: 2, log: "set the variable GIT_DEPTH to 0", junit: `failures="0"`},
		"a branch is built":            {inputs: files{"ref": "main"}, code: 2, log: "cannot build kubectl-apl"},
		"another host gets no token":   {env: []string{"CI_SERVER_URL=" + serve(t, nil)}, code: 128, log: "could not read Username"},
		"a release for another commit": {inputs: files{"ref": server.Head(t), "version": version}, junit: `failures="0"`},
	} {
		t.Run(name, func(t *testing.T) {
			m, dir := newMachine(t), t.TempDir()
			pr := m.propose(values, c.change)
			commit := pr.head
			if c.event == "merged_result" {
				commit, m = pr.merge, m.with("CI_MERGE_REQUEST_TARGET_BRANCH_SHA="+pr.base)
			}
			m.checkout(dir, values, commit, 1)
			inputs := files{"ref": version}
			maps.Copy(inputs, c.inputs)
			j := include(t, inputs)
			path, notes := spy(t, "git")
			m = m.with(path, "CI_SERVER_URL="+serverURL, "CI_JOB_TOKEN="+token, "CI_MERGE_REQUEST_EVENT_TYPE="+c.event, "CI_MERGE_REQUEST_DIFF_BASE_SHA="+pr.start,
				"CI_MERGE_REQUEST_TARGET_BRANCH_NAME=main")
			for name, value := range j.Variables {
				if value != "" {
					m = m.with(name + "=" + strings.Replace(value, "$CI_SERVER_URL/example/kubectl-apl.git", server.URL, 1))
				}
			}
			log := m.with(c.env...).exits(c.code, dir, "sh", "-ec", strings.Join(j.Script, "\n"))
			contains(t, log, c.log)
			lacks(t, log+read(notes), token, secret, "\x1b")
			for file, want := range map[string]string{j.Artifacts.Reports.JUnit: c.junit, j.Artifacts.Paths[0]: c.page} {
				text, err := os.ReadFile(filepath.Join(dir, file))
				if (err == nil) != (want != "") {
					t.Errorf("%s: want %q, got %q, %v", file, want, text, err)
				}
				contains(t, string(text), want)
				lacks(t, string(text), secret, "<img src=planted>", "work tree is behind")
			}
		})
	}
}
