//go:build apiserver

package apicheck_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

var listIndexes = regexp.MustCompile(`\[\d+\]`)

// mutator makes one random change to a manifest. It knows schemas and other manifests, but no rule of the API server.
type mutator struct {
	random *rand.Rand
	// seen holds the values that all manifests have for a key.
	seen map[string][]any
	root fieldType
	// object is a copy of the manifest.
	object map[string]any
	// keepIdentity is true for an update, in which another name or API version would be another object.
	keepIdentity bool
}

// mutations are the ways to change the field at a path. One that does not suit the field changes nothing. Those that
// are listed more than once are drawn more often.
var mutations = []func(*mutator, values.Path, any){
	(*mutator).remove, (*mutator).remove, (*mutator).null, (*mutator).retype, (*mutator).empty, (*mutator).lengthen,
	(*mutator).spoil, (*mutator).spoil, (*mutator).spoil, (*mutator).spoil, (*mutator).rename, (*mutator).swap,
	(*mutator).replace, (*mutator).replace, (*mutator).replace, (*mutator).duplicate, (*mutator).duplicate, (*mutator).addUnknown,
	(*mutator).add, (*mutator).add, (*mutator).add, (*mutator).add, (*mutator).add, (*mutator).add, (*mutator).addSpoilt, (*mutator).addSpoilt,
}

// mutate returns a manifest that differs from the given one.
func (m *mutator) mutate(manifest map[string]any) map[string]any {
	for {
		m.object = runtime.DeepCopyJSON(manifest)
		if m.random.IntN(100) == 0 {
			version := draw(m.random, []string{"v1", "v2", "v1beta1", "v2beta2", "v1alpha1"})
			m.object["apiVersion"] = path.Join(path.Dir(kubefields.NestedString(manifest, "apiVersion")), version)
		} else {
			at := m.field(nil)
			value, _ := values.Lookup(m.object, at)
			draw(m.random, mutations)(m, at, value)
		}
		if !values.Equal(manifest, m.object) && (!m.keepIdentity || identity(manifest) == identity(m.object)) {
			return m.object
		}
	}
}

func identity(object map[string]any) string {
	metadata := kubefields.NestedMap(object, "metadata")
	return fmt.Sprint(object["apiVersion"], "/", object["kind"], "/", metadata["namespace"], "/", metadata["name"])
}

func draw[T any](random *rand.Rand, from []T) T { return from[random.IntN(len(from))] }

// walkFields visits a value and all below it, in a fixed order.
func walkFields(value any, at values.Path, visit func(values.Path, any)) {
	visit(at, value)
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			walkFields(value[key], at.Key(key), visit)
		}
	case []any:
		for i, item := range value {
			walkFields(item, at.Index(i), visit)
		}
	}
}

// fieldLots returns the fields at or below a path. The same field of all items of a list is one lot.
func fieldLots(object map[string]any, below values.Path, withMetadata bool) map[string][]values.Path {
	lots := map[string][]values.Path{}
	top, _ := values.Lookup(object, below)
	walkFields(top, below, func(at values.Path, _ any) {
		name := listIndexes.ReplaceAllString(at.String(), "[]")
		if name != "apiVersion" && name != "kind" && (withMetadata || !strings.Contains(name, "metadata")) {
			lots[name] = append(lots[name], at)
		}
	})
	return lots
}

// field draws a field at or below a path. It mostly passes over metadata, which all kinds check alike.
func (m *mutator) field(below values.Path) values.Path {
	lots := fieldLots(m.object, below, len(below) > 0 || m.random.IntN(4) == 0)
	if len(lots) == 0 {
		return below
	}
	return draw(m.random, lots[draw(m.random, slices.Sorted(maps.Keys(lots)))])
}

// parent returns the map or list that holds a field, and the field's step in it. The root has none.
func (m *mutator) parent(at values.Path) (any, values.Step) {
	if len(at) == 0 {
		return nil, values.Step{}
	}
	parent, _ := values.Lookup(m.object, at[:len(at)-1])
	return parent, at[len(at)-1]
}

