package plugin_test

import (
	"context"
	"encoding/gob"
	"errors"
	"io"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/rogpeppe/go-internal/testscript"
)

// Most of a command's CPU time goes to starting the program, and to the tables that libraries build on first use. So the
// commands of one script share a process, for as long as the environment stays the same. No two scripts share one.

// sharedProgram is the name under which the test binary runs one command after the other.
const sharedProgram = "kubectl-apl-shared"

// givesInput matches a script that feeds a command. testscript gives that input only to a process that it starts.
var givesInput = regexp.MustCompile(`(?m)^(\[.*\] )?(stdin|ttyin) `)

// sharedCommand is one run of kubectl-apl. The answer is its exit code.
type sharedCommand struct {
	Dir  string
	Args []string
}

// outcome is the result of a command.
type outcome struct {
	code        int
	out, errOut string
}

// sharedProcess runs the commands of one script. Its output goes to files, so that a script also sees what a library
// or a child process prints.
type sharedProcess struct {
	cmd            *exec.Cmd // nil until the first command
	commands       *gob.Encoder
	codes          *gob.Decoder
	stdout, stderr *os.File
	files          []*os.File // They are closed when the process stops.
}

// sharedProcessKey finds a script's sharedProcess among its values.
type sharedProcessKey struct{}

// shareProcess gives the script that is being set up a sharedProcess, unless it feeds a command. The script is one of
// the given files.
func shareProcess(env *testscript.Env, scripts []string) error {
	name := strings.TrimPrefix(filepath.Base(env.WorkDir), "script-") + ".txtar"
	index := slices.IndexFunc(scripts, func(file string) bool { return filepath.Base(file) == name })
	if index < 0 {
		return errors.New("no script is named " + name)
	}
	text, err := os.ReadFile(scripts[index])
	if err != nil || givesInput.Match(text) {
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
	if shares && program == "kubectl-apl" {
		return process.run(ts, args)
	}
	err := ts.Exec(program, args...)
	result := outcome{out: ts.ReadFile("stdout"), errOut: ts.ReadFile("stderr")}
	if exit, exited := errors.AsType[*exec.ExitError](err); exited {
		result.code = exit.ExitCode()
	} else if err != nil {
		ts.Fatalf("run %s: %v", program, err)
	}
	return result
}

func (p *sharedProcess) run(ts *testscript.TestScript, args []string) outcome {
	env := scriptEnvironment(ts)
	if p.cmd == nil || !slices.Equal(p.cmd.Env, env) { // Go and libraries read some variables only once.
		p.stop()
		p.start(ts, env)
	}
	var result outcome
	err := p.commands.Encode(sharedCommand{Dir: ts.MkAbs("."), Args: args})
	if err == nil {
		err = p.codes.Decode(&result.code)
	}
	result.out = drain(ts, p.stdout, ts.Stdout())
	result.errOut = drain(ts, p.stderr, ts.Stderr())
	if err != nil {
		p.stop()
		ts.Fatalf("kubectl-apl has died: %v", err)
	}
	return result
}

func (p *sharedProcess) start(ts *testscript.TestScript, env []string) {
	commands, commandWriter, err := os.Pipe()
	ts.Check(err)
	codeReader, codes, err := os.Pipe()
	ts.Check(err)
	p.commands = gob.NewEncoder(commandWriter)
	p.codes = gob.NewDecoder(codeReader)
	p.stdout = unnamedFile(ts)
	p.stderr = unnamedFile(ts)
	p.files = []*os.File{commandWriter, codeReader, p.stdout, p.stderr}

	cmd := exec.CommandContext(context.Background(), sharedProgram)
	cmd.Env = env
	cmd.Stdin = strings.NewReader("")
	cmd.Stdout = p.stdout
	cmd.Stderr = p.stderr
	cmd.ExtraFiles = []*os.File{commands, codes}
	ts.Check(cmd.Start())
	p.cmd = cmd
	ts.Check(errors.Join(commands.Close(), codes.Close()))
}

func (p *sharedProcess) stop() {
	if p.cmd == nil {
		return
	}
	_ = p.cmd.Process.Kill() // It may have died.
	_ = p.cmd.Wait()
	for _, file := range p.files {
		_ = file.Close()
	}
	p.cmd = nil
}

// serveCommands is the other end of a sharedProcess.
func serveCommands() {
	commands := gob.NewDecoder(os.NewFile(3, "commands"))
	codes := gob.NewEncoder(os.NewFile(4, "codes"))
	syscall.CloseOnExec(3)
	syscall.CloseOnExec(4)
	for {
		var command sharedCommand
		if commands.Decode(&command) != nil {
			return // The test has ended.
		}
		if err := errors.Join(os.Chdir(command.Dir), os.Setenv("PWD", command.Dir)); err != nil {
			panic(err)
		}
		if codes.Encode(runPlugin(command.Args)) != nil {
			return
		}
	}
}

// scriptEnvironment returns the script's variables, without PWD. testscript has no function that lists them, and it
// would log them if they were printed.
func scriptEnvironment(ts *testscript.TestScript) []string {
	file, err := os.CreateTemp("", "environment")
	ts.Check(err)
	defer func() { ts.Check(errors.Join(file.Close(), os.Remove(file.Name()))) }()
	ts.Check(ts.Exec("/bin/sh", "-c", `exec /usr/bin/env -u PWD -0 >"$0"`, file.Name()))
	return strings.FieldsFunc(ts.ReadFile(file.Name()), func(r rune) bool { return r == 0 })
}

// unnamedFile returns a temporary file that is gone once it is closed.
func unnamedFile(ts *testscript.TestScript) *os.File {
	file, err := os.CreateTemp("", "output")
	ts.Check(err)
	ts.Check(os.Remove(file.Name()))
	return file
}

// drain copies a file to a writer, empties the file, and returns the text. The process shares the file's offset.
func drain(ts *testscript.TestScript, file *os.File, to io.Writer) string {
	var text strings.Builder
	_, err := io.Copy(io.MultiWriter(&text, to), io.NewSectionReader(file, 0, math.MaxInt64))
	ts.Check(err)
	ts.Check(file.Truncate(0))
	_, err = file.Seek(0, io.SeekStart)
	ts.Check(err)
	return text.String()
}
