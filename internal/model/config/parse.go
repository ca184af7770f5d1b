package config

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// The keys of the file and of its entries, in the order in which messages list them.
const (
	keysOfFile      = "exclude, secrets, rules, inputs, argocd, helm, preview, recording"
	keysOfPreview   = "ignore, hide, dataLoss, accept"
	keysOfLoss      = "app, object, reason"
	keysOfAccepted  = "app, rule, reason"
	keysOfHidden    = "kind, name, field"
	keysOfInputs    = "releases, managed, charts, helmfile, repoURL, revision, apps, tenants, defaults"
	keysOfExclude   = "app, reason"
	keysOfException = "app, file, path, rule, reason"
	keysOfRule      = "rule, severity, reason"
)

// Parse parses the text of .apl.yaml. The name identifies the file in errors. An empty file gives the zero Config.
// Aliases and merge keys are expanded, and empty documents are ignored.
//
// An invalid file gives an *Error with all problems. Unknown or repeated keys, entries without a reason and a second
// document are invalid, so that a typo cannot silently disable an entry.
func Parse(name string, text []byte) (*Config, error) {
	if len(text) > MaxSize {
		return nil, newError(name, []Problem{{
			Message: fmt.Sprintf("file too large: %d bytes, limit %d", len(text), MaxSize),
			Next:    "check that this is the file you mean",
		}})
	}
	r := &reader{config: &Config{}}
	r.documents(text)
	if len(r.problems) > 0 {
		return nil, newError(name, r.problems)
	}
	return r.config, nil
}

type reader struct {
	config   *Config
	problems []Problem
}

func (r *reader) problem(n *yaml.Node, message string, next finding.Advice) {
	next = cmp.Or(finding.Prose(yamltext.Pasted(n.Value)), next)
	r.problems = append(r.problems, Problem{Line: max(n.Line, 1), Column: max(n.Column, 1), Message: message, Next: next})
}

func (r *reader) file(root *yaml.Node) {
	entries := r.mapping(root, "the file", keysOfFile)
	for _, n := range r.list(entries["exclude"], "exclude") {
		r.exclusion(n)
	}
	for _, n := range r.list(entries["secrets"], "secrets") {
		r.exception(n)
	}
	for _, n := range r.list(entries["rules"], "rules") {
		r.rule(n)
	}
	if n := entries["inputs"]; n != nil && !isNull(n) {
		r.inputs(n)
	}
	if n := entries["helm"]; n != nil && !isNull(n) {
		var err error
		r.config.Helm, err = helmversion.ParseMajor(n.Value)
		if err != nil || n.Kind != yaml.ScalarNode {
			r.problem(n, "unknown Helm version", "use auto, 3 or 4")
		}
	}
	if n := entries["argocd"]; n != nil && !isNull(n) {
		r.argoCD(n)
	}
	if n := entries["preview"]; n != nil && !isNull(n) {
		r.preview(n)
	}
	if n := entries["recording"]; n != nil && !isNull(n) {
		next := "name a folder in this repo that " + finding.Command("kubectl apl record") + " has written"
		r.config.Recording = path.Clean(r.text(root, entries, "recording", next))
		if !fs.ValidPath(r.config.Recording) {
			r.problem(n, "the recording is not below this file's folder", next)
		}
	}
	r.checkDuplicates()
}

// argoCD reads the version as it is written, so that YAML does not turn 3.10 into the number 3.1. Call it after reading helm.
func (r *reader) argoCD(n *yaml.Node) {
	version, err := argoversion.Parse(n.Value)
	if err != nil || n.Kind != yaml.ScalarNode {
		r.problem(n, "unknown version of Argo CD", "write a version number, such as 3.5.13")
		return
	}
	r.config.ArgoCD = n.Value
	if r.config.Helm == helmversion.Auto {
		r.config.Helm = helmversion.Of(version)
		r.config.HelmFollowsArgoCD = true
	}
}

