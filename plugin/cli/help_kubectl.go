package cli

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file translates a command line of kubectl into the command of ours that does the same in git. If the line has a part that
// cannot be translated, the advice has placeholders: a whole command without that part would do something else.

// kubectlLine holds the arguments after a command of kubectl. Each flag with a value has the form --name=value.
type kubectlLine struct {
	words []string
	// ours holds the flags that our commands have too, and others the rest, except for those that change nothing in git.
	ours, others []string
	// hasUnknownFlag is true if a flag may have taken the next word as its value.
	hasUnknownFlag bool
}

func splitKubectlLine(args []string) (line kubectlLine) {
	longNames := map[string]string{"-n": "--namespace", "-f": "--filename", "-m": "--message", "-o": "--output", "-y": "--yes"}
	ourValues := []string{"--app", "--repo", "--charts", "--namespace", "--message", "--file"}
	ourSwitches := []string{"--write", "--push", "--wait", "--yes", "--fetch", "--offline"}
	otherValues := []string{"--filename", "--replicas", "--output", "--image"}
	withoutEffect := []string{"--overwrite", "--save-config", "--output", "--dry-run"}
	isDryRun := false
	for i := 0; i < len(args); i++ {
		name, value, hasValue := strings.Cut(args[i], "=")
		if long, isShort := longNames[name]; isShort {
			name = long
		}
		takesValue := slices.Contains(ourValues, name) || slices.Contains(otherValues, name)
		if takesValue && !hasValue && i+1 < len(args) {
			i++
			value, hasValue = args[i], true
		}
		flag := name
		if hasValue {
			flag += "=" + value
		}
		switch {
		case !strings.HasPrefix(name, "-"):
			line.words = append(line.words, flag)
		case slices.Contains(withoutEffect, name):
			isDryRun = isDryRun || name == "--dry-run"
		case slices.Contains(ourValues, name), slices.Contains(ourSwitches, name):
			line.ours = append(line.ours, flag)
		default:
			line.others = append(line.others, flag)
			line.hasUnknownFlag = line.hasUnknownFlag || !takesValue
		}
	}
	if isDryRun {
		line.ours = slices.DeleteFunc(line.ours, func(flag string) bool { return slices.Contains([]string{"--write", "--push", "--wait"}, flag) })
	}
	return line
}

// hasOnly reports whether the line has the given flag of kubectl, and no other.
func (l kubectlLine) hasOnly(name string) bool {
	return len(l.others) > 0 && !slices.ContainsFunc(l.others, func(flag string) bool { return !isFlag(flag, name) })
}

// isFlag reports whether an argument is the named flag with a value.
func isFlag(argument, name string) bool { return strings.HasPrefix(argument, name+"=") }

func errInstead(typed, job string, command finding.Advice) error {
	return finding.Errorf("there is no command %s; %s with %s", typed, job, command)
}

func insteadOfScale(line kubectlLine) error {
	args := []string{"KIND/NAME", "COUNT"}
	switch {
	case len(line.words) > 0 && line.hasOnly("--replicas"):
		args = append(line.words, strings.TrimPrefix(line.others[0], "--replicas="))
	case len(line.words) > 1 && line.others == nil && strings.Trim(line.words[len(line.words)-1], "0123456789") == "":
		args = line.words
	}
	return errInstead("scale", "set the number of pods", finding.Command("kubectl apl set replicas", args...).With(line.ours...))
}

// insteadOfMetadata answers annotate and label. The field is "annotations" or "labels".
func insteadOfMetadata(typed, field string, line kubectlLine) error {
	var target []string
	changes := map[string]any{}
	for _, word := range line.words {
		if key, value, isSet := strings.Cut(word, "="); isSet {
			changes[key] = value
		} else if key, isRemoved := strings.CutSuffix(word, "-"); isRemoved {
			changes[key] = nil
		} else {
			target = append(target, word)
		}
	}
	object := strings.Join(target, "/")
	if strings.Count(object, "/") != 1 || line.others != nil {
		object = "KIND/NAME"
	}
	if len(changes) == 0 || line.hasUnknownFlag {
		changes = map[string]any{"KEY": "VALUE"}
	}
	patch := phrase.JSON(map[string]any{"metadata": map[string]any{field: changes}})
	command := finding.Command("kubectl apl patch", object, "--type", "merge", "-p", patch)
	return errInstead(typed, "change the "+field+" of an object", command.With(line.ours...))
}

func insteadOfCreate(line kubectlLine) error {
	isNamespace := func(flag string) bool { return isFlag(flag, "--namespace") }
	ours := slices.DeleteFunc(slices.Clone(line.ours), isNamespace)
	if !slices.ContainsFunc(ours, func(flag string) bool { return isFlag(flag, "--app") }) {
		ours = append([]string{"--app", "APP"}, ours...)
	}
	apply := finding.Command("kubectl apl apply")
	switch {
	case len(line.words) == 0 && line.hasOnly("--filename"):
		for _, flag := range line.others {
			apply = apply.With("-f", strings.TrimPrefix(flag, "--filename="))
		}
	case len(line.words) < 2:
		apply = apply.With("-f", "FILE")
	case line.words[0] == "secret": // Its flags are not repeated, because they can have the secret.
		return errInstead("create", "a plain Secret must not be in git, so add a SealedSecret or an ExternalSecret", apply.With("-f", "FILE").With(ours...))
	default:
		// Only kubectl knows the flags of each kind, and a literal can be a secret, so those stay a placeholder.
		flags := slices.Concat(line.others, group.Where(line.ours, isNamespace))
		create := finding.Command("kubectl create", line.words...).With(flags...)
		if line.hasUnknownFlag {
			create = finding.Command("kubectl create", line.words[0], "NAME", "FLAGS")
		}
		apply = create.With("--dry-run=client", "-o", "yaml") + " | " + apply.With("-f", "-")
	}
	return errInstead("create", "add objects to an app", apply.With(ours...))
}

func insteadOfTree(line kubectlLine) error {
	isOfReader := func(flag string) bool {
		name, _, _ := strings.Cut(flag, "=")
		return slices.Contains([]string{"--repo", "--charts", "--fetch", "--offline"}, name)
	}
	flags := group.Where(line.ours, isOfReader)
	if len(line.words) != 1 || line.others != nil {
		return finding.Errorf("there is no command tree; list the apps with %s, and their workloads with %s",
			finding.Command("kubectl apl get", flags...), finding.Command("kubectl apl get --workloads", flags...))
	}
	return finding.Errorf("there is no command tree; list the app's workloads with %s, or print all its objects with %s",
		finding.Command("kubectl apl get --workloads", line.words...).With(flags...), finding.Command("kubectl apl render", line.words...).With(flags...))
}
