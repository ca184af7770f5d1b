//go:build e2e

package ci

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

const commentToken = "token-of-the-project"

// internalNote is the body of a note that the token may not see. GitLab takes such notes out of a page after it has cut that.
const internalNote = "Internal"

type account struct {
	ID   int    `json:"id"`
	Name string `json:"name"`
}

type note struct {
	ID       int     `json:"id"`
	Body     string  `json:"body"`
	Author   account `json:"author"`
	Resolver account `json:"resolved_by"`
}

var projectBot = account{41, `a "bot" {of ours}`}

// notesAPI stands in for GitLab's API, with the notes of merge request 7 of project 3.
type notesAPI struct {
	sync.Mutex
	url   string
	notes []note
}

func (a *notesAPI) add(author account, body string) {
	a.notes = append(a.notes, note{ID: 4_000_000_000 + len(a.notes), Body: body, Author: author, Resolver: projectBot})
}

func startNotesAPI(t *testing.T) *notesAPI {
	a := &notesAPI{}
	mux := http.NewServeMux()
	handle := func(pattern string, answer func(http.Header, *http.Request) any) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			a.Lock()
			defer a.Unlock()
			if r.Header.Get("Authorization") != "Bearer "+commentToken {
				w.WriteHeader(http.StatusUnauthorized)
				return
			}
			_ = json.NewEncoder(w).Encode(answer(w.Header(), r)) // Like GitLab, it writes < as \u003c.
		})
	}
	const notes = "/api/v4/projects/3/merge_requests/7/notes"
	handle("GET /api/v4/user", func(http.Header, *http.Request) any { return projectBot })
	handle("GET "+notes, func(header http.Header, r *http.Request) any {
		size := min(must(strconv.Atoi(r.FormValue("per_page"))), 100)
		page := must(strconv.Atoi(r.FormValue("page")))
		if page*size < len(a.notes) {
			header.Set("X-Next-Page", strconv.Itoa(page+1))
		}
		onPage := append([]note{}, a.notes[min((page-1)*size, len(a.notes)):min(page*size, len(a.notes))]...)
		return slices.DeleteFunc(onPage, func(n note) bool { return n.Body == internalNote })
	})
	handle("POST "+notes, func(_ http.Header, r *http.Request) any {
		a.add(projectBot, r.FormValue("body"))
		return a.notes[len(a.notes)-1]
	})
	handle("PUT "+notes+"/{id}", func(_ http.Header, r *http.Request) any {
		edited := &a.notes[must(strconv.Atoi(r.PathValue("id")))-a.notes[0].ID]
		edited.Body = r.FormValue("body")
		return edited
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	a.url = server.URL + "/api/v4"
	return a
}

// TestGitLabComment follows a merge request through its pushes.
func TestGitLabComment(t *testing.T) {
	t.Parallel()
	path, commands := spy(t, "curl", "git")
	m := newMachine(t).with(path)
	api := startNotesAPI(t)
	values, _ := m.platform()
	tool := t.TempDir()
	write(t, tool, source(t, realRelease()))
	push := func(change files, code int, env ...string) string {
		t.Helper()
		pr := m.propose(values, change)
		dir := t.TempDir()
		m.checkout(dir, values, pr.head, 1)
		job := m.with("APL_REF="+version, "APL_PATH=.", "APL_ARGS=--fetch", "KUBECTL_APL_GITLAB_TOKEN="+commentToken, "CI_API_V4_URL="+api.url,
			"CI_MERGE_REQUEST_PROJECT_ID=3", "CI_MERGE_REQUEST_IID=7", "CI_MERGE_REQUEST_EVENT_TYPE=detached",
			"CI_MERGE_REQUEST_DIFF_BASE_SHA="+pr.start, "CI_MERGE_REQUEST_TARGET_BRANCH_NAME=main")
		log := job.with(env...).exits(code, dir, "sh", tool+"/ci/gitlab.sh")
		lacks(t, log+read(commands), commentToken)
		return log
	}
	last := func(count int) string {
		t.Helper()
		if len(api.notes) != count {
			t.Fatalf("want %d notes, got %v", count, api.notes)
		}
		return api.notes[count-1].Body
	}
	motto := func(text string) files { return files{custom: "config:\n  motto: " + text + "\n"} }

	push(nil, 0, "APL_FAIL_ON=data-loss")
	contains(t, push(motto("one"), 0, "KUBECTL_APL_GITLAB_TOKEN="), "set the variable KUBECTL_APL_GITLAB_TOKEN")
	if len(api.notes) > 0 {
		t.Fatalf("unwanted notes: %v", api.notes)
	}

	push(motto(`'a&b=c+d \" {}'`), 0, "APL_FAIL_ON=data-loss")
	own := last(1)
	contains(t, own, "1 changed", "a&b=c+d", "The check passes with --fail-on=data-loss")

	// Before it come a page that looks short, a person's copy, and a quote by another job.
	api.notes = nil
	api.add(account{ID: 4}, internalNote)
	for range 99 {
		api.add(account{ID: 4}, `Text with }, "id": 1 and \`)
	}
	api.add(account{ID: 141}, own)
	api.add(projectBot, "> "+own)
	api.add(projectBot, own)
	push(motto("two"), 0)
	contains(t, last(103), `+ data.motto: "two"`)
	if api.notes[100].Body != own || api.notes[101].Body != "> "+own {
		t.Errorf("other notes were changed: %v", api.notes[100:])
	}

	push(nil, 0)
	contains(t, last(103), "9 unchanged")

	// Other arguments have their own comment, also if the preview cannot run.
	push(nil, 2, "APL_DIFF_ARGS=no-such-app")
	contains(t, last(104), "No preview of the latest commit")

	// No line of a comment may be a quick action.
	application := "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: /close, namespace: argocd}\n" +
		"spec: {project: default, destination: {name: in-cluster}, source: {repoURL: 'https://git.example.test/x', path: x, plugin: {}}}\n"
	push(files{"close.yaml": application}, 1)
	if body := api.notes[102].Body; !strings.Contains(body, "/close") || regexp.MustCompile(`(?m)^/`).MatchString(body) {
		t.Errorf("want the name, but not at the start of a line:\n%s", body)
	}

	contains(t, push(motto("one"), 2, "KUBECTL_APL_GITLAB_TOKEN=wrong"), "answered GET with status 401")
}

// The manual's include fails only for a change that adds an error or deletes data, and with never for none.
func TestGitLabInAPlainRepository(t *testing.T) {
	t.Parallel()
	tool := t.TempDir()
	write(t, tool, source(t, realRelease()))
	for name, c := range plainChanges() {
		t.Run(name, func(t *testing.T) {
			m, api, dir := newMachine(t), startNotesAPI(t), t.TempDir()
			pr, flag := m.proposePlain(c.change)
			m.checkout(dir, pr.repo, pr.head, 1)
			m = m.with("APL_REF="+version, "APL_PATH=.", "APL_ARGS="+flag, "KUBECTL_APL_GITLAB_TOKEN="+commentToken, "CI_API_V4_URL="+api.url,
				"CI_MERGE_REQUEST_PROJECT_ID=3", "CI_MERGE_REQUEST_IID=7", "CI_MERGE_REQUEST_EVENT_TYPE=detached",
				"CI_MERGE_REQUEST_DIFF_BASE_SHA="+pr.start, "CI_MERGE_REQUEST_TARGET_BRANCH_NAME=main")
			m.with("APL_VALIDATE_FAIL_ON=never", "APL_FAIL_ON=never").exits(0, dir, "sh", tool+"/ci/gitlab.sh")

			code, junit := 0, `failures="0"`
			if c.rule != "" {
				junit = `<failure type="` + c.rule + `"`
			}
			if c.isBlocked() {
				code = 1
			}
			documented := include(t, nil).Variables
			m = m.with("APL_VALIDATE_FAIL_ON="+documented["APL_VALIDATE_FAIL_ON"], "APL_FAIL_ON="+documented["APL_FAIL_ON"])
			log := m.exits(code, dir, "sh", tool+"/ci/gitlab.sh")
			contains(t, log, c.file)
			contains(t, read(dir, "kubectl-apl-validate.xml"), junit)
			if len(api.notes) != 1 {
				t.Fatalf("want one note, got %v", api.notes)
			}
			c.checkComment(t, api.notes[0].Body)
		})
	}
}
