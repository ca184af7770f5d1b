package chart

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/releaseutil"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// largeDocument is the size in bytes from which a chart remembers that a document is valid. Such documents are mostly CRDs,
// which are the same in each render.
const largeDocument = 16 << 10

// digests is a set of texts that does not keep them, or their secrets, in memory.
type digests map[[sha256.Size]byte]bool

// documents converts rendered files to Documents. It is like releaseutil.SortManifests, but skips the two slowest
// steps: it does not sort by install order, and it reads annotations only in documents that can be hooks.
func (c *Chart) documents(ctx context.Context, in Rendering, own *chart.Chart, files map[string][]string) ([]Document, error) {
	var out []Document
	if !in.SkipCRDs {
		for _, crd := range own.CRDObjects() {
			out = append(out, Document{Source: crd.Filename, Text: string(crd.File.Data)})
		}
	}
	known := make(map[Document]bool, len(in.Known))
	for _, d := range in.Known {
		known[d] = true
	}
	checked := *cmp.Or(c.validDocuments.Load(), &digests{})
	large := digests{}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if strings.HasSuffix(name, "NOTES.txt") || strings.HasPrefix(path.Base(name), "_") {
			continue
		}
		for _, text := range files[name] {
			if ctx.Err() != nil {
				return nil, ended(ctx)
			}
			plain := Document{Source: name, Text: text}
			isValid := known[plain]
			if len(text) >= largeDocument && !isValid {
				digest := sha256.Sum256([]byte(text))
				isValid = checked[digest]
				large[digest] = true
			}
			if isValid && !strings.Contains(text, release.HookAnnotation) {
				out = append(out, plain)
				continue
			}
			if err := limit.YAML(text); err != nil {
				return nil, fmt.Errorf("%w: %s: %w", ErrRender, name, err)
			}
			d, keep, err := document(name, text)
			if limit.TooDeep(err) {
				return nil, fmt.Errorf("%w: %s: %w", ErrRender, name, limit.Errorf("its output is nested too deeply"))
			}
			if err != nil {
				return nil, fmt.Errorf("%w: %w", ErrRender, redactYAMLError(err))
			}
			if keep {
				out = append(out, d)
			}
		}
	}
	if len(in.Known) == 0 { // Otherwise the set lacks the known documents.
		c.validDocuments.Store(&large)
	}
	return out, nil
}

// document checks one document and detects hooks. Like Helm, it drops a document with an unknown hook type.
func document(name, text string) (d Document, keep bool, err error) {
	d = Document{Source: name, Text: text}
	if !strings.Contains(text, release.HookAnnotation) {
		if _, isValid := yamltext.ReadPlainMap([]byte(text), yamltext.Digits); isValid {
			return d, true, nil
		}
		if _, err := chartutil.ReadValues([]byte(text)); err != nil { // only checks the syntax, with Helm's parser
			return d, false, fmt.Errorf("YAML parse error on %s: %w", name, err)
		}
		return d, true, nil
	}
	hooks, manifests, err := releaseutil.SortManifests(map[string]string{name: text}, nil, releaseutil.InstallOrder)
	if err != nil || len(hooks) == 0 {
		return d, len(manifests) > 0, err
	}
	d.Hook = true
	d.Test = !slices.ContainsFunc(hooks[0].Events, func(e release.HookEvent) bool { return e != release.HookTest })
	return d, true, nil
}
