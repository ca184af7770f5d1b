package objects

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file has the only edit of a template: if --file names one, an image that it prints as a constant gets another text.

// constantImage is the change of an image that a template of this repository prints as a constant.
type constantImage struct {
	treediff.Change
	object manifest.ID
	file   string
}

// namesTemplate reports whether --file is a template of the app's chart.
func (r *renderedApp) namesTemplate() bool { return r.Argo != nil && r.Argo.HasTemplate(r.repo.File) }

// constantImages returns the missed fields that --file with their template can change.
func (r *renderedApp) constantImages(wanted []wantedObject, misses []keysearch.Miss) (constants []constantImage) {
	if r.Argo == nil {
		return nil
	}
	for _, miss := range group.Where(misses, func(miss keysearch.Miss) bool { return miss.Place.IsConstant }) {
		file := r.Argo.TemplateFile(miss.Place.File)
		if file == "" || r.Argo.ObstacleOfTemplate(file) != "" {
			continue
		}
		for _, w := range group.Where(wanted, func(w wantedObject) bool { return w.Object.ID == miss.Object }) {
			for _, c := range w.want.Fields() {
				if isSameField(c.Path, miss.Field) && replacesImage(c) {
					constants = append(constants, constantImage{Change: c, object: miss.Object, file: file})
				}
			}
		}
	}
	return constants
}

func isSameField(a, b treediff.Path) bool { return itempath.String(a) == itempath.String(b) }

// replacesImage reports whether a change puts one valid image in place of another. Such a text cannot hold an action of a template.
func replacesImage(c treediff.Change) bool {
	before, _ := c.Before.(string)
	after, _ := c.After.(string)
	_, wasImage := workload.ParseImage(before)
	_, isImage := workload.ParseImage(after)
	return wasImage && isImage && c.Path[len(c.Path)-1].Key == "image"
}

// templateOf returns the file that has a field of an object as a constant image, or "".
func (a *appChange) templateOf(object manifest.ID, field treediff.Path) string {
	for _, constant := range a.constants {
		if constant.object == object && isSameField(constant.Path, field) {
			return constant.file
		}
	}
	return ""
}

// searchTemplate replaces the constant images in the template of --file, and stores the result in a.
func (a *appChange) searchTemplate(ctx context.Context, wanted []wantedObject, shared *sharedFiles) error {
	current, err := a.editedTemplate(ctx, shared.texts[a.repo.File])
	if err != nil {
		return fmt.Errorf("%s: %w", a.Name, err)
	}
	for _, w := range wanted {
		next := current
		var missed []treediff.Path
		for _, c := range w.want.Fields() {
			var reason string
			next, reason = a.withImage(ctx, next, w, c)
			if reason != "" {
				a.outcome.Missed = append(a.outcome.Missed, w.missed(c.Path, reason))
				missed = append(missed, c.Path)
			}
		}
		if rest, isWanted := w.without(missed); isWanted {
			current = next
			a.reached = append(a.reached, rest)
			a.describeFields(rest)
		}
	}
	if a.reached == nil {
		return ctx.Err()
	}
	a.files.Texts = linesearch.Texts{a.repo.File: current.text}
	maps.Copy(shared.texts, a.files.Texts)
	differences, _ := manifest.Compare(a.output.Texts, current.objects) // The preview reports a document that is no object.
	for _, d := range differences {
		isWanted := slices.ContainsFunc(wanted, func(w wantedObject) bool { return w.Object.ID == d.Object })
		if !isWanted {
			a.outcome.Others = group.Once(append(a.outcome.Others, appedit.ObjectName{App: a.Name, Object: a.objectName(d.Object)}))
		}
	}
	return ctx.Err()
}

// templateTrial is a text of the template of --file, with the objects that the app has with that text.
type templateTrial struct {
	text    []byte
	objects []manifest.Text
}

// editedTemplate renders the app with a text of the template of --file. For nil, it takes the text without any edit.
func (a *appChange) editedTemplate(ctx context.Context, text []byte) (templateTrial, error) {
	if text == nil {
		unedited, err := a.Argo.Text(a.repo.File)
		return templateTrial{text: unedited, objects: a.output.Texts}, err
	}
	edited, err := a.WithFiles(ctx, linesearch.Texts{a.repo.File: text})
	if err != nil {
		return templateTrial{}, err
	}
	rendered, err := renderApp(ctx, a.repo, edited)
	if err != nil {
		return templateTrial{}, err
	}
	return templateTrial{text: text, objects: rendered.output.Texts}, nil
}

// withImage returns a trial in which an object has one more change, or else the same trial and the reason. A template can have
// one image several times, so it tries each until a render proves one.
func (a *appChange) withImage(ctx context.Context, current templateTrial, w wantedObject, c treediff.Change) (_ templateTrial, reason string) {
	switch file := a.templateOf(w.Object.ID, c.Path); {
	case file == "":
		return current, "this image is not hard-coded in the template that you passed with --file; run the command without --file"
	case file != a.repo.File:
		return current, file + " sets this image, so pass that file to --file"
	}
	want := w.want
	want.Only = []treediff.Change{c}
	if want.Lacks(current.objects) == nil { // An earlier edit has set this field too.
		return current, ""
	}
	field := regexp.MustCompile(`(?m)\bimage["']?:[ \t]+["']?(` + regexp.QuoteMeta(fmt.Sprint(c.Before)) + `)(?:["'\s]|$)`)
	for _, match := range field.FindAllSubmatchIndex(current.text, linesearch.MaxRenders) {
		text := slices.Concat(current.text[:match[2]], fmt.Append(nil, c.After), current.text[match[3]:])
		if next, err := a.editedTemplate(ctx, text); err == nil && want.Lacks(next.objects) == nil {
			return next, ""
		}
	}
	return current, "no line of " + a.repo.File + " gives it this image; edit the template by hand"
}

// templateCommand returns the command that changes one constant image of an object in its template.
func (a *appChange) templateCommand(w wantedObject, field treediff.Path) finding.Advice {
	flags := []string{"--app", a.Name, "--file", a.templateOf(w.Object.ID, field)}
	isInContainer := len(field) > 2 && strings.HasSuffix(field[len(field)-3].Key, "ontainers")
	if !isInContainer {
		return finding.Command("kubectl apl edit", w.Name()).With(flags...)
	}
	container := treediff.At(w.want.After, field[:len(field)-1])
	argument := kubefields.NestedString(container, "name") + "=" + kubefields.NestedString(container, "image")
	return finding.Command("kubectl apl set image", w.Name(), a.hide(argument)).With(flags...)
}

// commonTemplate returns the one template that has all wanted fields of some apps as constant images, or "".
func commonTemplate(apps []*appChange) string {
	var files []string
	for _, a := range apps {
		if len(a.constants) < a.searchedFields || len(a.outcome.Missed) != a.searchedFields {
			return ""
		}
		for _, constant := range a.constants {
			files = append(files, constant.file)
		}
	}
	if len(group.Once(files)) != 1 {
		return ""
	}
	return files[0]
}
