package drift

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// usage records which subcharts and values the apps use. If there are no apps, it records the chart's defaults.
type usage struct {
	enabled  []chart.Part     // each app's old and new chart, with only the enabled subcharts
	supplied []map[string]any // each app's managed and custom values, merged
	rejected [][]values.Path  // the paths of each violation that only the new chart reports
	// incomplete is true if some values could not be validated. Any subchart or key may then be in use.
	incomplete bool
}

func (u *usage) add(supplied map[string]any, before, after validation) {
	u.enabled, u.supplied = append(u.enabled, before.part, after.part), append(u.supplied, supplied)
	if before.err != nil || after.err != nil || after.report.More > 0 || len(after.report.Errors) > 0 {
		u.incomplete = true
	}
	for _, v := range after.report.Violations {
		if !hasViolation(before.report.Violations, v) {
			u.rejected = append(u.rejected, append([]values.Path{v.Path}, v.Near...))
		}
	}
}

// installs reports whether the subchart with the given values path may be enabled.
func (u *usage) installs(at values.Path) bool {
	return u.incomplete || slices.ContainsFunc(u.enabled, func(top chart.Part) bool {
		_, on := partAt(top, at)
		return on
	})
}

// setsOtherType reports whether any app sets the path to a value of another type than the given default.
func (u *usage) setsOtherType(path values.Path, def any) bool {
	return slices.ContainsFunc(u.supplied, func(tree map[string]any) bool {
		v, _ := values.Lookup(tree, path)
		return v != nil && kindOf(v) != kindOf(def)
	})
}

// allChecked reports whether the values of all apps that use the chart were validated.
func (c *comparison) allChecked() bool { return c.in.Repo && len(c.in.Apps) > 0 && !c.usage.incomplete }

// clear marks a change as not breaking, and appends the reason to its text.
func (c *Change) clear(reason string) {
	if c.Unknown {
		c.Text = c.fact
	}
	if c.Breaking {
		c.Breaking, c.Unknown, c.Text = false, false, c.Text+" ("+reason+")"
	}
}

const unaffected = "no app is affected"

// matchViolations matches schema changes to new violations, and clears Breaking on changes that cause no violation. If
// a violation matches no change, any change could be its cause, so all changes stay breaking.
func (c *comparison) matchViolations() {
	matched := map[int]bool{}
	var harmless []*Change
	for i := range c.report.Changes {
		change := &c.report.Changes[i]
		retypedDefault := change.Kind == Retyped && change.Keyword == ""
		if retypedDefault || !change.Breaking && change.Kind != Came {
			continue
		}
		below, hit := atOrBelow(change.Path), false
		for j, places := range c.usage.rejected {
			if slices.ContainsFunc(places, below) {
				matched[j], hit = true, true
			}
		}
		if hit {
			change.Breaking = true
		} else {
			harmless = append(harmless, change)
		}
	}
	if c.allChecked() && len(matched) == len(c.usage.rejected) {
		for _, change := range harmless {
			change.clear(unaffected)
		}
	}
}

// atOrBelow returns a function that matches the paths at or below a change's path. That path can contain [] and *.
func atOrBelow(path string) func(values.Path) bool {
	wildcards := strings.NewReplacer(`\[\]`, `\[\d+\]`, `\.\*`, `[.\[].+`, `\*`, `.+`)
	pattern, err := regexp.Compile(`^` + wildcards.Replace(regexp.QuoteMeta(path)) + `($|[.\[])`)
	return func(place values.Path) bool { return path == "." || err != nil || pattern.MatchString(place.String()) }
}
