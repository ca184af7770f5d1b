package plugin_test

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// lastRun is the last command of exits, with its output. It is not kept in variables of the script, because a change of
// the environment restarts the shared process.
type lastRun struct {
	command []string
	report  string
	// tried holds the advised commands that runNextCommands has run.
	tried map[string]bool
}

// lastRunKey finds a script's lastRun among its values.
type lastRunKey struct{}

func lastRunOf(ts *testscript.TestScript) *lastRun { return ts.Value(lastRunKey{}).(*lastRun) }

// shellKubectl lets a shell run kubectl apl without the start of a second process.
const shellKubectl = `kubectl() { if [ "$1" = apl ]; then shift; kubectl-apl "$@"; else command kubectl "$@"; fi; }; `

var (
	// sentenceGoesOn matches the line break after a command that is only the first half of a step.
	sentenceGoesOn = regexp.MustCompile(`\n +and `)
	adviceLabels   = []string{"Next", "Undo", "fix:", "error:"}
	clauseStart    = regexp.MustCompile(`\n *(?:Next|Undo|fix:)? *|; |, (?:or|then|and) `)
	wholeCommand   = regexp.MustCompile(`(?:^|: |^run |with )((?:kubectl|git) .*?)(?:; or .*|, [a-z]+ .*| to (?:keep|create) .*| \(in CI.*)?$`)
	firstCommand   = regexp.MustCompile(`run (git .*?)(?:,? and then |(?:, review the changes)? and retry)`)
	addedFlags     = regexp.MustCompile(`\b(?:with|add|pass|use) (--[\w-]+(?:=\S+| --[\w-]+)*(?: \S+$| \S+=\S+)?)`)
	swappedFlag    = regexp.MustCompile(`with (--\S+(?: --\S+)*) in place of (--[\w-]+)`)
	droppedFlag    = regexp.MustCompile(`same command without (--[\w-]+)`)
	sameCommand    = regexp.MustCompile(`same command again| and retry`)
)

// heed does what the last report advises, and demands an exit code. The advice is the first line with the label Next,
// Undo, fix: or error:, or else the first clause that holds the given text. It is a whole command, which a shell gets as
// it is printed, or the last command of exits with other flags. More arguments are added, such as a short timeout.
func heed(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) >= 2, "heed CODE LABEL|TEXT [FLAG...]")
	last := lastRunOf(ts)
	advice := findAdvice(last.report, args[1])
	if advice == "" {
		ts.Fatalf("the last report has no advice %s", args[1])
	}
	ts.Logf("heeding: %s", advice)
	if found := firstCommand.FindStringSubmatch(advice); found != nil {
		ts.Check(ts.Exec("sh", "-c", found[1]))
	}
	command := typed(advice, last.command, args[2:])
	if command == nil {
		ts.Fatalf("this advice cannot be typed: %s", advice)
	}
	exits(ts, false, slices.Concat(args[:1], command))
}

// findAdvice returns the line with a label, or the clause with a text. It returns "" if the report has none.
func findAdvice(report, wanted string) string {
	report = sentenceGoesOn.ReplaceAllString(report, " and ")
	if slices.Contains(adviceLabels, wanted) {
		line := regexp.MustCompile(`(?m)^ *` + wanted + ` +.*$`).FindString(report)
		return strings.TrimSpace(strings.Replace(line, wanted, "", 1))
	}
	for _, clause := range clauseStart.Split(report, -1) {
		if strings.Contains(clause, wanted) {
			return clause
		}
	}
	return ""
}

// typed returns what someone types who has read the advice after the last command, or nil if it names nothing to type.
func typed(advice string, last, more []string) []string {
	if sameCommand.MatchString(advice) {
		return slices.Concat(last, more)
	}
	if found := wholeCommand.FindStringSubmatch(advice); found != nil {
		line := shellKubectl + found[1]
		for _, word := range more {
			line += " " + finding.ShellQuote(word)
		}
		return []string{"sh", "-c", line}
	}
	if found := swappedFlag.FindStringSubmatch(advice); found != nil && slices.Contains(last, found[2]) {
		at := slices.Index(last, found[2])
		return slices.Concat(last[:at], strings.Fields(found[1]), last[at+1:], more)
	}
	if found := droppedFlag.FindStringSubmatch(advice); found != nil {
		return slices.Concat(slices.DeleteFunc(last, func(word string) bool { return word == found[1] }), more)
	}
	if found := addedFlags.FindStringSubmatch(advice); found != nil {
		return slices.Concat(last, strings.Fields(found[1]), more)
	}
	return nil
}
