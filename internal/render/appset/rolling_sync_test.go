package appset_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestRollingSync(t *testing.T) {
	const (
		dev     = "matchExpressions: [{key: env, operator: In, values: [dev]}]"
		prod    = "matchExpressions: [{key: env, operator: In, values: [prod]}]"
		notProd = "matchExpressions: [{key: env, operator: NotIn, values: [prod]}]"
	)
	for name, c := range map[string]struct {
		steps, env string
		syncs      bool
		hold       string
	}{
		"no steps":                      {env: "dev"},
		"a plain step":                  {steps: "{" + dev + "}", env: "dev", syncs: true},
		"a step for all apps":           {steps: "{}", syncs: true},
		"no step for the app":           {steps: "{" + dev + "}", env: "prod", hold: "in no step"},
		"a number holds it":             {steps: "{" + dev + "}, {maxUpdate: 0, " + prod + "}", env: "prod", hold: "step 2"},
		"so does a percentage":          {steps: "{maxUpdate: 0%}", hold: `maxUpdate: "0%"`},
		"a small one allows an app":     {steps: "{maxUpdate: 1%}", syncs: true},
		"so does a number in quotes":    {steps: "{maxUpdate: '0'}", syncs: true},
		"the first step decides":        {steps: "{" + dev + "}, {maxUpdate: 0}", env: "dev", syncs: true},
		"a step after a held one":       {steps: "{maxUpdate: 0, " + dev + "}, {}", env: "prod", syncs: true},
		"In needs the label":            {steps: "{" + dev + "}", hold: "in no step"},
		"NotIn does not":                {steps: "{" + notProd + "}", syncs: true},
		"NotIn leaves out its values":   {steps: "{" + notProd + "}", env: "prod", hold: "in no step"},
		"Exists is no operator here":    {steps: "{matchExpressions: [{key: env, operator: Exists}]}", env: "dev", hold: "in no step"},
		"an unknown label":              {steps: "{maxUpdate: 0, " + prod + "}", env: appset.UnknownValue, syncs: true},
		"one that the step never reads": {steps: "{maxUpdate: 0}", env: appset.UnknownValue, hold: "step 1"},
	} {
		set, err := values.DecodeObject("set", []byte("spec: {strategy: {type: RollingSync, rollingSync: {steps: ["+c.steps+"]}}}"))
		if err != nil {
			t.Fatal(err)
		}
		labels := map[string]string{}
		if c.env != "" {
			labels["env"] = c.env
		}
		syncs, hold := appset.RollingSync(set, labels)
		isRightHold := (hold == "") == (c.hold == "") && strings.Contains(hold, c.hold)
		if syncs != c.syncs || !isRightHold {
			t.Errorf("%s: got %t and %q, want %t and %q", name, syncs, hold, c.syncs, c.hold)
		}
	}
}
