package workload

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Subcommand is a subcommand of set.
type Subcommand struct {
	Name, Arguments, Short, Example string
	// Flags names its own flags, as they are typed.
	Flags []string
	// Setting is the platform's own setting for all apps, and AppSettings are its keys in the settings of one app.
	Setting     string
	AppSettings []string

	field field
	// isArgument tells an argument from a target. If it is nil, the subcommand takes only targets.
	isArgument func(text string) bool
	parse      func(arguments []string, flags Flags) ([]edit, error)
}

// Flags holds the flags of all subcommands.
type Flags struct {
	Container string
	// From is the app whose images take the place of the arguments.
	From                         string
	Limits, Requests, FromSecret []string
	// Arguments holds the arguments that are typed as flags, as kubectl has them: --env NAME=VALUE and --replicas=3.
	Arguments []string
}

// edit is what one argument does to a field.
type edit struct {
	container string // It is "" unless the argument names one.
	apply     func(place)
	// variable is the name of a variable that gets a literal value, or is removed.
	variable string
	// mirror is set in place of apply by set registry, which changes no fixed field.
	mirror *mirror
	// retag is set in place of apply by set image IMAGE=TAG, which names no container.
	retag *Retag
}

// Subcommands returns the subcommands of set.
func Subcommands() []Subcommand {
	isEntry := func(text string) bool { return strings.Contains(text, "=") || strings.HasSuffix(text, "-") }
	return []Subcommand{{
		Name: "resources", Arguments: "[-c NAME] --limits=... --requests=...", Short: "Set resource limits and requests; a value of 0 removes one",
		Example: "deployment/wiki --limits=memory=2Gi", Flags: []string{"container", "limits", "requests"},
		AppSettings: []string{"resources"}, field: resources, parse: parseResources,
	}, {
		Name: "env", Arguments: "[-c NAME] NAME=VALUE... NAME-...", Short: "Set environment variables (NAME=VALUE) or remove them (NAME-)",
		Example: "deployment/wiki LOG_LEVEL=debug", Flags: []string{"container", "env", "from-secret"},
		field: env, isArgument: isEntry, parse: parseVariables,
	}, {
		Name: "image", Arguments: "CONTAINER=IMAGE...", Short: "Set an image (CONTAINER=IMAGE) or an image's tag (IMAGE=TAG)",
		Example: "deployment/wiki wiki=registry.example.com/wiki:2.1", Flags: []string{"from"},
		field: image, isArgument: isEntry, parse: parseImages,
	}, {
		Name: "registry", Arguments: "OLD=NEW...", Short: "Pull images from a mirror instead of a registry (OLD=NEW)",
		Example: "wiki docker.io=mirror.example.com/hub", isArgument: isEntry, parse: parseMirrors,
	}, {
		Name: "replicas", Arguments: "COUNT", Short: "Set the number of replicas", Example: "deployment/wiki 3",
		Flags: []string{"replicas"}, AppSettings: []string{"replicas", "autoscaling"}, field: replicas, parse: parseReplicas,
		isArgument: func(text string) bool { return strings.Trim(text, "0123456789") == "" },
	}, {
		Name: "node-selector", Arguments: "KEY=VALUE... KEY-...", Short: "Set a node selector (KEY=VALUE) or remove it (KEY-)",
		Example: "--all pool=infra --keep-going", Setting: "otomi.nodeSelector",
		field: nodeSelector, isArgument: isEntry, parse: parseEntries(validation.IsValidLabelValue),
	}, {
		Name: "toleration", Arguments: "KEY[=VALUE]:EFFECT[-]...", Short: "Add a toleration (KEY[=VALUE]:EFFECT); append - to remove it",
		Example: "wiki dedicated=infra:NoSchedule", field: tolerations, parse: parseTolerations,
		isArgument: func(text string) bool { return isEntry(text) || strings.Contains(text, ":") },
	}, {
		Name: "pod-annotation", Arguments: "KEY=VALUE... KEY-...", Short: "Set a pod annotation (KEY=VALUE) or remove it (KEY-)",
		Example: "deployment/wiki example.com/owner=docs", field: annotations, isArgument: isEntry,
		parse: parseEntries(func(string) []string { return nil }),
	}}
}

