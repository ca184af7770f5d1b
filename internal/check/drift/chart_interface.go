package drift

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// chartInterface holds the defaults and schemas of a chart and its subcharts. A part is the chart or a subchart.
type chartInterface struct {
	source    Source
	defaults  map[string]any
	part      chart.Part
	switches  []values.Path
	schemas   map[string]*schema.Schema // by the values path of the part
	keys      map[string][]schema.Keyed // by the values path of the part
	findings  []finding.Finding
	secrets   *secret.Detector
	hits      mask.Secrets  // the secrets in the defaults
	partPaths []values.Path // the values path of each part
	paths     []values.Path // the cached result of allKeys
}

func newChartInterface(ctx context.Context, source Source, cache *schema.Cache, secrets *secret.Detector) (*chartInterface, error) {
	defaults, part, err := source.Chart.Defaults()
	if err != nil {
		return nil, err
	}
	f := &chartInterface{source: source, defaults: defaults, part: part, switches: source.Chart.Switches(), secrets: secrets, hits: mask.Find(secrets, defaults),
		schemas: map[string]*schema.Schema{}, keys: map[string][]schema.Keyed{}}
	f.compile(ctx, cache, part, part.Name, nil)
	return f, nil
}

// compile compiles the schemas of a part and its subcharts.
func (f *chartInterface) compile(ctx context.Context, cache *schema.Cache, part chart.Part, name string, at values.Path) {
	f.partPaths = append(f.partPaths, at)
	if part.Schema != nil {
		s, err := cache.Compile(ctx, name, part.Schema)
		if err != nil {
			f.findings = append(f.findings, f.unusable(name, err))
		} else {
			f.schemas[at.String()] = s
			f.keys[at.String()], _ = s.Keys()
		}
	}
	for _, sub := range part.Parts {
		f.compile(ctx, cache, sub, name+"/"+sub.Name, at.Key(sub.Name))
	}
}

// unusable returns the finding for a schema that cannot be used for validation.
func (f *chartInterface) unusable(name string, err error) finding.Finding {
	out := finding.Finding{Rule: "schema-unusable", Severity: finding.Error, File: f.source.Origin,
		Message: "the values.schema.json of " + name + " cannot be used"}
	if e, ok := errors.AsType[*schema.Error](err); ok {
		out.Path, out.Message, out.Next = e.Place, out.Message+": "+e.Message, e.Next
	}
	return out
}

// side returns the summary of this chart for the report.
func (f *chartInterface) side() Side {
	out := Side{Name: f.source.Chart.Name(), Origin: f.source.Origin, Schemas: []string{}, KubeVersion: f.source.Chart.KubeVersion(), CRDs: len(f.source.Chart.CRDs())}
	f.count(&out, f.part, f.part.Name, nil)
	for _, leaf := range values.Leaves(f.defaults, nil) {
		m, isMap := leaf.Value.(map[string]any)
		none := isMap && len(m) == 0 && (f.isPart(leaf.Path) || isGlobal(leaf.Path[len(leaf.Path)-1])) // empty maps that Helm adds
		if !none {
			out.Defaults++
		}
	}
	return out
}

func (f *chartInterface) count(out *Side, part chart.Part, name string, at values.Path) {
	if f.schemas[at.String()] != nil {
		out.Schemas = append(out.Schemas, name)
		out.Keys += len(f.keys[at.String()])
	}
	for _, sub := range part.Parts {
		f.count(out, sub, name+"/"+sub.Name, at.Key(sub.Name))
	}
}

func isGlobal(s values.Step) bool { return s.Key == "global" }

// hasSchema reports whether the chart or subchart that contains path has a schema.
func (f *chartInterface) hasSchema(path values.Path) bool {
	for n := len(path) - 1; n > 0; n-- {
		if f.isPart(path[:n]) {
			return f.schemas[path[:n].String()] != nil
		}
	}
	return f.schemas[values.Path{}.String()] != nil
}

// isPart reports whether path is the root of a subchart's values.
func (f *chartInterface) isPart(path values.Path) bool {
	_, ok := partAt(f.part, path)
	return ok
}

func partAt(part chart.Part, path values.Path) (chart.Part, bool) {
	for _, step := range path {
		i := slices.IndexFunc(part.Parts, func(p chart.Part) bool { return p.Name == step.Key })
		if i < 0 {
			return chart.Part{}, false
		}
		part = part.Parts[i]
	}
	return part, true
}

// accepts reports whether the chart may use the value at the path. That is so if the value enables a subchart, if a
// schema or the defaults define the key, or if the key is inside a free-form map.
func (f *chartInterface) accepts(path values.Path) bool {
	for _, s := range f.switches {
		if path.HasPrefix(s) || s.HasPrefix(path) {
			return true
		}
	}
	return f.partAccepts(f.part, nil, path)
}

func (f *chartInterface) partAccepts(part chart.Part, at, rest values.Path) bool {
	if len(rest) == 0 || isGlobal(rest[0]) {
		return true
	}
	knowledge := schema.Silent
	if s := f.schemas[at.String()]; s != nil {
		knowledge = s.Knows(rest)
	}
	if knowledge == schema.Known {
		return true
	}
	i := slices.IndexFunc(part.Parts, func(p chart.Part) bool { return !rest[0].IsIndex && p.Name == rest[0].Key })
	if i >= 0 {
		return f.partAccepts(part.Parts[i], at.Key(rest[0].Key), rest[1:])
	}
	return f.inDefaults(append(slices.Clip(at), rest...))
}

// inDefaults reports whether the path exists in the defaults, or lies inside a free-form default such as an empty map.
func (f *chartInterface) inDefaults(path values.Path) bool {
	var here any = f.defaults
	for _, step := range path {
		m, ok := here.(map[string]any)
		if !ok {
			return true // a scalar, list or null may be replaced by anything
		}
		next, ok := m[step.Key]
		if !ok || step.IsIndex {
			_, global := m["global"]
			return len(m) == 0 || len(m) == 1 && global
		}
		here = next
	}
	return true
}

// secretAt reports whether the defaults have a secret at, above or below path.
func (f *chartInterface) secretAt(path values.Path) bool {
	return f.hits.At(path) || len(f.hits.Below(path)) > 0
}

func (f *chartInterface) maskedPath(path values.Path) string {
	return f.secrets.MaskPath(path).String()
}
