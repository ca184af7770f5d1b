//go:build apiserver

package instances_test

import (
	"fmt"
	"strings"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// testKeptObjects deletes objects as Argo CD's prune does, and holds which of them the policy of the manifests protects.
func testKeptObjects(w world) {
	application, _ := w.application(w.create(w.managed()))
	role := w.object(`{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding,
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin},
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: "` + testcluster.ArgoCDAccount + `"}]}`)
	w.create(role)
	argo := w.as(testcluster.ArgoCDAccount, rest.NoWarnings{})
	const (
		keep    = "helm.sh/resource-policy: keep"
		tracked = `argocd.argoproj.io/tracking-id: "APP:/Secret:team/data"`
	)
	for reason, test := range map[string]struct {
		by                  world
		annotations, labels string
		refused             bool
	}{
		"Helm would keep it":                 {by: argo, annotations: keep + ", " + tracked, refused: true},
		"Argo CD 2 tracks by a label":        {by: argo, annotations: keep, labels: "app.kubernetes.io/instance: APP", refused: true},
		"its chart chooses another label":    {by: argo, annotations: keep, labels: "argocd.argoproj.io/instance: APP", refused: true},
		"Helm would delete it":               {by: argo, annotations: tracked},
		"it has no metadata to go by":        {by: argo},
		"a hook is deleted to run again":     {by: argo, annotations: keep + ", helm.sh/hook: pre-upgrade, " + tracked},
		"other Applications are not changed": {by: argo, annotations: keep + `, argocd.argoproj.io/tracking-id: "instance-manager:/Secret:team/data"`},
		"its owner can delete it":            {by: w, annotations: keep + ", " + tracked},
	} {
		text := fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: null, generateName: data-, annotations: {%s}, labels: {%s}}}", test.annotations, test.labels)
		secret := w.create(w.object(strings.ReplaceAll(text, "APP", application.GetName())))
		w.await(func() error { // The policy and the role take a moment to take effect.
			err := test.by.api.Delete(w.Context(), secret, client.DryRunAll)
			if test.refused {
				err = contains(fmt.Sprint(err), "annotate it with argocd.argoproj.io/sync-options=Prune=false")
			}
			if err != nil {
				return fmt.Errorf("%s: %w", reason, err)
			}
			return nil
		})
	}
}