func (m *mutator) set(at values.Path, value any) {
	parent, step := m.parent(at)
	switch parent := parent.(type) {
	case map[string]any:
		parent[step.Key] = runtime.DeepCopyJSONValue(value)
	case []any:
		parent[step.Index] = runtime.DeepCopyJSONValue(value)
	}
}

func (m *mutator) remove(at values.Path, _ any) {
	parent, step := m.parent(at)
	switch parent := parent.(type) {
	case map[string]any:
		delete(parent, step.Key)
	case []any:
		m.set(at[:len(at)-1], slices.Delete(parent, step.Index, step.Index+1))
	}
}

func (m *mutator) null(at values.Path, _ any) { m.set(at, nil) }

func (m *mutator) retype(at values.Path, _ any) { m.set(at, draw(m.random, otherTypes)) }

func (m *mutator) empty(at values.Path, value any) {
	switch value.(type) {
	case map[string]any:
		m.set(at, map[string]any{})
	case []any:
		m.set(at, []any{})
	case string:
		m.set(at, "")
	}
}

func (m *mutator) lengthen(at values.Path, value any) {
	if text, ok := value.(string); ok {
		length := draw(m.random, []int{16, 53, 63, 64, 254, 5000})
		m.set(at, text+strings.Repeat("x", max(length-len(text), 0)))
	}
}

// spoil keeps the type of a value, and gives it a content that many fields refuse.
func (m *mutator) spoil(at values.Path, value any) {
	switch value := value.(type) {
	case string:
		m.set(at, draw(m.random, badTexts))
	case json.Number:
		m.set(at, json.Number(draw(m.random, badNumbers).(string)))
	case bool:
		m.set(at, !value)
	}
}

// rename changes the key of a field, or of an entry in a map.
func (m *mutator) rename(at values.Path, value any) {
	if len(at) == 0 || at[len(at)-1].IsIndex {
		return
	}
	key := at[len(at)-1].Key
	m.remove(at, value)
	m.set(at[:len(at)-1].Key(draw(m.random, []string{key + "s", strings.ToUpper(key), key + " x", "a/b/" + key, ""})), value)
}

// swap exchanges two values, of which neither holds the other.
func (m *mutator) swap(at values.Path, value any) {
	if len(at) == 0 {
		return
	}
	otherAt := m.field(at[:max(len(at)-2, 0)])
	other, _ := values.Lookup(m.object, otherAt)
	shared := min(len(at), len(otherAt))
	if !slices.Equal(at[:shared], otherAt[:shared]) && fmt.Sprintf("%T", value) == fmt.Sprintf("%T", other) {
		m.set(at, other)
		m.set(otherAt, value)
	}
}

func (m *mutator) replace(at values.Path, _ any) {
	m.set(at, m.plausible(m.root.at(at), lastKey(at), 0))
}

// duplicate repeats an item of a list. Half of the copies differ in one field.
func (m *mutator) duplicate(at values.Path, value any) {
	list, _ := value.([]any)
	if len(list) == 0 {
		return
	}
	m.set(at, append(list, draw(m.random, list)))
	if m.random.IntN(2) == 0 {
		m.replace(m.field(at.Index(len(list))), nil)
	}
}

func (m *mutator) addUnknown(at values.Path, value any) {
	if _, ok := value.(map[string]any); ok {
		m.set(at.Key("enabled"), draw(m.random, otherTypes))
	}
}

func (m *mutator) add(at values.Path, value any) { m.addField(at, value) }

func (m *mutator) addSpoilt(at values.Path, value any) {
	added := m.addField(at, value)
	if added == nil {
		return
	}
	inside := m.field(added)
	content, _ := values.Lookup(m.object, inside)
	m.spoil(inside, content)
}

// addField gives a map a field that its type has and that it lacks. It returns the field's path, or nil.
func (m *mutator) addField(at values.Path, value any) values.Path {
	object, ok := value.(map[string]any)
	absent := slices.DeleteFunc(m.root.at(at).fields(), func(key string) bool { return object[key] != nil })
	if !ok || len(absent) == 0 {
		return nil
	}
	added := at.Key(draw(m.random, absent))
	m.replace(added, nil)
	return added
}
