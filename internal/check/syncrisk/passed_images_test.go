package syncrisk

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestPassedImages(t *testing.T) {
	container := func(fields string) string { return "{spec: {containers: [{name: a, image: 'own:1', " + fields + "}]}}" }
	data := func(entries string) string { return "{kind: ConfigMap, data: {" + entries + "}}" }
	for text, want := range map[string]string{
		container("args: ['--reloader-image=reloader:v2', '-shell-image', 'shell:3']"):      "reloader:v2 shell:3",
		container("command: [run, '--solver=images.example.test/acme/solver:v1.2']"):        "images.example.test/acme/solver:v1.2",
		container("env: [{name: DEFAULT_BROKER_IMAGE, value: 'broker:4.1'}]"):               "broker:4.1",
		container("env: [{name: IMAGE_PULL_LOGIN, value: 'user:word'}]"):                    "",
		container("args: ['--to=cache:6379', 'https://a.example.test/x:1', '--image=any']"): "",
		data(`config: "sidecar:\n  image: proxy:1.2\n  host: db:5432"`):                     "proxy:1.2",
		data(`config: '{"helperImage": "helper:7", "label": "example.test/role:web"}'`):     "helper:7",
		"{kind: Secret, stringData: {image: 'images.example.test/a:1'}}":                    "",
	} {
		tree, err := values.DecodeObject("object", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(PassedImages(tree), " "); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
