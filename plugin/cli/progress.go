package cli

import (
	"context"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxRedraw is the minimum time between two updates of the progress line.
const maxRedraw = 100 * time.Millisecond

// progressWriter wraps standard error, and draws a progress line below the output. Without an interactive terminal it
// only passes writes through. It is safe for concurrent use.
type progressWriter struct {
	out io.Writer
	// width returns the width of the terminal. If the field is nil, no progress line is drawn.
	width func() int
	now   func() time.Time

	mu    sync.Mutex
	drawn int // the length of the progress line on the screen
	last  time.Time
	// stopBusy ends the line of showBusy. It is nil if there is none.
	stopBusy context.CancelFunc
	// step is the unfinished step that the line of showBusy adds, or "".
	step string
}

// NewProgressWriter wraps out. It enables the progress line only on a terminal, and only if mayDraw allows it.
func NewProgressWriter(out io.Writer, env Env) *progressWriter {
	s := &progressWriter{out: out, now: env.Now}
	width := func() int { columns, _ := terminalSize(out); return columns }
	if env.Now != nil && env.Lookup != nil && mayDraw(env.Lookup) && width() > 0 {
		s.width = width
	}
	return s
}

// mayDraw reports whether the environment allows redrawing a line. TERM=dumb cannot redraw, a CI log would keep every
// update, and NO_COLOR requests plain text.
func mayDraw(lookup func(string) (string, bool)) bool {
	for _, name := range []string{"CI", "NO_COLOR"} {
		if value, set := lookup(name); set && value != "" && value != "false" {
			return false
		}
	}
	kind, set := lookup("TERM")
	return !set || kind != "dumb"
}

// Write clears the progress line, and then writes p.
func (s *progressWriter) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.clear()
	return s.out.Write(p)
}

// progress draws the stage with "done/total", or only the first number if the total is 0. Updates are rate-limited, so
// it can be called for every item.
func (s *progressWriter) progress(stage string, done, total int) {
	text := finding.Visible(stage) // A stage can quote Argo CD.
	switch {
	case total > 0:
		text = fmt.Sprintf("%s: %d/%d", text, done, total)
	case done > 0:
		text = fmt.Sprintf("%s: %d", text, done)
	}
	s.draw(text)
}

func (s *progressWriter) draw(text string) {
	if s.width == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.drawLocked(text)
}

// drawLocked draws the progress line. The caller must hold s.mu.
func (s *progressWriter) drawLocked(text string) {
	now := s.now()
	if s.drawn > 0 && now.Sub(s.last) < maxRedraw {
		return
	}
	s.last = now
	if room := s.width() - 1; len(text) > room { // truncate, because a wrapped line cannot be cleared
		text = strings.ToValidUTF8(text[:max(room, 0)], "")
	}
	// A carriage return and spaces work on every terminal, unlike escape sequences. Write errors are ignored.
	fmt.Fprint(s.out, "\r", text, strings.Repeat(" ", max(s.drawn-len(text), 0)))
	s.drawn = max(s.drawn, len(text))
}

// clear erases the progress line. The caller must hold s.mu.
func (s *progressWriter) clear() {
	if s.drawn > 0 {
		fmt.Fprint(s.out, "\r", strings.Repeat(" ", s.drawn), "\r")
		s.drawn = 0
	}
}

// during shows a stage's elapsed time every second. Call the returned function to stop; it waits for the last update.
func (s *progressWriter) during(ctx context.Context, stage string) (stop func()) {
	if s.width == nil {
		return func() {}
	}
	ctx, cancel := context.WithCancel(ctx)
	began := s.now()
	s.draw(stage)
	var running sync.WaitGroup
	running.Go(func() {
		tick := time.NewTicker(time.Second)
		defer tick.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
				s.draw(fmt.Sprintf("%s: %d s", stage, int(s.now().Sub(began).Seconds())))
			}
		}
	})
	return func() {
		cancel()
		running.Wait()
	}
}

// showBusy shows the elapsed time from the first second on, whenever no other stage has shown progress for a second.
func (s *progressWriter) showBusy(ctx context.Context, stage string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.width == nil || s.stopBusy != nil {
		return
	}
	ctx, s.stopBusy = context.WithCancel(ctx)
	began := s.now()
	go func() {
		tick := time.NewTicker(time.Second)
		defer tick.Stop()
		for ctx.Err() == nil {
			<-tick.C
			s.mu.Lock()
			if ctx.Err() == nil && s.now().Sub(s.last) > time.Second-maxRedraw {
				s.drawLocked(fmt.Sprintf("%s: %d s%s", stage, int(s.now().Sub(began).Seconds()), s.step))
			}
			s.mu.Unlock()
		}
	}()
}

// Busy shows that a command is at work if it takes more than a second. The next call of Quiet ends that.
func (s Streams) Busy(ctx context.Context, stage string) {
	if line, ok := s.ErrOut.(*progressWriter); ok {
		line.showBusy(ctx, stage)
	}
}

// Step adds a count to the line of busy, until all items are done. So a quick command still shows nothing.
func (s Streams) Step(name string, done, total int) {
	line, isWrapped := s.ErrOut.(*progressWriter)
	if !isWrapped {
		return
	}
	line.mu.Lock()
	defer line.mu.Unlock()
	line.step = ""
	if done < total {
		line.step = fmt.Sprintf(" (%s: %d/%d)", name, done, total)
	}
}

// Progress shows the progress of a stage on standard error. Pass 0 if the total is unknown. Progress does nothing
// unless the command runs under Main on an interactive terminal.
func (s Streams) Progress(stage string, done, total int) {
	if line, ok := s.ErrOut.(*progressWriter); ok {
		line.progress(stage, done, total)
	}
}

// drawsProgress reports whether Progress shows anything.
func (s Streams) drawsProgress() bool {
	line, ok := s.ErrOut.(*progressWriter)
	return ok && line.width != nil
}

// During is like Progress, but shows the elapsed time of a stage until the returned function is called.
func (s Streams) During(ctx context.Context, stage string) (stop func()) {
	if line, ok := s.ErrOut.(*progressWriter); ok {
		return line.during(ctx, stage)
	}
	return func() {}
}

// FetchProgress returns the function that shows a download, or nil without a terminal. It leaves no line behind, since any
// command can fetch, and may print next.
func (s Streams) FetchProgress(ctx context.Context) func(stage string) (stop func()) {
	line, isWrapped := s.ErrOut.(*progressWriter)
	if !isWrapped || line.width == nil {
		return nil
	}
	return func(stage string) func() {
		stop := line.during(ctx, finding.Visible(stage))
		return func() {
			stop()
			line.mu.Lock()
			defer line.mu.Unlock()
			line.clear()
		}
	}
}

// Quiet clears the progress line. Call it before writing to Out, which may be the same terminal.
func (s Streams) Quiet() {
	if line, ok := s.ErrOut.(*progressWriter); ok {
		line.mu.Lock()
		defer line.mu.Unlock()
		if line.stopBusy != nil {
			line.stopBusy()
			line.stopBusy = nil
		}
		line.clear()
	}
}
