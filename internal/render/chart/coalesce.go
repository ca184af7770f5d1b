package chart

import (
	"fmt"
	"regexp"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Effective returns the .Values that the chart's templates see for the given user values. Numbers are float64, as in
// templates. If Helm rejects the values, the error wraps a *RefusedError.
func (c *Chart) Effective(user map[string]any) (map[string]any, error) {
	_, effective, err := c.forTemplates(user)
	return effective, err
}

// forTemplates returns a clone of the chart with its enabled subcharts, and values that its templates may modify.
func (c *Chart) forTemplates(user map[string]any) (*chart.Chart, map[string]any, error) {
	own, pruned, stashed := c.pruner().prune(values.Plain(user), c.major)
	effective, err := c.coalesce(own, pruned)
	if err != nil {
		return nil, nil, err
	}
	stashed.restoreCopy(effective)
	return own, effective, nil
}

// coalesce processes dependencies and merges the supplied values with the defaults. It modifies only the given chart,
// which is a clone of c.chart.
func (c *Chart) coalesce(own *chart.Chart, supplied map[string]any) (map[string]any, error) {
	if err := c.process(own, supplied); err != nil {
		return nil, fmt.Errorf("process dependencies of chart %s: %w", own.Name(), redactCoalesceError(c.chart, err, supplied))
	}
	effective, err := c.library().Coalesce(own, supplied)
	if err != nil {
		return nil, fmt.Errorf("coalesce values of chart %s: %w", own.Name(), redactCoalesceError(c.chart, err, supplied))
	}
	return effective, nil
}

// RefusedError means that Helm cannot coalesce the values, usually because a subchart's values are not a map. It never
// quotes a value.
type RefusedError struct {
	Path values.Path // the path of the subchart's values; empty for other causes
}

// Error returns the reason, with the path if it is known.
func (e *RefusedError) Error() string {
	if len(e.Path) == 0 {
		return "Helm rejects the values"
	}
	return e.Path.String() + " is a subchart, so its values must be a map"
}

// typeMismatch matches the start of Helm's only coalescing error. The rest of that error can quote a secret value.
var typeMismatch = regexp.MustCompile(`^type mismatch on ([^:]*): `)

// redactCoalesceError converts Helm's error to a *RefusedError, which quotes no value and has the subchart's full path.
func redactCoalesceError(c *chart.Chart, err error, user map[string]any) error {
	m := typeMismatch.FindStringSubmatch(err.Error())
	if m == nil {
		return &RefusedError{}
	}
	if path := findNonMap(c, m[1], user, nil); path != nil {
		return &RefusedError{Path: path}
	}
	return &RefusedError{Path: values.Path{}.Key(m[1])} // the bad value is in the chart's defaults
}

// findNonMap returns the path at which the user's values for the named subchart are not a map, or nil.
func findNonMap(c *chart.Chart, name string, user map[string]any, at values.Path) values.Path {
	for _, sub := range c.Dependencies() {
		for _, key := range keysOf(c, sub) {
			v, ok := user[key]
			m, isMap := v.(map[string]any)
			switch {
			case ok && !isMap && key == name:
				return at.Key(key)
			case !isMap:
				continue
			}
			if path := findNonMap(sub, name, m, at.Key(key)); path != nil {
				return path
			}
		}
	}
	return nil
}

// keysOf returns the keys of a subchart's values: its aliases in c, or else its name.
func keysOf(c, sub *chart.Chart) (keys []string) {
	for _, d := range c.Metadata.Dependencies {
		switch {
		case d == nil || d.Name != sub.Name():
		case d.Alias != "":
			keys = append(keys, d.Alias)
		default:
			keys = append(keys, d.Name)
		}
	}
	if len(keys) == 0 {
		return []string{sub.Name()}
	}
	return keys
}
