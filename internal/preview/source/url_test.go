package source

import (
	"testing"
)

func TestSSHAddressOfTheSameRepo(t *testing.T) {
	const web = "https://git.example.test/team/deploy.git"
	for _, tc := range []struct {
		remote, url string
		want        bool
	}{
		{"ssh://git@git.example.test:2222/team/deploy.git", web, true},
		{web, "ssh://git@git.example.test:2222/team/deploy", true},
		{"work:team/deploy.git", web, true},
		{"git@git.example.test-work:team/deploy.git", web, true},
		{"git@ssh.dev.example.test:v3/org/shop/deploy", "https://org@dev.example.test/org/shop/_git/deploy", true},
		{"ssh://git@git.example.test:7999/team/deploy.git", "https://git.example.test/scm/team/deploy.git", true},
		{"git@mirror.example.test:team/deploy.git", web, false},
		{"work:fork/deploy.git", web, false},
		{"https://git.example.test:8443/team/deploy.git", web, false},
		{"/team/deploy.git", web, false},
	} {
		c := &clone{remotes: []string{tc.remote}}
		c.names.Store(repoID(tc.remote), true)
		if got := c.is(tc.url); got != tc.want {
			t.Errorf("a clone of %s is %s: got %t, want %t", tc.remote, tc.url, got, tc.want)
		}
	}
}
