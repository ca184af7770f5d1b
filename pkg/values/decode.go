package values

import (
	"encoding/json"

	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// decode unmarshals the first YAML or JSON document with Helm's parser. Untyped numbers become json.Number, which keeps
// their digits. The error can quote values, so it must not be shown.
func decode(text []byte, out any) error {
	if tree, ok := out.(*map[string]any); ok {
		if quick, ok := decodeMap(text); ok {
			*tree = quick
			return nil
		}
	}
	return yaml.Unmarshal(text, out, func(d *json.Decoder) *json.Decoder {
		d.UseNumber()
		return d
	})
}

// decodeMap is a fast path for sigs.k8s.io/yaml. TestDecodeMap and FuzzDecode check that its results match the library's.
func decodeMap(text []byte) (map[string]any, bool) {
	return yamltext.ReadPlainMap(text, yamltext.Digits)
}
