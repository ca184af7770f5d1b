package templatereads

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"text/template/parse"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// call returns the value of a function. The result of a function without a case of its own is made of all its arguments,
// as with default, merge and quote.
func (f *frame) call(function string, arguments []flows) flows {
	if len(arguments) == 0 {
		return nil
	}
	first, last := arguments[0], arguments[len(arguments)-1]
	between := arguments[min(1, len(arguments)-1) : len(arguments)-1]
	switch plainName(function) {
	case "include":
		return f.includeEach(first, last)
	case "tpl":
		return f.tpl(first, last)
	case "indent", "nindent":
		return indented(last, first, function == "nindent")
	case "toyaml", "tojson", "torawjson", "fromyaml", "fromjson", "fromyamlarray", "fromjsonarray":
		return last.each((*flow).unindent)
	case "dict":
		return f.entries(arguments)
	case "set":
		return union(first, f.entries(arguments[1:]))
	case "list", "tuple":
		return items(arguments)
	case "append", "prepend", "push":
		return union(first, last.below(path("").then(anyStep)))
	case "index", "get":
		return f.index(first, arguments[1:])
	case "dig": // Its arguments are the names, a default and the map.
		names := arguments[:max(len(arguments)-2, 0)]
		return union(f.index(last, names), arguments[len(names)])
	case "pluck":
		return items([]flows{f.index(union(arguments[1:]...), arguments[:1])})
	case "first", "last":
		return last.field(anyStep)
	case "keys":
		return items([]flows{last.entryNames()})
	case "omit", "unset", "without":
		return first
	case "pick":
		return f.pick(first, arguments[1:])
	case "required", "trimsuffix", "trimprefix", "trimall", "trunc", "replace":
		return last
	case "print", "printf":
		return f.format(function, arguments)
	case "ternary":
		return union(first, union(between...), last.asTest())
	case "haskey":
		return f.index(first, arguments[1:]).asTest()
	case "eq", "ne", "lt", "le", "gt", "ge", "not", "empty", "len", "has", "contains", "hasprefix", "hassuffix",
		"kindis", "typeis", "kindof", "typeof", "regexmatch", "semvercompare":
		return union(arguments...).asTest()
	case "sha256sum", "sha1sum", "adler32sum", "fail", "lookup": // Nobody can choose what these give.
		return nil
	}
	return union(arguments...)
}

// plainName returns one name for a function and its variant, as for append and mustAppend.
func plainName(function string) string { return strings.ToLower(strings.TrimPrefix(function, "must")) }

// mutate does what set and merge do to their first argument, if that is a variable or a field of one.
func (f *frame) mutate(function string, nodes []parse.Node, arguments []flows) {
	if len(nodes) == 0 {
		return
	}
	var added flows
	switch plainName(function) {
	case "set":
		added = f.entries(arguments[1:])
	case "merge", "mergeoverwrite":
		added = union(arguments[1:]...)
	default:
		return
	}
	var names []string // The variable comes first.
	switch n := nodes[0].(type) {
	case *parse.DotNode:
		names = []string{dot}
	case *parse.FieldNode:
		names = slices.Concat([]string{dot}, n.Ident)
	case *parse.VariableNode:
		names = n.Ident
	default:
		return
	}
	f.add(names[0], added.below(pathOf(names[1:])))
}

// texts returns the strings that a value is known to be, as literals: those of the template, and those that its keys hold.
func (f *frame) texts(value flows) flows {
	known := value.only(literal)
	for _, part := range value.only(printed) {
		key := f.template.inWholeChart(part.key.steps())
		if text, _ := values.At(f.template.effective, key).(string); text != "" {
			known = append(known, flow{use: literal, text: text})
		}
	}
	return known
}

// stepsFor returns the steps that a value can stand for, when it is used as the name of an entry.
func (f *frame) stepsFor(name flows) (steps []string) {
	for _, known := range f.texts(name) {
		steps = append(steps, known.text)
	}
	if steps == nil {
		return []string{anyStep}
	}
	return steps
}

