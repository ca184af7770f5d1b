package check

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// shadows reports each custom key that overrides, repeats or removes a managed value.
func (c *valueCheck) shadows(managed, custom *values.Document) {
	raw := sync.OnceValue(func() []rawvalues.Raw { return rawvalues.InManaged(c.unit.id, managed.Values, c.run.in.Read) })
	s := shadow{keyFindings{check: c, doc: custom, rule: RuleShadowed, severity: finding.Info}, managed, raw}
	first := len(c.findings)
	s.maps(managed.Values, custom.Values, nil)
	for i := first; i < len(c.findings); i++ {
		c.findings[i].Path = secretvalues.HideSuspects(c.findings[i].Path)
	}
	s.close("keys override or repeat managed values")
}

type shadow struct {
	keyFindings
	managed *values.Document
	raw     func() []rawvalues.Raw
}

func (s *shadow) maps(managed, custom map[string]any, at values.Path) {
	for _, key := range slices.Sorted(maps.Keys(custom)) {
		under, both := managed[key]
		if !both {
			continue
		}
		over := custom[key]
		underMap, underIsMap := under.(map[string]any)
		overMap, overIsMap := over.(map[string]any)
		switch {
		case underIsMap && overIsMap && len(overMap) > 0:
			s.maps(underMap, overMap, at.Key(key))
		case values.Equal(under, over) && rawvalues.FileOf(s.raw(), at.Key(key)) != "":
			s.report(at, key, "your override repeats the value from the web console, which is already in %s", "")
		case values.Equal(under, over):
			s.report(at, key, "your override repeats the value that the platform sets at %s", "remove it, unless you want to pin the value")
		case underIsMap && overIsMap:
			s.report(at, key, "an empty map does not clear the value that the platform sets at %s", "remove it, or set each unwanted key to null")
		case over == nil:
			s.report(at, key, "your override removes the value that the platform sets at %s", "")
		default:
			s.report(at, key, "your override replaces the value that the platform sets at %s", "")
		}
	}
}

func (s *shadow) report(at values.Path, key, message string, next finding.Advice) {
	place := at.Key(key)
	where := path.Base(s.managed.Name)
	if line, _ := s.managed.Position(place); line > 0 {
		where = fmt.Sprintf("%s:%d", where, line)
	}
	s.addKey(place, fmt.Sprintf(message, where), next)
}
