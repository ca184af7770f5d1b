package secret

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// maxDepth limits the recursion. Real charts are less than 50 levels deep.
	maxDepth = 500
	// maxLevel limits the nesting of documents embedded in strings. Each level rescans the text.
	maxLevel = 3
	// minToken is the length of the shortest random string, such as a map key, that is treated as a token.
	minToken = 16
	// minNumber is how many digits a number needs before gitleaks' rules check it. A long number could be a vendor's ID.
	minNumber = 15
	// minSealed is the minimum length of base64 in encryptedData that counts as encrypted.
	minSealed = 100
)

// walker holds the state of one scan. Its path field is the current position and changes in place, so hits get a copy.
type walker struct {
	*Detector
	loose     map[int]bool // gitleaks rules that must scan all text, because their keyword was seen
	tiers     map[string]tier
	cleanKeys map[string]bool
	path      values.Path
	label     label       // the name of the string at path, if any
	document  values.Path // the path of the string that holds the embedded document, if any
	embedded  bool
	level     int
	inComment bool
	// hasExamples is true in a real comment. Any free text counts as inComment.
	hasExamples bool
	inScript    bool // the text passes a variable to kubectl as the name of a Secret
	hits        []Hit

	inParameters bool // the tree is the result of applying Helm parameters
}

// label is the name under which a string appears. For a list item, the name is weaker evidence, and listed is true.
type label struct {
	name   string
	listed bool
}

func (d *Detector) newWalker() *walker {
	return &walker{Detector: d, loose: map[int]bool{}, tiers: map[string]tier{}}
}

func (w *walker) root(tree any) []Hit {
	w.hits, w.label, w.cleanKeys = nil, label{}, map[string]bool{}
	w.entry(RuleNamedKey, plain, tree, nil, -1)
	return w.hits
}

func (w *walker) push(s values.Step) { w.path = append(w.path, s) }
func (w *walker) pop()               { w.path = w.path[:len(w.path)-1] }

func (w *walker) report(rule string, v verdict) {
	if v == clean {
		return
	}
	h := Hit{Rule: rule, Severity: v.severity(), Path: slices.Clone(w.path)}
	if w.embedded {
		h.Path, h.Inside = w.document, slices.Clone(w.path)
	}
	w.hits = append(w.hits, h)
}

func (w *walker) reportAll(found []result) (worst verdict) {
	for _, f := range found {
		w.report(f.rule, f.verdict)
		worst = max(worst, f.verdict)
	}
	return worst
}

// reportOrLeak reports the verdict v for s. If v is clean, it runs gitleaks' rules on s instead.
func (w *walker) reportOrLeak(rule string, v verdict, s string) {
	if w.report(rule, v); v == clean {
		r := results{text: s}
		w.findLeaks(&r)
		w.reportAll(r.found)
	}
}

func (w *walker) tier(name string) tier {
	t, ok := w.tiers[name]
	if !ok {
		t = tierOf(name)
		w.tiers[name] = t
	}
	return t
}

// mapping scans a map. The outer argument is the parent key's tier, which reveals secrets such as password: {value: x}.
func (w *walker) mapping(m map[string]any, outer tier, depth int) {
	above := w.label
	scanned := w.payloads(m, depth)
	pair, valueKey := namedPair(m)
	private := privatePart(m)
	inAccount := outer == passwords && isAccount(m)
	for k, v := range m {
		w.key(k)
		w.label = label{name: k}
		if outer == credential && isRandom(k, minToken) {
			w.path[len(w.path)-1].Key = urlmask.Mask // the key is the secret: tokens: {<token>: user}
			w.report(RuleNamedKey, literal)
		}
		s, isString := v.(string)
		switch {
		case slices.Contains(scanned, k):
		case w.keyAbove(1) == "encryptedData" && len(s) >= minSealed && consistsOf(s, base64Bytes):
		case private != "" && k == private:
			w.report(RulePrivateKey, literal)
		case k == "auths" && w.auths(v):
		case isDockerKey(k) && w.dockerConfig(v):
		case isString && w.isListedImage(s), k == "value" && isImagePatch(m):
			w.label = label{name: "image"}
			w.entry(RuleNamedKey, plain, v, m, depth)
		case k == valueKey:
			t := w.tier(pair)
			if t == plain && outer != secretOrName { // entries under a key like "credentials" can be user names
				t = outer
			}
			w.label = label{name: pair}
			w.entry(RuleNamedEnv, t, v, m, depth)
		case inAccount && describesAccount(k), outer != plain && isString && isIdentity(k, s):
			w.entry(RuleNamedKey, w.tier(k), v, m, depth)
		case outer == passwords, isOneOf(k, "value", "plaintext", "plainText", "literal", "raw", "content"),
			// Charts create a Secret from the variables listed under "secrets" or "secretEnv".
			isOneOf(outer, secretOrName, objectName) && envNameForm().MatchString(k):
			w.label = above
			w.entry(RuleNamedKey, outer, v, m, depth)
		case isString && strings.EqualFold(k, "authorization"):
			w.reportOrLeak(RuleAuthorization, checkHeader(s), s)
		default:
			w.entry(RuleNamedKey, w.tierBelow(outer, k), v, m, depth)
		}
		w.pop()
	}
}

