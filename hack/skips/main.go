// Command skips runs go test with its arguments, and fails if a test skips without one of the accepted reasons.
// It prints what go test prints without -v.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// isAccepted reports whether the output of a skipped test names something that the gate cannot have.
func isAccepted(output string) bool {
	accepted := []string{
		"APL_CORE names no",           // The charts of apl-core are not a part of this repository.
		"helmfile is not on the PATH", // The gate does not install helmfile.
		"reftable needs git 2.45",     // The gate takes the machine's git.
		"the superuser",               // Some tests need the superuser, and some need another user.
	}
	return slices.ContainsFunc(accepted, func(reason string) bool { return strings.Contains(output, reason) })
}

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "skips:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	cmd := exec.Command("go", append([]string{"test", "-json"}, args...)...) //nolint:noctx // go test has its own timeout.
	cmd.Stderr = os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	errSkips := report(events, os.Stdout)
	if _, err := io.Copy(os.Stdout, events); err != nil {
		return err
	}
	return errors.Join(errSkips, cmd.Wait())
}

// An event is a line of go test -json.
type event struct {
	Action, Package, Test, Output string
}

// report prints the result of each package, and the output of each test that fails or never ends.
// It returns an error that names the tests that skip without an accepted reason.
func report(events io.Reader, out io.Writer) error {
	var refused []error
	running := map[string]map[string][]string{} // It has the output of each test, by package and test.
	for decoder := json.NewDecoder(events); decoder.More(); {
		var e event
		if err := decoder.Decode(&e); err != nil {
			return err
		}
		if running[e.Package] == nil {
			running[e.Package] = map[string][]string{}
		}
		tests := running[e.Package]
		switch e.Action {
		case "build-output":
			fmt.Fprint(out, e.Output)
		case "output":
			if !strings.HasPrefix(e.Output, "=== ") {
				tests[e.Test] = append(tests[e.Test], e.Output)
			}
		case "pass", "fail", "skip":
			printResult(out, e, tests)
			output := strings.Join(tests[e.Test], "")
			isSkippedTest := e.Action == "skip" && e.Test != ""
			if isSkippedTest && !isAccepted(output) {
				refused = append(refused, fmt.Errorf("%s of %s must not skip here:\n%s", e.Test, e.Package, output))
			}
			delete(tests, e.Test)
		}
	}
	return errors.Join(refused...)
}

// printResult prints the end of a test or of a package. The output of the package itself is under the name "".
func printResult(out io.Writer, e event, tests map[string][]string) {
	own := tests[e.Test]
	switch {
	case e.Action == "fail" && e.Test == "":
		// After a panic or a timeout, some tests have not ended.
		for _, name := range slices.Backward(slices.Sorted(maps.Keys(tests))) {
			fmt.Fprint(out, strings.Join(tests[name], ""))
		}
	case e.Action == "fail":
		fmt.Fprint(out, strings.Join(own, ""))
	case e.Action == "pass" && e.Test == "" && len(own) > 0:
		fmt.Fprint(out, own[len(own)-1])
	}
}
