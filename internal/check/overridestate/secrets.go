package overridestate

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Secrets returns an error for each secret that only overrides.yaml has. A secret that a value file has too is reported
// or accepted there.
func (a App) Secrets(detector *secret.Detector) (findings []finding.Finding) {
	report := func(hit secret.Hit, line int, next finding.Advice) {
		if f := hit.Finding(); f.Severity == finding.Error {
			findings = append(findings, finding.Finding{
				Rule: ruleSecret, Severity: finding.Error, App: a.ID.String(), File: settings.OverridesFile(a.ID), Line: line,
				Message: secret.NameRule(f.Message, f.Rule), Next: next + "; rotate the secret if it was committed",
			})
		}
	}
	for _, key := range a.Choices.Followed() {
		for _, edit := range a.Choices.follow[key.String()] {
			path := pathBelow(key, edit.Path)
			for _, hit := range a.ownSecrets(detector, path, edit) {
				report(hit, a.Choices.line(path), "record the edits again with "+a.command("--follow", detector.MaskPath(key)))
			}
		}
	}
	if a.Choices.doc != nil {
		a.Choices.doc.Comments(func(line int, comment string) {
			for _, hit := range detector.ScanComment(comment) {
				report(hit, line+hit.Line-1, "remove the comment")
			}
		})
	}
	return findings
}

// line returns the line of an edit, or 0 if the choices were not read from a file.
func (c Choices) line(path treediff.Path) int {
	if c.doc == nil {
		return 0
	}
	line, _ := c.doc.Position(values.Path{}.Key("follow").Key(itempath.String(path)))
	return line
}

// ownSecrets scans each value of an edit in its place, because an item's name can mark its value as a secret.
func (a App) ownSecrets(detector *secret.Detector, path treediff.Path, edit treediff.Edit) (hits []secret.Hit) {
	for _, value := range valuesOf(edit) {
		tree := inPlace(path, value)
		for _, hit := range detector.Scan(tree) {
			found, isValue := values.Lookup(tree, hit.Path)
			if !isValue || !has(a.Managed.Values, found) && !has(a.Custom.Values, found) {
				hits = append(hits, hit)
			}
		}
	}
	return hits
}

func valuesOf(edit treediff.Edit) (all []any) {
	switch {
	case edit.Items != nil:
		all = append(all, edit.Items.Add)
		for _, change := range edit.Items.Change {
			all = append(all, slices.DeleteFunc([]any{change.Was, change.Value}, treediff.IsAbsent))
		}
		for _, label := range edit.Items.Had {
			if isScalar := !strings.HasPrefix(label, "#") && !strings.Contains(label, "name="); isScalar {
				all = append(all, []any{label})
			}
		}
	case edit.Lines != nil:
		for _, h := range edit.Lines.Hunks {
			for _, lines := range [][]string{h.After, h.Remove, h.Add, h.Before} {
				all = append(all, strings.Join(lines, "\n"))
			}
		}
	default:
		all = slices.DeleteFunc([]any{edit.Value, edit.Was}, treediff.IsAbsent)
	}
	return all
}

// inPlace returns a tree that has a value at a path. Each item on the way has the fields of its selector.
func inPlace(path treediff.Path, value any) map[string]any {
	for _, step := range slices.Backward(path) {
		if step.Item == nil {
			value = map[string]any{step.Key: value}
			continue
		}
		item := map[string]any{}
		for _, field := range step.Item {
			item[field.Name] = field.Value
		}
		fields, _ := value.(map[string]any)
		value = []any{values.Merge(item, fields)}
	}
	tree, _ := value.(map[string]any)
	return tree
}

// has reports whether a tree has a value, also as a part of a string.
func has(tree map[string]any, value any) bool {
	return strings.Contains(phrase.JSON(tree), strings.Trim(phrase.JSON(value), `"`))
}
