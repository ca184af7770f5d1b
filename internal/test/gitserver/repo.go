package gitserver

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
)

// Special file contents for Server.Commit. The content Delete removes the file. Symlink+target creates a symbolic link.
const (
	Delete  = "\x00delete"
	Symlink = "\x00link "
)

// Commit is an entry of the log.
type Commit struct{ ID, Author, Subject, Body string }

func environ() []string {
	return []string{"PATH=" + os.Getenv("PATH"), "GIT_CONFIG_NOSYSTEM=1", "GIT_CONFIG_GLOBAL=" + os.DevNull}
}

func (s *Server) git(input string, args ...string) (string, error) {
	cmd := exec.CommandContext(context.Background(), "git", append([]string{"--git-dir", s.Dir}, args...)...)
	var stderr bytes.Buffer
	cmd.Env, cmd.Stdin, cmd.Stderr = environ(), strings.NewReader(input), &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("git %s: %w: %s", strings.Join(args, " "), err, &stderr)
	}
	return string(out), err
}

// Git runs git in the server's repository, and returns its output without the final newline.
func (s *Server) Git(t testing.TB, args ...string) string {
	t.Helper()
	out, err := s.git("", args...)
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSuffix(out, "\n")
}

// Head returns the commit of the branch, or "" if it has none.
func (s *Server) Head(t testing.TB) string {
	t.Helper()
	return s.Git(t, "for-each-ref", "--format=%(objectname)", "refs/heads/"+s.Branch)
}

// Commit commits files to the branch as "Someone Else", and returns the commit. It works while the server is down.
func (s *Server) Commit(t testing.TB, message string, files map[string]string) string {
	t.Helper()
	var changes strings.Builder
	for path, data := range files {
		mode := "100644"
		if target, ok := strings.CutPrefix(data, Symlink); ok {
			mode, data = "120000", target
		}
		if data == Delete {
			fmt.Fprintf(&changes, "D %s\n", path)
		} else {
			fmt.Fprintf(&changes, "M %s inline %s\ndata %d\n%s\n", mode, path, len(data), data)
		}
	}
	for {
		head, from := s.Head(t), ""
		if head != "" {
			from = "from " + head + "\n"
		}
		const format = "commit refs/heads/%s\nmark :1\ncommitter Someone Else <someone@example.com> now\ndata %d\n%s\n%s%s\nget-mark :1\n"
		id, err := s.git(fmt.Sprintf(format, s.Branch, len(message), message, from, &changes), "fast-import", "--quiet", "--date-format=now")
		if err == nil {
			return strings.TrimSpace(id)
		}
		if s.Head(t) == head { // otherwise a concurrent push has moved the head, so retry
			t.Fatal(err)
		}
	}
}

// File returns a file of the branch, or "" if it does not exist.
func (s *Server) File(t testing.TB, path string) string {
	t.Helper()
	data, _ := s.git("", "cat-file", "blob", s.Branch+":"+path)
	return data
}

// Files returns the content of all files of the branch, by path.
func (s *Server) Files(t testing.TB) map[string]string {
	t.Helper()
	paths := strings.Split(strings.TrimSuffix(s.Git(t, "ls-tree", "-r", "-z", "--name-only", s.Branch), "\x00"), "\x00")
	rest, err := s.git(s.Branch+":"+strings.Join(paths, "\n"+s.Branch+":")+"\n", "cat-file", "--batch=%(objectsize)")
	files := map[string]string{}
	for _, path := range paths {
		var size int
		header, after, _ := strings.Cut(rest, "\n")
		if _, errSize := fmt.Sscan(header, &size); err != nil || errSize != nil {
			t.Fatalf("read %s: %q, %v", path, header, err)
		}
		files[path], rest = after[:size], after[size+1:]
	}
	return files
}

// Log returns the commits of the branch, newest first.
func (s *Server) Log(t testing.TB) (log []Commit) {
	t.Helper()
	for entry := range strings.SplitSeq(s.Git(t, "log", "-z", "--format=%H%n%an%n%s%n%b", s.Branch, "--"), "\x00") {
		if f := strings.SplitN(entry, "\n", 4); len(f) == 4 {
			log = append(log, Commit{ID: f[0], Author: f[1], Subject: f[2], Body: strings.TrimSpace(f[3])})
		}
	}
	return log
}
