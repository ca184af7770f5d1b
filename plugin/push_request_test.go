//go:build unix

package plugin_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

const (
	// guardedPatch changes app0 only while the chart gives it one replica.
	guardedPatch = "kubectl apl patch deployment/web --app app0 --type json --push " +
		`-p '[{op: test, path: /spec/replicas, value: 1}, {op: replace, path: /spec/template/spec/containers/0/image, value: "web:1"}]'`
	scaleChart = "sed -i.old 's/replicas: 1/replicas: 5/' chart/values.yaml && rm chart/values.yaml.old"
	rejectOnce = `rm "$0"; exit 1`
)

// pushAsColleague pushes what a line changes in a second clone of the remote.
func (s *editSite) pushAsColleague(line string) {
	s.mustType("git clone -q ../origin.git ../other && cd ../other && " + line + " && git add -A && git commit -qm Other && git push -q")
}

// A push that loses a race evaluates its command again, with its patterns and its test operations.
func TestRebasedRequestIsEvaluatedAgain(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	site := newPlainSite(t)
	const addApp = "cp -R chart chart8 && sed 's/path: chart/&8/' ../app8.yaml >apps/app8.yaml"
	for name, test := range map[string]struct{ colleague, command, want string }{
		"a test that still holds":    {"echo notes >README.md", guardedPatch, ""},
		"a test that fails":          {scaleChart, guardedPatch, "the command fails"},
		"a new app with the image":   {addApp, "kubectl apl set image docker.io/library/web=1 --all --push", "a different change to deployment/web in app8"},
		"a new app that is named":    {addApp, "kubectl apl values 'app*' --set replicas=2 --push", "a different change to app8"},
		"a new app that is not":      {addApp, "kubectl apl set replicas deployment/web 2 --app app0 --push", ""},
		"a new app that set matches": {addApp, "kubectl apl set replicas deployment/web 2 --app 'app*' --push", "a different change to deployment/web in app8"},
	} {
		t.Run(name, func(t *testing.T) {
			s := site.copy(t)
			gittest.Repo{Dir: s.dir}.Write(t, "app8.yaml", fmt.Sprintf(plainApplication, "app8", "valuesObject: {image: 'web:0'}"))
			s.pushAsColleague(test.colleague)
			code, report := s.typeLine(test.command)
			isPushed := !strings.Contains(s.mustType("git -C ../origin.git log -1 --format=%s main"), "Other")
			if (code == 0) != (test.want == "") || isPushed != (code == 0) || !strings.Contains(report, test.want) {
				t.Errorf("exit %d, and pushed is %t:\n%s", code, isPushed, report)
			}
		})
	}
}

// In a values repo too, a pattern is evaluated on the commit that the edit follows.
func TestRebasedRequestOfValuesRepo(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	s := newEditSite(t, movedSetup)
	s.pushAsColleague(`sed 's/shop/blog/' "$INPUTS/live.yaml" >../blog.yaml && echo notes >README.md && ` +
		"(kubectl apl migrate -f ../blog.yaml --backup none --values-repo-url https://git.example.test/values.git --values-revision main)")
	const command = "kubectl apl set replicas --all 3 --push"
	if code, report := s.typeLine(command); code == 0 || !strings.Contains(report, "a different change to deployment/web in blog/web") {
		t.Fatalf("exit %d:\n%s", code, report)
	}
	s.mustType(command)
	s.mustType("git -C ../origin.git grep 'replicas: 3' main -- env/values/blog/web")
}

// newSiteWithBrokenRelease returns a site whose last pushed commit takes app0 from web:1 to web:2.
func newSiteWithBrokenRelease(t *testing.T) *editSite {
	t.Helper()
	site := newPlainSite(t)
	site.mustType("printf 'replicas: 2\\nargs: []\\nresources: {}\\nimage: web:1\\n' >chart/app0.yaml && git commit -qam Good")
	site.mustType("sed -i.old s/web:1/web:2/ chart/app0.yaml && rm chart/app0.yaml.old && git commit -qam Broken && git push -q")
	return site
}

// The way back is typed again after its push has failed. HEAD~1 then names the broken release.
func TestRepeatedWayBack(t *testing.T) {
	t.Parallel()
	const command = "kubectl apl set image --from app0@HEAD~1 --app app0 --push"
	site := newSiteWithBrokenRelease(t)
	for name, colleague := range map[string]string{"at once": "", "after a pull that merges its file": "{ echo '# Note.'; git show HEAD:chart/app0.yaml; } >chart/app0.yaml"} {
		t.Run(name, func(t *testing.T) {
			s := site.copy(t)
			s.addHook("origin.git/hooks/pre-receive", rejectOnce)
			s.typeLine(command)
			if colleague != "" {
				s.pushAsColleague(colleague)
				s.mustType("git pull -q --rebase")
			}
			s.mustType(command)
			s.mustType("git -C ../origin.git grep web:1 main -- chart/app0.yaml")
			s.mustType("git -C ../origin.git log -1 --format=%s main | grep '^Set image of app0 to 1 from app0@'")
		})
	}
}

// The way back is committed, and typed again to push it or to look at it. HEAD~1 has moved, and no run has failed.
func TestWayBackOverUnpushedOne(t *testing.T) {
	t.Parallel()
	const command = "kubectl apl set image --app app0 --from app0@"
	s := newSiteWithBrokenRelease(t)
	s.mustType("git tag broken")
	s.mustType(command + "HEAD~1 --write")
	for _, rest := range []string{"HEAD~1", "HEAD~1 --push", "main^ --write"} {
		if code, report := s.typeLine(command + rest); code == 0 || !strings.Contains(report, "your unpushed rollback") {
			t.Errorf("%s: exit %d:\n%s", rest, code, report)
		}
	}
	s.mustType(command + "broken~1 --push")
	s.mustType("git -C ../origin.git grep web:1 main -- chart/app0.yaml")
	s.mustType(command + "HEAD~1 --write")
	s.mustType("git grep web:2 HEAD -- chart/app0.yaml")
}

// A repeat does not push a commit that the user has rebased onto one on which its test fails.
func TestRepeatAfterRebaseByHand(t *testing.T) {
	t.Parallel()
	s := newPlainSite(t)
	s.addHook("origin.git/hooks/pre-receive", rejectOnce)
	s.typeLine(guardedPatch)
	s.pushAsColleague(scaleChart)
	s.mustType("git pull -q --rebase")
	if code, report := s.typeLine(guardedPatch); code == 0 || !strings.Contains(report, "git revert") {
		t.Errorf("exit %d:\n%s", code, report)
	}
	s.mustType("git -C ../origin.git grep web:0 main -- chart/app0.yaml")
}
