package helmsdk

import (
	"bytes"
	"context"
	"regexp"
	"slices"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	chart4 "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

type helm4 struct{}

func (helm4) LoadValues(text []byte) (map[string]any, error) {
	return loader.LoadValues(bytes.NewReader(text))
}

func (helm4) Process(c *chart.Chart, user map[string]any) error {
	from := originals{}
	converted := from.convert(c)
	if err := chartutil.ProcessDependencies(converted, user); err != nil {
		return err
	}
	from.restore(c, converted)
	return nil
}

func (helm4) MergeDefaults(c *chart.Chart) (map[string]any, error) {
	return util.MergeValues(originals{}.convert(c), nil)
}

func (helm4) Coalesce(c *chart.Chart, user map[string]any) (map[string]any, error) {
	return util.CoalesceValues(originals{}.convert(c), user)
}

func (helm4) Validate(c *chart.Chart, coalesced map[string]any) error {
	return util.ValidateAgainstSchema(originals{}.convert(c), coalesced)
}

var refusedRef = regexp.MustCompile(`external schema \$ref resolution is not supported: (\S+)`)

// RefusedRef returns the reference of a values.schema.json that the built-in Helm refuses to fetch, or "". A definition that nothing
// uses may refer to anything.
func RefusedRef(schema []byte) string {
	if helmversion.OutsideRef(schema) == "" {
		return ""
	}
	err := util.ValidateAgainstSingleSchema(common.Values{}, schema)
	if err == nil {
		return ""
	}
	if match := refusedRef.FindStringSubmatch(err.Error()); match != nil {
		return match[1]
	}
	return ""
}

func (h helm4) Render(ctx context.Context, c *chart.Chart, coalesced map[string]any, r Release) (Rendered, error) {
	return render(ctx, h, c, coalesced, r)
}

func (helm4) major() helmversion.Major   { return helmversion.V4 }
func (helm4) table(m map[string]any) any { return common.Values(m) }
func (helm4) split(text string) []string { return split4(text) }

func (helm4) run(c *chart.Chart, top map[string]any) (map[string]string, error) {
	return engine.Render(originals{}.convert(c), top)
}

func (helm4) top(c *chart.Chart, coalesced map[string]any, r Release) (map[string]any, error) {
	version, err := common.ParseKubeVersion(r.KubeVersion)
	if err != nil {
		return nil, err
	}
	converted, cluster := originals{}.convert(c), common.DefaultCapabilities.Copy()
	cluster.KubeVersion, cluster.APIVersions = *version, slices.Concat(cluster.APIVersions, r.APIVersions)
	options := common.ReleaseOptions{Name: r.Name, Namespace: r.Namespace, Revision: 1, IsInstall: true}
	top, err := util.ToRenderValues(&chart4.Chart{Metadata: converted.Metadata}, nil, options, cluster)
	if err != nil {
		return nil, err
	}
	top["Values"] = common.Values(coalesced)
	return top, nil
}

// originals maps converted charts to their Helm 3 originals. The key is the Lock, which Helm keeps when it copies a
// chart for an alias.
type originals map[*chart4.Lock]*chart.Chart

// convert returns a copy of c with Helm 4's types. The copy shares its values and file contents with c.
func (o originals) convert(c *chart.Chart) *chart4.Chart {
	m := c.Metadata
	out := &chart4.Chart{
		Lock: &chart4.Lock{}, Values: c.Values, Schema: c.Schema,
		Templates: each(c.Templates, file4), Files: each(c.Files, file4),
		Metadata: &chart4.Metadata{
			APIVersion: m.APIVersion, Type: m.Type, Name: m.Name, Version: m.Version, AppVersion: m.AppVersion,
			KubeVersion: m.KubeVersion, Description: m.Description, Home: m.Home, Icon: m.Icon, Sources: m.Sources,
			Keywords: m.Keywords, Condition: m.Condition, Tags: m.Tags, Deprecated: m.Deprecated, Annotations: m.Annotations,
			Maintainers:  each(m.Maintainers, func(x *chart.Maintainer) *chart4.Maintainer { return (*chart4.Maintainer)(x) }),
			Dependencies: each(m.Dependencies, func(x *chart.Dependency) *chart4.Dependency { return (*chart4.Dependency)(x) }),
		},
	}
	out.SetDependencies(each(c.Dependencies(), o.convert)...)
	o[out.Lock] = c
	return out
}

// restore converts a Helm 4 chart back to Helm 3's types, and stores the result in c. It copies the original chart, and
// then applies the changes that ProcessDependencies made.
func (o originals) restore(c *chart.Chart, from *chart4.Chart) *chart.Chart {
	*c = *o[from.Lock]
	c.Values, c.Metadata = from.Values, new(*c.Metadata)
	c.Metadata.Name = from.Name()
	c.Metadata.Dependencies = each(from.Metadata.Dependencies, func(d *chart4.Dependency) *chart.Dependency {
		return (*chart.Dependency)(d)
	})
	c.SetDependencies()
	for _, sub := range from.Dependencies() {
		c.AddDependency(o.restore(&chart.Chart{}, sub))
	}
	return c
}

func file4(f *chart.File) *common.File { return &common.File{Name: f.Name, Data: f.Data} }

// each converts every item of a list. A nil list stays nil, because Helm treats it differently from an empty list.
func each[A, B any](list []A, convert func(A) B) []B {
	if list == nil {
		return nil
	}
	out := make([]B, len(list))
	for i, item := range list {
		out[i] = convert(item)
	}
	return out
}
