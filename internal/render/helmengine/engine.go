// Package helmengine runs the templates of a chart as Helm's engine does, but within bounds of time, memory and depth.
// Helm's own engine cannot be stopped, and that of Helm 3 lets no function be replaced. Tests compare it with both.
package helmengine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

// File is a template of a chart or of a subchart.
type File struct {
	Text string
	// Scope returns what the template sees as ".". It is called just before the template runs, and never for a partial.
	Scope func() any
	// ChartFile returns another file of the template's chart, as .Files.Get does. It may be nil.
	ChartFile func(name string) string
}

// Result is the output of Render.
type Result struct {
	// Files holds the text of each template by its name. Partials have none.
	Files map[string]string
}

// Options changes how templates run. The zero value runs them as Helm does.
type Options struct {
	// Functions are used in place of those of the same names.
	Functions template.FuncMap
	// Parsed lets several renders parse the same templates only once. It may be nil.
	Parsed *Parsed
	// Asked records which APIs the templates ask for. It may be nil.
	Asked *Asked
	// LacksDurations makes Helm 4 act as 4.2, which has no functions for durations. Do not combine it with Parsed.
	LacksDurations bool
}

// render is the state of one call of Render.
type render struct {
	*budget
	asked *Asked
}

// Render runs the templates, which are keyed by name. If a bound is exceeded, the error wraps limit.ErrLimit and quotes
// no value. If ctx ends, the error wraps its cause. Other errors have the form of Helm 3's, and can quote values.
func Render(ctx context.Context, major helmversion.Major, files map[string]File, options Options) (result Result, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("rendering template failed: %v", cause)
		}
	}()
	r := &render{budget: newBudget(ctx), asked: options.Asked}
	set, err := r.templates(major, files, options)
	if err != nil {
		return Result{}, err
	}
	names := slices.SortedFunc(maps.Keys(files), deepestFirst)
	result.Files = make(map[string]string, len(names))
	for _, name := range names {
		if strings.HasPrefix(path.Base(name), "_") {
			continue
		}
		text, err := r.execute(set.Lookup(name), files[name].Scope())
		if err == nil {
			err = r.emit(len(text))
		}
		if err != nil {
			return Result{}, r.failure(name, executionError(err))
		}
		result.Files[name] = withoutNoValue(text)
	}
	return result, nil
}

const missingKey = "missingkey=zero"

// deepestFirst is the order in which Helm parses and runs templates. A later definition replaces an earlier one, so a
// chart can override those of its subcharts.
func deepestFirst(a, b string) int {
	return cmp.Or(cmp.Compare(strings.Count(b, "/"), strings.Count(a, "/")), cmp.Compare(b, a))
}

// withoutNoValue removes what Go prints for a missing value.
func withoutNoValue(text string) string { return strings.ReplaceAll(text, "<no value>", "") }

func (r *render) parse(t *template.Template, text string) error {
	if err := r.fitsParser(text); err != nil {
		return err
	}
	_, err := t.Parse(text)
	return err
}

func (r *render) execute(t *template.Template, data any) (string, error) {
	out := &output{budget: r.budget}
	err := t.Execute(out, data)
	if r.exceeded != nil {
		return "", r.exceeded // each enclosing call would add to the text of err
	}
	return out.text.String(), err
}

// bind defines the functions that run other templates of the set.
func (r *render) bind(set *template.Template) {
	set.Funcs(template.FuncMap{
		"include": func(name string, data any) (string, error) {
			t := set.Lookup(name)
			if t == nil {
				return "", fmt.Errorf("template: no template %q associated with template %q", name, set.Name())
			}
			return r.execute(t, data)
		},
		"tpl": func(text string, data any) (string, error) { return r.tpl(set, text, data) },
	})
}

// tpl runs a text in a copy of the set, so that its definitions are visible only to what it calls.
func (r *render) tpl(parent *template.Template, text string, data any) (string, error) {
	if !strings.Contains(text, "{{") && strings.TrimSpace(text) != "" {
		return withoutNoValue(text), r.spend(len(text))
	}
	if err := r.step(tplSteps); err != nil {
		return "", err
	}
	set, err := parent.Clone()
	if err != nil {
		return "", err
	}
	r.bind(set.Option(missingKey))
	t := set.New(parent.Name())
	if err := r.parse(t, text); err != nil {
		return "", fmt.Errorf("cannot parse template: %w", err)
	}
	if err := r.instrument(set); err != nil {
		return "", err
	}
	out, err := r.execute(t, data)
	return withoutNoValue(out), err
}

// failure returns the error of a bound, if one was exceeded in the named file, or else err.
func (r *render) failure(name string, err error) error {
	if r.exceeded != nil {
		return fmt.Errorf("%s: %w", name, r.exceeded)
	}
	return err
}

// rejectionError is the error of the functions fail and required.
type rejectionError struct{ message string }

func (e rejectionError) Error() string { return e.message }

// place returns the file and position with which an error of text/template begins.
func place(err error) string {
	at, _, _ := strings.Cut(strings.TrimPrefix(err.Error(), "template: "), ": ")
	return at
}

func parseError(name string, err error) error {
	_, cause, found := strings.CutLast(err.Error(), ": ")
	if !found {
		return fmt.Errorf("parse error in (%s): %w", name, err)
	}
	return fmt.Errorf("parse error at (%s): %s", place(err), cause)
}

func executionError(err error) error {
	if rejection, ok := errors.AsType[rejectionError](err); ok {
		return fmt.Errorf("execution error at (%s): %w", place(err), rejection)
	}
	return err
}
