//go:build apiserver && long

package webhook

import (
	"bytes"
	"errors"
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TestCertificatesRotateUnderLoad checks that no request fails during a rotation, on two servers that started at once without any Secret.
func TestCertificatesRotateUnderLoad(t *testing.T) {
	cluster := startCluster(t)
	patient := func(o *Options) { o.TrustDelay = 5 * time.Second }
	a, b := start(t, cluster, patient), start(t, cluster, patient)
	service := newBalancer(t, a, b)
	eventually(t, "both serve one certificate", func() error { return errors.Join(a.ready(), b.ready(), serves(cluster, nil, a, b)) })
	configure(t, cluster, service.port)
	clients := startLoad(t, cluster, 8)
	clients.more(t)

	secrets := cluster.Client.CoreV1().Secrets(DefaultOptions().Namespace)
	before, err := secretOf(cluster)
	if err != nil {
		t.Fatal(err)
	}
	if err := secrets.Delete(t.Context(), certificateSecret, metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "both serve a certificate of a new CA", func() error { return serves(cluster, before.Data[corev1.TLSCertKey], a, b) })
	clients.more(t)

	renewed, err := secretOf(cluster)
	if err != nil {
		t.Fatal(err)
	}
	if bytes.Equal(renewed.Data[authorityCert], before.Data[authorityCert]) {
		t.Error("the CA is the old one")
	}
	broken := renewed.DeepCopy()
	broken.Data[corev1.TLSCertKey] = []byte("broken")
	if _, err := secrets.Update(t.Context(), broken, metav1.UpdateOptions{}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "both serve a repaired certificate", func() error { return serves(cluster, renewed.Data[corev1.TLSCertKey], a, b) })
	clients.more(t)
	clients.end(t)
	if repaired, err := secretOf(cluster); err != nil || !bytes.Equal(repaired.Data[authorityCert], renewed.Data[authorityCert]) {
		t.Errorf("a broken server certificate has cost the CA: %v", err)
	}

	configurations := cluster.Client.AdmissionregistrationV1().ValidatingWebhookConfigurations()
	configuration, err := configurations.Get(t.Context(), a.options.Configuration, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for i := range configuration.Webhooks {
		configuration.Webhooks[i].ClientConfig.CABundle = nil
	}
	if _, err := configurations.Update(t.Context(), configuration, metav1.UpdateOptions{}); err != nil {
		t.Fatal(err)
	}
	eventually(t, "an emptied caBundle is filled again", func() error {
		now, err := configurations.Get(t.Context(), a.options.Configuration, metav1.GetOptions{})
		if err != nil || len(now.Webhooks[0].ClientConfig.CABundle) == 0 || len(now.Webhooks[1].ClientConfig.CABundle) == 0 {
			return fmt.Errorf("it is empty (%w)", err)
		}
		return answered(ask(t.Context(), cluster))
	})
}

// TestRollingRestartUnderLoad replaces two servers one after the other, as a Deployment does.
func TestRollingRestartUnderLoad(t *testing.T) {
	cluster := startCluster(t)
	old := []*running{start(t, cluster, nil), start(t, cluster, nil)}
	service := newBalancer(t, old...)
	eventually(t, "ready", func() error { return errors.Join(old[0].ready(), old[1].ready()) })
	configure(t, cluster, service.port)
	clients := startLoad(t, cluster, 8)
	clients.more(t)
	for _, server := range old {
		successor := start(t, cluster, nil)
		eventually(t, "the successor is ready", successor.ready)
		service.add(successor)
		clients.more(t)
		server.end(t)
		clients.more(t)
	}
	clients.end(t)
}
