package helmengine

import (
	"maps"
	"slices"
	"text/template/parse"
)

// Trees gives read access to the parsed templates of a chart and its subcharts. The trees are instrumented: some values
// pass through a further function, and some text nodes are signals.
type Trees struct{ parsed parsedSet }

// Files returns the sorted names of the template files of the first render, or nil if none is kept.
func (p *Parsed) Files() []string {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if len(p.sets) == 0 {
		return nil
	}
	return slices.Sorted(maps.Keys(p.sets[0].texts))
}

// TreesWith returns the templates of the first render that had the named template. It reports false if none is kept.
func (p *Parsed) TreesWith(name string) (Trees, bool) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	for _, parsed := range p.sets {
		if _, hasTemplate := parsed.texts[name]; hasTemplate {
			return Trees{parsed}, true
		}
	}
	return Trees{}, false
}

// Lookup returns the tree of a file or of a named template, or nil. The tree must not be modified.
func (t Trees) Lookup(name string) *parse.Tree {
	found := t.parsed.set.Lookup(name)
	if found == nil {
		return nil
	}
	return found.Tree
}

// Text returns the text of a template file, such as the ParseName of a tree.
func (t Trees) Text(file string) string { return t.parsed.texts[file] }

// ChartFile returns what .Files.Get gives in a template file.
func (t Trees) ChartFile(template, name string) string {
	read := t.parsed.chartFiles[template]
	if read == nil {
		return ""
	}
	return read(name)
}

// IsSignal reports whether a text node was added by the engine, and prints nothing.
func IsSignal(node *parse.TextNode) bool {
	return isSignal(node.Text, roundSignal) || isSignal(node.Text, enterSignal) || isSignal(node.Text, leaveSignal)
}
