package helmsdk

import (
	"fmt"
	"log"
	"maps"
	"slices"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Argo CD has no Helm 3 after 3.19.4. Later versions keep a nested null that lies over a null default, where that one deletes the key.
// A chart with dependencies has a copy of their defaults, so this also meets each nested null of a subchart. The library cannot be
// made to do the older step, and this file does it instead. TestNullsOfAnyChart holds the result to the real helm 3.19.

type table = map[string]any

// Coalesce returns what CoalesceValues does in Helm 3.19.4. As there, the standard logger gets a warning for each value that is
// passed over because only one side is a map.
func (helm3) Coalesce(c *chart.Chart, user table) (table, error) {
	values := values.Copy(user)
	return values, coalesce(c, values, c.Name())
}

// coalesce adds the defaults of a chart and of its subcharts to some values, which a warning calls by a name.
func coalesce(c *chart.Chart, given table, name string) error {
	for key, fallback := range values.Copy(c.Values) {
		value, isSet := given[key]
		below, isTable := value.(table)
		defaults, isDefaultTable := fallback.(table)
		switch {
		case !isSet:
			given[key] = fallback
		case value == nil:
			delete(given, key)
		case isTable && isDefaultTable:
			isSubchart := slices.ContainsFunc(c.Dependencies(), func(sub *chart.Chart) bool { return sub.Name() == key })
			addDefaults(below, defaults, name+"."+key, isSubchart)
		case isTable && fallback != nil:
			log.Printf("warning: skipped value for %s.%s: Not a table.", name, key)
		}
	}
	for _, sub := range c.Dependencies() {
		if _, isSet := given[sub.Name()]; !isSet {
			given[sub.Name()] = table{}
		}
		ofSubchart, isTable := given[sub.Name()].(table)
		if !isTable {
			return fmt.Errorf("type mismatch on %s: its values are no map", sub.Name())
		}
		passGlobals(given, ofSubchart, name)
		if err := coalesce(sub, ofSubchart, name+"."+sub.Name()); err != nil {
			return err
		}
	}
	return nil
}

// addDefaults gives a map below the top level the defaults that it lacks. A null over a default deletes the key, unless it is kept.
func addDefaults(values, defaults table, name string, keepsNulls bool) {
	for key, fallback := range defaults {
		value, isSet := values[key]
		below, isTable := value.(table)
		defaultsBelow, isDefaultTable := fallback.(table)
		switch {
		case !isSet:
			values[key] = fallback
		case value == nil && !keepsNulls:
			delete(values, key)
		case isTable && isDefaultTable:
			addDefaults(below, defaultsBelow, name+"."+key, keepsNulls)
		case isDefaultTable:
			log.Printf("warning: cannot overwrite table with non table for %s.%s", name, key)
		case isTable && fallback != nil:
			log.Printf("warning: destination for %s.%s is a table. Ignoring non-table value", name, key)
		}
	}
}

// passGlobals lays the globals of a chart over those of a subchart. As in Helm, both then share the maps from the third level on.
func passGlobals(parent, sub table, name string) {
	from, isFromTable := globalsOf(parent)
	to, isToTable := globalsOf(sub)
	if !isFromTable || !isToTable {
		log.Print("warning: skipping globals because they are not a table.")
		return
	}
	for key, value := range from {
		own, isSet := to[key]
		passed, isTable := value.(table)
		ownTable, isOwnTable := own.(table)
		switch {
		case isSet && isTable != isOwnTable:
			log.Printf("warning: skipping the global %s, which is a table in only one chart.", key)
		case isTable:
			passed = maps.Clone(passed)
			addDefaults(passed, ownTable, name, true)
			to[key] = passed
		default:
			to[key] = value
		}
	}
	sub[chartutil.GlobalKey] = to
}

// globalsOf reports false if the globals are set, but no map.
func globalsOf(values table) (globals table, isTable bool) {
	value, isSet := values[chartutil.GlobalKey]
	if !isSet {
		return table{}, true
	}
	globals, isTable = value.(table)
	return globals, isTable
}
