package helmengine

import (
	"errors"
	"math"
	"reflect"
	"strconv"
	"strings"
	"text/template"
	"time"
)

// errDuration does not quote the value, which can be a secret.
var errDuration = errors.New("the value is neither a duration nor a number of seconds, or it is too large")

// durationFunctions returns the functions that Helm 4.3 has added.
func durationFunctions() template.FuncMap {
	return template.FuncMap{
		"mustToDuration":       toDuration,
		"durationNanoseconds":  inUnit(time.Duration.Nanoseconds),
		"durationMicroseconds": inUnit(time.Duration.Microseconds),
		"durationMilliseconds": inUnit(time.Duration.Milliseconds),
		"durationSeconds":      inUnit(time.Duration.Seconds),
		"durationMinutes":      inUnit(time.Duration.Minutes),
		"durationHours":        inUnit(time.Duration.Hours),
		"durationDays":         inUnit(func(d time.Duration) float64 { return d.Hours() / 24 }),
		"durationWeeks":        inUnit(func(d time.Duration) float64 { return d.Hours() / 24 / 7 }),
		"durationRoundTo":      toMultiple(time.Duration.Round),
		"durationTruncateTo":   toMultiple(time.Duration.Truncate),
	}
}

func inUnit[N int64 | float64](convert func(time.Duration) N) func(any) N {
	return func(value any) N { return convert(durationOrZero(value)) }
}

func toMultiple(round func(d, step time.Duration) time.Duration) func(value, step any) time.Duration {
	return func(value, step any) time.Duration { return round(durationOrZero(value), durationOrZero(step)) }
}

func durationOrZero(value any) time.Duration {
	duration, err := toDuration(value)
	if err != nil {
		return 0
	}
	return duration
}

// toDuration reads a text such as "1h30m", or a number of seconds, which may be a text too.
func toDuration(value any) (time.Duration, error) {
	switch value := value.(type) {
	case time.Duration:
		return value, nil
	case string:
		return parseDuration(strings.TrimSpace(value))
	}
	number := reflect.ValueOf(value)
	switch {
	case number.CanInt(): // A float would round the nanoseconds of a large number.
		return parseDuration(strconv.FormatInt(number.Int(), 10) + "s")
	case number.CanUint():
		return parseDuration(strconv.FormatUint(number.Uint(), 10) + "s")
	case number.CanFloat():
		return fromSeconds(number.Float())
	}
	return 0, errDuration
}

func parseDuration(text string) (time.Duration, error) {
	if duration, err := time.ParseDuration(text); err == nil {
		return duration, nil
	}
	seconds, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return 0, errDuration
	}
	return fromSeconds(seconds)
}

func fromSeconds(seconds float64) (time.Duration, error) {
	nanoseconds := seconds * float64(time.Second)
	if math.IsNaN(nanoseconds) || math.Abs(nanoseconds) > math.MaxInt64 {
		return 0, errDuration
	}
	return time.Duration(nanoseconds), nil
}