// entries returns the map of some names and values, which alternate.
func (f *frame) entries(arguments []flows) flows {
	var all []flows
	for i := 0; i+1 < len(arguments); i += 2 {
		for _, step := range f.stepsFor(arguments[i]) {
			all = append(all, arguments[i+1].below(path("").then(step)))
		}
	}
	return union(all...)
}

// items returns the list of some values. Their steps have their indexes, for helpers that take their arguments as a list.
func items(arguments []flows) (list flows) {
	for i, item := range arguments {
		list = append(list, item.below(path("").then(indexStep(i)))...)
	}
	return list
}

func indexStep(i int) string { return itemMark + "#" + strconv.Itoa(i) }

// index follows some computed names or indexes into a value.
func (f *frame) index(value flows, names []flows) flows {
	for _, name := range names {
		var found []flows
		for _, step := range f.stepsFor(name) {
			found = append(found, entryOrItem(value, step))
		}
		value = union(found...)
	}
	return value
}

// entryOrItem is like flows.field, but takes a number for an index. In a list of the values, it stands for any item.
func entryOrItem(value flows, step string) flows {
	i, err := strconv.Atoi(step)
	if err != nil {
		return value.field(step)
	}
	ofTemplate := group.Where(value, func(part flow) bool { return part.at != "" })
	return union(ofTemplate.field(indexStep(i)), value.only(printed).field(anyStep))
}

func (f *frame) pick(value flows, names []flows) flows {
	var picked []flows
	for _, name := range names {
		picked = append(picked, f.entries([]flows{name, f.index(value, []flows{name})}))
	}
	return union(picked...)
}

var verb = regexp.MustCompile(`%[sdv]`)

// format returns the value of print or printf. It has a literal if each argument has exactly one, as in the name of a helper.
func (f *frame) format(function string, arguments []flows) flows {
	result := group.Where(union(arguments...), func(part flow) bool { return part.use != literal })
	var texts []string
	for _, argument := range arguments {
		known := f.texts(argument)
		if len(known) != 1 {
			return result
		}
		texts = append(texts, known[0].text)
	}
	if function == "print" {
		return append(result, flow{use: literal, text: strings.Join(texts, "")})
	}
	between := verb.Split(texts[0], -1)
	if len(between) != len(texts) {
		return result
	}
	text := between[0]
	for i := 1; i < len(texts); i++ {
		text += texts[i] + between[i]
	}
	return append(result, flow{use: literal, text: text})
}

// indented returns a text with more indentation. If the width is computed, the text stays where the action is.
func indented(text, width flows, startsLine bool) flows {
	widths := width.only(literal)
	if len(widths) == 0 {
		return text
	}
	spaces, err := strconv.ParseUint(widths[0].text, 10, 8)
	if err != nil {
		return text
	}
	return text.each(func(part *flow) {
		part.column += int(spaces)
		part.startsLine = startsLine || part.column > 0
	})
}

// includeEach returns the output of each helper that a name can stand for.
func (f *frame) includeEach(name, argument flows) flows {
	var outputs []flows
	for _, known := range f.texts(name) {
		outputs = append(outputs, f.include(known.text, argument))
	}
	return union(outputs...)
}

// maxFileSize limits the files of a chart that are parsed as templates.
const maxFileSize = 256 << 10

// tpl returns the output of a text that is run as a template. It walks a file of the chart, and takes any other text as it is.
func (f *frame) tpl(text, argument flows) flows {
	all := []flows{group.Where(text, func(part flow) bool { return part.use != fileText })}
	for _, file := range text.only(fileText) {
		content := f.trees.ChartFile(f.template.name, file.text)
		if len(content) > maxFileSize {
			continue
		}
		f.work += len(content)
		chartFolder, _, _ := strings.Cut(f.template.name, "/templates/")
		parsed := parse.New(chartFolder + "/" + file.text)
		parsed.Mode = parse.SkipFuncCheck
		if _, err := parsed.Parse(content, "", "", map[string]*parse.Tree{}); err == nil {
			all = append(all, f.run(parsed, func(string) string { return content }, argument))
		}
	}
	return union(all...)
}
