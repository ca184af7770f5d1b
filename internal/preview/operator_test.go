package preview

import "testing"

func TestDowngradeOfPlatform(t *testing.T) {
	at := func(version string) files {
		return files{"env/settings/otomi.yaml": "{kind: AplCapabilitySet, metadata: {name: otomi}, spec: {version: " + version + "}}\n"}
	}
	runHarmCases(t, plainApp(), map[string]harmCase{
		"an earlier release":  {base: at("v7.0.0"), change: at("v6.6.0"), want: "platform-downgrade not-compared"},
		"a release candidate": {base: at("v7.0.0"), change: at("v7.0.0-rc.2"), want: "platform-downgrade not-compared"},
		"an upgrade":          {base: at("v6.6.0"), change: at("v7.0.0"), want: "not-compared"},
		"a branch":            {base: at("v7.0.0"), change: at("main"), want: "not-compared"},
	})
}
