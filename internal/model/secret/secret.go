// Package secret finds secrets in Helm values, Kubernetes objects and text. It uses key names, a table of text patterns
// and the rules of gitleaks. A Hit gives the location and the rule, never the value.
package secret

import (
	"cmp"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Hit is the location of a likely secret. It has no field for the value, so printing a Hit cannot leak the secret. A
// map key that contains a secret appears in the paths as "***".
type Hit struct {
	// Path is the location in the tree. It is nil for hits from ScanText.
	Path values.Path
	// Inside is the location within the YAML or JSON document embedded in the string at Path. It is nil if the hit is the
	// string itself. If the string has several documents, the first step is the document's index.
	Inside values.Path
	// Line is the 1-based line in the text passed to ScanText. It is 0 for hits from Scan.
	Line int
	// Rule is the ID of the matching rule; see Rules.
	Rule string
	// Severity is Error for a literal secret, Warning for a well-known default and Info for a placeholder.
	Severity finding.Severity
}

// Place returns the location in the format of the exceptions in .apl.yaml: auth.password, or
// extraObjects[0]#stringData.p inside an embedded document. It returns "." for hits from ScanText.
func (h Hit) Place() string {
	if h.Inside == nil {
		return h.Path.String()
	}
	return h.Path.String() + "#" + h.Inside.String()
}

// Finding converts the hit to a finding with rule, severity, path, message and next step. The caller fills in the app,
// file and line. For hits from ScanText, Line is set and Path is empty.
func (h Hit) Finding() finding.Finding {
	message, next := describe(h)
	f := finding.Finding{Rule: h.Rule, Severity: h.Severity, Line: h.Line, Message: message, Next: next}
	if h.Line == 0 {
		f.Path = h.Place()
	}
	return f
}

// Compare orders hits by location, then by rule.
func Compare(a, b Hit) int {
	return cmp.Or(
		a.Path.Compare(b.Path),
		a.Inside.Compare(b.Inside),
		cmp.Compare(a.Line, b.Line),
		cmp.Compare(a.Rule, b.Rule),
	)
}

// Detector finds secrets. Create one with New. It is safe for concurrent use.
type Detector struct {
	shapes *shapeTable
	leaks  func() (*leakRules, error)
	limit  *limit // nil if unlimited
}

//nolint:gochecknoglobals // constant, and built on first use
var (
	defaultShapes = sync.OnceValue(func() *shapeTable { return newShapeTable(textShapes()) })
	defaultLeaks  = sync.OnceValues(loadLeakRules)
)

// New returns a Detector with all the rules listed by Rules. Each rule is compiled on first use, once per process.
func New() *Detector { return &Detector{shapes: defaultShapes(), leaks: defaultLeaks} }

// Limited returns a copy of d for one untrusted request. The copy has a budget of bytes that gitleaks' rules may read
// across all its scans. A byte counts once for each rule that reads it. The scan that exhausts the budget returns a
// RuleUnscanned hit at its root, which no exception can suppress. After 1,000 hits, the next is reported as
// RuleUnscanned and the rest are dropped.
func (d *Detector) Limited(bytes int) *Detector {
	out := *d
	out.limit = &limit{}
	out.limit.left.Store(int64(max(0, bytes)))
	return &out
}

// Scan returns the hits in a parsed YAML or JSON tree, sorted, with at most one per location and rule. It handles
// map[string]any, []any, string, json.Number, float64, int64, int and uint64, and ignores other types. It takes time
// linear in the size of the tree.
func (d *Detector) Scan(tree any) []Hit {
	w, spent := d.newWalker(), d.limit.spent()
	hits := w.root(tree)
	if len(w.loose) > 0 { // these rules were activated during the scan, so rescan the strings that they missed
		hits = w.root(tree)
	}
	if !spent && d.limit.spent() {
		// The budget ran out at a point that depends on map order. Rescan without gitleaks' rules, to be deterministic.
		hits = append(w.root(tree), Hit{Rule: RuleUnscanned, Severity: finding.Error})
	}
	return d.limit.truncate(sortAndDedupe(hits))
}

// ScanText returns the hits in free text, such as the comments of a YAML file: PEM keys, URLs with a password,
// "password: hunter2", "the password is hunter2", and Secret objects. It ignores a "#" at the start of a line. The hits
// have a Line and no Path. It takes time linear in the length of the text.
func (d *Detector) ScanText(text string) []Hit { return d.scanText(d.newWalker(), text) }

// ScanComment is like ScanText, for a text that nothing deploys. A value that only shows the form of a setting is a warning there.
func (d *Detector) ScanComment(text string) []Hit {
	w := d.newWalker()
	w.hasExamples = true
	return d.scanText(w, text)
}

func (d *Detector) scanText(w *walker, text string) []Hit {
	w.inComment = true
	for _, f := range w.search(text, false) {
		w.hits = append(w.hits, Hit{Line: f.line, Rule: f.rule, Severity: f.verdict.severity()})
	}
	return d.limit.truncate(sortAndDedupe(w.hits))
}

// sortAndDedupe sorts the hits and keeps the most severe for each location and rule.
func sortAndDedupe(hits []Hit) []Hit {
	slices.SortFunc(hits, func(a, b Hit) int {
		return cmp.Or(Compare(a, b), cmp.Compare(b.verdict(), a.verdict()))
	})
	return slices.CompactFunc(hits, func(a, b Hit) bool { return Compare(a, b) == 0 })
}