func (r *reader) preview(n *yaml.Node) {
	const next = `write it as in .gitignore, in quotes: "examples/" or "!examples/live"`
	fields := r.mapping(n, "preview", keysOfPreview)
	for _, item := range r.list(fields["ignore"], "ignore") {
		pattern := r.text(n, map[string]*yaml.Node{"the pattern": item}, "the pattern", next)
		r.config.PreviewIgnore = append(r.config.PreviewIgnore, pattern)
	}
	for _, item := range r.list(fields["hide"], "hide") {
		r.hiddenChange(item)
	}
	for _, item := range r.list(fields["dataLoss"], "dataLoss") {
		r.acceptedLoss(item)
	}
	for _, item := range r.list(fields["accept"], "accept") {
		r.acceptance(item)
	}
}

func (r *reader) acceptedLoss(n *yaml.Node) {
	fields := r.mapping(n, "an entry of dataLoss", keysOfLoss)
	if fields == nil {
		return
	}
	entry := Acceptance{
		Rule:   RuleDataLoss,
		App:    r.text(n, fields, "app", "name the app as the preview does"),
		Reason: r.text(n, fields, "reason", "say why the data may be deleted"),
	}
	if fields["object"] != nil { // The entries of earlier releases have none, and accept nothing.
		entry.Object = r.text(n, fields, "object", "write it as NAMESPACE/KIND/NAME, as the preview prints it")
	}
	r.config.PreviewAccepted = append(r.config.PreviewAccepted, entry)
}

func (r *reader) acceptance(n *yaml.Node) {
	fields := r.mapping(n, "an entry of accept", keysOfAccepted)
	if fields == nil {
		return
	}
	r.config.PreviewAccepted = append(r.config.PreviewAccepted, Acceptance{
		App:    r.text(n, fields, "app", "name the app as the preview does"),
		Rule:   r.text(n, fields, "rule", "name the rule as the preview does"),
		Reason: r.text(n, fields, "reason", "say why the change is intended"),
	})
}

func (r *reader) hiddenChange(n *yaml.Node) {
	const next = "write it as the preview shows it, such as ConfigMap or spec.template.metadata.annotations"
	fields := r.mapping(n, "an entry of hide", keysOfHidden)
	if fields == nil {
		return
	}
	optional := func(key string) string {
		if fields[key] == nil {
			return ""
		}
		return r.text(n, fields, key, next)
	}
	hidden := HiddenChange{Kind: optional("kind"), Name: optional("name"), Field: optional("field")}
	if fields["kind"] == nil && fields["field"] == nil {
		r.problem(n, "the entry has neither a kind nor a field", "add one of them")
	}
	if strings.HasPrefix(hidden.Field, "/") || strings.HasPrefix(hidden.Field, ".") {
		r.problem(fields["field"], "field does not start with a key", next)
	}
	r.config.PreviewHide = append(r.config.PreviewHide, hidden)
}

func (r *reader) inputs(n *yaml.Node) {
	r.config.Inputs = map[string]Input{}
	fields := r.mapping(n, "inputs", keysOfInputs)
	for key := range strings.SplitSeq(keysOfInputs, ", ") {
		items := []*yaml.Node{fields[key]}
		if items[0] == nil {
			continue
		}
		if key == "tenants" && items[0].Kind == yaml.SequenceNode {
			items = r.list(items[0], key)
		}
		name := key
		for i, at := range items {
			value := r.text(n, map[string]*yaml.Node{key: at}, key, "set it to a string, or remove the key")
			r.config.Inputs[name] = Input{Value: value, Line: at.Line, Column: at.Column}
			name = fmt.Sprintf("%s[%d]", key, i+1)
		}
	}
}

func (r *reader) exclusion(n *yaml.Node) {
	fields := r.mapping(n, "an entry of exclude", keysOfExclude)
	if fields == nil {
		return
	}
	e := Exclusion{Line: n.Line, Column: n.Column}
	e.App = r.app(n, fields)
	e.Reason = r.text(n, fields, "reason", "say why the app is excluded")
	r.config.Exclude = append(r.config.Exclude, e)
}

