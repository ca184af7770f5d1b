package controller

import (
	"errors"
	"testing"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/clone"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

// A commit that was planned before the operator's last write may hold only half of its changes.
func TestPushWaitsForTheOperator(t *testing.T) {
	for name, tc := range map[string]struct {
		writingSince   time.Duration
		writesMore     bool
		wantToBePushed bool
	}{
		"it has finished":        {writingSince: time.Second, wantToBePushed: true},
		"it writes in the round": {writingSince: time.Second, writesMore: true},
		"it never stops writing": {writingSince: 2 * maxSettle, writesMore: true, wantToBePushed: true},
	} {
		t.Run(name, func(t *testing.T) {
			server := gitserver.Start(t, gitserver.Options{})
			server.Commit(t, "Install", map[string]string{"a": "1"})
			now := time.Now()
			clock := func() time.Time { return now }
			r := &round{controller: &controller{clone: clone.New(t.TempDir(), clock), watch: newWatch(clock)}}

			operatorCreates(t, r.watch, "web")
			now = now.Add(tc.writingSince)
			var done func()
			_, r.operatorWrote, done = r.watch.beginRound(t.Context())
			defer done()
			commit := commitOnTop(t, r.clone, server)
			if tc.writesMore {
				operatorCreates(t, r.watch, "cache")
			}

			_, err := r.push(t.Context(), commit, nil)
			pushed := server.Head(t) == commit
			if pushed != tc.wantToBePushed || errors.Is(err, errOperatorWrote) == pushed {
				t.Errorf("pushed is %t, with the error %v", pushed, err)
			}
		})
	}
}

func operatorCreates(t *testing.T, w *watch, name string) {
	t.Helper()
	rounds := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	defer rounds.ShutDown()
	a := newApplication()
	a.SetName(name)
	w.changed(a, rounds)
}

// commitOnTop makes a commit in the clone, on top of the server's head.
func commitOnTop(t *testing.T, c *clone.Clone, server *gitserver.Server) string {
	t.Helper()
	access, err := clone.FromSecret(server.Secret(), "")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Sync(t.Context(), access); err != nil {
		t.Fatal(err)
	}
	repo, err := c.Open()
	if err != nil {
		t.Fatal(err)
	}
	commit, err := repo.Save(t.Context(), []gitrepo.Change{{Path: "a", Data: []byte("2")}}, "Update")
	if err != nil {
		t.Fatal(err)
	}
	return commit
}
