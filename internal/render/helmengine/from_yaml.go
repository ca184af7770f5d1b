package helmengine

import (
	"sync"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// maxKeptYAML limits the bytes of the texts whose maps are kept. A map takes some ten times the size of its text.
const maxKeptYAML = 2 << 20

// yamlMaps keeps the results of fromYaml by their texts, because most texts are the same in each render of an app. The
// zero value is empty. It is safe for concurrent use.
type yamlMaps struct {
	mutex sync.Mutex
	size  int
	maps  map[string]map[string]any
}

// readOr returns a function that reads a plain YAML map without JSON, and leaves any other text to Helm's decoder.
func (m *yamlMaps) readOr(decode func(string) map[string]any) func(string) map[string]any {
	return func(text string) map[string]any {
		if kept := m.find(text); kept != nil {
			return values.Copy(kept) // A template can change the map.
		}
		decoded, ok := yamltext.ReadPlainMap([]byte(text), yamltext.Float)
		if !ok {
			return decode(text)
		}
		m.keep(text, decoded)
		return decoded
	}
}

func (m *yamlMaps) find(text string) map[string]any {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return m.maps[text]
}

// keep stores a copy of a map, unless the text has an alias, with which a short text can be a large map.
func (m *yamlMaps) keep(text string, decoded map[string]any) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.size+len(text) > maxKeptYAML || yamltext.MayHaveAliases(text) {
		return
	}
	if m.maps == nil {
		m.maps = map[string]map[string]any{}
	}
	m.size += len(text)
	m.maps[text] = values.Copy(decoded)
}
