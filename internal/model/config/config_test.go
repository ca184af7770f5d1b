package config

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const fileName = ".apl.yaml" // as the callers name it

func TestParse(t *testing.T) {
	gitea := app.ID{Namespace: "gitea", Release: "gitea"}
	valkey := app.ID{Namespace: "gitea", Release: "gitea-valkey"}
	tests := map[string]struct {
		reason string
		text   string
		want   Config
	}{
		"Empty":       {reason: "A file that says nothing excludes and accepts nothing.", text: ""},
		"CommentOnly": {reason: "Neither does one whose entries are commented out.", text: "# exclude:\n# - app: a/b\n"},
		"Null":        {reason: "Nor one that is null.", text: "---\nnull\n"},
		"EmptyMap":    {reason: "Nor one that is an empty map.", text: "{}\n"},
		"EmptyLists":  {reason: "Nor one whose lists have lost their entries.", text: "exclude:\nsecrets: []\n"},
		"Full": {
			reason: "Every entry is read, with the place where it stands.",
			text: `# ours
exclude:
- app: gitea/gitea
  reason: its managed values hold a literal
secrets:
  - app: gitea/gitea-valkey
    path: auth.password
    rule: secret-named-key
    reason: " reachable in the cluster only "
`,
			want: Config{
				Exclude: []Exclusion{{App: gitea, Reason: "its managed values hold a literal", Line: 3, Column: 3}},
				Secrets: []Exception{{
					App: valkey, Path: "auth.password", Rule: "secret-named-key",
					Reason: "reachable in the cluster only", Line: 6, Column: 5,
				}},
			},
		},
		"Markers": {
			reason: "Document markers, empty documents, a BOM and CRLF change nothing.",
			text:   "\ufeff---\r\n# none\r\n---\r\ninputs:\r\n  apps: a\r\n...\r\n---\r\n",
			want:   Config{Inputs: map[string]Input{"apps": {Value: "a", Line: 5, Column: 9}}},
		},
		"Alias": {
			reason: "An alias has the value of its anchor, and its own position.",
			text:   "inputs:\n  apps: &a app\n  charts: *a\n",
			want:   Config{Inputs: map[string]Input{"apps": {Value: "app", Line: 2, Column: 9}, "charts": {Value: "app", Line: 3, Column: 11}}},
		},
		"Merge": {
			reason: "An entry's own keys win over merged ones, and the first merged map wins over the next.",
			text:   "exclude:\n- &e {app: gitea/gitea, reason: x}\n- app: gitea/gitea-valkey\n  <<: [*e, {reason: z}]\n",
			want:   Config{Exclude: []Exclusion{{App: gitea, Reason: "x", Line: 2, Column: 3}, {App: valkey, Reason: "x", Line: 3, Column: 3}}},
		},
		"File": {
			reason: "A settings file belongs to no app, and is named itself.",
			text:   "secrets:\n- {file: env/settings/apps.yaml, path: apps.cache.password, rule: r1, reason: x}\n",
			want: Config{Secrets: []Exception{
				{File: "env/settings/apps.yaml", Path: "apps.cache.password", Rule: "r1", Reason: "x", Line: 2, Column: 3},
			}},
		},
		"Rules": {
			reason: "A rule can count for more, for less, or not at all.",
			text:   "rules:\n- {rule: stray-file, severity: off, reason: x}\n- rule: orphan-values\n  severity: error\n  reason: y\n",
			want: Config{Rules: []Rule{
				{Rule: "stray-file", Severity: Off, Reason: "x", Line: 2, Column: 3},
				{Rule: "orphan-values", Severity: finding.Error, Reason: "y", Line: 3, Column: 3},
			}},
		},
		"Preview": {
			reason: "The patterns keep their order, because the last one that matches decides.",
			text:   "preview:\n  ignore: [examples/*, '!examples/live']\n",
			want:   Config{PreviewIgnore: []string{"examples/*", "!examples/live"}},
		},
		"OnePlaceTwoRules": {
			reason: "Two rules at one place are two exceptions.",
			text: `secrets:
- {app: gitea/gitea, path: a, rule: r1, reason: x}
- {app: gitea/gitea, path: a, rule: r2, reason: x}
`,
			want: Config{Secrets: []Exception{
				{App: gitea, Path: "a", Rule: "r1", Reason: "x", Line: 2, Column: 3},
				{App: gitea, Path: "a", Rule: "r2", Reason: "x", Line: 3, Column: 3},
			}},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			got, err := Parse(fileName, []byte(tc.text))
			if err != nil {
				t.Fatalf("%s\nParse(...): %v", tc.reason, err)
			}
			if diff := cmp.Diff(&tc.want, got); diff != "" {
				t.Errorf("%s\nParse(...): -want, +got:\n%s", tc.reason, diff)
			}
			if refused := violations(t, tc.text); len(refused) > 0 {
				t.Errorf("%s\nthe schema refuses it: %v", tc.reason, refused)
			}
		})
	}
}

