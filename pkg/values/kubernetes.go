package values

import (
	"bytes"
	"errors"
	"io"

	"k8s.io/apimachinery/pkg/util/yaml"
)

// KubernetesDocuments returns how many non-empty documents kubectl and Argo CD read from a manifest file. It also
// reports whether they reach the end of the file without an error. Both tools split only at lines that begin with ---,
// and read the first document of each part.
func KubernetesDocuments(text []byte) (read int, whole bool) {
	const buffer = 4096 // bytes examined to detect JSON
	decoder := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(text), buffer)
	for {
		var document map[string]any
		switch err := decoder.Decode(&document); {
		case errors.Is(err, io.EOF):
			return read, true
		case err != nil:
			return read, false
		case document != nil:
			read++
		}
	}
}
