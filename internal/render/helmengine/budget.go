package helmengine

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
)

// The bounds of one render. The largest platform chart renders about 4 MB with its CRDs.
const (
	maxSteps   = 2_000_000 // rounds of loops, and calls of templates and functions
	maxCalls   = 1000      // templates that run inside each other; Helm has this limit for include
	maxNesting = 50_000    // the nesting of actions in all those templates, which takes stack
	maxActions = 100_000   // of one template
	maxText    = 8 << 20   // of one template that has actions
	maxValue   = 32 << 20  // one string, list or map, and the output of one template
	maxOutput  = 64 << 20  // of all templates
	maxMemory  = 256 << 20 // what a render holds at one time
	maxWork    = 8 << 30   // the bytes that functions and templates have taken or produced

	tplSteps = 100 // tpl copies the set of templates
)

// budget counts what a render has used. After one bound is exceeded, each of its methods fails.
type budget struct {
	ctx      context.Context
	exceeded error

	steps, output int
	nestings      []int // for each running template, its nesting and that of its callers
	work          int64
	nextWeighing  int64 // the work at which the heap is looked at again
	heapAtStart   limit.Heap
}

func newBudget(ctx context.Context) *budget {
	return &budget{ctx: ctx, nextWeighing: maxMemory, heapAtStart: limit.MarkHeap()}
}

func (b *budget) refuse(format string, args ...any) error {
	return b.stop(limit.Errorf(format, args...))
}

func (b *budget) stop(cause error) error {
	if b.exceeded == nil {
		b.exceeded = cause
	}
	return b.exceeded
}

func (b *budget) step(n int) error {
	b.steps += n
	switch {
	case b.ctx.Err() != nil:
		return b.stop(context.Cause(b.ctx))
	case b.steps > maxSteps:
		return b.refuse("more than %d million loop rounds and calls", maxSteps/1_000_000)
	}
	return b.exceeded
}

// fits returns an error if a value of n bytes is too large.
func (b *budget) fits(n int) error {
	if n > maxValue {
		return b.refuse("a text, list or map of more than %d MiB, or one that contains itself", maxValue>>20)
	}
	return b.exceeded
}

// spend counts a value of n bytes.
func (b *budget) spend(n int) error {
	if err := b.fits(n); err != nil {
		return err
	}
	b.work += int64(n)
	if b.work > maxWork {
		return b.refuse("more than %d GiB of intermediate results", maxWork>>30)
	}
	if b.work < b.nextWeighing {
		return nil
	}
	b.nextWeighing = b.work + maxMemory/4
	return b.weigh()
}

// weigh returns an error if the heap has grown too much. That is known only for the whole process, so only a render
// that has itself produced as much is asked.
func (b *budget) weigh() error {
	if b.heapAtStart.GrewBy(maxMemory) {
		return b.refuse("more than %d MiB of memory", maxMemory>>20)
	}
	return nil
}

// emit counts the output of a file.
func (b *budget) emit(n int) error {
	b.output += n
	if b.output > maxOutput {
		return b.refuse("more than %d MiB of output", maxOutput>>20)
	}
	return nil
}

// fitsParser returns an error for a template on which Go's parser could run out of stack or memory.
func (b *budget) fitsParser(text string) error {
	actions := strings.Count(text, "{{")
	if actions > maxActions || actions > 0 && len(text) > maxText {
		return b.refuse("a template of more than %d actions or %d MiB", maxActions, maxText>>20)
	}
	return b.step(1)
}

// enter counts the start of a template whose actions have the given nesting.
func (b *budget) enter(nesting int) error {
	if len(b.nestings) > 0 {
		nesting += b.nestings[len(b.nestings)-1]
	}
	b.nestings = append(b.nestings, nesting)
	if len(b.nestings) > maxCalls || nesting > maxNesting {
		return b.refuse("a template calls itself without end, or its calls are nested too deeply")
	}
	return b.step(1)
}

func (b *budget) leave() { b.nestings = b.nestings[:len(b.nestings)-1] }
