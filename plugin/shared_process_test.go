package plugin_test

import (
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// sharedProgram is the name under which the test binary runs one command after the other.
const sharedProgram = "kubectl-apl-shared"

// maxSharedCommands limits the commands of one process. Cobra keeps the flags of each command in a global table for
// their completion, so the heap grows with each command, and each garbage collection takes longer.
const maxSharedCommands = 200

// sharedCommand is one run of kubectl-apl. The answer is its exit code.
type sharedCommand struct {
	Dir  string
	Args []string
	// StartsWorkers is true if Kustomize and Jsonnet run in processes of their own, as they do for users.
	StartsWorkers bool
}

// outcome is the result of a command.
type outcome struct {
	code        int
	out, errOut string
}

// sharedProcess runs one command after the other. Otherwise most of a command's CPU time would go to starting the
// program, and to the tables that libraries build on first use. The output goes to files, so that a test also sees what
// a library or a child process prints.
type sharedProcess struct {
	cmd            *exec.Cmd // nil until the first command
	served         int
	commands       *gob.Encoder
	codes          *gob.Decoder
	stdout, stderr *os.File
	files          []*os.File // They are closed when the process stops.
}

// commandRunner runs kubectl-apl with some arguments.
type commandRunner func(args ...string) (code int, out, errOut string)

// newCommandRunner is for a test that runs hundreds of commands, which runMain would all keep in the test's heap.
func newCommandRunner(t *testing.T) commandRunner {
	env := []string{"GOGC=400", "TMPDIR=" + t.TempDir()}
	for name, value := range quietEnv(t) {
		env = append(env, name+"="+value)
	}
	dir := t.TempDir()
	process := &sharedProcess{}
	t.Cleanup(process.stop)
	return func(args ...string) (int, string, string) {
		t.Helper()
		result, err := process.run(env, sharedCommand{Dir: dir, Args: args})
		if err != nil {
			t.Fatalf("%q: %v\n%s", args, err, result.errOut)
		}
		return result.code, result.out, result.errOut
	}
}

// run starts a new process if the environment has changed, because Go and libraries read some variables only once.
func (p *sharedProcess) run(env []string, command sharedCommand) (result outcome, err error) {
	isRunning := p.cmd != nil && slices.Equal(p.cmd.Env, env)
	if !isRunning || p.served == maxSharedCommands {
		p.stop()
		if err := p.start(env); err != nil {
			return result, err
		}
	}
	p.served++
	err = p.commands.Encode(command)
	if err == nil {
		err = p.codes.Decode(&result.code)
	}
	var errStdout, errStderr error
	result.out, errStdout = drain(p.stdout)
	result.errOut, errStderr = drain(p.stderr)
	if err != nil {
		p.stop()
		return result, fmt.Errorf("kubectl-apl has died: %w", err)
	}
	return result, errors.Join(errStdout, errStderr)
}

func (p *sharedProcess) start(env []string) error {
	commands, commandWriter, errCommands := os.Pipe()
	codeReader, codes, errCodes := os.Pipe()
	stdout, errStdout := unnamedFile()
	stderr, errStderr := unnamedFile()
	if err := errors.Join(errCommands, errCodes, errStdout, errStderr); err != nil {
		return err
	}
	cmd := exec.CommandContext(context.Background(), sharedProgram)
	cmd.Env = env
	cmd.Stdin = strings.NewReader("")
	cmd.Stdout = stdout
	cmd.Stderr = stderr
	cmd.ExtraFiles = []*os.File{commands, codes}
	if err := cmd.Start(); err != nil {
		return err
	}
	*p = sharedProcess{
		cmd: cmd, commands: gob.NewEncoder(commandWriter), codes: gob.NewDecoder(codeReader),
		stdout: stdout, stderr: stderr, files: []*os.File{commandWriter, codeReader, stdout, stderr},
	}
	return errors.Join(commands.Close(), codes.Close())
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
		worker := ""
		if command.StartsWorkers {
			worker, _ = os.Executable()
		}
		if codes.Encode(runPluginWith(worker, command.Args)) != nil {
			return
		}
	}
}

// unnamedFile returns a temporary file that is gone once it is closed.
func unnamedFile() (*os.File, error) {
	file, err := os.CreateTemp("", "output")
	if err != nil {
		return nil, err
	}
	return file, os.Remove(file.Name())
}

// drain returns the text of a file, and empties the file. The process shares the file's offset.
func drain(file *os.File) (string, error) {
	text, errRead := io.ReadAll(io.NewSectionReader(file, 0, math.MaxInt64))
	_, errSeek := file.Seek(0, io.SeekStart)
	return string(text), errors.Join(errRead, errSeek, file.Truncate(0))
}
