package report

import (
	"os/exec"
	"strings"
	"testing"
)

// A command that is wrapped at any width gives a shell the same arguments.
func TestWrappedCommandsCanBePasted(t *testing.T) {
	const command = `kubectl patch app web -n argocd -p '[{"op": "add", "value": "it'\''s  so"}]' --repo='my values' --context=prod`
	run := func(text string) string {
		out, err := exec.CommandContext(t.Context(), "sh", "-ec", `kubectl() { printf '<%s>' "$@"; }; `+text).CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %s\n%s", err, out, text)
		}
		return string(out)
	}
	want := run(command)
	for room := 20; room < len(command); room += 7 {
		lines := wrap(command, room, true)
		if got := run(strings.Join(lines, "\n    ")); got != want || len(lines) < 2 {
			t.Errorf("at %d columns, %q gives %s, want %s", room, lines, got, want)
		}
	}
}

// A comma within a long value of --set does not end the command, so the flags after it still belong to it.
func TestWrappedCommandGoesOnAfterAnEscapedComma(t *testing.T) {
	const command = `kubectl apl values a/b --set-string "options=\{ ignoreAggregatedRoles: true\, ignoreResourceStatusField: none }" --context=prod`
	lines := wrap(command, 40, true)
	for _, line := range lines[:len(lines)-1] {
		if !strings.HasSuffix(line, ` \`) {
			t.Errorf("the command ends at %q", line)
		}
	}
}
