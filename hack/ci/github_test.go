//go:build e2e

package ci

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var fetch = files{"args": "--fetch"}

// one returns the only comment.
func (a *commentAPI) one(t *testing.T) string {
	t.Helper()
	bodies := a.bodies()
	if len(bodies) != 1 {
		t.Fatalf("want one comment, got %q", bodies)
	}
	return bodies[0]
}

// documentedWorkflow returns the depth of the checkout in the manual's workflow, and the inputs of the action.
func documentedWorkflow(t *testing.T) (depth int, inputs files) {
	var workflow struct {
		Jobs map[string]struct {
			Steps []struct{ With map[string]any }
		}
	}
	parse(t, snippet(t, "on:"), &workflow)
	steps, inputs := workflow.Jobs["validate"].Steps, files{}
	for name, value := range steps[1].With {
		inputs[name] = fmt.Sprint(value)
	}
	return int(steps[0].With["fetch-depth"].(float64)), inputs
}

// TestActionAsDocumented follows a pull request through its pushes, with the workflow of the manual.
func TestActionAsDocumented(t *testing.T) {
	t.Parallel()
	depth, inputs := documentedWorkflow(t)
	path, notes := spy(t, "curl", "jq", "git")
	m, api := newMachine(t).with(path), startAPI(t)
	values, _ := m.platform()
	push := func(change files, passes bool) result {
		j := newJob(m, api, m.propose(values, change), inputs)
		j.workspace = t.TempDir()
		m.checkout(j.workspace, values, j.pr.merge, depth)
		m.git(j.workspace, "remote", "set-url", "origin", t.TempDir()) // without credentials, a private repo cannot be fetched
		return j.ends(passes)
	}

	r := push(files{"README.md": "Text\n"}, true)
	if len(api.bodies()) > 0 || len(r.uses) > 0 {
		t.Errorf("a change without effect got the comments %q, and a release needed %q", api.bodies(), r.uses)
	}
	contains(t, r.summary, "9 unchanged")

	r = push(files{custom: "config:\n  motto: one\n"}, true)
	r.annotates(t)
	contains(t, api.one(t), "1 changed", `+ data.motto: "one"`)
	lacks(t, api.one(t), "wiki")
	if r.summary != api.one(t) {
		t.Errorf("the summary differs from the comment:\n%s", r.summary)
	}

	r = push(files{custom: "config:\n  motto: two\n  password: " + secret + "\n"}, false)
	r.annotates(t, "::error file="+custom+",line=3,")
	contains(t, api.one(t), `+ data.motto: "two"`)
	lacks(t, r.log+api.one(t), secret)

	push(nil, true)
	contains(t, api.one(t), "9 unchanged")

	contains(t, read(notes), "/issues/comments/")
	lacks(t, read(notes), token)
}

func TestActionFindsItsOwnComment(t *testing.T) {
	t.Parallel()
	m, api := newMachine(t), startAPI(t)
	values, _ := m.platform()
	j := newJob(m, api, m.propose(values, files{custom: "config:\n  motto: one\n"}), fetch)
	j.ends(true)
	own := api.one(t)

	// Before it come a full page, a person's copy, and a quote by another workflow.
	api.comments = nil
	for range 100 {
		api.add("someone", "Text")
	}
	api.add("someone", own)
	api.add(bot, "> "+own)
	api.add(bot, own)
	j = newJob(m, api, m.propose(values, files{custom: "config:\n  motto: two\n"}), files{"args": "--fetch", "path": "./"})
	j.ends(true)
	bodies := api.bodies()
	if len(bodies) != 103 || bodies[100] != own || bodies[101] != "> "+own {
		t.Fatalf("other comments were changed or added: %q", bodies[100:])
	}
	contains(t, bodies[102], `+ data.motto: "two"`)

	// Another path has its own comment.
	m.checkout(filepath.Join(j.workspace, "second"), values, j.pr.merge, 2)
	j.inputs = files{"args": "--fetch", "path": "second"}
	j.ends(true)
	j.ends(true)
	if after := api.bodies(); len(after) != 104 || after[102] != bodies[102] || !strings.Contains(after[103], "`second`") {
		t.Errorf("want one more comment, got %q", after[102:])
	}
}

