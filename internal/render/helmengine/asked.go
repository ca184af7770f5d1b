package helmengine

import (
	"reflect"
	"slices"
	"sync"
	"text/template/parse"
)

// The names of the functions that record what a template asks of .Capabilities.APIVersions.
const (
	askFor    = "aplAskFor"
	askForAll = "aplAskForAll"
)

// maxAsked limits the bytes of the recorded APIs. Beyond it, all count as asked for.
const maxAsked = 64 << 10

// Asked records the APIs that templates ask the cluster for while they run. Any other API cannot change their output.
// The zero value is empty, and a nil pointer records nothing. It is safe for concurrent use.
type Asked struct {
	mutex sync.Mutex
	apis  map[string]bool
	size  int
	all   bool
}

// Any reports whether a template has asked for one of the APIs, or has read the whole list.
func (a *Asked) Any(apis []string) bool {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	return slices.ContainsFunc(apis, func(api string) bool { return a.all || a.apis[api] })
}

// one records the argument of a method Has, and returns it.
func (a *Asked) one(argument reflect.Value) reflect.Value {
	if a == nil || !argument.IsValid() {
		return argument
	}
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if a.apis == nil {
		a.apis = map[string]bool{}
	}
	api, isText := argument.Interface().(string)
	switch {
	case !isText, a.size+len(api) > maxAsked:
		a.all = true
	case !a.apis[api]:
		a.apis[api] = true
		a.size += len(api)
	}
	return argument
}

// whole records that a template has the list itself, and returns that.
func (a *Asked) whole(list reflect.Value) reflect.Value {
	if a != nil {
		a.mutex.Lock()
		defer a.mutex.Unlock()
		a.all = true
	}
	return list
}

// recordQuestions passes the argument of a method Has, and any field APIVersions that is used otherwise, through the
// functions that record them. It returns the commands to put before this one, if the argument comes from the pipeline.
func recordQuestions(command *parse.CommandNode, isPiped bool) (before []*parse.CommandNode) {
	for i, operand := range command.Args {
		if _, field := splitField(operand); field == "APIVersions" {
			command.Args[i] = through(askForAll, operand)
		}
	}
	switch _, method := splitField(command.Args[0]); {
	case method != "Has":
	case isPiped:
		return []*parse.CommandNode{callOf(askFor, command.Pos)}
	case len(command.Args) == 2:
		command.Args[1] = through(askFor, command.Args[1])
	}
	return nil
}
