package main

import (
	"bytes"
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/webhook"
)

func TestRun(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	tests := map[string]struct {
		reason      string
		args        []string
		code        int
		out, errOut string
	}{
		"version":       {"it is for people, and starts nothing", []string{"--version", "--mode=warn"}, 0, "apl-webhook ", ""},
		"help":          {"each flag is told", []string{"--help"}, 0, "", "--shutdown-delay"},
		"unknown flag":  {"a typing error is not passed over", []string{"--modus=warn"}, 2, "", "unknown flag: --modus"},
		"argument":      {"nor is a flag without its dashes", []string{"mode=warn"}, 2, "", `unexpected argument "mode=warn"`},
		"no API server": {"the log says why it ends", nil, 1, "", `"level":"ERROR"`},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			var out, errOut bytes.Buffer
			code := run(test.args, &out, &errOut)
			if code != test.code || !strings.Contains(out.String(), test.out) || !strings.Contains(errOut.String(), test.errOut) {
				t.Errorf("%s: code %d\n%s\n%s", test.reason, code, out.String(), errOut.String())
			}
			if test.code == 1 && !json.Valid(bytes.TrimSpace(errOut.Bytes())) {
				t.Errorf("the log is no JSON:\n%s", errOut.String())
			}
		})
	}
}

func TestFlags(t *testing.T) {
	options := webhook.DefaultOptions()
	flags, _ := newFlagSet(&options)
	if err := flags.Parse([]string{"--mode=audit", "--unevaluable=deny", "--host=a,b", "--webhook-port=8443"}); err != nil {
		t.Fatal(err)
	}
	if options.Mode != webhook.ModeAudit || options.Unevaluable != "deny" || len(options.Hosts) != 2 || options.Port != 8443 ||
		options.UnknownChart != "warn" || options.Certificates != webhook.CertificatesOwn {
		t.Errorf("got %+v", options)
	}
}

// Deployments of the release may pass any of these.
func TestReleasedFlags(t *testing.T) {
	flags, _ := newFlagSet(&webhook.Options{})
	if err := flags.Parse(strings.Fields(`--mode=warn --unknown-chart=deny --unevaluable=deny --certificates=own --namespace=a
		--configuration=a --host=a,b --webhook-port=1 --health-address=:1 --metrics-address=:1 --shutdown-delay=1s --trust-delay=1s --version`)); err != nil {
		t.Error(err)
	}
}
