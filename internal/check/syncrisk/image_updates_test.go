package syncrisk

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/imageserver"
)

func TestImageUpdates(t *testing.T) {
	const (
		job         = "{apiVersion: batch/v1, kind: Job, metadata: {name: run-1, annotations: {NOTE: a}}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: 'a:1'}]}}}}"
		widget      = "{apiVersion: acme.test/v1, kind: Widget, metadata: {name: a}, spec: {image: 'a:1'}}"
		application = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source: {helm: {valuesObject: {image: 'a:1'}}}}}"
		keeps       = "syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}, " +
			"ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [/spec/template/spec/containers/0/image]}]"
	)
	newTag := edits{"a:1", "a:2"}
	for name, c := range map[string]struct {
		spec, object string
		edits        edits
		want         string
	}{
		"a tag":                   {object: validDeployment, edits: newTag, want: "a:1 → a:2"},
		"in a renamed container":  {object: validDeployment, edits: edits{"a, image: 'a:1", "b, image: 'a:2"}, want: "a:1 → a:2"},
		"in a renamed Job":        {object: job, edits: edits{"a:1", "a:2", "run-1", "run-2"}, want: "a:1 → a:2"},
		"in a custom resource":    {object: widget, edits: newTag, want: "a:1 → a:2"},
		"another image":           {object: validDeployment, edits: edits{"a:1", "b:1"}, want: " → b:1"},
		"another spelling":        {object: validDeployment, edits: edits{"a:1", "docker.io/library/a:1"}},
		"the digest stays":        {object: strings.Replace(validDeployment, "a:1", "a:1@"+imageserver.Digest, 1), edits: edits{"a:1@", "a:2@"}},
		"a field that is a file":  {object: widget, edits: edits{"a:1", "logo.png"}},
		"the values of an app":    {object: application, edits: newTag},
		"a Helm test":             {object: strings.Replace(job, note, "helm.sh/hook: test", 1), edits: newTag},
		"the sync keeps the live": {spec: keeps, object: validDeployment, edits: newTag},
	} {
		assessed := assess(t, c.spec, documents{c.object}, documents{strings.NewReplacer(c.edits...).Replace(c.object)})
		got := ""
		for _, u := range assessed.ImageUpdates() {
			got += u.Before.String() + " → " + u.After.String()
		}
		fixture.Same(t, name, got, c.want)
	}
}
