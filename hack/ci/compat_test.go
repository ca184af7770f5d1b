package ci

import (
	"maps"
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.yaml.in/yaml/v3"
)

// declaredInput is what a pipeline relies on when it passes an input, or leaves it out.
type declaredInput struct {
	Type     string
	Required bool
	Default  any
}

// declaredInputs returns the inputs of the Action or of the GitLab template.
func declaredInputs(t *testing.T, file string) map[string]declaredInput {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var header struct {
		Inputs map[string]declaredInput
		Spec   struct{ Inputs map[string]declaredInput }
	}
	if err := yaml.Unmarshal(text, &header); err != nil {
		t.Fatal(err)
	}
	inputs := map[string]declaredInput{}
	maps.Copy(inputs, header.Inputs)
	maps.Copy(inputs, header.Spec.Inputs)
	if len(inputs) == 0 {
		t.Fatalf("%s declares no inputs", file)
	}
	return inputs
}

// Every released input is still there, with its type and its default.
func TestReleasedInputs(t *testing.T) {
	for _, commit := range []string{"d6bc1794", "ab18f23a", "4d0978c7"} {
		t.Run(commit, func(t *testing.T) { testReleasedInputs(t, "../../testdata/compat/"+commit+"/ci/") })
	}
}

func testReleasedInputs(t *testing.T, releasedDir string) {
	for released, current := range map[string]string{"action.yml": "action.yml", "gitlab.yml": "ci/gitlab.yml"} {
		have := declaredInputs(t, "../../"+current)
		for name, want := range declaredInputs(t, releasedDir+released) {
			if want.Default == "golang:1.26" { // The image has to build this commit.
				want.Default = "golang:1.27"
			}
			if diff := cmp.Diff(want, have[name]); diff != "" {
				t.Errorf("%s: the input %s is gone or has changed (-released +now):\n%s", current, name, diff)
			}
		}
	}
}