func TestActionFitsTheLimitOfAComment(t *testing.T) {
	t.Parallel()
	m, api := newMachine(t), startAPI(t)
	values, _ := m.platform()
	change := files{}
	for i := range 500 {
		text := fmt.Sprintf("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c%d, namespace: n%[1]d}\n", i)
		change[fmt.Sprintf("env/manifests/namespaces/n%d/configmap/c%[1]d.yaml", i)] = text
	}
	path := strings.Repeat("long", 60)
	j := newJob(m, api, m.propose(values, change), files{"args": "--fetch", "path": path, "validate": "false"})
	m.checkout(filepath.Join(j.workspace, path), values, j.pr.merge, 2)
	summary := j.ends(true).summary
	contains(t, api.one(t), "more lines: `-o wide` shows everything", "The job's summary has more.")
	contains(t, summary, "ConfigMap n499/c499")
	lacks(t, summary, "more lines")
}

func TestActionKeepsTextAsText(t *testing.T) {
	t.Parallel()
	const text = "$(touch ran) `touch ran` ``` ::error::planted ##[error]planted @planted <img src=planted> [planted](planted)"
	m, api := newMachine(t), startAPI(t)
	values, _ := m.platform()
	folder := "env/manifests/namespaces/a\n::error::planted\r::error::planted\n" + text
	j := newJob(m, api, m.propose(values, files{
		folder + "/configmap/c.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\n",
		custom:                       fmt.Sprintf("config:\n  motto: %q\n", "a\n```\n::error::planted\n"+text),
	}), files{"fail-on": "never"})
	r := j.ends(true)
	const warning = "::warning file=env/manifests/namespaces/a%0A%3A%3Aerror%3A%3Aplanted"
	r.annotates(t, warning, warning)
	body := api.one(t)
	contains(t, body, "+   "+text, `<summary><code>gitops-ns-a ::error::planted\r`)
	// Outside of code, none of it may be markup.
	prose := regexp.MustCompile("(?ms)^````diff\n.*?^````$|^<summary><code>[^<>\n]*</code></summary>$").ReplaceAllString(body, "")
	lacks(t, prose, "@planted", "<img", "[planted](", "\n::error", "`touch ran`")

	// An error quotes the pull request too.
	j = newJob(m, api, m.propose(values, files{".apl.yaml": fmt.Sprintf("inputs:\n  charts: %q\n", ".apl.yaml/"+text)}), fetch)
	r = j.ends(false)
	contains(t, r.log, "##[error]planted")
	r.annotates(t, "::error title=kubectl-apl::validate could not", "::error title=kubectl-apl::diff could not")
	contains(t, api.one(t), "No preview of the latest commit")

	// So do inputs, which a workflow may fill from the event.
	j.inputs = files{"charts": text, "validate-args": "* $(touch ran)", "diff-args": "`touch ran`"}
	j.ends(false).annotates(t, "::error title=kubectl-apl::validate could not", "::error title=kubectl-apl::diff could not")
	if status := m.git(j.workspace, "status", "--porcelain"); status != "" {
		t.Errorf("the workspace was changed: %s", status)
	}
}

