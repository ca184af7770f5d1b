package plugin_test

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"
)

// The commands of one script share a process, for as long as the environment stays the same. No two scripts share one.

// usesTerminal matches a script that types into a terminal. testscript gives one only to a process that it starts.
var usesTerminal = regexp.MustCompile(`(?m)^(\[.*\] )?ttyin `)

// sharedProcessKey finds a script's sharedProcess among its values.
type sharedProcessKey struct{}

// shareProcess gives the script that is being set up a sharedProcess, unless it uses a terminal. The script is one of
// the given files.
func shareProcess(env *testscript.Env, scripts []string) error {
	name := strings.TrimPrefix(filepath.Base(env.WorkDir), "script-") + ".txtar"
	index := slices.IndexFunc(scripts, func(file string) bool { return filepath.Base(file) == name })
	if index < 0 {
		return errors.New("no script is named " + name)
	}
	text, err := os.ReadFile(scripts[index])
	if err != nil || usesTerminal.Match(text) {
		return err
	}
	process := &sharedProcess{}
	env.Values[sharedProcessKey{}] = process
	env.Defer(process.stop)
	return nil
}

// runInScript runs a program, and makes its output the script's stdout and stderr.
func runInScript(ts *testscript.TestScript, program string, args []string) outcome {
	process, shares := ts.Value(sharedProcessKey{}).(*sharedProcess)
	if !shares || program != "kubectl-apl" {
		return runAlone(ts, program, args)
	}
	env, input := takeInputs(ts)
	if input != "" { // The shared process cannot get a second standard input.
		return runWithInput(ts, input, program, args)
	}
	result, err := process.run(env, sharedCommand{Dir: ts.MkAbs("."), Args: args})
	fmt.Fprint(ts.Stdout(), result.out)
	fmt.Fprint(ts.Stderr(), result.errOut)
	ts.Check(err)
	return result
}

// runWithInput runs a program in a new process, and pipes a text into it.
func runWithInput(ts *testscript.TestScript, input, program string, args []string) outcome {
	file := tempFile(ts)
	ts.Check(os.WriteFile(file, []byte(input), 0o600))
	return runAlone(ts, "/bin/sh", slices.Concat([]string{"-c", `/bin/cat "$0" | "$@"`, file, program}, args))
}

// runAlone runs a program in a new process.
func runAlone(ts *testscript.TestScript, program string, args []string) outcome {
	err := ts.Exec(program, args...)
	result := outcome{out: ts.ReadFile("stdout"), errOut: ts.ReadFile("stderr")}
	if exit, exited := errors.AsType[*exec.ExitError](err); exited {
		result.code = exit.ExitCode()
	} else if err != nil {
		ts.Fatalf("run %s: %v", program, err)
	}
	return result
}

// takeInputs returns the script's variables without PWD, and the text that the step stdin has set for the next command.
// testscript gives both only to a process that it starts, and would log them if that process printed them.
func takeInputs(ts *testscript.TestScript) (env []string, input string) {
	envFile, inputFile := tempFile(ts), tempFile(ts)
	ts.Check(ts.Exec("/bin/sh", "-ec", `/bin/cat >"$1"; exec /usr/bin/env -u PWD -0 >"$0"`, envFile, inputFile))
	env = strings.FieldsFunc(ts.ReadFile(envFile), func(r rune) bool { return r == 0 })
	return env, ts.ReadFile(inputFile)
}

// tempFile returns the path of an empty file outside the script's folder. The file is removed when the script ends.
func tempFile(ts *testscript.TestScript) string {
	file, err := os.CreateTemp("", "script")
	ts.Check(err)
	ts.Check(file.Close())
	ts.Defer(func() { _ = os.Remove(file.Name()) }) // The system cleans up what is left.
	return file.Name()
}
