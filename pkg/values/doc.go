// Package values parses, merges, splits and edits Helm values by Helm's rules, and preserves their YAML formatting. It
// does not depend on apps, charts, files or Argo CD.
//
// Each text is parsed twice (docs/design/values.md). Helm's parser, sigs.k8s.io/yaml, supplies the values, so yes, 0777
// and the key 8080 mean what they mean to Helm. The nodes of go.yaml.in/yaml/v3 supply positions, comments, quotes,
// block scalars, key order and the digits of long numbers. If the two disagree, Helm's parser wins.
package values
