package appset

import (
	"context"
	"fmt"
	"reflect"
	"time"
)

// The limits of one set. The time is a last resort, for work that produces nothing.
const (
	maxApplications = 10_000
	maxValue        = 2 << 20
	maxTotal        = 64 << 20
	maxTime         = 10 * time.Second

	nodeSize      = 32      // what a value counts for, besides its text
	functionsSize = 8 << 10 // what the copy of the functions counts for that each template has
)

// budget counts the bytes that a set has produced. Package helmengine bounds what happens inside its templates.
type budget struct {
	ctx   context.Context // The timer ends it.
	timer *time.Timer
	spent int
}

// newBudget returns a budget whose timer runs. The caller must stop it.
func newBudget(ctx context.Context) *budget {
	ctx, cancel := context.WithCancelCause(ctx)
	late := func() { cancel(unsupported("an ApplicationSet that takes more than " + maxTime.String())) }
	return &budget{ctx: ctx, timer: time.AfterFunc(maxTime, late)}
}

func unsupported(what string) error { return fmt.Errorf("%s is %w", what, ErrUnsupported) }

// spend counts a value of n bytes. It returns an error if that is too large, or if the work must end.
func (b *budget) spend(n int) error {
	b.spent += n
	switch {
	case b.ctx.Err() != nil:
		return context.Cause(b.ctx)
	case n > maxValue:
		return unsupported(fmt.Sprintf("a value of more than %d MiB", maxValue>>20))
	case b.spent > maxTotal:
		return unsupported(fmt.Sprintf("an ApplicationSet that produces more than %d MiB", maxTotal>>20))
	}
	return nil
}

func checkCount(n int) error {
	if n > maxApplications {
		return fmt.Errorf("an ApplicationSet of more than %d Applications is %w", maxApplications, ErrUnsupported)
	}
	return nil
}

// size estimates the bytes of a value when printed or flattened. It stops counting above maxValue.
func size(value any) int { return addSize(0, 0, reflect.ValueOf(value)) }

// addSize adds the size of v to n. Each value also counts its path, which indented and flat forms repeat.
func addSize(n, path int, v reflect.Value) int {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	switch n += nodeSize + path; v.Kind() {
	case reflect.String:
		n += v.Len()
	case reflect.Slice:
		for i := 0; i < v.Len() && n <= maxValue; i++ {
			n = addSize(n, path+2, v.Index(i))
		}
	case reflect.Map:
		for entry := v.MapRange(); n <= maxValue && entry.Next(); {
			n = addSize(n, path+2+addSize(-nodeSize, 0, entry.Key()), entry.Value())
		}
	}
	return n
}
