package references

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// AddressOf returns the first field of an object that has the address of a Service, as in http://web/, web.shop:8080
// or web.shop.svc, or nil. It does not look into Secrets, nor into Certificates, whose names nothing connects to.
func AddressOf(o manifest.Object, service Target) values.Path {
	domain := `\.` + regexp.QuoteMeta(service.Namespace) + `(\.svc(\.cluster\.local)?)?`
	if o.ID.Namespace == service.Namespace {
		domain = "(" + domain + ")?"
	}
	host := regexp.QuoteMeta(service.Name) + domain
	inURL := `://([^/@\s]*@)?` + host + `($|[:/\s"'])`
	withPort := `(^|[\s"'=,])` + host + `:\d{2,5}($|[/\s"',])`
	fullName := `(^|[^\w-])` + regexp.QuoteMeta(service.Name+"."+service.Namespace) + `\.svc($|[^\w-])`
	address := regexp.MustCompile(inURL + "|" + withPort + "|" + fullName)
	var search func(value any, at values.Path) values.Path
	search = func(value any, at values.Path) values.Path {
		switch v := value.(type) {
		case string:
			if strings.Contains(v, service.Name) && address.MatchString(v) {
				return at
			}
		case []any:
			for i, item := range v {
				if found := search(item, at.Index(i)); found != nil {
					return found
				}
			}
		case object:
			for _, key := range values.Keys(v, nil) {
				isObject := len(at) == 0 || v["spec"] != nil // A trigger of KEDA has its address under the key metadata.
				isObjectMetadata := isObject && key == "metadata"
				if isObjectMetadata || strings.HasPrefix(key, "image") { // An image such as redis:60 is no address.
					continue
				}
				if found := search(v[key], at.Key(key)); found != nil {
					return found
				}
			}
		}
		return nil
	}
	if kind := kindOf(o.ID); kind == secret || kind == "Certificate.cert-manager.io" {
		return nil
	}
	return search(o.Tree, nil)
}

// Variable is a $(NAME) in a container that its own list of variables does not define. Kubernetes leaves such a text as
// it is, unless envFrom has the name.
type Variable struct {
	Container, Name string
	At              values.Path
	// Defined holds the names that the container does define.
	Defined    []string
	HasEnvFrom bool
}

// IsDefinedIn reports whether the variable's container has the variable in its list in another version of the object.
func (v Variable) IsDefinedIn(o manifest.Object) bool {
	pod, _ := workload.PodOf(o)
	for _, container := range inContainers(pod.Template, "*") {
		if kubefields.NestedString(container.value, "name") == v.Container {
			return slices.Contains(variablesOf(container.value), v.Name)
		}
	}
	return false
}

func variablesOf(container any) (names []string) {
	for _, name := range find(container, "env.*.name") {
		names = append(names, fmt.Sprint(name.value))
	}
	return names
}

var variable = regexp.MustCompile(`\$+\((\w+)\)`)

// UndefinedVariables returns those of all containers of an object, apart from the ones that an operator defines.
func UndefinedVariables(o manifest.Object) (undefined []Variable) {
	pod, _ := workload.PodOf(o)
	for _, container := range inContainers(pod.Template, "*") {
		v := Variable{
			Container: kubefields.NestedString(container.value, "name"), Defined: variablesOf(container.value),
			HasEnvFrom: len(find(container.value, "envFrom.*")) > 0,
		}
		if pod.OperatorOwns(v.Container) {
			continue
		}
		for _, text := range slices.Concat(find(container.value, "env.*.value"), find(container.value, "command.*"), find(container.value, "args.*")) {
			for _, match := range variable.FindAllStringSubmatch(fmt.Sprint(text.value), -1) {
				if !strings.HasPrefix(match[0], "$$") && !slices.Contains(v.Defined, match[1]) {
					v.Name = match[1]
					v.At = pod.Field(slices.Concat(container.at, text.at))
					undefined = append(undefined, v)
				}
			}
		}
	}
	return undefined
}

// VariableUse is a $(NAME) in the value of a variable, whose container defines NAME.
type VariableUse struct {
	Container, In, Name string
	At                  values.Path
	// IsEarly is true if NAME comes only later in the list. Kubernetes then takes it from envFrom, or leaves the text as it is.
	IsEarly, HasEnvFrom bool
}

// Same reports whether two uses are of one name, in one variable of one container.
func (u VariableUse) Same(other VariableUse) bool {
	return u.Container == other.Container && u.In == other.In && u.Name == other.Name
}

// VariableUses returns those of all containers of an object.
func VariableUses(o manifest.Object) (uses []VariableUse) {
	pod, _ := workload.PodOf(o)
	for _, container := range inContainers(pod.Template, "*") {
		items := find(container.value, "env.*")
		first := map[string]int{}
		for i, item := range slices.Backward(items) {
			first[kubefields.NestedString(item.value, "name")] = i
		}
		for i, item := range items {
			use := VariableUse{
				Container: kubefields.NestedString(container.value, "name"), In: kubefields.NestedString(item.value, "name"),
				HasEnvFrom: len(find(container.value, "envFrom.*")) > 0,
			}
			for _, match := range variable.FindAllStringSubmatch(kubefields.NestedString(item.value, "value"), -1) {
				if at, isDefined := first[match[1]]; isDefined && !strings.HasPrefix(match[0], "$$") {
					use.Name, use.IsEarly = match[1], at > i
					use.At = pod.Field(slices.Concat(container.at, item.at).Key("value"))
					uses = append(uses, use)
				}
			}
		}
	}
	return uses
}
