package webhook

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"slices"
	"time"
)

// maxAuthorities limits the CAs in a caBundle, in case the CA is renewed as often as daily.
const maxAuthorities = 8

// joinBundle returns the caBundle to publish: the published CAs that have not expired, plus the wanted CAs. Keeping old
// CAs lets replicas serve an old certificate until all have the new one. If nothing changes, the result is identical to
// the published bundle, so replicas do not keep overwriting each other.
func joinBundle(published []byte, now time.Time, wanted ...[]byte) []byte {
	var list [][]byte // certificates in DER form
	add := func(bundle []byte, all bool) {
		for block, rest := pem.Decode(bundle); block != nil; block, rest = pem.Decode(rest) {
			authority, err := x509.ParseCertificate(block.Bytes)
			if err != nil || !all && now.After(authority.NotAfter) || contains(list, block.Bytes) {
				continue
			}
			list = append(list, block.Bytes)
		}
	}
	for _, bundle := range wanted {
		add(bundle, true)
	}
	needed := list
	list = nil
	add(published, false)
	for _, authority := range needed {
		if !contains(list, authority) {
			list = append(list, authority)
		}
	}
	for i := 0; len(list) > maxAuthorities && i < len(list); {
		if contains(needed, list[i]) {
			i++
			continue
		}
		list = slices.Delete(list, i, i+1) // drop the oldest first
	}
	var out bytes.Buffer
	for _, authority := range list {
		out.Write(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: authority}))
	}
	return out.Bytes()
}

func contains(list [][]byte, der []byte) bool {
	return slices.ContainsFunc(list, func(other []byte) bool { return bytes.Equal(other, der) })
}
