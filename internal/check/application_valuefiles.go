package check

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// valueFiles checks that helm.valueFiles is exactly the app's managed file, then its custom file. docs/design/argocd.md
// describes how Argo CD treats other lists.
func (s *subject) valueFiles() []placed {
	if !s.known {
		return nil
	}
	source, helm := s.sources[s.chart], s.at(s.chart).Key("helm")
	if source.Helm() == nil {
		return []placed{errorAt(helm, RuleOrder, "helm is missing: no value files are read, and the release is named after the Application",
			finding.Prose("set releaseName: "+s.id.Release+", and "+s.valueFilesHint()))}
	}
	at := helm.Key("valueFiles")
	list, _ := source.Helm()["valueFiles"].([]any)
	if len(list) == 0 {
		return []placed{errorAt(at, RuleOrder, "no value files: only chart defaults apply", finding.Prose(s.valueFilesHint()))}
	}
	return s.order(list, at)
}

// order reports each wrong entry of helm.valueFiles. It also reports an unlisted managed or custom file, unless one of
// the wrong entries could be a misspelling of that file.
func (s *subject) order(list []any, at values.Path) (out []placed) {
	slots, why := make([]int, len(list)), make([]string, len(list))
	for i, item := range list {
		entry, _ := item.(string)
		slots[i], why[i] = s.slotOf(entry)
	}
	managed, custom := slices.Index(slots, 0), slices.Index(slots, 1)
	if behind := slices.Index(slots[managed+1:], 1); behind >= 0 {
		custom = managed + 1 + behind // if the custom file is listed twice, keep the entry after the managed file
	}
	kept := []int{managed, custom}
	for i, slot := range slots {
		switch {
		case slot >= 0 && i != kept[slot]:
			why[i] = fmt.Sprintf("duplicate of valueFiles[%d]: precedence depends on the Argo CD version", kept[slot])
		case why[i] == "" && i == custom && managed > custom:
			why[i] = "the custom file is listed first, so managed values override it"
		}
		if why[i] != "" {
			out = append(out, errorAt(at.Index(i), RuleOrder, why[i], finding.Prose(s.valueFilesHint())))
		}
	}
	single := len(list) == 1 && !strings.Contains(fmt.Sprint(list[0]), "*") // only a glob can match both files
	if slot := slices.Index(kept, -1); slot >= 0 && (single || !slices.Contains(slots, -1)) {
		out = append(out, errorAt(at, RuleOrder, [...]string{
			"the managed file is not listed, so platform values are not applied",
			"the custom file is not listed, so overrides have no effect"}[slot], finding.Prose(s.valueFilesHint())))
	}
	return out
}

// slotOf returns 0 if the entry names the managed file, 1 if it names the custom file, and -1 otherwise. The second
// result describes any problem with the entry.
func (s *subject) slotOf(entry string) (slot int, why string) {
	if slot := slices.Index(layout.ValueFiles(s.id), entry); slot >= 0 {
		return slot, "" // subject.reference checks that the ref exists
	}
	file, refused := s.ResolveValueFile(s.sources[s.chart], entry)
	switch slot = slices.Index([]string{layout.ManagedFile(s.id), layout.CustomFile(s.id)}, file.Path); {
	case refused != "":
		return -1, refused
	case !strings.HasPrefix(entry, "$"+layout.ValuesRef+"/"):
		return -1, "value file is not from the values source"
	case slot < 0:
		place, _ := layout.Parse(file.Path)
		if other, ok := place.(layout.Values); ok {
			return -1, "value file belongs to another app, " + other.ID.String()
		}
		return -1, "not the app's managed or custom file"
	}
	return slot, "non-canonical path: kubectl apl does not recognize the Application"
}

func (s *subject) valueFilesHint() string {
	files := layout.ValueFiles(s.id)
	return fmt.Sprintf("set valueFiles to exactly %s, then %s", files[0], files[1])
}

// inlineValues checks that no Helm option overrides the value files or allows a sync without them.
func (s *subject) inlineValues() (out []placed) {
	next := "move the values to the app's custom file"
	if s.known {
		next = "move the values to " + layout.CustomFile(s.id)
	}
	for _, key := range s.sources[s.chart].Inline() {
		switch at := s.at(s.chart).Key("helm").Key(key); key {
		case "values", "valuesObject", "parameters", "fileParameters":
			out = append(out, errorAt(at, RuleInline, "helm."+key+" overrides both value files", finding.Prose(next)))
		case "ignoreMissingValueFiles":
			out = append(out, errorAt(at, RuleOrder, key+" can deploy chart defaults if a value file is missing", "remove it"))
		}
	}
	return out
}