func (r *reader) exception(n *yaml.Node) {
	fields := r.mapping(n, "an entry of secrets", keysOfException)
	if fields == nil {
		return
	}
	e := Exception{Line: n.Line, Column: n.Column}
	if e.File = r.settingsFile(n, fields); e.File == "" {
		e.App = r.app(n, fields)
	}
	e.Path = r.text(n, fields, "path", "use the finding's path, such as auth.password")
	e.Rule = r.text(n, fields, "rule", "use the finding's rule, such as secret-named-key")
	e.Reason = r.text(n, fields, "reason", "say why the value is safe to commit")
	r.config.Secrets = append(r.config.Secrets, e)
}

func (r *reader) rule(n *yaml.Node) {
	fields := r.mapping(n, "an entry of rules", keysOfRule)
	if fields == nil {
		return
	}
	const next = "use error, warning, info or off"
	e := Rule{Line: n.Line, Column: n.Column}
	e.Rule = r.text(n, fields, "rule", "use the finding's rule, such as stray-file")
	e.Severity = finding.Severity(r.text(n, fields, "severity", next))
	switch e.Severity {
	case finding.Error, finding.Warning, finding.Info, Off, "": // r.text has already reported a missing severity
	default:
		r.problem(fields["severity"], "unknown severity", next)
	}
	e.Reason = r.text(n, fields, "reason", "say why the severity is overridden")
	r.config.Rules = append(r.config.Rules, e)
}

// settingsFile returns the value of an exception's "file" key, or "" if it has no such key.
func (r *reader) settingsFile(n *yaml.Node, fields map[string]*yaml.Node) string {
	if fields["file"] == nil {
		return ""
	}
	const next = "use a path from the repo root, such as env/settings/apps.yaml"
	if fields["app"] != nil {
		r.problem(fields["file"], "the entry has both file and app", "use app for an app's values, file for a settings file")
	}
	file := r.text(n, fields, "file", next)
	if file != "" && !strings.HasPrefix(file, "env/settings/") {
		r.problem(fields["file"], "file is not under env/settings/", next)
	}
	if file == "" {
		return "env/settings/" // a placeholder: with "", the caller would also report a missing app
	}
	return file
}

// checkDuplicates reports duplicate entries. Each entry gives a reason, and one of the reasons would be ignored.
func (r *reader) checkDuplicates() {
	const next = "keep one of the two"
	excluded := map[app.ID]int{}
	for _, e := range r.config.Exclude {
		if line, ok := excluded[e.App]; ok && e.App != (app.ID{}) {
			r.problem(&yaml.Node{Line: e.Line, Column: e.Column}, fmt.Sprintf("%q is already excluded at line %d", e.App, line), next)
			continue
		}
		excluded[e.App] = e.Line
	}
	type place struct {
		id               app.ID
		file, path, rule string
	}
	accepted := map[place]int{}
	for _, e := range r.config.Secrets {
		p := place{e.App, e.File, e.Path, e.Rule}
		if e.App == (app.ID{}) && e.File == "" || e.Path == "" || e.Rule == "" {
			continue // already reported as incomplete
		}
		if line, ok := accepted[p]; ok {
			r.problem(&yaml.Node{Line: e.Line, Column: e.Column}, fmt.Sprintf("this path and rule are already accepted at line %d", line), next)
			continue
		}
		accepted[p] = e.Line
	}
	set := map[string]int{}
	for _, e := range r.config.Rules {
		if line, ok := set[e.Rule]; ok && e.Rule != "" {
			r.problem(&yaml.Node{Line: e.Line, Column: e.Column}, fmt.Sprintf("the rule's severity is already set at line %d", line), next)
			continue
		}
		set[e.Rule] = e.Line
	}
}
