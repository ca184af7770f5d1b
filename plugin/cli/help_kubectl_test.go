package cli

import (
	"strings"
	"testing"
)

func TestWordsOfKubectlLeadToOurCommand(t *testing.T) {
	for typed, want := range map[string]string{
		"scale deployment/web --replicas=3 -n shop --write":      "kubectl apl set replicas deployment/web 3 --namespace=shop --write",
		"scale --replicas 0 deploy web --app shop":               "kubectl apl set replicas deploy web 0 --app=shop",
		"scale web 3 --dry-run=client --push":                    "kubectl apl set replicas web 3",
		"scale deployment/web --replicas=3 --current-replicas=2": "kubectl apl set replicas KIND/NAME COUNT",
		"scale deployment/web --replicas=3 --token=s3cr3t":       "kubectl apl set replicas KIND/NAME COUNT",
		"scale": "kubectl apl set replicas KIND/NAME COUNT",
		"annotate ingress web a.io/b=1 old- --overwrite":          `kubectl apl patch ingress/web --type merge -p '{"metadata":{"annotations":{"a.io/b":"1","old":null}}}'`,
		"label deployment/web team=red":                           `kubectl apl patch deployment/web --type merge -p '{"metadata":{"labels":{"team":"red"}}}'`,
		"label deployment web api team=red":                       `kubectl apl patch KIND/NAME --type merge -p '{"metadata":{"labels":{"team":"red"}}}'`,
		"label pods -l app=web team=red":                          `kubectl apl patch KIND/NAME --type merge -p '{"metadata":{"labels":{"KEY":"VALUE"}}}'`,
		"create -f pdb.yaml --app shop --write":                   "kubectl apl apply -f pdb.yaml --app=shop --write",
		"create":                                                  "kubectl apl apply -f FILE --app APP",
		"create deployment web --image nginx -n shop":             "kubectl create deployment web --image=nginx --namespace=shop --dry-run=client -o yaml | kubectl apl apply -f - --app APP",
		"create configmap web --from-literal=password=s3cr3t":     "kubectl create configmap NAME FLAGS --dry-run=client -o yaml | kubectl apl apply -f - --app APP",
		"create secret generic db --from-literal password=s3cr3t": "kubectl apl apply -f FILE --app APP",
		"tree":                "kubectl apl get --workloads",
		"tree shop --offline": "kubectl apl render shop --offline",
	} {
		err := InsteadOfCommand(t.Context(), strings.Fields(typed))
		if err == nil || !strings.HasSuffix(err.Error(), " with "+want) {
			t.Errorf("%s:\n got %v\nwant it to end with %s", typed, err, want)
		}
	}
}
