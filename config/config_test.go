package config_test

import (
	"bytes"
	"errors"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
)

func manifests(t *testing.T, o config.Options) []byte {
	t.Helper()
	out, err := config.Manifests(o)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// TestManifestsAreKustomizes holds that the program prints what kustomize builds of the same folder on the disk.
func TestManifestsAreKustomizes(t *testing.T) {
	for folder, o := range map[string]config.Options{
		"default": {}, "cert-manager": {CertManager: true}, "policy": {Policy: true},
	} {
		options := krusty.MakeDefaultOptions()
		options.Reorder = krusty.ReorderOptionUnspecified // as kustomize build and kubectl kustomize, unless they are told
		objects, err := krusty.MakeKustomizer(options).Run(filesys.MakeFsOnDisk(), folder)
		if err != nil {
			t.Fatal(err)
		}
		want, err := objects.AsYaml()
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(string(want), string(manifests(t, o))); diff != "" {
			t.Errorf("%s: (-kustomize +program)\n%s", folder, diff)
		}
	}
}

func TestOptions(t *testing.T) {
	for name, test := range map[string]struct {
		reason string
		o      config.Options
		want   []string // lines that stand in it; none for an error
	}{
		"as it stands": {"it enforces", config.Options{}, []string{"value: enforce", "image: apl-webhook", "failurePolicy: Fail"}},
		"enforce":      {"the default by its name", config.Options{Mode: "enforce"}, []string{"value: enforce", "failurePolicy: Fail"}},
		"warn":         {"it stops no Application, being down neither", config.Options{Mode: "warn"}, []string{"value: warn", "failurePolicy: Ignore"}},
		"audit": {"a mode goes with every folder", config.Options{Mode: "audit", CertManager: true},
			[]string{"value: audit", "failurePolicy: Ignore", "- --certificates=provided"}},
		"image": {"a registry with a port, a tag and a digest", config.Options{Image: "registry.example.test:5000/apl/apl-webhook:v1.0.0@sha256:00ff"},
			[]string{"image: registry.example.test:5000/apl/apl-webhook:v1.0.0@sha256:00ff"}},
		"policy":           {"who has no webhook rolls out too", config.Options{Policy: true, Mode: "warn"}, []string{"kind: ValidatingAdmissionPolicy", "- Warn"}},
		"no mode":          {"a typing error is no mode", config.Options{Mode: "off"}, nil},
		"no image":         {"what is no name reaches no manifest", config.Options{Image: "a b"}, nil},
		"image of policy":  {"it would say nothing", config.Options{Policy: true, Image: "x"}, nil},
		"policy instances": {"they need the server", config.Options{Policy: true, Instances: true}, nil},
		"policy with cert": {"it would say nothing", config.Options{Policy: true, CertManager: true}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			out, err := config.Manifests(test.o)
			if (test.want == nil) != errors.Is(err, config.ErrOptions) || (err == nil) != (test.want != nil) {
				t.Fatalf("%s: %v", test.reason, err)
			}
			for _, line := range test.want {
				if !regexp.MustCompile(`(?m)^ *` + regexp.QuoteMeta(line) + `$`).Match(out) {
					t.Errorf("%s: there is no line %q", test.reason, line)
				}
			}
		})
	}
}

// TestWebhooks holds what a webhook that is down, applied again or asked by a dry run must not break.
func TestWebhooks(t *testing.T) {
	for _, o := range []config.Options{{}, {CertManager: true}, {Mode: "warn"}, {Mode: "audit"}} {
		documents := bytes.Split(manifests(t, o), []byte("\n---\n"))
		if !bytes.Contains(documents[0], []byte("\nkind: Namespace\n")) {
			t.Error("the namespaces do not come first")
		}
		var c admissionregistrationv1.ValidatingWebhookConfiguration
		if err := yaml.UnmarshalStrict(documents[len(documents)-1], &c); err != nil || c.Kind != "ValidatingWebhookConfiguration" {
			t.Fatalf("the webhooks do not come last: %v", err)
		}
		for _, hook := range c.Webhooks {
			if *hook.SideEffects != admissionregistrationv1.SideEffectClassNone || *hook.TimeoutSeconds != 3 ||
				*hook.MatchPolicy != admissionregistrationv1.Equivalent {
				t.Errorf("%s: %v", hook.Name, hook)
			}
			if hook.ClientConfig.CABundle != nil || hook.ClientConfig.Service.Namespace != catalog.Namespace {
				t.Errorf("%s: %v", hook.Name, hook.ClientConfig)
			}
		}
		if got := c.Webhooks[0].ObjectSelector.MatchLabels[submission.Label]; got != submission.LabelCustom {
			t.Errorf("submissions are selected by %q", got)
		}
		if got := *c.Webhooks[0].FailurePolicy; got != admissionregistrationv1.Fail {
			t.Errorf("in mode %q, submissions have the failure policy %s", o.Mode, got)
		}
		if got := c.Webhooks[1].NamespaceSelector.MatchLabels["kubernetes.io/metadata.name"]; got != argocd.Namespace {
			t.Errorf("Applications are selected in namespace %q", got)
		}
	}
	if !strings.Contains(string(manifests(t, config.Options{})), "\n  name: "+submission.Namespace+"\n") {
		t.Error("the namespace of submissions is not made")
	}
}

// without leaves the objects of a kind out of a stream.
func without(t *testing.T, stream []byte, kind string) []byte {
	t.Helper()
	var kept []string
	for document := range strings.SplitSeq(string(stream), "\n---\n") {
		if !strings.Contains("\n"+document, "\nkind: "+kind+"\n") {
			kept = append(kept, document)
		}
	}
	return []byte(strings.Join(kept, "\n---\n"))
}

// TestInstancesAreOptional holds that their kinds, rights and webhooks come only with the option, which changes no other object.
func TestInstancesAreOptional(t *testing.T) {
	theirs := regexp.MustCompile(`vworkspace|instances|apl-operation|\b(jobs|workflows|leases|pods/log)\b|velero|fluxcd`)
	for _, mode := range config.Modes() {
		for _, o := range []config.Options{{Mode: mode}, {Mode: mode, CertManager: true}} {
			plain := manifests(t, o)
			if word := theirs.Find(plain); word != nil {
				t.Errorf("%+v mentions %s", o, word)
			}
			o.Instances = true
			before, after, found := strings.Cut(string(manifests(t, o)), "        - --instances\n")
			if !found {
				t.Errorf("%+v: the server lacks --instances", o)
			}
			for document := range strings.SplitSeq(string(without(t, plain, "ValidatingWebhookConfiguration")), "\n---\n") {
				if !strings.Contains(before+after, document) {
					t.Errorf("%+v changes\n%s", o, document)
				}
			}
		}
	}
}
