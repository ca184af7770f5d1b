package plugin_test

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"
)

// The variables in which exits keeps its program and arguments, and what that has printed.
const (
	lastCommand = "LAST_COMMAND"
	lastReport  = "LAST_REPORT"
)

var (
	wholeCommand = regexp.MustCompile(`(?:^|: )((?:kubectl|git) .*?)(?:[;,] or .*)?$`)
	firstCommand = regexp.MustCompile(`run (git .*), and then `)
	addedFlags   = regexp.MustCompile(`(?:same command with|^add|, or add) (--[\w-]+(?: --[\w-]+)*)`)
	swappedFlag  = regexp.MustCompile(`with (--[\w-]+(?: --[\w-]+)*) in place of (--[\w-]+)`)
	droppedFlag  = regexp.MustCompile(`same command without (--[\w-]+)`)
)

// heed does what the first line Next, Undo or fix: of the last report says, and demands an exit code. That is a whole
// command, which a shell gets as it is printed, or the last command of exits with other flags. More arguments are added to
// the latter, such as a short timeout. With error:, it heeds the last error.
func heed(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) >= 2, "heed CODE Next|Undo|fix:|error: [FLAG...]")
	match := regexp.MustCompile(`(?m)^ *` + regexp.QuoteMeta(args[1]) + ` +(.*)$`).FindStringSubmatch(ts.Getenv(lastReport))
	if match == nil {
		ts.Fatalf("the last report has no line %s", args[1])
	}
	advice, last := match[1], strings.Split(ts.Getenv(lastCommand), "\n")
	ts.Logf("heeding: %s", advice)
	if found := firstCommand.FindStringSubmatch(advice); found != nil {
		ts.Check(ts.Exec("sh", "-c", found[1]))
	}
	var command []string
	if found := wholeCommand.FindStringSubmatch(advice); found != nil {
		command = []string{"sh", "-c", `kubectl() { if [ "$1" = apl ]; then shift; kubectl-apl "$@"; else command kubectl "$@"; fi; }; ` + found[1]}
	} else if found := swappedFlag.FindStringSubmatch(advice); found != nil && slices.Contains(last, found[2]) {
		at := slices.Index(last, found[2])
		command = slices.Replace(last, at, at+1, strings.Fields(found[1])...)
	} else if found := addedFlags.FindStringSubmatch(advice); found != nil {
		command = slices.Concat(last, strings.Fields(found[1]))
	} else if found := droppedFlag.FindStringSubmatch(advice); found != nil {
		command = slices.DeleteFunc(last, func(word string) bool { return word == found[1] })
	} else {
		ts.Fatalf("this advice cannot be typed: %s", advice)
	}
	exits(ts, false, slices.Concat(args[:1], command, args[2:]))
}
