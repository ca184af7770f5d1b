package webhook

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"sync/atomic"
	"time"
)

// certificate holds the current serving certificate. It is updated from a watch on the Secret, so new connections use
// the latest valid certificate without a restart, and without waiting for the kubelet to refresh a mounted Secret.
type certificate struct {
	hosts   []string // the names that the API server connects to, such as apl-webhook.<namespace>.svc
	current atomic.Pointer[tls.Certificate]
}

// put replaces the certificate. If the API server would reject the new one, put keeps the old one and returns an error.
// Errors never quote the key.
func (c *certificate) put(chain, key, authorities []byte, now time.Time) error {
	pair, err := tls.X509KeyPair(chain, key)
	if err != nil {
		return fmt.Errorf("read the serving certificate: %w", err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(authorities) {
		return errors.New("read the serving certificate: no CA certificate found")
	}
	intermediates := x509.NewCertPool()
	for _, der := range pair.Certificate[1:] {
		link, err := x509.ParseCertificate(der)
		if err != nil {
			return fmt.Errorf("read the chain of the serving certificate: %w", err)
		}
		intermediates.AddCert(link)
	}
	for _, host := range c.hosts {
		if _, err := pair.Leaf.Verify(x509.VerifyOptions{DNSName: host, Roots: roots, Intermediates: intermediates, CurrentTime: now}); err != nil {
			return fmt.Errorf("verify the serving certificate for %s: %w", host, err)
		}
	}
	c.current.Store(&pair)
	return nil
}

// ready returns an error unless there is a certificate that is valid at the given time.
func (c *certificate) ready(now time.Time) error {
	pair := c.current.Load()
	switch {
	case pair == nil:
		return errors.New("no serving certificate yet")
	case now.Before(pair.Leaf.NotBefore) || now.After(pair.Leaf.NotAfter):
		return fmt.Errorf("the serving certificate is valid from %s to %s only", pair.Leaf.NotBefore, pair.Leaf.NotAfter)
	}
	return nil
}

// get implements tls.Config.GetCertificate.
func (c *certificate) get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	if pair := c.current.Load(); pair != nil {
		return pair, nil
	}
	return nil, errors.New("no serving certificate yet")
}
