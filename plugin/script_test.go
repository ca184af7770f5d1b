package plugin_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/testscript"
	"go.yaml.in/yaml/v3"

	_ "github.com/kubectl-apl/kubectl-apl/internal/lib/notranslations"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/plugin"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// The scripts in testdata/script are what users type and what they see. One of them runs with
//
//	go test ./plugin -run 'TestScript/^NAME$'
//
// and what they expect to be printed or written is written anew, to be read before it is committed, with
//
//	go test ./plugin -run TestScript -update
var update = flag.Bool("update", false, "write what commands print and write into the scripts that expect it")

var keepGoing = flag.Bool("continue", false, "report every failing line of a script, not only the first")

// recordedSecrets are the literal secrets of testdata/platform. No command may ever show one.
var recordedSecrets = []string{"otter-umbrella-83", "teapot-tulip-4711"}

// commands are what scripts can use beside testscript's own commands.
var commands = map[string]func(ts *testscript.TestScript, neg bool, args []string){
	"conceals":     conceals,
	"digests":      digests,
	"examples":     examples,
	"exits":        exits,
	"fits":         fits,
	"heed":         heed,
	"keeps-fields": keepsFields,
	"migrate":      migrateRecorded,
	"paste":        paste,
	"platform":     platform,
	"registry":     startRegistry,
	"replace":      replace,
	"same-data":    sameData,
	"terminal":     terminal,
}

// TestMain makes the test binary the program kubectl-apl too, so that scripts run it as a process of its own.
func TestMain(m *testing.M) {
	if slices.Equal(os.Args[1:], []string{runner.WorkerArgument}) { // A worker has the name of whichever program has started it.
		os.Exit(runPlugin(os.Args[1:]))
	}
	apl := func() {
		code := runPlugin(cli.Arguments(os.Args))
		err := reportPeakMemory()
		if err != nil {
			fmt.Fprintln(os.Stderr, "report the peak memory:", err)
		}
		os.Exit(code)
	}
	withPlugin := func() {
		if len(os.Args) > 1 && os.Args[1] == "apl" {
			os.Args = os.Args[1:]
			apl()
		}
		kubectl()
	}
	testscript.Main(m, map[string]func(){"kubectl": withPlugin, "kubectl-apl": apl, "kubectl_complete-apl": apl, sharedProgram: serveCommands})
}

// runPlugin runs a command on the streams and in the environment of this process, and returns its exit code.
func runPlugin(args []string) int {
	self, _ := os.Executable()
	built := &debug.BuildInfo{ // go test writes none
		Settings: []debug.BuildSetting{{Key: "vcs.revision", Value: "5eed"}, {Key: "vcs.time", Value: "2026-10-05T09:00:00Z"}, {Key: "vcs.modified", Value: "true"}},
		Deps:     []*debug.Module{{Path: "helm.sh/helm/v3", Version: "v3.0.0"}, {Path: "k8s.io/client-go", Version: "v0.1.0"}},
	}
	env := cli.Env{Lookup: os.LookupEnv, Now: time.Now, Version: "v0.0.0-script", Build: built, Executable: self}
	streams := cli.Streams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr}
	run := func(streams cli.Streams) int { return plugin.Main(context.Background(), args, streams, env) }
	isWorker := slices.Equal(args, []string{runner.WorkerArgument})
	if os.Getenv(checksAdvice) == "" || isWorker || printsYAML.MatchString(strings.Join(args, " ")) {
		return run(streams)
	}
	return runCheckingAdvice(streams, run)
}

//test:race
func TestScript(t *testing.T) {
	t.Parallel()
	scripts := scriptFiles(t)
	runScripts(t, scripts, func(env *testscript.Env) error { return shareProcess(env, scripts) })
}

// runScripts runs scripts that need no cluster. prepare is called before each, after setup.
func runScripts(t *testing.T, scripts []string, prepare func(*testscript.Env) error) {
	recorded, err := filepath.Abs(filepath.Join("..", "testdata", "platform"))
	if err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{
		Files:               scripts,
		Setup:               func(env *testscript.Env) error { return errors.Join(setup(env, recorded), prepare(env)) },
		Cmds:                commands,
		UpdateScripts:       *update,
		ContinueOnError:     *keepGoing,
		RequireExplicitExec: true,
		RequireUniqueNames:  true,
	})
}

// concurrentScript matches the scripts whose commands work on several apps at once.
var concurrentScript = regexp.MustCompile(`^(diff_base.*|chart_upgrade|get|history|validate|verify_manifests)\.txtar$`)

