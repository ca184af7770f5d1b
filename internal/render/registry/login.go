// Package registry has what charts and images share of OCI registries, and asks a registry whether it has an image.
package registry

import (
	"fmt"
	"net"
	"net/url"

	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/credentials"
)

// Logins returns the credentials that helm registry login has saved in a file, or else those of docker login.
func Logins(helmFile string) (auth.CredentialFunc, error) {
	options := credentials.StoreOptions{DetectDefaultNativeStore: true}
	store, err := credentials.NewStore(helmFile, options)
	if err != nil {
		return nil, fmt.Errorf("read Helm's %s: invalid registry credentials file", helmFile)
	}
	if docker, err := credentials.NewStoreFromDocker(options); err == nil {
		return credentials.Credential(credentials.NewStoreWithFallbacks(store, docker)), nil
	}
	return credentials.Credential(store), nil
}

// IsLocal reports whether a host, which can have a port, is this machine. Like Docker, we use no TLS for such a registry.
func IsLocal(host string) bool {
	name := (&url.URL{Host: host}).Hostname()
	return name == "localhost" || net.ParseIP(name).IsLoopback()
}