func TestActionCases(t *testing.T) {
	t.Parallel()
	outer := newMachine(t)
	values, charts := outer.platform()
	pr := outer.propose(values, files{custom: "config:\n  motto: one\n"})
	const own = "title=kubectl-apl::"
	reclone := func(j *job, commit string, depth int) {
		j.workspace = j.t.TempDir()
		j.checkout(j.workspace, values, commit, depth)
	}
	for name, c := range map[string]struct {
		prepare          func(j *job)
		fails            bool
		commands         []string
		summary, comment string // empty for none
	}{
		"a checkout of the charts": {prepare: func(j *job) {
			j.git(j.workspace, "clone", "--quiet", charts.URL, "apl-core")
			j.inputs = files{"charts": "apl-core"}
		}, summary: "1 changed", comment: `+ data.motto: "one"`},
		"a push has a preview, and no comment": {prepare: func(j *job) { j.event = "push" }, summary: "1 changed"},
		"a merge queue has a preview, and no comment": {prepare: func(j *job) {
			j.event = "merge_group"
			reclone(j, pr.merge, 1)
		}, summary: "1 changed"},
		"fail-on blocks a merge queue": {prepare: func(j *job) {
			j.event = "merge_group"
			j.inputs = files{"args": "--offline", "validate": "false", "fail-on": "not-compared"}
		}, fails: true, commands: []string{"::error " + own + "Blocked: this change can affect apps that were not compared (fail-on: not-compared)"}, summary: "1 not compared"},
		"a short rate limit": {prepare: func(j *job) { j.api.limited, j.api.retryAfter = 2, "0" }, summary: "1 changed", comment: "1 changed"},
		"a rate limit that lasts": {prepare: func(j *job) { j.api.limited, j.api.retryAfter = 3, "0" },
			fails: true, commands: []string{"::error " + own + "the API's rate limit"}, summary: "1 changed"},
		"a rate limit without an end": {prepare: func(j *job) { j.api.limited = 1 },
			fails: true, commands: []string{"::error " + own + "the API's rate limit"}, summary: "1 changed"},
		"pull_request_target": {prepare: func(j *job) { j.event = "pull_request_target" },
			fails: true, commands: []string{"::error " + own + "pull_request_target"}},
		"no comment wanted": {prepare: func(j *job) { j.inputs["comment"] = "false" }, summary: "1 changed"},
		"a misspelled boolean does not turn validate off": {prepare: func(j *job) { j.inputs["validate"] = "yes" },
			fails: true, commands: []string{"::error " + own + "the inputs validate and comment take true or false"}},
		"a wrong checksum stops everything": {prepare: func(j *job) {
			j.inputs["repository"] = serve(j.t, files{archive: "other", "checksums.txt": realRelease()["checksums.txt"]})
		}, fails: true},
		"a chart that cannot be had": {prepare: func(j *job) { j.inputs = files{"args": "--offline", "validate": "false"} },
			fails: true, commands: []string{"::error " + own + "Blocked: this change needs a chart"}, summary: "1 not compared", comment: "1 not compared"},
		"diff fails": {prepare: func(j *job) { j.inputs["diff-args"] = "no-such-app" },
			fails: true, commands: []string{"::error " + own + "diff could not"}, summary: "No preview", comment: "No preview"},
		"fail-on lets a change pass": {prepare: func(j *job) { j.inputs["fail-on"] = "data-loss, failed" },
			summary: "1 changed", comment: "The check passes with --fail-on=data-loss,failed."},
		"fail-on has no difference to judge": {prepare: func(j *job) { j.inputs["fail-on"], j.inputs["diff-args"] = "data-loss", "docs/wiki" },
			summary: "1 unchanged"},
		"fail-on blocks": {prepare: func(j *job) { j.inputs = files{"args": "--offline", "validate": "false", "fail-on": "not-compared"} },
			fails: true, commands: []string{"::error " + own + "Blocked: this change can affect apps that were not compared (fail-on: not-compared)"}, summary: "1 not compared", comment: "The check fails because of --fail-on"},
		"the flag in diff-args blocks too": {prepare: func(j *job) {
			j.inputs = files{"args": "--offline", "validate": "false", "diff-args": "--fail-on=not-compared"}
		},
			fails: true, commands: []string{"::error " + own + "Blocked: this change can affect apps that were not compared (fail-on: not-compared)"}, summary: "1 not compared", comment: "The check fails because of --fail-on"},
		"a typo in fail-on": {prepare: func(j *job) { j.inputs["fail-on"] = "dataloss" },
			fails: true, commands: []string{"::error " + own + "diff could not"}, summary: "No preview", comment: "No preview"},
		"a shallow clone is deepened": {prepare: func(j *job) { reclone(j, pr.merge, 1) }, summary: "1 changed", comment: "1 changed"},
		"a shallow clone that cannot fetch": {prepare: func(j *job) {
			reclone(j, pr.merge, 1)
			j.git(j.workspace, "remote", "remove", "origin")
		}, fails: true, commands: []string{"::error " + own + "the target branch is not in this shallow clone"}, summary: "fetch-depth: 2", comment: "fetch-depth: 2"},
		"the branch, with its history": {prepare: func(j *job) { reclone(j, pr.head, 0) }, summary: "1 changed", comment: "1 changed"},
		"the branch, without its history": {prepare: func(j *job) { reclone(j, pr.head, 2) },
			fails: true, commands: []string{"::error " + own + "the merge base is not"}, summary: "fetch-depth: 0", comment: "fetch-depth: 0"},
		"a fork": {prepare: func(j *job) { j.api.refuse, j.headRepository = http.StatusForbidden, "someone/values" },
			commands: []string{"::notice "}, summary: "1 changed"},
		"a fork gets no secret for its token": {prepare: func(j *job) { j.inputs["token"], j.headRepository = "", "someone/values" },
			commands: []string{"::notice "}, summary: "1 changed"},
		"Dependabot": {prepare: func(j *job) { j.api.refuse, j.actor = http.StatusForbidden, "dependabot[bot]" },
			commands: []string{"::notice "}, summary: "1 changed"},
		"a missing permission": {prepare: func(j *job) { j.api.refuse = http.StatusForbidden },
			fails: true, commands: []string{"::error " + own + "the token cannot comment"}, summary: "1 changed"},
		"a wrong token": {prepare: func(j *job) { j.inputs["token"] = "wrong" },
			fails: true, commands: []string{"::error " + own + "the API answered GET with status 401"}, summary: "1 changed"},
		"an outage": {prepare: func(j *job) { j.api.refuse = http.StatusBadGateway },
			fails: true, commands: []string{"::error " + own + "the API answered POST with status 502"}, summary: "1 changed"},
	} {
		t.Run(name, func(t *testing.T) {
			j := newJob(newMachine(t), startAPI(t), pr, files{"args": "--fetch"})
			c.prepare(j)
			r := j.ends(!c.fails)
			r.annotates(t, c.commands...)
			comments := strings.Join(j.api.bodies(), "")
			contains(t, r.summary, c.summary)
			contains(t, comments, c.comment)
			if (r.summary == "") != (c.summary == "") || (comments == "") != (c.comment == "") || j.api.writes > 1 {
				t.Errorf("unwanted summary %q, or comments %q in %d writes", r.summary, comments, j.api.writes)
			}
		})
	}
}

