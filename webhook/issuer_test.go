package webhook

import (
	"bytes"
	"io"
	"maps"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
)

func TestHostWithPort(t *testing.T) {
	for host, valid := range map[string]bool{"::1": true, "127.0.0.1:9443": false, "https://localhost": false} {
		options := DefaultOptions()
		options.Config, options.Now, options.Log, options.Hosts = &rest.Config{}, time.Now, NewLog(io.Discard), []string{host}
		if err := options.complete(); (err == nil) != valid {
			t.Errorf("%s: got %v", host, err)
		}
		options.Hosts = nil
		options.BindAddress = host
		if err := options.complete(); (err == nil) != valid {
			t.Errorf("the bind address %s: got %v", host, err)
		}
	}
}

func TestIssuer(t *testing.T) {
	now := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	i := newIssuer([]string{testHost, "localhost", "10.0.0.7", "[::1]"})
	first, err := i.issue(nil, true, now)
	if err != nil {
		t.Fatal(err)
	}
	c := &certificate{hosts: i.hosts}
	if err := c.put(first[corev1.TLSCertKey], first[corev1.TLSPrivateKeyKey], first[authorityCert], now); err != nil {
		t.Errorf("the server would not take what it has made: %v", err)
	}
	other, err := newIssuer([]string{"other.svc"}).issue(nil, true, now)
	if err != nil {
		t.Fatal(err)
	}
	with := func(key string, value []byte) map[string][]byte {
		data := maps.Clone(first)
		data[key] = value
		return data
	}
	const day = 24 * time.Hour
	tests := map[string]struct {
		data              map[string][]byte
		after             time.Duration
		authority, server bool
	}{
		"a new one is left alone":                           {first, 0, false, false},
		"and so it is for two thirds of its life":           {first, 59 * day, false, false},
		"then it is renewed, of the same CA":                {first, 61 * day, false, true},
		"the CA lives longer":                               {first, 239 * day, false, true},
		"and takes the certificate with it":                 {first, 241 * day, true, true},
		"a Secret without data":                             {nil, 0, true, true},
		"an emptied certificate":                            {with(corev1.TLSCertKey, nil), 0, false, true},
		"somebody else's key":                               {with(corev1.TLSPrivateKeyKey, other[corev1.TLSPrivateKeyKey]), 0, false, true},
		"somebody else's CA":                                {with(authorityCert, other[authorityCert]), 0, true, true},
		"a CA without its key, as cert-manager leaves it":   {with(authorityKey, nil), 0, true, true},
		"another host, as after a change of the namespace":  {other, 0, false, true},
		"one of the future, as after a wrong clock was set": {first, -2 * day, true, true},
	}
	for reason, test := range tests {
		if authority, server := i.due(test.data, now.Add(test.after)); authority != test.authority || server != test.server {
			t.Errorf("%s: CA %t, server %t", reason, authority, server)
		}
	}
	second, err := i.issue(first, false, now.Add(61*day))
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(second[authorityCert], first[authorityCert]) || bytes.Equal(second[corev1.TLSCertKey], first[corev1.TLSCertKey]) {
		t.Error("a renewal keeps the CA, and makes another certificate")
	}
}
