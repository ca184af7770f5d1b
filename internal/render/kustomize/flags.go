package kustomize

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// The build options without which Kustomize refuses some kustomizations.
const (
	Unrestricted = "--load-restrictor LoadRestrictionsNone"
	EnableHelm   = "--enable-helm"
)

// ManagedByLabel is the build option that labels all objects with the version of Kustomize.
const ManagedByLabel = "--enable-managedby-label"

// Flags is kustomize.buildOptions of argocd-cm.
type Flags struct {
	// From names the file or the flag that has them. It is empty if they are unknown.
	From string
	// On holds those of the constants above that are set.
	On          []string
	APIVersions []string
}

// Has reports whether one of the constants above is set.
func (f Flags) Has(option string) bool { return slices.Contains(f.On, option) }

// Add adds the options in a text. Those that do not affect the objects here, such as for plugins, are passed over.
func (f *Flags) Add(from, text string) error {
	added := Flags{From: from, On: slices.Clone(f.On), APIVersions: slices.Clone(f.APIVersions)}
	for words := strings.Fields(text); len(words) > 0; words = words[1:] {
		name, value, hasValue := strings.Cut(strings.ReplaceAll(words[0], "_", "-"), "=")
		if !hasValue && len(words) > 1 && !strings.HasPrefix(words[1], "-") {
			words = words[1:]
			value = words[0]
		}
		switch name {
		case "--load-restrictor":
			if value == "LoadRestrictionsNone" || value == "none" {
				added.On = append(added.On, Unrestricted)
			}
		case EnableHelm, ManagedByLabel:
			if value != "false" {
				added.On = append(added.On, name)
			}
		case "--enable-alpha-plugins": // Kustomize counts Helm among the plugins.
			if value != "false" {
				added.On = append(added.On, EnableHelm)
			}
		case "--helm-api-versions":
			added.APIVersions = append(added.APIVersions, value)
		case "--helm-kube-version": // Argo CD passes its own after it.
		case "--helm-command", "--helm-debug", "--reorder", "--stack-trace", "--enable-exec", "--enable-star",
			"--network", "--network-name", "--mount", "--env", "-e", "--as-current-user":
		default:
			return fmt.Errorf("%s: kustomize build has no option %q", from, name)
		}
	}
	added.On = group.Once(added.On)
	*f = added
	return nil
}

// setting matches the build options in argocd-cm or a patch for it, in the values of Argo CD's chart, and in the
// resource of its operator. They can go on in the next lines.
var setting = regexp.MustCompile(`(?m)^[^#\n]*kustomize(?:\.b|B)uildOptions["']?(?:\s+value)?[ \t]*[:=][ \t|>+-]*?\s*["']?` +
	`(--[^"'#\n]*(?:\n[ \t]+(?:--\w|LoadRestrictions)[^"'#\n]*)*)`)

// Find adds the options that a file sets for Argo CD. It passes over those that it cannot read, such as a template.
func (f *Flags) Find(name string, text []byte) {
	if !bytes.Contains(text, []byte("uildOptions")) {
		return
	}
	for _, m := range setting.FindAllSubmatch(text, -1) {
		if !bytes.Contains(m[1], []byte("{{")) {
			_ = f.Add(name, string(m[1])) // After an error, the flags are unchanged.
		}
	}
}
