package appset

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
)

// renderer expands the templates of one set, within a budget.
type renderer struct {
	*budget
	goTemplate bool
	options    []any
	patchText  string
	// engine is started for the first Go template, since that takes longer than expanding a small set.
	engine func() *helmengine.Single
	parsed map[string]*template.Template // by text
}

func newRenderer(ctx context.Context, version argoversion.Version, spec object) *renderer {
	b := newBudget(ctx)
	start := func() *helmengine.Single {
		funcs, refused := functions(version)
		return helmengine.NewSingle(b.ctx, funcs, refused)
	}
	return &renderer{budget: b, goTemplate: spec["goTemplate"] == true, options: kubefields.Nested[[]any](spec, "goTemplateOptions"),
		patchText: kubefields.NestedString(spec, "templatePatch"), engine: sync.OnceValue(start),
		parsed: map[string]*template.Template{}}
}

// tree returns a copy of value with each key and string expanded. Like the controller, it drops keys that are null.
func (r *renderer) tree(value any, params object, at string) (_ any, err error) {
	if err := r.spend(nodeSize); err != nil {
		return nil, err
	}
	switch v := value.(type) {
	case string:
		if value, err = r.expand(v, params); err != nil {
			return nil, fmt.Errorf("%s: %w", strings.TrimPrefix(at, "."), err)
		}
	case []any:
		out := make([]any, len(v))
		for i := 0; i < len(v) && err == nil; i++ {
			out[i], err = r.tree(v[i], params, fmt.Sprintf("%s[%d]", at, i))
		}
		return out, err
	case object:
		out := object{}
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if v[key] == nil {
				continue
			}
			name, errKey := r.tree(key, params, at)
			item, err := r.tree(v[key], params, at+"."+key)
			if err = cmp.Or(errKey, err); err != nil {
				return nil, err
			}
			out[name.(string)] = item
		}
		return out, nil
	}
	return value, nil
}

var (
	placeholder = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
	oneLine     = regexp.MustCompile(`\{\{.*\}\}`)
	mutating    = regexp.MustCompile(`(?i)set\b|merge`) // the functions that change their first argument
)

func (r *renderer) expand(text string, params object) (string, error) {
	if r.goTemplate && strings.Contains(text, "{{") {
		return r.execute(text, params)
	}
	err := r.spend(len(text))
	if err != nil || !oneLine.MatchString(text) {
		return text, err
	}
	if strings.Contains(text[strings.LastIndex(text, "}}"):], "{{") {
		return "", errors.New("{{ is not closed")
	}
	text = placeholder.ReplaceAllStringFunc(text, func(match string) string {
		value, ok := params[strings.TrimSpace(match[2:len(match)-2])].(string)
		if err = cmp.Or(err, r.spend(len(value))); !ok || err != nil {
			return match
		}
		return value
	})
	return text, err
}

func (r *renderer) execute(text string, params object) (_ string, err error) {
	if r.parsed[text] == nil {
		if r.parsed[text], err = r.parse(text); err != nil {
			return "", err
		}
	}
	mayChange := mutating.MatchString(text)
	before := ""
	if mayChange && text != r.patchText { // the patch comes last; the order of the fields is Argo CD's own
		before = phrase.JSON(params)
	}
	out, err := r.engine().Execute(r.parsed[text], params)
	if err != nil {
		return "", r.failure(err, "the template fails")
	}
	if mayChange && size(params) > maxValue { // A parameter may contain itself now.
		return "", r.spend(size(params))
	}
	if before != "" && before != phrase.JSON(params) {
		return "", unsupported("changing a parameter outside templatePatch")
	}
	return out, r.spend(len(out))
}

// lacksParameter reports whether a Go template uses a parameter that is not there.
func (r *renderer) lacksParameter(text string, params object) bool {
	if !r.goTemplate || !strings.Contains(text, "{{") || mutating.MatchString(text) {
		return false
	}
	t, err := r.parse(text)
	if err != nil {
		return false // Expanding the text reports that.
	}
	_, err = r.engine().Execute(t.Option("missingkey=error"), params)
	return err != nil && missingKey.MatchString(err.Error())
}

var missingKey = regexp.MustCompile(`map has no entry for key|can't evaluate field`)

func (r *renderer) parse(text string) (*template.Template, error) {
	if err := r.spend(len(text) + functionsSize); err != nil {
		return nil, err
	}
	t, err := r.engine().Parse(text)
	if err != nil {
		return nil, r.failure(err, "the template does not parse")
	}
	for _, option := range r.options {
		known := []any{"missingkey=default", "missingkey=invalid", "missingkey=zero", "missingkey=error"}
		if !slices.Contains(known, option) {
			return nil, errors.New("spec.goTemplateOptions has an unknown option")
		}
		t.Option(option.(string))
	}
	return t, nil
}

// failure returns the error of a template without values. It wraps ErrUnsupported unless the controller fails too.
func (r *renderer) failure(err error, message string) error {
	switch {
	case r.ctx.Err() != nil:
		return context.Cause(r.ctx)
	case errors.Is(err, limit.ErrLimit):
		return unsupported(err.Error() + "; such a template")
	case errors.Is(err, ErrUnsupported):
		return errors.Unwrap(errors.Unwrap(err)) // This is the error of the function, without the text around its call.
	}
	return redacted(err, message)
}

var (
	errorLine  = regexp.MustCompile(`^(?:template: :|yaml: line )(\d+)`)
	errorCause = regexp.MustCompile(`map has no entry for key "\w+"|function "\w+" not defined|error calling \w+|` +
		`can't evaluate field \w+|nil pointer|wrong type for value|invalid value|range can't iterate|unclosed action`)
)

// redacted returns the line and the cause of an error of a template or of YAML, whose full text may quote values.
func redacted(err error, message string) error {
	if line := errorLine.FindStringSubmatch(err.Error()); line != nil {
		message += " at line " + line[1]
	}
	if cause := errorCause.FindString(err.Error()); cause != "" {
		message += ": " + cause
	}
	return errors.New(message)
}
