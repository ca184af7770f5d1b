package plugin_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"
)

// A kubeconfig with auth-provider: oidc signs in as kubectl does. The token is valid, so the issuer is not contacted.
func TestOIDC(t *testing.T) {
	t.Parallel()
	claims := fmt.Appendf(nil, `{"exp":%d}`, time.Now().Add(time.Hour).Unix())
	token := "e30." + base64.RawURLEncoding.EncodeToString(claims) + ".e30"
	var signedIn atomic.Bool
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		signedIn.Store(r.Header.Get("Authorization") == "Bearer "+token)
		w.WriteHeader(http.StatusForbidden)
	}))
	defer server.Close()
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(kubeconfig, fmt.Appendf(nil, `
current-context: a
contexts: [{name: a, context: {cluster: a, user: a}}]
clusters: [{name: a, cluster: {server: %[1]q, insecure-skip-tls-verify: true}}]
users: [{name: a, user: {auth-provider: {name: oidc, config: {client-id: a, idp-issuer-url: %[1]q, id-token: %[2]q}}}}]
`, server.URL, token), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, _, errOut := runMain(t, "status", "--kubeconfig", kubeconfig); !signedIn.Load() {
		t.Errorf("the id-token was not sent: %s", errOut)
	}
}