// Change is a parsed command line of set, apart from its targets.
type Change struct {
	// Literals holds the variables that the command line gives a value, by their names.
	Literals map[string]string

	field     field
	container string
	edits     []edit
}

// Parse splits the arguments into targets and a change, which is empty with flags.From. Its errors quote no value, which may be a secret.
func (s Subcommand) Parse(args []string, flags Flags) (targets []string, change Change, err error) {
	// In "deployment/wiki A=1 B=2", the targets end where the first argument of the change, A=1, begins.
	targetCount := len(args)
	if s.isArgument != nil && slices.ContainsFunc(args, s.isArgument) {
		targetCount = slices.IndexFunc(args, s.isArgument)
	}
	changeArgs := args[targetCount:]
	if flags.From != "" {
		if len(changeArgs) > 0 {
			return nil, change, errors.New("--from cannot be used with CONTAINER=IMAGE; leave one out")
		}
		return args, change, nil
	}
	isTarget := func(text string) bool { return !s.isArgument(text) }
	if slices.ContainsFunc(changeArgs, isTarget) {
		return nil, change, fmt.Errorf("expected the targets first, and then only %s; put a value with spaces in quotes", s.Arguments)
	}
	if slices.ContainsFunc(flags.Arguments, isTarget) {
		return nil, change, s.errUsage()
	}
	changeArgs = slices.Concat(changeArgs, flags.Arguments)
	change = Change{field: s.field, container: flags.Container, Literals: map[string]string{}}
	change.edits, err = s.parse(changeArgs, flags)
	if err != nil {
		return nil, change, err
	}
	if len(change.edits) == 0 {
		return nil, change, s.errUsage()
	}
	for _, argument := range changeArgs {
		if name, value, hasValue := strings.Cut(argument, "="); hasValue && s.field == env {
			change.Literals[name] = value
		}
	}
	return args[:targetCount], change, nil
}

func (s Subcommand) errUsage() error {
	return finding.Errorf("expected %s, as in %s", s.Arguments, finding.Command("kubectl apl set "+s.Name+" "+s.Example))
}

// Len returns the number of the change's arguments.
func (c Change) Len() int { return len(c.edits) }

// SetsReplicas reports whether the change sets the number of pods.
func (c Change) SetsReplicas() bool { return c.field == replicas }

// Spares reports whether the change skips the object o when the user targets a whole app. Only a node selector skips
// objects: a DaemonSet belongs on every node, so it must not move to a node pool with the rest of its app.
func (c Change) Spares(o manifest.Object) bool { return c.field == nodeSelector && RunsOnEveryNode(o) }

// Wanted returns a copy of an object with the change. It changes the named parts, of which "" is the object's own pods,
// or else those pods. It fails if the object has no such field or container.
func (c Change) Wanted(rendered manifest.Object, parts ...string) (_ map[string]any, err error) {
	if len(parts) == 0 {
		parts = []string{""}
	}
	wanted := rendered
	wanted.Tree = values.Copy(rendered.Tree)
	for _, name := range parts {
		for _, e := range c.edits {
			wanted.Tree, err = e.applyTo(object{Object: wanted, container: cmp.Or(e.container, c.container), part: name}, c.field)
			if err != nil {
				return nil, err
			}
		}
	}
	return wanted.Tree, nil
}

// applyTo returns the tree of an object with the edit of a field. It leaves the object as it is.
func (e edit) applyTo(o object, f field) (map[string]any, error) {
	original := o.Tree
	o.Tree = values.Copy(original)
	places, err := o.places(f)
	if err != nil {
		return nil, err
	}
	prepared := values.Copy(o.Tree)
	for _, p := range places {
		e.apply(p)
	}
	if values.Equal(prepared, o.Tree) { // Finding the places can add items to lists, which an idle edit must not leave behind.
		return original, nil
	}
	return o.Tree, nil
}

