package webhook

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/open-policy-agent/cert-controller/pkg/rotator"
	corev1 "k8s.io/api/core/v1"
)

// The Secret's keys for the CA, in addition to the standard tls.crt and tls.key.
const (
	authorityCert = "ca.crt"
	authorityKey  = "ca.key"
)

// Certificate lifetimes. They are short so that renewal is exercised regularly. A certificate is renewed when a third
// of its lifetime remains.
const (
	authorityLife = 360 * 24 * time.Hour
	serverLife    = 90 * 24 * time.Hour
	backdate      = time.Hour // for an API server whose clock is behind
)

// issuer creates certificates for hosts. It does not access the cluster.
type issuer struct {
	hosts []string
	maker *rotator.CertRotator
}

func newIssuer(hosts []string) *issuer {
	const name = "apl-webhook-ca"
	return &issuer{hosts: hosts, maker: &rotator.CertRotator{CAName: name, CAOrganization: "apl-webhook"}}
}

// addressOf returns the IP address that a host is, or nil for a name. An IPv6 address can be in brackets.
func addressOf(host string) net.IP { return net.ParseIP(strings.Trim(host, "[]")) }

func serverUsages() *[]x509.ExtKeyUsage { return &[]x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth} }

// due reports which certificates in a Secret's data need renewal: the CA's and the server's. One is due if it is
// missing, invalid or in the last third of its lifetime. A new CA always requires a new server certificate.
func (i *issuer) due(data map[string][]byte, now time.Time) (authority, server bool) {
	valid := func(cert, key, host string, usages *[]x509.ExtKeyUsage, life time.Duration) bool {
		for _, at := range []time.Time{now, now.Add(life / 3)} {
			if ok, err := rotator.ValidCert(data[authorityCert], data[cert], data[key], host, usages, at); err != nil || !ok {
				return false
			}
		}
		return true
	}
	if _, err := authorityOf(data); err != nil || !valid(authorityCert, authorityKey, i.maker.CAName, nil, authorityLife) {
		return true, true
	}
	for _, host := range i.hosts {
		if !valid(corev1.TLSCertKey, corev1.TLSPrivateKeyKey, host, serverUsages(), serverLife) {
			return false, true
		}
	}
	return false, false
}

// issue returns Secret data with a new server certificate. It signs with the existing CA, unless newAuthority is set.
func (i *issuer) issue(data map[string][]byte, newAuthority bool, now time.Time) (map[string][]byte, error) {
	begin := now.Add(-backdate)
	var authority *rotator.KeyPairArtifacts
	var err error
	if newAuthority {
		authority, err = i.maker.CreateCACert(begin, now.Add(authorityLife))
	} else {
		authority, err = authorityOf(data)
	}
	if err != nil {
		return nil, fmt.Errorf("create the CA: %w", err)
	}
	end := now.Add(serverLife)
	if end.After(authority.Cert.NotAfter) {
		end = authority.Cert.NotAfter
	}
	cert, key, err := i.sign(authority, begin, end)
	if err != nil {
		return nil, fmt.Errorf("create the serving certificate: %w", err)
	}
	return map[string][]byte{
		corev1.TLSCertKey: cert, corev1.TLSPrivateKeyKey: key, authorityCert: authority.CertPEM, authorityKey: authority.KeyPEM,
	}, nil
}

// sign returns a server certificate and its key as PEM. The rotator's CreateCertPEM cannot name IP addresses.
func (i *issuer) sign(authority *rotator.KeyPairArtifacts, begin, end time.Time) (cert, key []byte, err error) {
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: i.hosts[0]}, NotBefore: begin, NotAfter: end, BasicConstraintsValid: true,
		KeyUsage: x509.KeyUsageDigitalSignature | x509.KeyUsageKeyEncipherment, ExtKeyUsage: *serverUsages(),
	}
	for _, host := range i.hosts {
		if address := addressOf(host); address != nil {
			template.IPAddresses = append(template.IPAddresses, address)
		} else {
			template.DNSNames = append(template.DNSNames, host)
		}
	}
	private, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, nil, err
	}
	der, err := x509.CreateCertificate(rand.Reader, template, authority.Cert, private.Public(), authority.Key)
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}),
		pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(private)}), err
}

func authorityOf(data map[string][]byte) (*rotator.KeyPairArtifacts, error) {
	pair, err := tls.X509KeyPair(data[authorityCert], data[authorityKey])
	if err != nil {
		return nil, fmt.Errorf("read the CA: %w", err)
	}
	key, ok := pair.PrivateKey.(*rsa.PrivateKey)
	if !ok {
		return nil, errors.New("read the CA: not an RSA key")
	}
	return &rotator.KeyPairArtifacts{Cert: pair.Leaf, Key: key, CertPEM: data[authorityCert], KeyPEM: data[authorityKey]}, nil
}
