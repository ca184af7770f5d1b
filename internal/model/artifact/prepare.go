package artifact

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxObject is etcd's default size limit for an object, in bytes (--max-request-bytes).
const maxObject = 3 << 19

// foldKind returns a key for id that ignores the case of the kind.
func foldKind(id layout.ObjectID) string {
	return strings.Join([]string{id.Group, strings.ToLower(id.Kind), id.Namespace, id.Name}, "/")
}

// prepare checks one object and sets its namespace and sync options.
func (p *preparer) prepare(i *Item) {
	metadata, err := i.Object.metadata()
	if err != nil {
		i.addFinding(finding.Error, ruleWrite, "cannot parse the resource: "+err.Error(), "simplify the YAML at its source")
		return
	}
	if i.Owner = owner(metadata); i.Release.Release == "" && (app.ID{Namespace: i.Release.Namespace, Release: i.Owner}).Validate() == nil {
		i.Release.Release = i.Owner
	}
	if i.Object.Kind() == (GroupKind{"argoproj.io", "Application"}) {
		i.addFinding(finding.Error, ruleApplication, "an Application cannot be a release artifact",
			"remove it from the release, or use "+finding.Command("kubectl apl migrate APP"))
		return
	}
	changes, ok := p.resolveNamespace(i)
	if !ok {
		return
	}
	if app.IsTeam(i.Object.ID.Namespace) {
		i.Left = "team namespace: a folder in git would make apl-operator enable pruning there"
		return
	}
	if metadata, err = p.declare(i, metadata); err != nil || i.Left != "" {
		if err != nil {
			i.addFinding(finding.Error, ruleWrite, "cannot write the resource as declared: "+err.Error(), "export it with "+
				finding.Command("kubectl apl export"))
		}
		return
	}
	annotations := stringMap(metadata["annotations"])
	if isTest(annotations) {
		i.Left = "Helm test: Argo CD never creates it"
		return
	}
	p.checkDuplicate(i)
	if i.Object.Kind() == (GroupKind{"", "Secret"}) {
		if data, err := hasData(i.Object); err != nil || data {
			i.addFinding(finding.Error, RuleSecret, "a Secret with data must not be committed",
				"use a SealedSecret or an ExternalSecret, or skip it under secrets: in .apl.yaml, with a reason")
			i.Object.Text = nil
			return
		}
	}
	p.scan(i)
	i.addWarnings(annotations)
	i.Protected = protected(annotations[syncOptions])
	if !i.Protected && p.shouldProtect(i.Object.Kind()) {
		changes = append(changes, i.protect(annotations[syncOptions]))
		i.Protected = true
	}
	p.write(i, changes)
}

func (p *preparer) shouldProtect(kind GroupKind) bool {
	_, holds := p.dataKinds[kind]
	return p.Protect == ProtectAll || p.Protect != ProtectNone && holds
}

// resolveNamespace sets the object's namespace and returns the matching changes to its text. If the namespace cannot be
// determined, it adds an error finding and returns false.
func (p *preparer) resolveNamespace(i *Item) (changes []change, ok bool) {
	kind := i.Object.Kind()
	namespaced, known := p.Scopes.Namespaced(kind)
	id := &i.Object.ID
	switch {
	case !known:
		i.addFinding(finding.Error, ruleUnknownKind, fmt.Sprintf("cannot tell whether kind %s is namespaced", kind),
			"pass its CRD with --crds FILE, or use a cluster that serves it")
		return nil, false
	case !namespaced && id.Namespace != "":
		// kubectl, Argo CD and the API server also drop the namespace of a cluster-scoped object.
		stray := id.Namespace
		id.Namespace = ""
		i.addFinding(finding.Warning, ruleNamespace, fmt.Sprintf("metadata.namespace %s is dropped: kind %s is cluster-scoped", stray, kind), "")
		return []change{{path: []string{"metadata", "namespace"}, remove: true}}, true
	case namespaced && id.Namespace == "" && i.Release.Namespace == "":
		i.addFinding(finding.Error, ruleNoRelease, "no namespace on the resource or its release", "set the release's namespace with -n")
		return nil, false
	case namespaced && id.Namespace == "":
		id.Namespace = i.Release.Namespace
		return []change{{path: []string{"metadata", "namespace"}, value: id.Namespace}}, true
	}
	return nil, true
}

// write applies changes to the object's text. The namespace is inserted last, so that it directly follows the name.
func (p *preparer) write(i *Item, changes []change) {
	if len(changes) == 2 {
		changes[0], changes[1] = changes[1], changes[0]
	}
	if len(changes) > 0 {
		out, err := i.Object.edit(changes...)
		if err != nil {
			i.addFinding(finding.Error, ruleWrite, "cannot write the resource: "+err.Error(), "simplify the YAML at its source")
			return
		}
		i.Object = out
	}
}

func hasData(o Object) (bool, error) {
	tree, err := values.DecodeObject("", o.Text)
	return len(SecretData(tree)) > 0, err
}

// scan searches the object for secrets. It runs before the text is edited, so that positions map to the stream.
func (p *preparer) scan(i *Item) {
	if p.Scanner == nil {
		return
	}
	for _, f := range p.Scanner.Scan(i.Release, i.Object.Place(), i.Object.Text) {
		if f.App = appOf(i.Release); f.File == "" {
			switch f.File = i.Source; {
			case i.Object.rewritten:
				f.Column = 0
			case f.Column > 0:
				f.Column += i.Object.indent
			}
			f.Line = i.Object.lineOf(f.Line)
		}
		i.Findings = append(i.Findings, f)
	}
}

// isTest reports whether the annotations mark an object that only helm test uses.
func isTest(annotations map[string]string) bool {
	events := annotations["helm.sh/hook"]
	for event := range strings.SplitSeq(events, ",") {
		if !slices.Contains([]string{"test", "test-success", "test-failure"}, strings.TrimSpace(event)) {
			return false
		}
	}
	return annotations["argocd.argoproj.io/hook"] == ""
}

// addWarnings warns about hooks, quoted names, generated names and oversized objects.
func (i *Item) addWarnings(annotations map[string]string) {
	for _, key := range []string{"helm.sh/hook", "argocd.argoproj.io/hook"} {
		if annotations[key] != "" && annotations[key] != "crd-install" { // Argo CD does not treat crd-install as a hook
			i.addFinding(finding.Warning, ruleHook, fmt.Sprintf("hook (annotation %s): Argo CD recreates it on every sync of the folder", key),
				"to make it permanent, remove the annotation at its source")
		}
	}
	if words := i.Object.words; len(words) > 0 {
		i.addFinding(finding.Warning, ruleWord, strings.Join(words, " and ")+" would parse as a boolean, so it is written in quotes",
			"quote it at its source")
	}
	if i.Object.Generated {
		i.addFinding(finding.Warning, ruleGenerated, "only metadata.generateName is set: Argo CD creates a new resource on every sync",
			"set metadata.name at its source")
	}
	if size := len(i.Object.Text); size > maxObject {
		i.addFinding(finding.Warning, ruleSize, fmt.Sprintf("the resource is %.1f MiB, over etcd's limit of 1.5 MiB",
			float64(size)/(1<<20)), "make it smaller at its source")
	}
}
