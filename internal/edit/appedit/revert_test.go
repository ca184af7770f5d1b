package appedit

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
)

func TestMarkRepairs(t *testing.T) {
	immutable := func(names string) *result.Report {
		a := result.App{Name: "shop"}
		for name := range strings.FieldsSeq(names) {
			a.Objects = append(a.Objects, result.Object{ID: manifest.ID{Name: name}, Risks: []syncrisk.Risk{{Kind: syncrisk.Immutable}}})
		}
		return &result.Report{Apps: []result.App{a}}
	}
	for name, tc := range map[string]struct {
		undo, undone string
		wantFailing  int
	}{
		"the change has never synced": {undo: "job", undone: "job"},
		"a volume has grown":          {undo: "pvc", wantFailing: 1},
		"one of each":                 {undo: "job pvc", undone: "job", wantFailing: 1},
	} {
		undo := immutable(tc.undo)
		fixture.Same(t, name, markRepairs(undo, immutable(tc.undone)), tc.wantFailing == 0)
		fixture.Same(t, name, len(immutableObjects(undo)), tc.wantFailing)
	}
}

func TestSharedFiles(t *testing.T) {
	entry := func(name, files string, objects ...manifest.ID) result.App {
		a := result.App{Name: name, File: "apps/" + name + ".yaml", Result: result.Changed}
		for file := range strings.FieldsSeq(files) {
			a.Files = append(a.Files, result.ChangedFile{File: file})
		}
		for _, id := range objects {
			a.Objects = append(a.Objects, result.Object{ID: id, Change: manifest.Changed})
		}
		return a
	}
	var (
		web       = manifest.ID{Kind: "Deployment", Name: "web"}
		prod      = entry("prod", "prod.yaml common.yaml", web)
		ofProd    = manifest.ID{Kind: "Application", Name: "prod"}
		ofStaging = manifest.ID{Kind: "Application", Name: "staging"}
		reverted  = "apps/prod.yaml apps/staging.yaml common.yaml parent.yaml prod.yaml"
	)
	for name, tc := range map[string]struct {
		others []result.App
		want   string
	}{
		"only the named app":              {},
		"another app keeps its objects":   {others: []result.App{entry("test", "common.yaml")}},
		"another app changes":             {others: []result.App{entry("test", "common.yaml", web)}, want: "common.yaml"},
		"another app is not compared":     {others: []result.App{{Name: "staging", File: "apps/staging.yaml", Reason: "no chart"}}, want: "apps/staging.yaml"},
		"the owner passes the change on":  {others: []result.App{entry("root", "apps/prod.yaml", ofProd)}},
		"the Application of another app":  {others: []result.App{entry("root", reverted, ofProd, ofStaging), entry("staging", "", web)}, want: "apps/staging.yaml"},
		"the values of a parent chart":    {others: []result.App{entry("root", "parent.yaml", ofProd, ofStaging)}, want: "parent.yaml"},
		"no file is known to be at fault": {others: []result.App{entry("test", "", web)}, want: reverted},
	} {
		edits := &Edits{Apps: []*EditResult{{Report: &origin.Report{App: "prod"}, isRevert: true}}}
		shared := edits.sharedFiles(&result.Report{Apps: append(tc.others, prod)}, strings.Fields(reverted))
		fixture.Same(t, name, strings.Join(shared, " "), tc.want)
	}
}

func TestWithLineEndingsOf(t *testing.T) {
	for name, tc := range map[string]struct{ onDisk, inGit, earlier, want string }{
		"LF":                   {"a\n", "a\n", "b\n", "b\n"},
		"a checkout with CRLF": {"a\r\n", "a\n", "b\n", "b\r\n"},
		"a commit of CRLF":     {"a\r\n", "a\r\n", "a\n", "a\n"},
	} {
		fixture.Same(t, name, string(withLineEndingsOf([]byte(tc.onDisk), []byte(tc.inGit), []byte(tc.earlier))), tc.want)
	}
}