// scriptFiles returns the scripts of testdata/script. With the race detector, it returns only the concurrent ones.
// A quick run gets a part of them.
func scriptFiles(t *testing.T) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("..", "testdata", "script", "*.txtar"))
	if err != nil {
		t.Fatal(err)
	}
	switch {
	case raceDetector:
		files = slices.DeleteFunc(files, func(file string) bool { return !concurrentScript.MatchString(filepath.Base(file)) })
	case part.IsQuick():
		files = quickScripts(t, files)
	}
	if len(files) == 0 {
		t.Fatal("found no script")
	}
	return files
}

// raceOptions is GORACE for a process of the plugin. By default, the race detector adds a second to each process, and changes
// only an exit code of 0.
const raceOptions = "atexit_sleep_ms=0 halt_on_error=1"

// setup isolates a script from the git configuration of whoever runs it, and fixes who commits, and when.
func setup(env *testscript.Env, recorded string) error {
	home := filepath.Join(env.WorkDir, ".home")
	if err := os.MkdirAll(home, 0o755); err != nil {
		return err
	}
	for _, v := range [][2]string{
		{"PLATFORM", recorded},
		{"HOME", home},
		{"XDG_CONFIG_HOME", filepath.Join(home, ".config")},
		{"XDG_CACHE_HOME", filepath.Join(home, ".cache")},
		{"GIT_CONFIG_GLOBAL", filepath.Join(home, "global.gitconfig")}, // As root, git config --global would replace the null device.
		{"GIT_CONFIG_NOSYSTEM", "1"},
		{"GIT_CEILING_DIRECTORIES", env.WorkDir},
		{"GIT_AUTHOR_NAME", "Ada"},
		{"GIT_AUTHOR_EMAIL", "ada@example.test"},
		{"GIT_AUTHOR_DATE", "2026-10-05T09:00:00+00:00"},
		{"GIT_COMMITTER_NAME", "Cleo"},
		{"GIT_COMMITTER_EMAIL", "cleo@example.test"},
		{"GIT_COMMITTER_DATE", "2026-10-05T09:30:00+00:00"},
		{"GIT_PAGER", "cat"},
		{"LC_ALL", "C"},
		{"TZ", "UTC"},
		{checksAdvice, "1"},
		// A command collects its small heap many times otherwise, which takes a quarter of its CPU time.
		{"GOGC", "400"},
		{"GORACE", raceOptions},
	} {
		env.Setenv(v[0], v[1])
	}
	env.Values[lastRunKey{}] = &lastRun{tried: map[string]bool{}}
	return nil
}

// platform copies the recorded platform to platform/, and makes its values repo a git repository with one commit in
// values/.
func platform(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) == 0, "platform")
	recorded := ts.Getenv("PLATFORM")
	ts.Check(os.CopyFS(ts.MkAbs("platform"), os.DirFS(recorded)))
	ts.Check(os.CopyFS(ts.MkAbs("values"), os.DirFS(filepath.Join(recorded, "values-repo"))))
	for _, git := range [][]string{
		{"init", "-q", "-b", "main", "--template=", "values"},
		{"-C", "values", "add", "-A"},
		{"-C", "values", "commit", "-q", "-m", "The values repo as the platform left it"},
	} {
		ts.Check(ts.Exec("git", git...))
	}
}

// exits runs a program and demands its exit code, and of kubectl-apl what holds for each run of it: no stack trace, no
// recorded secret, and one line that begins with "error:" exactly when the code is 2. It also tries the commands under Next,
// and holds an edit to the CI job.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) >= 2, "exits CODE PROGRAM [ARG...]")
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	edit := beforeEdit(ts, args[2:])
	got := runInScript(ts, args[1], args[2:])
	last := lastRunOf(ts)
	last.command, last.report = slices.Clone(args[1:]), got.out+got.errOut
	if got.code != want {
		ts.Fatalf("exit code %d, want %d", got.code, want)
	}
	if args[1] != "kubectl-apl" {
		return
	}
	out, errOut := got.out, got.errOut
	if strings.Contains(out+errOut, "goroutine ") || strings.Contains(out+errOut, "panic:") {
		ts.Fatalf("a stack trace is shown")
	}
	for _, secret := range recordedSecrets {
		if holds(out+errOut, secret) {
			ts.Fatalf("a recorded secret is shown")
		}
	}
	if errorLines, failed := strings.Count("\n"+errOut, "\nerror: "), want == plugin.ExitFailed; failed != (errorLines == 1) || errorLines > 1 {
		ts.Fatalf("exit code %d with %d lines that begin with \"error: \"", want, errorLines)
	}
	runNextCommands(ts)
	edit.holdToJob(got)
}

