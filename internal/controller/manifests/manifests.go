// Package manifests renders the objects that install apl-controller.
package manifests

import (
	"bytes"
	"cmp"
	_ "embed" // for the template
	"fmt"
	"regexp"
	"strings"
	"text/template"

	"k8s.io/apimachinery/pkg/util/validation"
)

// DefaultGitSecret is the Secret in which the platform keeps its git credentials.
const DefaultGitSecret = "apl-secrets/apl-git-config"

// DefaultWorkSizeLimit is the size at which the kubelet evicts the pod for its clone and its chart cache.
const DefaultWorkSizeLimit = "2Gi"

//go:embed manifests.yaml.tmpl
var source string

// image is a loose check of an image reference. The container runtime does the full validation.
var image = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._/:@-]*$`)

// size matches the sizes that the chart's schema allows too. Kubernetes would also take 2 as bytes, and 2m as a fraction of one.
var size = regexp.MustCompile(`^[1-9][0-9]*(\.[0-9]+)?[MGT]i?$`)

// Options are the flags of kubectl apl controller manifests.
type Options struct {
	Image     string
	GitSecret string // NAMESPACE/NAME
	MoveNew   bool
	// WorkSizeLimit limits the work folder. The default is DefaultWorkSizeLimit.
	WorkSizeLimit string
	// Webhook adds Roles in the namespaces of apl-webhook. Those namespaces must already exist.
	Webhook bool
}

// Render returns the manifests as a YAML stream in apply order. The only Namespace object is the controller's own, so
// kubectl delete -f removes no other namespace.
func Render(o Options) ([]byte, error) {
	if !image.MatchString(o.Image) {
		return nil, fmt.Errorf("--image %q is not a valid image name; pass one like registry.example.com/apl-webhook:v1", o.Image)
	}
	namespace, name, _ := strings.Cut(o.GitSecret, "/")
	if len(validation.IsDNS1123Label(namespace))+len(validation.IsDNS1123Subdomain(name)) > 0 {
		// The error omits the value, which could be a URL with a password.
		return nil, fmt.Errorf("--git-secret must name a Secret as NAMESPACE/NAME, like %s", DefaultGitSecret)
	}
	o.WorkSizeLimit = cmp.Or(o.WorkSizeLimit, DefaultWorkSizeLimit)
	if !size.MatchString(o.WorkSizeLimit) {
		return nil, fmt.Errorf("--work-size-limit %q is not a size; pass one like 500Mi or 4Gi", o.WorkSizeLimit)
	}
	values := struct {
		Options
		SecretNamespace, SecretName string
	}{o, namespace, name}
	list := func(items ...string) []string { return items }
	parsed, err := template.New("manifests").Funcs(template.FuncMap{"list": list}).Parse(source)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = parsed.Execute(&out, values)
	return out.Bytes(), err
}
