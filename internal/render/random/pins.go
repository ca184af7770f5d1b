package random

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"text/template"

	"github.com/Masterminds/sprig/v3"
)

// The seeds. Each number and character of the second is the successor of the first's, so that the two always differ.
const (
	firstSeed = iota
	secondSeed
)

const (
	letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	digits  = "0123456789"
	// marks are those that randAscii returns. It leaves out the marks with which some results would be invalid YAML.
	marks = "$()+-./;=^_"
)

// sprigFunctions returns the real functions.
//
//nolint:gochecknoglobals // constant
var sprigFunctions = sync.OnceValue(sprig.TxtFuncMap)

// pins holds the pinned functions of one render, which can run several charts at once.
type pins struct {
	options
	used atomic.Bool

	mutex sync.Mutex
	calls map[string]int
}

func (p *pins) functions() template.FuncMap {
	functions := template.FuncMap{
		"randAlpha":    func(n int) string { return p.text("randAlpha", letters, n) },
		"randAlphaNum": func(n int) string { return p.text("randAlphaNum", letters+digits, n) },
		"randAscii":    func(n int) string { return p.text("randAscii", letters+digits+marks, n) },
		"randNumeric":  func(n int) string { return p.text("randNumeric", digits, n) },
		"randBytes":    func(n int) string { return base64.StdEncoding.EncodeToString(p.bytes(n, p.call("randBytes", n))) },
		"randInt":      func(from, to int) int { return from + p.below(to-from, p.call("randInt", from, to)) },
		"uuidv4":       p.uuid,
		"shuffle":      p.shuffle,
		"keys":         p.keys,
		"values":       p.values,
	}
	maps.Copy(functions, p.clockFunctions())
	maps.Copy(functions, p.hashFunctions())
	if !p.realKeys {
		maps.Copy(functions, p.certificateFunctions())
	}
	return functions
}

// observers returns the real functions, which only record that they were called.
func (p *pins) observers() template.FuncMap {
	functions := p.functions()
	for name := range functions {
		functions[name] = around(name, func(args []reflect.Value, call caller) []reflect.Value {
			p.used.Store(true)
			return call(args)
		})
	}
	return functions
}

type caller func(args []reflect.Value) []reflect.Value

// around returns a function with the signature of sprig's, which the body can call.
func around(name string, body func(args []reflect.Value, call caller) []reflect.Value) any {
	function := reflect.ValueOf(sprigFunctions()[name])
	call := function.Call
	if function.Type().IsVariadic() {
		call = function.CallSlice
	}
	return reflect.MakeFunc(function.Type(), func(args []reflect.Value) []reflect.Value { return body(args, call) }).Interface()
}

// call returns the source of a call's result, and counts the call.
func (p *pins) call(name string, args ...any) *rand.Rand {
	call := fmt.Sprintf("%s %#v", name, args)
	p.mutex.Lock()
	defer p.mutex.Unlock()
	number := 0
	if p.numbered[call] {
		number = p.calls[call]
	}
	p.calls[call]++
	return p.source(call, number)
}

// source returns a generator that depends only on the inputs.
func (p *pins) source(inputs ...any) *rand.Rand {
	p.used.Store(true)
	return rand.New(rand.NewChaCha8(sha256.Sum256(fmt.Appendf(nil, "%#v", inputs))))
}

// repeated returns the calls that were made more than once.
func (p *pins) repeated() []string {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(p.calls)), func(call string) bool { return p.calls[call] < 2 })
}

// below returns a number from 0 to n-1. It fails if there is none, as sprig's randInt does.
func (p *pins) below(n int, source *rand.Rand) int { return (source.IntN(n) + p.seed) % n }

func (p *pins) bytes(n int, source *rand.Rand) []byte {
	out := make([]byte, n)
	for i := range out {
		out[i] = byte(p.below(256, source))
	}
	return out
}

func (p *pins) text(name, alphabet string, n int) string {
	return p.characters(alphabet, n, p.call(name, n))
}

func (p *pins) characters(alphabet string, n int, source *rand.Rand) string {
	out := make([]byte, max(n, 0))
	for i := range out {
		choices := alphabet
		if i == 0 && strings.HasPrefix(alphabet, letters) {
			choices = letters // a leading digit or mark could make YAML read an unquoted result as no string
		}
		out[i] = choices[p.below(len(choices), source)]
	}
	return string(out)
}

func (p *pins) uuid() string {
	source := p.call("uuidv4")
	hex := func(n int) string {
		return p.characters("abcdef", 1, source) + p.characters("0123456789abcdef", n-1, source)
	}
	return hex(8) + "-" + hex(4) + "-4" + hex(3) + "-8" + hex(3) + "-" + hex(12)
}

func (p *pins) shuffle(text string) string {
	runes := []rune(text)
	p.call("shuffle", text).Shuffle(len(runes), func(i, j int) { runes[i], runes[j] = runes[j], runes[i] })
	if p.seed == secondSeed && len(runes) > 0 {
		runes = append(runes[1:], runes[0])
	}
	return string(runes)
}

// keys returns the keys of each map in ascending order, or with the second seed in descending order.
func (p *pins) keys(tables ...map[string]any) []string {
	out := []string{}
	for _, table := range tables {
		keys := slices.Sorted(maps.Keys(table))
		if len(keys) > 1 {
			p.used.Store(true)
		}
		if p.seed == secondSeed {
			slices.Reverse(keys)
		}
		out = append(out, keys...)
	}
	return out
}

func (p *pins) values(table map[string]any) []any {
	out := []any{}
	for _, key := range p.keys(table) {
		out = append(out, table[key])
	}
	return out
}