// migrateRecorded runs kubectl-apl migrate with the flags that name the recorded platform.
func migrateRecorded(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) >= 1, "migrate CODE [ARG...]")
	exits(ts, false, append([]string{
		args[0], "kubectl-apl", "migrate", "-f", "platform/live", "--releases", "platform/releases.json",
		"--managed", "platform/managed", "--charts", "platform", "--repo", "values",
	}, args[1:]...))
}

// digests writes to a file a line for each file below a folder, .git too: mode, SHA-256 and path.
func digests(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) == 2, "digests DIR FILE")
	var b strings.Builder
	root := os.DirFS(ts.MkAbs(args[0]))
	ts.Check(fs.WalkDir(root, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		data, err := fs.ReadFile(root, path)
		if err != nil {
			return err
		}
		fmt.Fprintf(&b, "%v %x %s\n", info.Mode(), sha256.Sum256(data), path)
		return nil
	}))
	ts.Check(os.WriteFile(ts.MkAbs(args[1]), []byte(b.String()), 0o644))
}

// replace writes NEW for each OLD in a file, which must hold some. Both can hold escapes as Go's strings do.
func replace(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) == 3, "replace FILE OLD NEW")
	file := ts.MkAbs(args[0])
	data, err := os.ReadFile(file)
	ts.Check(err)
	var pair [2]string
	for i, text := range args[1:] {
		pair[i], err = strconv.Unquote(`"` + strings.ReplaceAll(text, `"`, `\"`) + `"`)
		ts.Check(err)
	}
	if !bytes.Contains(data, []byte(pair[0])) {
		ts.Fatalf("%s does not hold %q", args[0], pair[0])
	}
	ts.Check(os.WriteFile(file, bytes.ReplaceAll(data, []byte(pair[0]), []byte(pair[1])), 0o644))
}

// sameData demands that a JSON file and a YAML file say the same.
func sameData(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) == 2, "same-data JSON YAML")
	var want, read, got any
	ts.Check(json.Unmarshal([]byte(ts.ReadFile(args[0])), &want))
	ts.Check(yaml.Unmarshal([]byte(ts.ReadFile(args[1])), &read))
	again, err := json.Marshal(read) // numbers are of one type then
	ts.Check(err)
	ts.Check(json.Unmarshal(again, &got))
	if diff := cmp.Diff(want, got); diff != "" {
		ts.Fatalf("%s and %s differ (-json +yaml)\n%s", args[0], args[1], diff)
	}
}

// examples writes each example of a command's help to example-1.sh, example-2.sh and so on. An example begins with a line
// that is a comment.
func examples(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) == 2, "examples COMMAND COUNT")
	root := plugin.NewCmdRoot(cli.Streams{}, cli.Env{})
	cmd, _, err := root.Find(strings.Fields(args[0]))
	ts.Check(err)
	var scripts []string
	for line := range strings.Lines(cmd.Example + "\n") {
		if strings.HasPrefix(strings.TrimSpace(line), "#") {
			scripts = append(scripts, "")
		}
		scripts[len(scripts)-1] += line
	}
	if strconv.Itoa(len(scripts)) != args[1] {
		ts.Fatalf("%s has %d examples", args[0], len(scripts))
	}
	for i, script := range scripts {
		ts.Check(os.WriteFile(ts.MkAbs(fmt.Sprintf("example-%d.sh", i+1)), []byte(script), 0o644))
	}
}

// TestEveryExampleRuns demands of each command an example, and a script that runs its examples.
func TestEveryExampleRuns(t *testing.T) {
	scripts, err := filepath.Glob(filepath.Join("..", "testdata", "*", "*.txtar"))
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	for _, name := range scripts {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		all.Write(data)
	}
	for _, cmd := range plugin.NewCmdRoot(cli.Streams{}, cli.Env{}).Commands() {
		if !cmd.HasExample() || !strings.Contains(all.String(), "\nexamples "+cmd.Name()+" ") {
			t.Errorf("command %s: no example, or no script that runs it", cmd.Name())
		}
	}
}

func usage(ts *testscript.TestScript, neg, ok bool, text string) {
	if neg || !ok {
		ts.Fatalf("usage: %s", text)
	}
}
