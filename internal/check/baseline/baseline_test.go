package baseline

import (
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

type (
	files    map[string]string
	findings = []finding.Finding
)

func (f files) read(name string) ([]byte, error) {
	text, exists := f[name]
	if !exists {
		return nil, fs.ErrNotExist
	}
	return []byte(text), nil
}

func changeOf(base, work files) *Change {
	paths := slices.AppendSeq(slices.Collect(maps.Keys(base)), maps.Keys(work))
	paths = slices.DeleteFunc(paths, func(name string) bool { return base[name] == work[name] })
	return New(base.read, work.read, paths, secret.New())
}

func at(rule string, severity finding.Severity, file string, line int) finding.Finding {
	return finding.Finding{Rule: rule, Severity: severity, App: "shop", File: file, Line: line, Message: fmt.Sprint("see line ", line)}
}

func refused(file string, line int) finding.Finding {
	return at("object-refused", finding.Error, file, line)
}

func doubted(file string, line int) finding.Finding {
	return at("object-refused", finding.Warning, file, line)
}

func failed(file string, line int) finding.Finding {
	return at("preview-failed", finding.Error, file, line)
}

func leaked(file string, line int, path string) finding.Finding {
	f := at(check.RuleSecret, finding.Error, file, line)
	f.Path = path
	return f
}

func ofApp(app string, f finding.Finding) finding.Finding {
	f.App = app
	return f
}

func ofField(field byte, f finding.Finding) finding.Finding {
	f.Identity[0] = field
	return f
}

func TestSplit(t *testing.T) {
	t.Parallel()
	const (
		wrong    = "port: 0\n"
		broken   = "a: b: c\n"
		password = "password: warm-kettle-19\n"
	)
	for name, tc := range map[string]struct {
		base, work    files
		inBase, found findings
		want          string // "new" or "old" for each finding
	}{
		"an error that the base lacks": {base: files{"a": "port: 1\n"}, work: files{"a": wrong}, found: findings{refused("a", 1)}, want: "new"},
		"an error on a moved line":     {base: files{"a": wrong}, work: files{"a": "b: c\n" + wrong}, inBase: findings{refused("a", 1)}, found: findings{refused("a", 2)}, want: "old"},
		"a warning in a renamed file":  {base: files{"a": wrong}, work: files{"b": wrong}, inBase: findings{doubted("a", 1)}, found: findings{doubted("b", 1)}, want: "old"},
		"another wrong value":          {base: files{"a": wrong}, work: files{"a": "port: -1\n"}, inBase: findings{refused("a", 1)}, found: findings{refused("a", 1)}, want: "new"},
		"a second copy": {
			base: files{"a": wrong}, work: files{"a": wrong + wrong}, inBase: findings{doubted("a", 1)}, found: findings{doubted("a", 1), doubted("a", 2)}, want: "old new",
		},
		"the same in another app":        {inBase: findings{refused("a", 0)}, found: findings{ofApp("blog", refused("a", 0))}, want: "new"},
		"a warning that is now an error": {inBase: findings{doubted("a", 0)}, found: findings{refused("a", 0)}, want: "new"},
		"an error that is now a warning": {inBase: findings{refused("a", 0)}, found: findings{doubted("a", 0)}, want: "old"},
		"a note that is now a warning":   {inBase: findings{at("object-refused", finding.Info, "a", 0)}, found: findings{doubted("a", 0)}, want: "new"},
		"another number": {
			inBase: findings{{Rule: "object-refused", Severity: finding.Error, Message: "redis-1: containers[0] is invalid"}},
			found: findings{
				{Rule: "object-refused", Severity: finding.Error, Message: "redis-2: containers[0] is invalid"},
				{Rule: "object-refused", Severity: finding.Error, Message: "redis-1: containers[1] is invalid"},
			},
			want: "new old",
		},
		"the field of an object decides, and not the words": {
			inBase: findings{ofField(1, refused("a", 0))}, found: findings{ofField(2, refused("a", 0)), ofField(1, doubted("b", 0))}, want: "new old",
		},
		"another version of a missing chart": {
			inBase: findings{{Rule: "app-unchecked", Severity: finding.Warning, Message: "no chart at 1.0.0-rc.1"}},
			found:  findings{{Rule: "app-unchecked", Severity: finding.Warning, Message: "no chart at 1.0.0"}}, want: "old",
		},

		"the same failure": {base: files{"a": broken}, work: files{"a": "\n" + broken}, inBase: findings{failed("a", 1)}, found: findings{failed("a", 2)}, want: "old"},
		"a like failure in another file": {
			base: files{"a": "", "b": broken}, work: files{"a": broken, "b": broken}, inBase: findings{failed("b", 1)}, found: findings{failed("a", 1)}, want: "new",
		},
		"behind a repair, in a file that stays": {
			base: files{"a": broken, "b": wrong}, work: files{"a": "", "b": wrong}, inBase: findings{failed("a", 1)}, found: findings{refused("b", 1)}, want: "old",
		},
		"behind a repair, in a document that loses a line": {
			base: files{"a": broken, "b": "spec:\n  a: b\n  c: d\n"}, work: files{"a": "", "b": "spec:\n  a: b\n"},
			inBase: findings{failed("a", 1)}, found: findings{refused("b", 1)}, want: "new",
		},
		"behind a repair, in both documents of its file": {
			base: files{"a": wrong + "---\nkind: A\n" + broken}, work: files{"a": "kind: A\n---\n" + wrong},
			inBase: findings{failed("a", 4)}, found: findings{refused("a", 1), refused("a", 3)}, want: "new old",
		},
		"behind a repair, in a renamed file": {
			base: files{"a": broken, "b": wrong}, work: files{"a": "", "c": wrong}, inBase: findings{failed("a", 1)}, found: findings{refused("c", 1)}, want: "old",
		},
		"behind a repair, somewhere in a changed file": {
			base: files{"a": wrong + "---\n" + broken}, work: files{"a": wrong}, inBase: findings{failed("a", 3)}, found: findings{refused("a", 0)}, want: "new",
		},
		"behind the repair of another app": {inBase: findings{ofApp("blog", failed("a", 1))}, found: findings{refused("b", 1)}, want: "new"},

		"an added secret":        {work: files{"a": password}, found: findings{leaked("a", 1, "password")}, want: "new"},
		"a changed secret":       {base: files{"a": "password: warm-kettle\n"}, work: files{"a": password}, found: findings{leaked("a", 1, "password")}, want: "new"},
		"a secret that is moved": {base: files{"a": password}, work: files{"b": "{c: d, password: warm-kettle-19}\n"}, found: findings{leaked("b", 1, "password")}, want: "old"},
		"a secret that is copied to another file": {
			base: files{"a": password}, work: files{"a": password, "b": password}, found: findings{leaked("a", 1, "password"), leaked("b", 1, "password")}, want: "old new",
		},
		"an exception that the change leaves unused": {found: findings{leaked(".apl.yaml", 1, "")}, want: "new"},
		"a secret in a comment beside an old one": {
			base: files{"a": password}, work: files{"a": "password: warm-kettle-19 # token: cold-kettle-20\n"},
			found: findings{leaked("a", 1, "password"), leaked("a", 1, "")}, want: "old new",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			added, old := changeOf(tc.base, tc.work).Split(tc.found, func([]string) findings { return tc.inBase })
			fixture.Same(t, "the number of findings", len(added)+len(old), len(tc.found))
			var got []string
			for _, f := range tc.found {
				got = append(got, map[bool]string{true: "old", false: "new"}[slices.Contains(old, f)])
			}
			fixture.Same(t, "the findings", strings.Join(got, " "), tc.want)
		})
	}
}

func TestSplitChecksOnlyTheAppsThatNeedIt(t *testing.T) {
	t.Parallel()
	var checked [][]string
	checkBase := func(apps []string) findings {
		checked = append(checked, apps)
		return nil
	}
	needNoCheck := findings{ofApp("blog", at("values-type", finding.Info, "a", 1)), ofApp("mail", leaked("a", 1, "password"))}
	change := changeOf(nil, nil)
	change.Split(needNoCheck, checkBase)
	change.Split(append(needNoCheck, doubted("a", 1), refused("a", 2)), checkBase)
	fixture.Same(t, "the checked apps", checked, [][]string{{"shop"}})
}
