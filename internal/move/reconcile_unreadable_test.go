package move_test

import (
	"path"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

func TestOneBadFileHoldsOneApp(t *testing.T) {
	part.LeaveToGate(t)
	const (
		link       = gitserver.Symlink + "gone"
		unreadable = "blocked file-unreadable"
	)
	for name, tc := range map[string]struct {
		removed []string
		added   files
		want    string
	}{
		"custom: a link":          {nil, files{customFile: link}, unreadable},
		"custom: a folder":        {[]string{customFile}, files{customFile + "/a": "a: 1\n"}, unreadable},
		"custom: bad YAML":        {nil, files{customFile: "a: [\n"}, "blocked values-parse"},
		"custom: bad encoding":    {nil, files{customFile: "a: \xe9\n"}, "blocked values-parse"},
		"managed: a link":         {nil, files{managedFile: link}, unreadable},
		"managed: bad YAML":       {nil, files{managedFile: "a: [\n"}, "update managed-edited"},
		"their folder: a link":    {[]string{customFile, managedFile}, files{path.Dir(customFile): link}, unreadable},
		"Application: a link":     {nil, files{webFile: link}, unreadable},
		"Application: a folder":   {[]string{webFile}, files{webFile + "/a": "a: 1\n"}, unreadable},
		"Application: bad YAML":   {nil, files{webFile: "a: [\n"}, "blocked application-file"},
		"a link beside it":        {nil, files{path.Dir(webFile) + "/README": link}, "update"},
		"settings: a link":        {nil, files{webSettings: link}, unreadable},
		"settings: a valid link":  {nil, files{webSettings: gitserver.Symlink + "../../web.yaml", "web.yaml": "spec: {}\n"}, "update"},
		"settings: a folder":      {nil, files{webSettings + "/a.yaml": "a: 1\n"}, unreadable},
		"settings: bad YAML":      {nil, files{webSettings: "a: [\n"}, "blocked values-parse"},
		"settings of no app":      {nil, files{"env/settings/dns.yaml": "a: [\n"}, "update"},
		"those settings, as link": {nil, files{"env/settings/dns.yaml": link}, "update"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, nil, files{"web": "a: 1", "db": "a: 1"})
			for _, file := range tc.removed {
				s.commit(file, gitserver.Delete)
			}
			s.server.Commit(t, "Break", tc.added)
			s.apps["web"].values = "a: 2"
			s.apps["db"].values = "a: 2"
			if result := s.run(move.ReconcileRequest{DryRun: true}); tc.want == unreadable && result.Status != move.Held {
				t.Errorf("without --keep-going, the run is %s", result.Status)
			}
			if result := s.round(tc.want); appOf(result, "db").Action != reconcile.Update || result.Pushed == nil {
				t.Errorf("the neighbour did not go on: %+v", result)
			}
			if !s.published("db", true) {
				t.Error("the neighbour's values are not published")
			}
		})
	}
}
