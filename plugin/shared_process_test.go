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
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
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
	// Variables is the environment that the command looks up. Kustomize and Jsonnet then run in the shared process. If it is
	// nil, the command runs as it does for users: in the environment of the process, and with workers of its own.
	Variables map[string]string
	// SilenceLimit is that of fetch.Run. It applies only together with Variables.
	SilenceLimit time.Duration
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

// stop lets the process end by itself, because a process that is killed writes no coverage data.
func (p *sharedProcess) stop() {
	if p.cmd == nil {
		return
	}
	for _, file := range p.files {
		_ = file.Close()
	}
	_ = p.cmd.Wait() // It may have died.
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
		if codes.Encode(command.runHere()) != nil {
			return
		}
	}
}

// runHere runs the command on the streams of this process, and returns its exit code.
func (c sharedCommand) runHere() int {
	if c.Variables == nil {
		return runPlugin(c.Args)
	}
	lookup := func(name string) (string, bool) {
		value, isSet := c.Variables[name]
		return value, isSet
	}
	ctx := context.Background()
	if c.SilenceLimit > 0 {
		ctx = fetch.WithRun(ctx, &fetch.Run{SilenceLimit: c.SilenceLimit})
	}
	streams := cli.Streams{In: strings.NewReader(""), Out: os.Stdout, ErrOut: os.Stderr}
	return runInProcess(ctx, c.Args, streams, cli.Env{Lookup: lookup, Now: time.Now, Version: "v0.0.0-test"})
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
