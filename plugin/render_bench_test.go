package plugin_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// operatorManifests returns the manifests that an operator's project publishes: a Secret, a role, and 400 kB of CRDs whose
// descriptions mention Secrets.
func operatorManifests(name, password string) string {
	const crds, fields = 8, 400
	var text strings.Builder
	fmt.Fprintf(&text, "apiVersion: v1\nkind: Secret\nmetadata: {name: %s}\nstringData: {login: %s}\n", name, password)
	fmt.Fprintf(&text, "---\napiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: %s}\nrules: []\n", name)
	for crd := range crds {
		fmt.Fprintf(&text, "---\napiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: kind%d.%s.test}\n", crd, name)
		text.WriteString("spec:\n  versions:\n  - name: v1\n    schema:\n      openAPIV3Schema:\n        properties:\n")
		for field := range fields {
			fmt.Fprintf(&text, "          field%d:\n            description: The name of a Secret in the namespace of the pod.\n            type: string\n", field)
		}
	}
	return text.String()
}

// BenchmarkRenderAmongOperators compares the CPU time of render for one small app with that of get. The repository has ten
// operators with four overlays each. The app's ConfigMap has a value of each operator's Secret, so render has to search them all.
// One operator generates a further Secret, which takes a build.
// The repository imitates cybozu-go/neco-apps at 50764bc8.
//
//bench:bound
func BenchmarkRenderAmongOperators(b *testing.B) {
	const operators = 10
	files := map[string]string{"apps/web.yaml": teamApplication("web", folderSource("web")), "web/kustomization.yaml": "resources: [settings.yaml]\n"}
	settings := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n  generated: z9X8c7V6b5N4\n"
	for number := range operators {
		name, password := fmt.Sprint("operator", number), fmt.Sprint("q8W7e6R5t4y", number)
		settings += fmt.Sprintf("  %s: %s\n", name, password)
		files[name+"/base/upstream.yaml"] = operatorManifests(name, password)
		files[name+"/base/names.yaml"] = "nameReference:\n- kind: Secret\n  fieldSpecs: [{kind: Database, path: spec/login}]\n"
		files[name+"/base/kustomization.yaml"] = "resources: [upstream.yaml]\nconfigurations: [names.yaml]\n"
		for _, environment := range []string{"dev", "staging", "osaka", "tokyo"} {
			overlay := name + "/overlays/" + environment
			files[overlay+"/kustomization.yaml"] = "resources: [../../base]\nnamespace: " + environment + "\n"
			files["apps/"+name+"-"+environment+".yaml"] = teamApplication(name+"-"+environment, folderSource(overlay))
		}
	}
	files["operator0/overlays/dev/kustomization.yaml"] += "secretGenerator: [{name: further, literals: [login=z9X8c7V6b5N4]}]\n"
	files["web/settings.yaml"] = settings
	dir := newBenchRepo(b, files)
	out, _ := cpuOf(b, "../bin/kubectl-apl", "render", "web", "--offline", "--repo", dir)
	if strings.Contains(string(out), "q8W7e6R5t4y") || strings.Contains(string(out), "z9X8c7V6b5N4") {
		b.Fatalf("a value of another app's Secret is not masked:\n%s", out)
	}
	const bound = 1.6 // It is about 25% above the measured ratio.
	speed.HoldToRatio(b, bound, "x-get", offlineTimer(b, dir, "kind: ConfigMap", "render", "web"), offlineTimer(b, dir, "41 apps", "get"))
}
