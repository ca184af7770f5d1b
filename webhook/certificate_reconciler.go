package webhook

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	fieldOwner    = "apl-webhook"
	checkInterval = time.Hour              // the time between checks for renewal
	retryInterval = 200 * time.Millisecond // the delay after a write or a conflict
)

// certReconciler loads the serving certificate from its Secret. With CertificatesOwn, it also issues the certificate
// and publishes the CA. Every replica runs one, and the Secret's resourceVersion resolves concurrent writes.
//
// The order of a CA rotation ensures that no request fails (docs/design/admission.md): write the new CA to the Secret,
// add it to every caBundle, wait for the API servers to see it, then serve the new certificate.
type certReconciler struct {
	options Options
	client  client.Client // reads from the cache
	issuer  *issuer
	serving *certificate
	log     *slog.Logger
	changed func(change string)

	// Only the reconcile method uses the following fields, and it never runs concurrently.
	chain   []byte    // the certificate being served
	served  []byte    // the CA that signed the served certificate
	trusted []byte    // the latest CA added to the caBundles
	since   time.Time // when the API servers can be assumed to trust that CA
}

// request is the controller's queue item. It is empty because every reconcile checks everything.
type request struct{}

func (k *certReconciler) reconcile(ctx context.Context, _ request) (reconcile.Result, error) {
	secret := &corev1.Secret{}
	err := k.client.Get(ctx, client.ObjectKey{Namespace: k.options.Namespace, Name: certificateSecret}, secret)
	switch {
	case apierrors.IsNotFound(err):
		secret = nil
	case err != nil:
		return reconcile.Result{}, fmt.Errorf("read the serving certificate: %w", err)
	}
	now := k.options.Now()
	if k.options.Certificates == CertificatesOwn {
		written, err := k.renew(ctx, secret, now)
		if err == nil && !written {
			err = k.trust(ctx, secret.Data, now)
		}
		if apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) || written {
			return reconcile.Result{RequeueAfter: retryInterval}, nil // retry once the cache has caught up
		}
		if err != nil {
			return reconcile.Result{}, err
		}
		if wait := k.since.Sub(now); wait > 0 {
			return reconcile.Result{RequeueAfter: wait}, nil
		}
	}
	if secret == nil {
		k.log.WarnContext(ctx, "serving certificate Secret not found", "secret", certificateSecret)
		return reconcile.Result{}, nil // creating the Secret triggers a reconcile
	}
	if err := k.serve(ctx, secret.Data, now); err != nil {
		return reconcile.Result{}, err
	}
	return reconcile.Result{RequeueAfter: checkInterval}, nil
}

// renew writes a new certificate to the Secret if one is due, and reports whether it did.
func (k *certReconciler) renew(ctx context.Context, secret *corev1.Secret, now time.Time) (written bool, err error) {
	var data map[string][]byte
	if secret != nil {
		data = secret.Data
	}
	authority, server := k.issuer.due(data, now)
	if !server {
		return false, nil
	}
	if data, err = k.issuer.issue(data, authority, now); err != nil {
		return false, err
	}
	if secret == nil {
		made := &corev1.Secret{
			Namespace: k.options.Namespace, Name: certificateSecret, Type: corev1.SecretTypeTLS, Data: data,
		}
		err = k.client.Create(ctx, made, client.FieldOwner(fieldOwner))
	} else {
		changed := secret.DeepCopy()
		changed.Data = data
		err = k.client.Update(ctx, changed, client.FieldOwner(fieldOwner)) // conflicts if another replica wrote first
	}
	if err != nil {
		return false, fmt.Errorf("write the serving certificate: %w", err)
	}
	change := "issued"
	if authority {
		change = "ca_issued"
	}
	k.changed(change)
	k.log.InfoContext(ctx, "issued a new serving certificate", "secret", certificateSecret, "newCA", authority)
	return true, nil
}

// trust adds the Secret's CA and the currently served CA to the caBundle of every webhook in the configuration. This
// also restores a caBundle that was cleared.
func (k *certReconciler) trust(ctx context.Context, secretData map[string][]byte, now time.Time) error {
	authority := secretData[authorityCert]
	configuration := &admissionregistrationv1.ValidatingWebhookConfiguration{}
	err := k.client.Get(ctx, client.ObjectKey{Name: k.options.Configuration}, configuration)
	if err != nil && !apierrors.IsNotFound(err) { // without a configuration, there is nothing to update yet
		return fmt.Errorf("read the caBundle: %w", err)
	}
	changed := configuration.DeepCopy()
	missing, write := false, false
	for i := range changed.Webhooks {
		config := &changed.Webhooks[i].ClientConfig
		joined := joinBundle(config.CABundle, now, authority, k.served)
		if !bytes.Equal(joined, config.CABundle) {
			write = true
			missing = missing || !bytes.Contains(config.CABundle, bytes.TrimSpace(authority))
			config.CABundle = joined
		}
	}
	if write {
		if err := k.client.Update(ctx, changed, client.FieldOwner(fieldOwner)); err != nil {
			return fmt.Errorf("write the caBundle: %w", err)
		}
		k.log.InfoContext(ctx, "updated the caBundle", "configuration", k.options.Configuration)
	}
	if bytes.Equal(authority, k.trusted) {
		return nil
	}
	// Count the delay from the CA's creation, so that a restarted server does not wait for a CA that is already trusted.
	parsed, err := authorityOf(secretData)
	if err != nil {
		return err
	}
	k.trusted, k.since = authority, parsed.Cert.NotBefore.Add(backdate+time.Second+k.options.TrustDelay) // NotBefore is truncated to seconds
	if seen := now.Add(k.options.TrustDelay); missing && seen.After(k.since) {
		k.since = seen
	}
	return nil
}

// serve switches new connections to the certificate in a Secret's data, if that certificate has changed.
func (k *certReconciler) serve(ctx context.Context, data map[string][]byte, now time.Time) error {
	if bytes.Equal(data[corev1.TLSCertKey], k.chain) {
		return nil
	}
	if err := k.serving.put(data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey], data[authorityCert], now); err != nil {
		return err
	}
	k.chain, k.served = data[corev1.TLSCertKey], data[authorityCert]
	k.changed("loaded")
	k.log.InfoContext(ctx, "loaded the serving certificate", "expires", k.serving.current.Load().Leaf.NotAfter)
	return nil
}
