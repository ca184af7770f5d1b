//go:build e2e

package ci

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"unicode/utf16"
)

const (
	token = "token-of-the-job"
	bot   = "github-actions[bot]"
)

type comment struct {
	ID   int    `json:"id"`
	Body string `json:"body"`
	User struct {
		Login string `json:"login"`
	} `json:"user"`
}

// commentAPI stands in for GitHub's API, with the comments of pull request 7 of example/values.
type commentAPI struct {
	sync.Mutex
	url      string
	comments []comment
	refuse   int // the status of every write, unless 0
	writes   int
	// limited counts the writes that meet a rate limit first, and retryAfter is the header of those answers.
	limited    int
	retryAfter string
}

func (a *commentAPI) add(login, body string) {
	c := comment{ID: 4_000_000_000 + len(a.comments), Body: body}
	c.User.Login = login
	a.comments = append(a.comments, c)
}

// bodies returns the comments' texts.
func (a *commentAPI) bodies() (list []string) {
	a.Lock()
	defer a.Unlock()
	for _, c := range a.comments {
		list = append(list, c.Body)
	}
	return list
}

func startAPI(t *testing.T) *commentAPI {
	a, mux := &commentAPI{}, http.NewServeMux()
	handle := func(pattern string, answer func(r *http.Request, body string) (int, any)) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			a.Lock()
			defer a.Unlock()
			var request struct{ Body string }
			err := json.NewDecoder(r.Body).Decode(&request)
			writes := r.Method != http.MethodGet
			if writes && a.limited == 0 {
				a.writes++
			}
			var status int
			var result any
			switch {
			case r.Header.Get("Authorization") != "Bearer "+token:
				status, result = http.StatusUnauthorized, files{"message": "Bad credentials"}
			case writes && a.limited > 0:
				a.limited--
				w.Header().Set("Retry-After", a.retryAfter)
				status, result = http.StatusForbidden, files{"message": "You have exceeded a secondary rate limit."}
			case writes && a.refuse != 0:
				status, result = a.refuse, files{"message": "Resource not accessible by integration"}
			case writes && (err != nil || request.Body == "" || len(utf16.Encode([]rune(request.Body))) > 65536):
				status, result = http.StatusUnprocessableEntity, files{"message": "Validation Failed"}
			default:
				status, result = answer(r, request.Body)
			}
			w.WriteHeader(status)
			_ = json.NewEncoder(w).Encode(result)
		})
	}
	handle("GET /user", func(*http.Request, string) (int, any) {
		return http.StatusForbidden, files{"message": "Resource not accessible by integration"}
	})
	handle("GET /repos/example/values/issues/7/comments", func(r *http.Request, _ string) (int, any) {
		size, page := min(must(strconv.Atoi(r.FormValue("per_page"))), 100), must(strconv.Atoi(r.FormValue("page")))
		return http.StatusOK, append([]comment{}, a.comments[min((page-1)*size, len(a.comments)):min(page*size, len(a.comments))]...)
	})
	handle("POST /repos/example/values/issues/7/comments", func(_ *http.Request, body string) (int, any) {
		a.add(bot, body)
		return http.StatusCreated, a.comments[len(a.comments)-1]
	})
	handle("PATCH /repos/example/values/issues/comments/{id}", func(r *http.Request, body string) (int, any) {
		i := slices.IndexFunc(a.comments, func(c comment) bool { return strconv.Itoa(c.ID) == r.PathValue("id") })
		if i < 0 {
			return http.StatusNotFound, files{"message": "Not Found"}
		}
		a.comments[i].Body = body // a token that can write can edit anyone's comment
		return http.StatusOK, a.comments[i]
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	a.url = server.URL
	return a
}

// job is a run of the action, as far as GitHub's runner decides it.
type job struct {
	*machine
	api                          *commentAPI
	source, inputs               files
	pr                           pullRequest
	workspace, ref               string
	event, actor, headRepository string
	// pushedRef is the ref of a push, and refs/heads/main unless it is set. The push moves it from pr.base to pr.merge.
	pushedRef string
	// token and number are those of commentAPI, unless they are set.
	token  string
	number int
}

// newJob returns a job for a pull request, with its merge checked out at depth 2.
func newJob(m *machine, api *commentAPI, pr pullRequest, inputs files) *job {
	j := &job{machine: m, api: api, source: source(m.t, realRelease()), inputs: inputs, pr: pr, workspace: m.t.TempDir(),
		ref: version, event: "pull_request", actor: "someone", headRepository: "example/values"}
	m.checkout(j.workspace, pr.repo, pr.merge, 2)
	return j
}

type result struct {
	log, summary, path string
	uses               []string // other actions, which are not run
	commands           []string // the workflow commands that the runner would obey
}

var (
	expression = regexp.MustCompile(`\$\{\{ (.*?) \}\}`)
	comparison = regexp.MustCompile(`^(\S+) ([=!]=) '(.*)'$`)
	output     = regexp.MustCompile(`^steps\.\w+\.(outcome|outputs\.[\w-]+)$`)
)

// ends runs the steps of action.yml, and checks whether the job passes. It fails on syntax that it does not know.
func (j *job) ends(passes bool) result {
	t := j.t
	t.Helper()
	var action struct {
		Inputs map[string]struct{ Default string }
		Runs   struct {
			Steps []struct {
				ID, If, Uses, Run, Shell string
				Env                      files
			}
		}
	}
	parse(t, j.source["action.yml"], &action)
	work := t.TempDir()
	defer os.RemoveAll(work) //nolint:errcheck // frees the disk early
	actionPath := filepath.Join(work, "_actions/example/kubectl-apl", j.ref)
	write(t, actionPath, j.source)

	context := files{
		"github.token": cmp.Or(j.token, token), "github.event_name": j.event, "github.event.pull_request.number": strconv.Itoa(cmp.Or(j.number, 7)),
		"github.event.pull_request.base.sha": j.pr.base, "github.event.pull_request.base.ref": "main",
		"github.event.pull_request.head.repo.full_name": j.headRepository, "github.event.pull_request.head.sha": j.pr.head,
		"github.event.merge_group.base_ref": "refs/heads/main", "github.event.merge_group.base_sha": j.pr.base,
	}
	for name := range context {
		if strings.HasPrefix(name, "github.event.") && !strings.HasPrefix(name, "github.event."+j.event) {
			context[name] = ""
		}
	}
	context["github.event.before"] = j.pr.base
	context["github.event.repository.default_branch"] = "main"
	lookup := func(name string) string {
		value, ok := context[name]
		if !ok && !output.MatchString(name) {
			t.Fatalf("action.yml: unknown expression %q", name)
		}
		return value
	}
	expand := func(text string) string {
		return expression.ReplaceAllStringFunc(text, func(match string) string { return lookup(match[4 : len(match)-3]) })
	}
	for name, input := range action.Inputs {
		context["inputs."+name] = expand(input.Default)
	}
	for name, value := range j.inputs {
		lookup("inputs." + name)
		context["inputs."+name] = value
	}

	var r result
	failed := false
	for _, step := range action.Runs.Steps {
		runs := !failed || strings.Contains(step.If, "!cancelled()")
		for term := range strings.SplitSeq(expression.ReplaceAllString(step.If, "$1"), " && ") {
			if c := comparison.FindStringSubmatch(term); c != nil {
				runs = runs && (lookup(c[1]) == c[3]) == (c[2] == "==")
			} else if term != "" && term != "!cancelled()" {
				t.Fatalf("action.yml: unknown condition %q", term)
			}
		}
		if !runs {
			continue
		}
		if step.Uses != "" {
			r.uses = append(r.uses, step.Uses)
			continue
		}
		if step.Shell != "sh" || strings.Contains(step.Run, "${{") {
			t.Fatalf("action.yml: a step must use sh, and take expressions through env: %q", step.Run)
		}
		write(t, work, files{"output": "", "path": "", "summary": "", "script": step.Run})
		m := j.with("GITHUB_ACTION_PATH="+actionPath, "GITHUB_EVENT_NAME="+j.event, "GITHUB_SHA="+j.pr.merge, "GITHUB_ACTOR="+j.actor,
			"GITHUB_REPOSITORY=example/values", "GITHUB_API_URL="+j.api.url, "RUNNER_TEMP="+work, "GITHUB_REF="+cmp.Or(j.pushedRef, "refs/heads/main"),
			"GITHUB_OUTPUT="+work+"/output", "GITHUB_PATH="+work+"/path", "GITHUB_STEP_SUMMARY="+work+"/summary")
		for _, name := range slices.Sorted(maps.Keys(step.Env)) {
			m = m.with(name + "=" + expand(step.Env[name]))
		}
		log, code := m.run(j.workspace, "sh", "-c", `PATH=$1$PATH exec sh -e "$2"`, "sh", r.path, work+"/script")
		r.log, r.summary, failed = r.log+log, r.summary+read(work, "summary"), failed || code != 0
		r.path = strings.ReplaceAll(read(work, "path"), "\n", ":") + r.path
		context["steps."+step.ID+".outcome"] = map[bool]string{true: "success", false: "failure"}[code == 0]
		for line := range strings.Lines(read(work, "output")) {
			name, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "=")
			context[fmt.Sprintf("steps.%s.outputs.%s", step.ID, name)] = value
		}
	}
	if failed == passes {
		t.Fatalf("the job passed: %v, want %v:\n%s\n%s", !failed, passes, r.log, r.summary)
	}
	r.commands = commands(t, r.log)
	lacks(t, r.log+r.summary, context["github.token"])
	return r
}

// commands returns the lines of a log that the runner takes for workflow commands, in either of their two forms.
func commands(t *testing.T, log string) (list []string) {
	resume := ""
	for _, line := range strings.FieldsFunc(log, func(r rune) bool { return r == '\n' || r == '\r' }) {
		word, stops := strings.CutPrefix(line, "::stop-commands::")
		switch {
		case resume != "":
			if line == resume {
				resume = ""
			}
		case stops:
			resume = "::" + word + "::"
		case strings.HasPrefix(strings.TrimSpace(line), "::"), strings.Contains(line, "##["):
			list = append(list, line)
		}
	}
	if resume != "" {
		t.Errorf("workflow commands stay stopped:\n%s", log)
	}
	return list
}

// annotates checks that the workflow commands start with these prefixes, and that there are no others.
func (r result) annotates(t *testing.T, prefixes ...string) {
	t.Helper()
	if !slices.EqualFunc(r.commands, prefixes, strings.HasPrefix) {
		t.Errorf("want the workflow commands %q, got %q in:\n%s", prefixes, r.commands, r.log)
	}
}
