package move_test

import (
	"strings"
	"testing"
)

func TestMessageNamesObjects(t *testing.T) {
	t.Parallel()
	const (
		issuer = "{kind: ClusterIssuer, metadata: {name: custom-ca}, spec: {ca: {secretName: old}}}"
		mail   = "{kind: ConfigMap, metadata: {name: mail}, data: {host: smtp}}"
	)
	s := newSite(t, nil, files{"web": "a: 1", "web-artifacts": "resources: [" + mail + ", " + issuer + "]"})
	for resources, want := range map[string]string{
		strings.Replace(mail, "smtp", "relay", 1) + ", " + issuer: "Update web-artifacts: ConfigMap mail: data.host [ci skip]\n\n" +
			"* shop/web-artifacts: update\n  - ConfigMap mail: data.host\n",
		mail + ", " + strings.Replace(issuer, "old", "new", 1): "Update web-artifacts: ClusterIssuer custom-ca [ci skip]\n\n" +
			"* shop/web-artifacts: update\n  - ClusterIssuer custom-ca: spec.ca.secretName\n",
		issuer: "Update web-artifacts: ConfigMap mail (removed) [ci skip]\n\n* shop/web-artifacts: update\n  - ConfigMap mail (removed)\n",
	} {
		s.apps["web-artifacts"].values = "resources: [" + resources + "]"
		request := s.request()
		request.DryRun = true
		if got := s.run(request).Message; !strings.HasPrefix(got, want) {
			t.Errorf("got\n%s\nwant it to begin with\n%s", got, want)
		}
	}
}