func TestActionAnnotatesASubfolder(t *testing.T) {
	t.Parallel()
	m := newMachine(t)
	values, _ := m.platform()
	must(0, os.Mkdir(filepath.Join(values, "a,b"), 0o755))
	m.git(values, "mv", "env", "a,b")
	m.commit(values, nil)
	j := newJob(m, startAPI(t), m.propose(values, files{"a,b/" + custom: "replicaCount: many\n"}), files{"args": "--fetch", "path": "a,b"})
	j.event = "push"
	j.ends(false).annotates(t, "::error file=a%2Cb/"+custom+",line=1,")
}

func TestActionChoosesReleaseOrBuild(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ ref, input, want string }{
		{version, "", version},
		{version, "source", "source"},
		{"main", "", "source"},
		{"main", version, version},
		{"v1", "", "source"},
		{"fix/" + version, "", "source"},
		{strings.Repeat("a", 40), "", "source"},
	} {
		j := &job{machine: newMachine(t).withGo(), api: startAPI(t), source: withProgram(source(t, pack("#!/bin/sh\necho released\n"))),
			inputs: files{"version": c.input}, workspace: t.TempDir(), ref: c.ref, event: "push"}
		r := j.ends(true)
		if builds := c.want == "source"; builds != strings.Contains(r.log, "built") || builds == strings.Contains(r.log, "released") || builds != (len(r.uses) > 0) {
			t.Errorf("%+v: used %q:\n%s", c, r.uses, r.log)
		}
	}
}

// The runner keeps the folder of a build between jobs, by a key that changes with the source.
func TestActionReusesItsBuild(t *testing.T) {
	t.Parallel()
	m, action, work := newMachine(t).withGo(), t.TempDir(), t.TempDir()
	write(t, action, withProgram(source(t, pack("#!/bin/sh\n"))))
	m = m.with("GITHUB_ACTION_PATH="+action, "GITHUB_EVENT_NAME=push", "RUNNER_TEMP="+work, "GITHUB_OUTPUT="+work+"/output", "GITHUB_PATH="+work+"/path",
		"APL_VALIDATE=true", "APL_COMMENT=true", "APL_VERSION=source")
	install := func() string {
		write(t, work, files{"output": ""})
		m.exits(0, work, "sh", action+"/ci/github.sh", "choose")
		_, built, _ := strings.Cut(read(work, "output"), "built=")
		return m.with("APL_BUILT="+strings.TrimSpace(built)).exits(0, work, "sh", action+"/ci/github.sh", "install")
	}
	contains(t, install(), "Building")
	lacks(t, install(), "Building")
	write(t, action, files{"README.md": "changed"})
	contains(t, install(), "Building")
}

func TestActionFetchesWhatAPartialCloneLacks(t *testing.T) {
	t.Parallel()
	outer := newMachine(t)
	values, _ := outer.platform()
	outer.git(values, "config", "uploadpack.allowFilter", "true")
	outer.commit(values, files{custom: "config:\n  motto: zero\n"}) // No other file has this content, so the checkout lacks it.
	pr := outer.propose(values, files{custom: "config:\n  motto: one\n"})
	j := newJob(newMachine(t), startAPI(t), pr, files{"args": "--fetch", "validate": "false"})
	j.workspace = t.TempDir()
	j.git(j.workspace, "init", "--quiet")
	j.git(j.workspace, "remote", "add", "origin", "file://"+values)
	j.git(j.workspace, "fetch", "--quiet", "--depth=2", "--filter=blob:none", "origin", pr.merge)
	j.with("GIT_NO_LAZY_FETCH=0").git(j.workspace, "checkout", "--quiet", pr.merge)
	contains(t, j.exits(2, j.workspace, "kubectl-apl", "diff", "--base", pr.base), "happens in a partial clone")
	contains(t, j.ends(true).summary, "1 changed")
}
