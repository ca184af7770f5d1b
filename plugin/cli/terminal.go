package cli

import (
	"cmp"
	"context"
	"io"
	"os"
	"os/exec"
	"strings"

	"golang.org/x/term"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
)

// MinWidth is the narrowest terminal that reports are laid out for.
const MinWidth = 80

// terminalSize returns 0, 0 unless out is a terminal. If the terminal's size is unknown, it returns minWidth, 0.
func terminalSize(out io.Writer) (width, height int) {
	if line, ok := out.(*progressWriter); ok {
		out = line.out
	}
	file, ok := out.(interface{ Fd() uintptr })
	if !ok || !term.IsTerminal(int(file.Fd())) {
		return 0, 0
	}
	width, height, _ = term.GetSize(int(file.Fd())) // zero on an error
	return cmp.Or(width, MinWidth), height
}

// Getenv returns a variable of the environment, or "".
func (c *Command) Getenv(name string) string {
	value, _ := c.Env.Lookup(name)
	return value
}

// Renderer returns the text renderer for out. On a terminal, it uses colors and the terminal's width.
func (c *Command) Renderer(out io.Writer) *report.Text {
	t := &report.Text{Wide: c.Format == Wide}
	if width, _ := terminalSize(out); width > 0 {
		t.Color = c.Getenv("NO_COLOR") == "" && c.Getenv("TERM") != "dumb"
		if !t.Wide {
			t.Width = max(width, MinWidth)
		}
	}
	return t
}

// FitMessage formats an error, a warning or a question for out. On a terminal, it wraps long lines.
func FitMessage(out io.Writer, text string) string {
	t := &report.Text{}
	if width, _ := terminalSize(out); width > 0 {
		t.Width = max(width, MinWidth)
	}
	return t.Message(text)
}

// page shows the text in git's pager if it does not fit on the screen. It reports whether it used the pager.
func (c *Command) page(text string) bool {
	_, height := terminalSize(c.Streams.Out)
	unattended := c.Getenv("TERM") == "dumb" || c.Getenv("CI") != "" // some CI systems give jobs a terminal
	fitsScreen := height == 0 || strings.Count(text, "\n") < height
	if fitsScreen || c.Has("no-pager") || unattended {
		return false
	}
	ctx := context.WithoutCancel(c.Cmd.Context()) // the pager handles Ctrl-C
	name := cmp.Or(c.Getenv("GIT_PAGER"), c.Getenv("PAGER"), "less")
	if out, err := exec.CommandContext(ctx, "git", "var", "GIT_PAGER").Output(); err == nil {
		name = strings.TrimSpace(string(out))
	}
	pager := exec.CommandContext(ctx, "sh", "-c", name)
	pager.Env = append([]string{"LESS=FRX", "LV=-c"}, os.Environ()...) // the user's variables override these
	pager.Stdin, pager.Stdout = strings.NewReader(text), c.Streams.Out
	return pager.Run() == nil
}