// keyAbove returns the key n steps above the current one, or "".
func (w *walker) keyAbove(n int) string {
	if n >= len(w.path) {
		return ""
	}
	return w.path[len(w.path)-1-n].Key
}

// tierBelow returns the tier of a key, given its parent's tier. An ordinary key gets the hinted tier under a
// secret-like parent, as in secrets: {pin: x}, and in the template of an ExternalSecret or a SealedSecret.
func (w *walker) tierBelow(outer tier, name string) tier {
	t := w.tier(name)
	inSecret := isOneOf(outer, secretOrName, objectName) || w.keyAbove(1) == "data" && w.keyAbove(2) == "template"
	if t == plain && inSecret && !isPublicField(name) {
		return hinted
	}
	return t
}

// key pushes k onto the path. If k itself contains a secret, as a registry URL can, k is reported and masked.
func (w *walker) key(k string) {
	w.push(values.Step{Key: k})
	if len(k) < minText || w.cleanKeys[k] {
		return
	}
	w.label = label{}
	found := w.search(k, false)
	if w.cleanKeys[k] = len(found) == 0; len(found) > 0 {
		w.path[len(w.path)-1].Key = urlmask.Mask
		w.reportAll(found)
	}
}

// entry scans a value under a name of tier t. The siblings argument is the enclosing map.
func (w *walker) entry(rule string, t tier, v any, siblings map[string]any, depth int) {
	if depth >= maxDepth && isContainer(v) {
		w.report(RuleUnscanned, literal)
		return
	}
	switch v := v.(type) {
	case string:
		named := t.check(v, siblings)
		inScript := w.embedded && strings.Contains(w.keyAbove(0), " ") && isTextReference(v) // as in echo "password: $PW"
		if named == literal && (inScript || w.isArgoReference(v) || w.namesKey(v) || w.isName(t, v, siblings) || isScript(v) ||
			isOneOf(t, secretOrName, objectName) && holdsOnlyNames(v)) {
			named = clean
		}
		// These are checked last, so that a more specific rule keeps its ID, which exceptions refer to.
		byContext := named == clean && (w.isHeaderToken(v) || t == plain && w.isVendorSecret(v))
		if w.text(v, named != clean) < wellKnown { // a PEM key under "password" is one hit, not two
			w.report(rule, max(named, literal.when(byContext)))
		}
	case json.Number, float64, int64, int, uint64:
		// A numeric password is a secret; max_tokens: 4096 is not.
		if number := wholeNumber(v); t.allowsNumbers() || len(number) >= minNumber {
			w.reportOrLeak(rule, literal.when(t.allowsNumbers()), number)
		}
	case []any:
		w.list(v, t, siblings, depth+1)
	case map[string]any:
		before := len(w.hits)
		if w.mapping(v, t, depth+1); w.keyAbove(0) == "helm" {
			w.helmParameters(v, w.hits[before:], depth+1)
		}
	}
}

// list scans the items of a list. They inherit tier t from the parent key, as in passwords: [a, b].
func (w *walker) list(items []any, t tier, siblings map[string]any, depth int) {
	var command []any
	if w.keyAbove(0) == "args" {
		command, _ = siblings["command"].([]any)
	}
	arguments := w.arguments(command, items)
	listed := label{name: w.label.name, listed: true}
	previous := ""
	for i, item := range parameterPairs(items) {
		w.push(values.Step{Index: i, IsIndex: true})
		if w.label = listed; startsWithAny(previous, "-") && consistsOf(previous, nameBytes) {
			w.label = label{name: previous}
		}
		if w.report(RuleArgument, arguments[i]); arguments[i] == clean {
			w.entry(RuleNamedKey, t, item, nil, depth)
		}
		previous, _ = item.(string)
		w.pop()
	}
}

// wholeNumber formats a number, rounding a float64 to avoid an exponent. It returns "" for other types.
func wholeNumber(v any) string {
	switch v.(type) {
	case float64:
		return fmt.Sprintf("%.0f", v)
	case json.Number, int64, int, uint64:
		return fmt.Sprint(v)
	}
	return ""
}