func TestParseErrors(t *testing.T) {
	const (
		appNext    = "write it as namespace/releaseName, such as gitea/gitea-valkey"
		reasonNext = "say why the app is excluded"
	)
	tests := map[string]struct {
		reason string
		text   string
		want   []string
	}{
		"UnknownKeys": {
			reason: "A typo must not silently exclude nothing; the message lists what can be meant.",
			text:   "excludes:\n- app: a/b\nexclude:\n- app: a/b\n  reasn: x\n  reason: y\n",
			want: []string{
				`.apl.yaml:1:1: the file has an unknown key "excludes"; the known keys are exclude, secrets, rules, inputs, argocd, helm, preview, recording`,
				`.apl.yaml:5:3: an entry of exclude has an unknown key "reasn"; the known keys are app, reason`,
			},
		},
		"PatternWithoutQuotes": {
			reason: "YAML takes a word that starts with ! for a tag, which would leave the file ignored.",
			text:   "preview:\n  ignore:\n  - examples/*\n  - !examples/live\n",
			want:   []string{`.apl.yaml:4:5: the pattern is empty; write it as in .gitignore, in quotes: "examples/" or "!examples/live"`},
		},
		"DuplicateKeys": {
			reason: "Of a repeated key, one reader takes the first and another the last.",
			text:   "exclude: []\nexclude:\n- app: a/b\n  reason: x\n  reason: y\n",
			want:   []string{".apl.yaml:2:1: duplicate key exclude (first at line 1); keep one of the two"},
		},
		"DuplicateFields": {
			reason: "The same goes for the keys of an entry.",
			text:   "exclude:\n- app: a/b\n  reason: x\n  reason: y\n",
			want:   []string{".apl.yaml:4:3: duplicate key reason (first at line 3); keep one of the two"},
		},
		"NoReason": {
			reason: "An exception without a reason is nobody's decision; blank is none.",
			text:   "exclude:\n- app: a/b\n- app: a/c\n  reason: '  '\n- app: a/d\n  reason:\nsecrets:\n- {app: a/b, path: p, rule: r}\n",
			want: []string{
				".apl.yaml:2:3: the entry has no reason; " + reasonNext,
				".apl.yaml:4:11: reason is empty; " + reasonNext,
				".apl.yaml:6:10: reason is empty; " + reasonNext,
				".apl.yaml:8:3: the entry has no reason; say why the value is safe to commit",
			},
		},
		"Incomplete": {
			reason: "App, path and rule are needed to accept one finding and no other; all that is missing is told at once.",
			text:   "secrets:\n- reason: x\n",
			want: []string{
				".apl.yaml:2:3: the entry has no app; " + appNext,
				".apl.yaml:2:3: the entry has no path; use the finding's path, such as auth.password",
				".apl.yaml:2:3: the entry has no rule; use the finding's rule, such as secret-named-key",
			},
		},
		"BadFile": {
			reason: "An entry is about an app or about a settings file, not both, and a file of values belongs to an app.",
			text: `secrets:
- {app: a/b, file: env/settings/apps.yaml, path: p, rule: r, reason: x}
- {file: env/values/a/b/values.custom.yaml, path: p, rule: r, reason: x}
- {file: '', path: p, rule: r, reason: x}
- {file: env/settings/apps.yaml, path: p, rule: r, reason: x}
`,
			want: []string{
				".apl.yaml:2:20: the entry has both file and app; use app for an app's values, file for a settings file",
				".apl.yaml:3:10: file is not under env/settings/; use a path from the repo root, such as env/settings/apps.yaml",
				".apl.yaml:4:10: file is empty; use a path from the repo root, such as env/settings/apps.yaml",
				".apl.yaml:5:3: this path and rule are already accepted at line 2; keep one of the two",
			},
		},
		"BadRule": {
			reason: "A severity that is misspelt must not switch a rule off; of two entries for a rule one would go unread.",
			text:   "rules:\n- {rule: a, severity: none, reason: x}\n- {rule: a, severity: error, reason: x}\n- {rule: b}\n",
			want: []string{
				".apl.yaml:2:23: unknown severity; use error, warning, info or off",
				".apl.yaml:3:3: the rule's severity is already set at line 2; keep one of the two",
				".apl.yaml:4:3: the entry has no severity; use error, warning, info or off",
				".apl.yaml:4:3: the entry has no reason; say why the severity is overridden",
			},
		},
		"BadApp": {
			reason: "An app is an identity: an app name does not say which app it is.",
			text:   "exclude:\n- app: gitea-gitea\n  reason: x\n- app: Gitea/gitea\n  reason: x\n- app: " + strings.Repeat("a", 99) + "/b\n  reason: x\n",
			want: []string{
				`.apl.yaml:2:8: app: invalid app name: "gitea-gitea" is not of the form namespace/releaseName; ` + appNext,
				`.apl.yaml:4:8: app: invalid app name: "Gitea" is not a valid namespace; ` + appNext,
				`.apl.yaml:6:8: app: invalid app name; ` + appNext,
			},
		},
		"WrongTypes": {
			reason: "What is of another type was meant for something else.",
			text:   "exclude: a/b\nsecrets:\n- a/b\n- app: [a/b]\n  path: 5\n  rule: true\n  reason: {a: b}\n- null\n",
			want: []string{
				`.apl.yaml:1:10: exclude is a string, not a list; write its entries as a list, each with "- "`,
				".apl.yaml:3:3: an entry of secrets is a string, not a map; write it as a map with the keys app, file, path, rule, reason",
				".apl.yaml:4:8: app is a list, not a string; " + appNext,
				".apl.yaml:5:9: path is a number, not a string; put it in quotes",
				".apl.yaml:6:9: rule is a boolean, not a string; put it in quotes",
				".apl.yaml:7:11: reason is a map, not a string; say why the value is safe to commit",
				".apl.yaml:8:3: an entry of secrets is empty, not a map; write it as a map with the keys app, file, path, rule, reason",
			},
		},
		"List": {
			reason: "A list at the root is none of the keys.",
			text:   "- app: a/b\n",
			want:   []string{".apl.yaml:1:1: the file is a list, not a map; write it as a map with the keys exclude, secrets, rules, inputs, argocd, helm, preview, recording"},
		},
		"AliasOfWrongType": {
			reason: "A problem with an alias is reported where the alias is.",
			text:   "exclude: &e []\ninputs:\n  apps: *e\n",
			want:   []string{".apl.yaml:3:9: apps is a list, not a string; set it to a string, or remove the key"},
		},
		"MergedUnknownKey": {
			reason: "A typo in a merged map is reported once.",
			text:   "exclude:\n- &e {app: a/b, reason: x, why: y}\n- {<<: *e, app: a/c}\n",
			want:   []string{`.apl.yaml:2:28: an entry of exclude has an unknown key "why"; the known keys are app, reason`},
		},
		"AliasCycle": {
			reason: "A map cannot merge itself.",
			text:   "---\n---\ninputs: &i\n  <<: *i\n",
			want:   []string{".apl.yaml:4:7: invalid YAML (anchor value contains itself); write the values out without aliases"},
		},
		"AliasBomb": {
			reason: "Aliases are bounded as in a values file.",
			text:   "exclude:\n- &e {app: a/b, reason: " + strings.Repeat("x", 1<<19) + "}\n" + strings.Repeat("- *e\n", 1000),
			want:   []string{".apl.yaml:3:3: the YAML is larger than 64 MiB with aliases expanded; write the values out without aliases"},
		},
		"Tab": {
			reason: "A tab is named, since an editor does not show it.",
			text:   "inputs:\n\tapps: app\n",
			want:   []string{".apl.yaml:2:1: found a tab; YAML requires spaces"},
		},
		"NoBreakSpace": {
			reason: "So is a pasted space, although the parser stops a line later.",
			text:   "inputs:\n  apps:\u00a0app\n  defaults: d\n",
			want: []string{".apl.yaml:3:3: invalid YAML (mapping values are not allowed in this context); on line 2, " +
				"YAML reads a non-breaking or wide space (U+00A0) as ordinary text; replace it with a normal space"},
		},
		"UTF16": {
			reason: "So is the encoding of a Windows shell.",
			text:   "\xff\xfe{\x00}\x00",
			want:   []string{".apl.yaml:1:1: the file contains a NUL character, so it is probably UTF-16; save it as UTF-8"},
		},
		"Conflict": {
			reason: "So are the markers that git leaves.",
			text:   "helm: 3\n<<<<<<< HEAD\nrules: []\n=======\n>>>>>>> main\n",
			want:   []string{".apl.yaml:2:1: unresolved merge conflict; keep one side, and remove the markers"},
		},
		"OddKeys": {
			reason: "A key that is no text cannot be meant, however it reads.",
			text:   "5: x\n? [a]\n: y\n'<<': {exclude: []}\n",
			want: []string{
				`.apl.yaml:1:1: the file has an unknown key "5"; the known keys are exclude, secrets, rules, inputs, argocd, helm, preview, recording`,
				`.apl.yaml:2:3: the file has an unknown key that is a list; the known keys are exclude, secrets, rules, inputs, argocd, helm, preview, recording`,
				`.apl.yaml:4:1: the file has an unknown key "<<"; the known keys are exclude, secrets, rules, inputs, argocd, helm, preview, recording`,
			},
		},
		"Twice": {
			reason: "Of two reasons for one thing, one goes unread.",
			text: `exclude:
- {app: a/b, reason: x}
- {app: a/b, reason: y}
secrets:
- {app: a/b, path: p, rule: r, reason: x}
- {app: a/b, path: p, rule: r, reason: y}
`,
			want: []string{
				`.apl.yaml:3:3: "a/b" is already excluded at line 2; keep one of the two`,
				`.apl.yaml:6:3: this path and rule are already accepted at line 5; keep one of the two`,
			},
		},
		"SecondDocument": {
			reason: "A second document would be ignored, and what it says with it.",
			text:   "exclude: []\n---\nsecrets: []\n",
			want:   []string{".apl.yaml:2:1: more than one YAML document; remove the --- line or what follows it"},
		},
		"Syntax": {
			reason: "What is no YAML is said with its line.",
			text:   "exclude:\n- app: a/b\n\treason: x\n",
			want: []string{".apl.yaml:3:1: invalid YAML (found a tab character that violates indentation); " +
				"fix the YAML near this line"},
		},
		"UnknownAlias": {
			reason: "A value that begins with a star is an alias to YAML; it is not repeated, as it may be no such thing.",
			text:   "exclude:\n- app: a/b\n  reason: *important\n",
			want: []string{".apl.yaml:3:11: invalid YAML (unknown anchor referenced); " +
				`a string that starts with "*" needs quotes`},
		},
		"FirstLine": {
			reason: "A file that stops in the middle is said to.",
			text:   "{",
			want:   []string{".apl.yaml:1:1: invalid YAML (did not find expected node content); fix the YAML near this line"},
		},
		"BadBytes": {
			reason: "What is no text is said to be none.",
			text:   "exclude: \x01\n",
			want:   []string{".apl.yaml:1:1: invalid YAML (control characters are not allowed); fix the YAML near this line"},
		},
		"NotUTF8": {
			reason: "Neither is what is written in another encoding.",
			text:   "exclude: # \xe9\n",
			want:   []string{".apl.yaml:1:12: the text is not UTF-8; save it as UTF-8"},
		},
		"SyntaxAfterDocument": {
			reason: "A syntax error behind the first document does not pass, and hides no other problem.",
			text:   "excludes: []\n---\na: [\n",
			want: []string{
				`.apl.yaml:1:1: the file has an unknown key "excludes"; the known keys are exclude, secrets, rules, inputs, argocd, helm, preview, recording`,
				".apl.yaml:3:1: invalid YAML (did not find expected node content); fix the YAML near this line",
			},
		},
		"TooLarge": {
			reason: "A file of this size is another file.",
			text:   strings.Repeat("#", MaxSize+1),
			want:   []string{".apl.yaml: file too large: 1048577 bytes, limit 1048576; check that this is the file you mean"},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := Parse(fileName, []byte(tc.text))
			typed, ok := errors.AsType[*Error](err)
			if !ok {
				t.Fatalf("%s\nParse(...) = %v, want an *Error", tc.reason, err)
			}
			if diff := cmp.Diff(tc.want, strings.Split(typed.Error(), "\n")); diff != "" {
				t.Errorf("%s\nParse(...): -want, +got:\n%s", tc.reason, diff)
			}
			if len(typed.Problems) != len(tc.want) {
				t.Errorf("%s\nParse(...) has %d problems, want %d", tc.reason, len(typed.Problems), len(tc.want))
			}
		})
	}
}

