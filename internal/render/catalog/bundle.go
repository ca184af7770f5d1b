package catalog

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Limits on reading bundles. The platform's largest chart takes about 300 KB compressed and 8 MB as JSON. A
// platform's managed values number in the tens of thousands.
const (
	maxInflated = 32 << 20
	maxValues   = 1 << 20   // JSON values per bundle; the largest chart has a few thousand
	maxManaged  = 1 << 18   // lines, items and keys in all managed values, which are costly to parse
	maxTotal    = 128 << 20 // bytes for all bundles: a quarter of the webhook's memory
	maxBundles  = 1000
	maxApps     = 5000
	maxDepth    = 500 // JSON nesting
)

// managedKey is the key of the bundle of managed values. It cannot clash with chart keys, which contain "=".
const managedKey = "managed"

// bundleJSON is the stored form of a bundle. It holds either one chart or all managed values.
type bundleJSON struct {
	Key     string           `json:"key"`
	Source  *sourceJSON      `json:"source,omitempty"`
	Chart   *chart.Interface `json:"chart,omitempty"`
	Config  string           `json:"config,omitempty"` // the text of .apl.yaml
	Managed []appJSON        `json:"managed,omitempty"`
}

type sourceJSON struct {
	Repo     string `json:"repo,omitempty"`
	Path     string `json:"path,omitempty"`
	Chart    string `json:"chart,omitempty"`
	Revision string `json:"revision"`
}

type appJSON struct {
	App  string `json:"app"`
	Text string `json:"text"` // the body of values.managed.yaml
}

type loaded struct {
	size    int // approximate bytes of memory
	chart   *published
	managed map[app.ID]*values.Document
	config  *config.Config
}

// pack encodes and compresses a bundle deterministically. It returns an error if unpack would reject the result.
func pack(w bundleJSON) ([]byte, error) {
	text, err := json.Marshal(w)
	if err != nil {
		return nil, fmt.Errorf("encode JSON: %w", err)
	}
	var b bytes.Buffer
	z, err := gzip.NewWriterLevel(&b, gzip.BestCompression) // deterministic: the gzip header has no name or time
	if err != nil {
		return nil, fmt.Errorf("compress: %w", err)
	}
	if _, err := z.Write(text); err != nil {
		return nil, fmt.Errorf("compress: %w", err)
	}
	if err := z.Close(); err != nil {
		return nil, fmt.Errorf("compress: %w", err)
	}
	_, err = unpack(w.Key, b.Bytes())
	return b.Bytes(), err
}

// unpack decodes an untrusted bundle. Its errors never quote the bundle's content.
func unpack(key string, data []byte) (*loaded, error) {
	text, err := inflate(data)
	if err != nil {
		return nil, err
	}
	depth, count := measureJSON(text)
	switch {
	case depth > maxDepth:
		return nil, fmt.Errorf("nested deeper than %d", maxDepth)
	case count > maxValues:
		return nil, fmt.Errorf("more than %d values", maxValues)
	}
	var w bundleJSON
	if err := json.Unmarshal(text, &w); err != nil {
		return nil, errors.New("invalid bundle JSON") // drop err, which can quote the content
	}
	if w.Key != key {
		return nil, errors.New("the bundle does not match its key annotation")
	}
	const each = 64 // estimated bytes of memory per JSON value
	out := &loaded{size: len(text) + each*count}
	if key == managedKey {
		return out, out.readManaged(w)
	}
	return out, out.readChart(w)
}

func inflate(data []byte) ([]byte, error) {
	z, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, errors.New("not gzip data")
	}
	text, err := io.ReadAll(io.LimitReader(z, maxInflated+1))
	switch {
	case err != nil:
		return nil, errors.New("cannot decompress the bundle")
	case len(text) > maxInflated:
		return nil, fmt.Errorf("larger than %d MiB decompressed", maxInflated>>20)
	}
	return text, nil
}

// measureJSON returns the nesting depth of text and an upper bound on its number of values. It does not check syntax.
func measureJSON(text []byte) (deepest, count int) {
	depth, quoted := 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == ',':
			count++
		case c == '{' || c == '[':
			depth++
			count++
			deepest = max(deepest, depth)
		case c == '}' || c == ']':
			depth--
		}
	}
	return deepest, count
}

func (l *loaded) readChart(w bundleJSON) error {
	if w.Source == nil || w.Chart == nil {
		return errors.New("the bundle has no chart")
	}
	k := keyOf(chart.Source{RepoURL: w.Source.Repo, Path: w.Source.Path, Chart: w.Source.Chart, Revision: w.Source.Revision})
	if k.String() != w.Key {
		return errors.New("the chart source does not match the key")
	}
	made, err := chart.FromInterface(*w.Chart)
	if err != nil {
		return errors.New("invalid chart: a name is missing, or subcharts nest too deep")
	}
	l.chart = &published{source: k, chart: made, noSchema: !hasSchema(*w.Chart)}
	return nil
}

// hasSchema reports whether the chart or any subchart has a schema. chart.FromInterface limits the recursion depth.
func hasSchema(i chart.Interface) bool {
	if i.Schema != nil {
		return true
	}
	return slices.ContainsFunc(i.Subcharts, hasSchema)
}

func (l *loaded) readManaged(w bundleJSON) (err error) {
	if len(w.Managed) > maxApps {
		return fmt.Errorf("more than %d apps", maxApps)
	}
	if l.config, err = config.Parse(layout.ConfigFile, []byte(w.Config)); err != nil {
		return finding.Errorf("invalid .apl.yaml; run %s", finding.Command("kubectl apl validate"))
	}
	l.managed = make(map[app.ID]*values.Document, len(w.Managed))
	count := 0
	for _, a := range w.Managed {
		for _, sign := range []string{"\n", ",", "[", "{", "- "} {
			count += strings.Count(a.Text, sign)
		}
		if count > maxManaged {
			return fmt.Errorf("more than %d managed values", maxManaged)
		}
		id, err := app.Parse(a.App)
		if err != nil {
			return errors.New("invalid app name")
		}
		doc, err := values.Parse(layout.ManagedFile(id), []byte(a.Text))
		if err != nil {
			return finding.Errorf("invalid managed values for %s; run %s", id, finding.Command("kubectl apl validate"))
		}
		l.managed[id] = doc
	}
	return nil
}
