package random

import (
	"reflect"
	"sync"
	"text/template"
	"time"
)

// start is the time of the first seed. It is near the real time, so that a template that compares a date with the clock
// decides as it would in Argo CD.
//
//nolint:gochecknoglobals,forbidigo // all renders of a process must see the same time
var start = sync.OnceValue(func() time.Time { return time.Now().Round(0) })

// now returns the pinned time. With the second seed, each of its parts differs.
func (p *pins) now() time.Time {
	p.used.Store(true)
	if p.seed == firstSeed {
		return start()
	}
	return start().AddDate(0, 0, 401).Add(time.Hour + time.Minute + time.Second + 1_001_001*time.Nanosecond)
}

func (p *pins) clockFunctions() template.FuncMap {
	functions := template.FuncMap{
		"now": p.now,
		"ago": func(date any) string {
			then := p.now()
			switch x := date.(type) {
			case time.Time:
				then = x
			case int64:
				then = time.Unix(x, 0)
			case int:
				then = time.Unix(int64(x), 0)
			}
			return p.now().Sub(then).Round(time.Second).String()
		},
		"durationRound": around("durationRound", func(args []reflect.Value, call caller) []reflect.Value {
			if then, isTime := args[0].Interface().(time.Time); isTime {
				args[0] = reflect.ValueOf(int64(p.now().Sub(then)))
			}
			return call(args)
		}),
	}
	// These format the argument at the given position, or the current time if that is no date.
	for name, at := range map[string]int{"date": 1, "dateInZone": 1, "date_in_zone": 1, "htmlDate": 0, "htmlDateInZone": 0} {
		functions[name] = around(name, func(args []reflect.Value, call caller) []reflect.Value {
			switch args[at].Interface().(type) {
			case time.Time, *time.Time, int64, int32, int:
			default:
				args[at] = reflect.ValueOf(p.now())
			}
			return call(args)
		})
	}
	return functions
}
