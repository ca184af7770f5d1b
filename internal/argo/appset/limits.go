package appset

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"strings"
	"sync/atomic"
	"time"
)

// The limits of one set. The time is a last resort, for work that produces nothing.
const (
	maxApplications = 10_000
	maxValue        = 2 << 20
	maxTotal        = 64 << 20
	maxTime         = 10 * time.Second

	nodeSize = 32 // what a value counts for, besides its text
)

// budget counts the bytes that a set has produced, including intermediate results.
type budget struct {
	ctx     context.Context
	timer   *time.Timer
	late    atomic.Bool
	spent   int
	held    []any // the maps and lists that the running template can reach
	refused error // once set, all further work fails
}

func newBudget(ctx context.Context) *budget {
	b := &budget{ctx: ctx}
	b.timer = time.AfterFunc(maxTime, func() { b.late.Store(true) })
	return b
}

func (b *budget) refuse(what string) error {
	b.refused = fmt.Errorf("%s is %w", what, ErrUnsupported)
	return b.refused
}

// fits returns an error if a value of n bytes is too large, or if the work must end.
func (b *budget) fits(n int) error {
	switch {
	case b.refused != nil:
	case b.ctx.Err() != nil:
		b.refused = b.ctx.Err()
	case n > maxValue:
		return b.refuse(fmt.Sprintf("a value of more than %d MiB", maxValue>>20))
	case b.spent > maxTotal:
		return b.refuse(fmt.Sprintf("a set that produces more than %d MiB, or loops as long,", maxTotal>>20))
	case b.late.Load():
		return b.refuse("a set that takes more than " + maxTime.String())
	}
	return b.refused
}

func (b *budget) spend(n int) error {
	b.spent += n
	return b.fits(n)
}

// hold spends the result of a function. Changing a map also enlarges each value that contains it, and can form a cycle,
// so all are measured again after a change.
func (b *budget) hold(result reflect.Value, changed bool) error {
	if kind := reflect.ValueOf(result.Interface()).Kind(); kind == reflect.Map || kind == reflect.Slice {
		b.held = append(b.held, result.Interface())
	}
	if changed {
		return b.fits(size(b.held))
	}
	return b.spend(size(result.Interface()))
}

func checkCount(n int) error {
	if n > maxApplications {
		return fmt.Errorf("a set of more than %d Applications is %w", maxApplications, ErrUnsupported)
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

// output collects what a template prints.
type output struct {
	*budget
	text strings.Builder
}

func (o *output) Write(p []byte) (int, error) {
	if err := cmp.Or(o.spend(nodeSize+len(p)), o.fits(o.text.Len())); err != nil {
		return 0, err
	}
	return o.text.Write(p)
}