// parseResources returns an edit for each NAME=QUANTITY in --limits and --requests. A quantity of 0 removes the entry. An
// entry that already has an equal quantity keeps its spelling.
func parseResources(_ []string, flags Flags) (edits []edit, err error) {
	typed := map[string][]string{"limits": flags.Limits, "requests": flags.Requests}
	for _, kind := range []string{"limits", "requests"} {
		for _, text := range typed[kind] {
			name, amount, _ := strings.Cut(strings.TrimSpace(text), "=")
			quantity, isQuantity := kubefields.ParseQuantity(amount)
			if !isQuantity || quantity.Sign() < 0 || validation.IsQualifiedName(name) != nil {
				return nil, fmt.Errorf("--%s=%s: expected a resource and a quantity, as in --%[1]s=cpu=500m,memory=2Gi", kind, text)
			}
			if meant := kubefields.MeantAmount(name, amount); meant != "" {
				return nil, fmt.Errorf("--%s=%s: that is only %g bytes; did you mean --%[1]s=%[4]s=%[5]s?", kind, text, quantity.AsApproximateFloat64(), name, meant)
			}
			edits = append(edits, edit{apply: func(p place) {
				p.path = p.path.Key(kind)
				present, isPresent := kubefields.ParseQuantity(kubefields.NestedMap(p.get())[name])
				switch {
				case quantity.IsZero():
					p.setEntry(name, nil)
				case !isPresent || !present.Equal(quantity):
					p.setEntry(name, amount)
				}
			}})
		}
	}
	return edits, nil
}

func parseVariables(arguments []string, flags Flags) (edits []edit, err error) {
	add := func(name string, variable any) {
		isSame := func(item any) bool { return kubefields.NestedString(item, "name") == name }
		edits = append(edits, edit{apply: func(p place) { p.setItem(isSame, values.Copy(variable)) }})
	}
	for _, text := range inOrderOfReferences(arguments) {
		name, value, hasValue := cutEntry(text)
		if validation.IsEnvVarName(name) != nil {
			return nil, errors.New("a variable's name is invalid; use letters, digits, _, - and ., as in LOG_LEVEL=debug")
		}
		if hasValue {
			add(name, map[string]any{"name": name, "value": value})
		} else {
			add(name, nil)
		}
		edits[len(edits)-1].variable = name
	}
	for _, text := range flags.FromSecret {
		name, from, _ := strings.Cut(text, "=")
		secret, key, _ := strings.Cut(from, "/")
		problems := slices.Concat(validation.IsEnvVarName(name), validation.IsDNS1123Subdomain(secret), validation.IsConfigMapKey(key))
		if len(problems) > 0 {
			return nil, errors.New("--from-secret takes NAME=SECRET/KEY, as in DB_PASSWORD=wiki-login/password")
		}
		add(name, map[string]any{"name": name, "valueFrom": map[string]any{"secretKeyRef": map[string]any{"name": secret, "key": key}}})
	}
	return edits, nil
}

// cutEntry reads KEY=VALUE, or KEY- without a value.
func cutEntry(text string) (key, value string, hasValue bool) {
	key, value, hasValue = strings.Cut(text, "=")
	if !hasValue {
		key = strings.TrimSuffix(key, "-")
	}
	return key, value, hasValue
}

func parseReplicas(arguments []string, _ Flags) ([]edit, error) {
	count, err := strconv.ParseInt(strings.Join(arguments, " "), 10, 32)
	if err != nil {
		return nil, finding.Errorf("expected one number after the target, as in %s", finding.Command("kubectl apl set replicas deployment/wiki 3"))
	}
	return []edit{{apply: func(p place) { p.put(count) }}}, nil
}

// parseEntries returns a parser for arguments that edit a map: KEY=VALUE sets an entry, and KEY- removes it. check returns
// what is wrong with a value, or nil.
func parseEntries(check func(value string) []string) func([]string, Flags) ([]edit, error) {
	return func(arguments []string, _ Flags) (edits []edit, err error) {
		for _, text := range arguments {
			key, value, hasValue := cutEntry(text)
			if validation.IsQualifiedName(key) != nil {
				return nil, errors.New("a key is invalid; write it as NAME or PREFIX/NAME, as in example.com/pool=infra")
			}
			if check(value) != nil {
				return nil, fmt.Errorf("%s: the value is not a valid label; use at most 63 letters, digits, _, - and dots", key)
			}
			var entry any
			if hasValue {
				entry = value
			}
			edits = append(edits, edit{apply: func(p place) { p.setEntry(key, entry) }})
		}
		return edits, nil
	}
}
