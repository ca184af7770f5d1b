//go:build apiserver

package webhook

import (
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TestProvidedCertificate holds that a certificate of somebody else is served without any permission to write.
//
//test:race
func TestProvidedCertificate(t *testing.T) {
	cluster := startCluster(t)
	const writing = "apl-webhook-certificate"
	namespace := DefaultOptions().Namespace
	roles, secrets := cluster.Client.RbacV1(), cluster.Client.CoreV1().Secrets(namespace)
	if err := errors.Join(roles.ClusterRoles().Delete(t.Context(), writing, metav1.DeleteOptions{}),
		roles.Roles(namespace).Delete(t.Context(), writing, metav1.DeleteOptions{})); err != nil {
		t.Fatal(err)
	}
	if err := secrets.Delete(t.Context(), certificateSecret, metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
		t.Fatal(err)
	}
	r := start(t, cluster, func(o *Options) { o.Certificates = CertificatesProvided })
	eventually(t, "it waits for the Secret", func() error {
		if err := r.ready(); err == nil || !strings.Contains(err.Error(), "no serving certificate") {
			return errors.Join(errors.New("not as expected"), err)
		}
		return nil
	})

	made := &corev1.Secret{Name: certificateSecret, Type: corev1.SecretTypeTLS}
	issuer := newIssuer(r.options.Hosts)
	renew := func() {
		t.Helper()
		data, err := issuer.issue(nil, true, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		delete(data, authorityKey) // which cert-manager keeps elsewhere
		made.Data = data
	}
	renew()
	made, err := secrets.Create(t.Context(), made, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	eventually(t, "it is served", func() error { return errors.Join(r.ready(), serves(cluster, nil, r)) })
	before := made.Data[corev1.TLSCertKey]
	renew()
	if made, err = secrets.Update(t.Context(), made, metav1.UpdateOptions{}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the next one is served", func() error { return errors.Join(r.ready(), serves(cluster, before, r)) })
	if now, err := secretOf(cluster); err != nil || now.ResourceVersion != made.ResourceVersion {
		t.Errorf("somebody has written the Secret: %v", err)
	}
}