func TestExcluded(t *testing.T) {
	c, err := Parse(fileName, []byte("exclude:\n- {app: a/b, reason: x}\n"))
	if err != nil {
		t.Fatalf("Parse(...): %v", err)
	}
	if reason, ok := c.Excluded(app.ID{Namespace: "a", Release: "b"}); !ok || reason != "x" {
		t.Errorf("an app in the list is excluded, with its reason; got %q, %v", reason, ok)
	}
	if reason, ok := c.Excluded(app.ID{Namespace: "a", Release: "c"}); ok {
		t.Errorf("an app that is not in the list is not excluded; got %q", reason)
	}
	if _, ok := (&Config{}).Excluded(app.ID{}); ok {
		t.Error("nothing is excluded by an empty file")
	}
}

func FuzzParse(f *testing.F) {
	for _, seed := range []string{
		"", "exclude:\n- app: a/b\n  reason: x\n", "secrets:\n- {app: a/b, path: p, rule: r, reason: x}\n", "a: b\n---\nc: d\n",
		"exclude: &a [*a]\n", "? {a: b}\n: c\n", "\ufeffexclude: []\n", "exclude: !!binary eA==\n", "\t", "exclude: [{app: a/b, reason: !x y}]", "%YAML 1.1\n---\n",
		"\xff\xfee\x00", "- - - -\n", "a: |\n", "\"\\x", "exclude:\n- <<: *x\n",
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		c, err := Parse(fileName, text)
		if err != nil {
			typed, ok := errors.AsType[*Error](err)
			if !ok || len(typed.Problems) == 0 || c != nil {
				t.Fatalf("Parse(...) = %v, %v: want nil and an *Error with problems", c, err)
			}
			for _, p := range typed.Problems {
				if p.Message == "" || p.Next == "" || p.Line < 0 || p.Column < 0 {
					t.Errorf("problem %+v: want what is wrong and what to do", p)
				}
			}
			return
		}
		for _, e := range c.Exclude {
			if e.App.Validate() != nil || strings.TrimSpace(e.Reason) == "" || e.Line < 1 {
				t.Errorf("exclusion %+v: want an app, a reason and a line", e)
			}
		}
		for _, e := range c.Secrets {
			if (e.App.Validate() != nil) == (e.File == "") || e.Path == "" || e.Rule == "" || strings.TrimSpace(e.Reason) == "" || e.Line < 1 {
				t.Errorf("exception %+v: want app, path, rule, a reason and a line", e)
			}
		}
	})
}
