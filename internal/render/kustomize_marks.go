package render

import (
	"context"
	"errors"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

// Kustomize does not tell whether the target of a patch has matched, and a second build to find out doubles the time of a check.
// So each patch with a target also sets a mark, which is a top-level field of the object. A render takes the marks out again.

// build returns the objects that Kustomize makes of a snapshot. It builds again without marks if they may have changed the result.
func (k *kustomizeSource) build(ctx context.Context, snapshot kustomize.Snapshot) ([]string, error) {
	patches := k.targetedPatches()
	if len(patches) == 0 {
		return k.builder.Build(ctx, snapshot, k.dir)
	}
	objects, err := k.builder.Build(ctx, withMarks(snapshot, patches), k.dir)
	if errors.Is(err, limit.ErrLimit) {
		return nil, err
	}
	for i, object := range objects {
		objects[i] = withoutMarks(object)
	}
	if err != nil || slices.ContainsFunc(objects, mayDependOnMark) {
		return k.builder.Build(ctx, snapshot, k.dir)
	}
	return objects, nil
}

// unmarked returns the targeted patches whose mark is not in the result. These may still match, as when the object is deleted.
// The builder has kept that result from the render.
func (k *kustomizeSource) unmarked(ctx context.Context, snapshot kustomize.Snapshot, patches []entry) (left []entry) {
	if len(patches) == 0 {
		return nil
	}
	built, _ := k.builder.Build(ctx, withMarks(snapshot, patches), k.dir) // After an error, each patch is tried by itself.
	for number, e := range patches {
		if !anyContains(built, patchMark(number)) {
			left = append(left, e)
		}
	}
	return left
}

// markPrefix starts each mark. No real object has that word.
const markPrefix = "kubectlaplmark"

func patchMark(number int) string { return markPrefix + strconv.Itoa(number) + "x" }

// withMarks returns a snapshot in which each of some patches sets its own mark.
func withMarks(snapshot kustomize.Snapshot, patches []entry) kustomize.Snapshot {
	snapshot.Kustomizations = maps.Clone(snapshot.Kustomizations)
	snapshot.Files = maps.Clone(snapshot.Files)
	for number, e := range patches {
		dir, mark := e.folder.path(), patchMark(number)
		marked := *snapshot.Kustomizations[dir]
		list := patchList(&marked, e.list)
		*list = slices.Clone(*list)
		patch := &(*list)[e.index]
		patch.Patch = withMark(patch.Patch, mark)
		if text, isFile := snapshot.Files[path.Join(dir, patch.Path)]; isFile {
			patch.Path += "." + mark // Other entries can name the same file.
			snapshot.Files[path.Join(dir, patch.Path)] = []byte(withMark(string(text), mark))
		}
		snapshot.Kustomizations[dir] = &marked
	}
	return snapshot
}

// patchStart matches the start of a patch. It captures the indentation of the first line with content, and the start of that content.
var patchStart = regexp.MustCompile(`\A(?:(?:---)?[ \t]*(?:#.*)?\r?\n)*( *)(-\s|\[\s*\{|\{\s*["\w$]|["\w$])`)

// withMark returns a patch that first sets a mark: by an operation in a JSON patch, and by a field in a strategic merge patch.
// It only inserts text, so that Kustomize reads the rest as it is written. A patch of an unknown form gets no mark.
func withMark(patch, mark string) string {
	match := patchStart.FindStringSubmatchIndex(patch)
	if match == nil {
		return patch
	}
	indentation, start := patch[match[2]:match[3]], match[4]
	operation := `{"op": "add", "path": "/` + mark + `", "value": true}`
	field := `"` + mark + `": true`
	switch patch[start] {
	case '[':
		return patch[:start+1] + operation + ", " + patch[start+1:]
	case '{':
		return patch[:start+1] + field + ", " + patch[start+1:]
	case '-':
		return patch[:start] + "- " + operation + "\n" + indentation + patch[start:]
	}
	return patch[:start] + field + "\n" + indentation + patch[start:]
}

// withoutMarks drops the marks of an object. The library writes each top-level field at the start of a line.
func withoutMarks(object string) string {
	if !strings.Contains(object, markPrefix) {
		return object
	}
	var kept strings.Builder
	for line := range strings.Lines(object) {
		isMark := strings.HasPrefix(line, markPrefix) && strings.HasSuffix(line, "x: true\n")
		if !isMark {
			kept.WriteString(line)
		}
	}
	return kept.String()
}

// hashedName matches the line of a name that ends with a hash.
var hashedName = regexp.MustCompile(`^  name: .*-` + kustomize.NameHash + `\W*$`)

// mayDependOnMark reports whether an object may be another than in a build without marks. A patch can copy a mark into a field.
// The hash in a name covers the whole object, unless that is a ConfigMap or a Secret.
func mayDependOnMark(object string) bool {
	if strings.Contains(object, markPrefix) {
		return true
	}
	if strings.Contains(object, "\nkind: ConfigMap\n") || strings.Contains(object, "\nkind: Secret\n") {
		return false
	}
	for line := range strings.Lines(object) {
		if strings.HasPrefix(line, "  name: ") && hashedName.MatchString(line) { // The pattern alone is slow.
			return true
		}
	}
	return false
}
