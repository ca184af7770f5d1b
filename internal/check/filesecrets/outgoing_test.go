package filesecrets_test

import (
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/filesecrets"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
)

type files = map[string]string

func TestFirstOutgoing(t *testing.T) {
	const (
		password  = "db: {password: Xk39fjQ2mZp8Lw4v}\n"
		custom    = "env/values/shop/web/values.custom.yaml"
		exception = "secrets: [{app: shop/web, path: db.password, rule: secret-named-key, reason: r}]"
		lowered   = "rules: [{rule: values-secret, severity: info, reason: r}]"
		url       = "fetch https://deploy:Xk39fjQ2mZp8Lw4v@git.example.test/a\n"
		generator = "secretGenerator: [{name: login, files: [keys/word.txt]}]"
		inProd    = "prod.yaml:1:6, db.password"
	)
	for name, tc := range map[string]struct {
		// published is on the remote, and commits are not. A new branch has no remote-tracking branch.
		published   files
		commits     []files
		isNewBranch bool
		want        string
	}{
		"nothing to push":              {published: files{"prod.yaml": password}},
		"a harmless commit":            {commits: []files{{"prod.yaml": "replicas: 2\n"}}},
		"a password":                   {commits: []files{{"prod.yaml": password}}, want: inProd},
		"a later commit removes it":    {commits: []files{{"prod.yaml": password}, {"prod.yaml": "{}\n"}}, want: inProd},
		"on a new branch":              {commits: []files{{"prod.yaml": password}}, isNewBranch: true, want: inProd},
		"the remote has it":            {published: files{"prod.yaml": password}, commits: []files{{"prod.yaml": "a: 1\n" + password}}},
		"and the branch is new":        {published: files{"prod.yaml": password}, commits: []files{{"a.yaml": "a: 1\n"}}, isNewBranch: true},
		"in a values repo":             {commits: []files{{custom: password}}, want: custom + ":1:6, db.password"},
		"a later commit accepts it":    {commits: []files{{custom: password}, {".apl.yaml": exception}}},
		"the commit lowers the rule":   {commits: []files{{"prod.yaml": password, ".apl.yaml": lowered}}, want: inProd},
		"the remote has lowered it":    {published: files{".apl.yaml": lowered}, commits: []files{{"prod.yaml": password}}},
		"in a file of variables":       {commits: []files{{"prod.env": "DB_PASSWORD=Xk39fjQ2mZp8Lw4v\n"}}, want: "prod.env:1:1, DB_PASSWORD"},
		"in a script":                  {commits: []files{{"get.sh": url}}, want: "get.sh:1"},
		"in a template":                {commits: []files{{"job.yaml": "{{- if .Values.on }}\nrun: " + url + "{{- end }}\n"}}, want: "job.yaml:2:1, run"},
		"in a variable of a template":  {commits: []files{{"job.yaml": "{{- if .Values.on }}\nenv: [{name: DB_PASSWORD, value: Xk39fjQ2mZp8Lw4v}]\n{{- end }}\n"}}, want: "job.yaml:2:27, env[0].value"},
		"in a file with a typo":        {commits: []files{{"prod.yaml": "a: [\nDB_PASSWORD: Xk39fjQ2mZp8Lw4v\n"}}, want: "prod.yaml:2"},
		"in the file of a generator":   {published: files{"db/kustomization.yaml": generator}, commits: []files{{"db/keys/word.txt": "warm-kettle"}}, want: "db/keys/word.txt:1, stringData[\"word.txt\"]"},
		"beside an old generator":      {published: files{"db/kustomization.yaml": generator, "db/keys/word.txt": "warm-kettle"}, commits: []files{{"db/a.yaml": "a: 1\n"}}},
		"the exception of another app": {commits: []files{{"env/values/shop/db/values.custom.yaml": password, ".apl.yaml": exception}}, want: "env/values/shop/db/values.custom.yaml:1:6, db.password"},
		"a plain entry of a template":  {commits: []files{{"login.yaml": "kind: Secret\nstringData:\n  type: s3\n  {{- with .Values.key }}\n  password: {{ . }}\n  {{- end }}\n"}}},
		"a translation":                {commits: []files{{"de.json": `{"password": "Passwort"}`}}},
		"an example":                   {commits: []files{{".env.example": "DB_PASSWORD=warm-kettle\n"}}},
		"a workflow":                   {commits: []files{{".github/workflows/a.yaml": "env: {DB_PASSWORD: warm-kettle}\n"}}},
		"a token in a workflow":        {commits: []files{{".github/workflows/a.yaml": password}}, want: ".github/workflows/a.yaml:1:6, db.password"},
		"a program that reads a login": {commits: []files{{"main.py": "password = read_password()\n"}}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			clone := gittest.NewWith(t, files{"README.md": "Apps\n"})
			if tc.published != nil {
				clone.Commit(t, tc.published)
			}
			clone.Git(t, "remote", "add", "origin", "https://git.example.test/deploy.git")
			clone.Git(t, "update-ref", "refs/remotes/origin/main", "HEAD")
			if tc.isNewBranch {
				clone.Git(t, "switch", "-q", "-c", "fix")
			}
			for _, commit := range tc.commits {
				clone.Commit(t, commit)
			}
			repo, err := gitrepo.Open(clone.Dir, time.Now, gitrepo.WithEnv(clone.Lookup), gitrepo.WithPushDefaults())
			fixture.Check(t, err)
			leak, err := filesecrets.FirstOutgoing(t.Context(), repo)
			fixture.Check(t, err)
			got := ""
			if leak != nil {
				got = leak.Place
			}
			if got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}
