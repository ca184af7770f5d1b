package registry

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"oras.land/oras-go/v2"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"

	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/imageserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// startDistribution starts the registry of the CNCF's project Distribution on loopback, with the images team/web:1 and team/web:2.
// It returns its host, and the digest of those images.
func startDistribution(t *testing.T, wantsLogin bool) (host, digest string) {
	t.Helper()
	program, err := exec.LookPath("docker-registry")
	if err != nil {
		t.Skip("docker-registry is not on the PATH")
	}
	listener := fixture.Must(new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0"))
	host = listener.Addr().String()
	fixture.Check(t, listener.Close())
	dir := t.TempDir()
	settings := fmt.Sprintf("version: 0.1\nstorage: {inmemory: {}}\nhttp: {addr: %q}\n", host)
	if wantsLogin {
		const users = "ada:$2b$04$DCy2uwnqauZXUdMRrzZb6OeCWWKnrxmheACO5EmVAk6GZdmRqlI/i\n"
		fixture.Check(t, os.WriteFile(filepath.Join(dir, "users"), []byte(users), 0o600))
		settings += "auth: {htpasswd: {realm: test, path: users}}\n"
	}
	fixture.Check(t, os.WriteFile(filepath.Join(dir, "config.yml"), []byte(settings), 0o600))
	server := exec.CommandContext(t.Context(), program, "serve", "config.yml")
	server.Dir = dir
	server.Env = []string{"OTEL_TRACES_EXPORTER=none"} // Version 3 would send traces.
	fixture.Check(t, server.Start())
	t.Cleanup(func() { _ = server.Wait() }) // The end of the test has killed it.

	repository := fixture.Must(remote.NewRepository(host + "/team/web"))
	repository.PlainHTTP = true
	repository.Client = &auth.Client{Credential: auth.StaticCredential(host, auth.Credential{Username: "ada", Password: "open-sesame"})}
	await.NoError(t, "the push of the images", func() error {
		image, err := oras.PackManifest(t.Context(), repository, oras.PackManifestVersion1_0, "", oras.PackManifestOptions{})
		if err != nil {
			return err
		}
		digest = image.Digest.String()
		_, err = oras.TagN(t.Context(), repository, digest, []string{"1", "2"}, oras.DefaultTagNOptions)
		return err
	})
	return host, digest
}

func TestRealRegistry(t *testing.T) {
	part.LeaveToGate(t)
	for name, c := range map[string]struct{ wantsLogin, hasLogin bool }{
		"open": {}, "with a login": {true, true}, "without the login": {true, false},
	} {
		t.Run(name, func(t *testing.T) {
			host, digest := startDistribution(t, c.wantsLogin)
			config := "{}"
			if c.hasLogin {
				config = loginFor(host)
			}
			images := newImages(t, config, time.Minute, host)
			web := host + "/team/web"
			for u, want := range map[Update]error{
				update(web+":1", web+":2"):                     nil,
				update(web+":1", web+":3"):                     ErrMissing,
				update(web+":1", web+":3@"+digest):             nil,
				update(web+":1", web+"@"+imageserver.Digest):   ErrMissing,
				update(host+"/team/api:1", host+"/team/api:2"): errHidden,
			} {
				if c.wantsLogin && !c.hasLogin {
					want = errLogin
				}
				if err := checkOne(t, images, u); !errors.Is(err, want) {
					t.Errorf("%s: got %v, want %v", u.New, err, want)
				}
			}
		})
	}
}
