//go:build e2e

package e2e

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/judge"
)

const (
	// judgedByDefault is the number of generated changes in make test-e2e.
	judgedByDefault = 32
	// judgedIfShort is that number in make test-argocd.
	judgedIfShort = 6
	// judgedAtOnce is high, because a change mostly waits.
	judgedAtOnce = 20
)

// TestJudge merges generated changes and a fixed list on a real Argo CD, and holds "diff --base" to what happened.
// CONTRIBUTING.md has the variables that choose the changes.
func TestJudge(t *testing.T) {
	names := judgedNames(t)
	dir := cmp.Or(os.Getenv("JUDGE_DIR"), t.TempDir())
	isNew := func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, name, recordFile))
		return err != nil
	}
	var cluster *recorder
	if slices.ContainsFunc(names, isNew) {
		cluster = startRecorder(t)
	}

	var (
		tally   judge.Tally
		mu      sync.Mutex
		running sync.WaitGroup
	)
	slots := make(chan struct{}, judgedAtOnce)
	for _, name := range names {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			t.Run(name, func(t *testing.T) {
				if isNew(name) {
					cluster.record(t, name, filepath.Join(dir, name))
				}
				change, verdict := judgeRecord(t, filepath.Join(dir, name))
				mu.Lock()
				defer mu.Unlock()
				tally.Add(change, verdict)
			})
		})
	}
	running.Wait()
	t.Log(&tally)
}

func judgedNames(t *testing.T) []string {
	if only := strings.Fields(os.Getenv("JUDGE_ONLY")); len(only) > 0 {
		return only
	}
	number := func(variable string, fallback uint64) uint64 {
		if os.Getenv(variable) == "" {
			return fallback
		}
		value, err := strconv.ParseUint(os.Getenv(variable), 10, 64)
		if err != nil {
			t.Fatalf("%s must be a whole number: %v", variable, err)
		}
		return value
	}
	names := judge.FixedNames()
	first := number("JUDGE_SEED", 1)
	count := uint64(judgedByDefault)
	if testing.Short() {
		count = judgedIfShort
	}
	for i := range number("JUDGE_CHANGES", count) {
		names = append(names, judge.SeedName(first+i))
	}
	return names
}

// judgeRecord runs the plugin in the clone that a recorder has left in dir, and fails the test if it is wrong.
func judgeRecord(t *testing.T, dir string) (*judge.Change, judge.Verdict) {
	data, err := os.ReadFile(filepath.Join(dir, recordFile))
	fixture.Check(t, err)
	record := &judge.Record{}
	fixture.Check(t, json.Unmarshal(data, record))
	change := record.Change
	if change.Fixed && !slices.Equal(record.Deleted(), change.Lost) {
		t.Errorf("Argo CD deleted %q, but the rule says %q\n%s", record.Deleted(), change.Lost, record)
	}

	args := []string{"diff", "--base", "origin/main", "-o", "json", "--argocd-version", record.ArgoCD}
	if change.PassRoot {
		args = append(args, "-f", filepath.Join("..", rootFile))
	}
	if change.Clusters != "" {
		args = append(args, "-f", filepath.Join("..", clustersFile))
	}
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, cmp.Or(os.Getenv("JUDGE_PLUGIN"), "kubectl-apl"), args...)
	cmd.Dir = filepath.Join(dir, cloneDir)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + t.TempDir(), "GIT_CONFIG_NOSYSTEM=1"}
	cmd.Stdout = &stdout
	cmd.Stderr = &stderr
	err = cmd.Run()
	if _, exited := errors.AsType[*exec.ExitError](err); !exited {
		fixture.Check(t, err)
	}

	verdict := record.Judge(stdout.Bytes(), cmd.ProcessState.ExitCode())
	if len(verdict.Faults) > 0 {
		var faults strings.Builder
		for _, fault := range verdict.Faults {
			fmt.Fprintf(&faults, "FAULT %s (%s): %s: %s\n", change.Name, strings.Join(change.Edits, ", "), fault.Kind, fault.Object)
		}
		t.Errorf("\n%sRun it alone: make test-judge JUDGE_ONLY=%s\n%s== kubectl apl %s: %s\n%s%s",
			&faults, change.Name, record, strings.Join(args, " "), cmd.ProcessState, &stdout, &stderr)
	}
	return change, verdict
}
