//go:build apiserver

package webhook

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strconv"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// eventually waits until check returns nil. If the wait fails, the test also shows the end of the servers' log.
func eventually(t testing.TB, what string, check func() error) {
	t.Helper()
	await.NoError(t, strconv.Quote(what), func() error {
		if err := check(); err != nil {
			return fmt.Errorf("%w; the log ends with\n%s", err, tail(everything.String(), 5000))
		}
		return nil
	})
}

func tail(text string, size int) string { return text[max(0, len(text)-size):] }

// running is a server in this process.
type running struct {
	options Options
	stop    context.CancelFunc // tells it to stop, as SIGTERM does
	ended   chan error
}

// start runs a server until the test ends. It is not ready yet when start returns.
func start(t testing.TB, cluster *testcluster.Cluster, edit func(*Options)) *running {
	t.Helper()
	options := DefaultOptions()
	options.Config, options.Now, options.Log = account(cluster), time.Now, slog.New(slog.NewJSONHandler(&everything, nil))
	options.Hosts = []string{"localhost", "127.0.0.1"}
	options.TrustDelay, options.ShutdownDelay = 2*time.Second, 2*time.Second
	options.BindAddress = "127.0.0.1"
	options.Port = testcluster.FreePort(t)
	options.HealthAddress, options.MetricsAddress = fmt.Sprintf("localhost:%d", testcluster.FreePort(t)), fmt.Sprintf("localhost:%d", testcluster.FreePort(t))
	if edit != nil {
		edit(&options)
	}
	ctx, stop := context.WithCancel(context.Background())
	r := &running{options: options, stop: stop, ended: make(chan error, 1)}
	go func() { r.ended <- Run(ctx, options) }()
	t.Cleanup(func() { r.end(t) })
	return r
}

// end stops the server and waits until it has ended.
func (r *running) end(t testing.TB) {
	t.Helper()
	r.stop()
	select {
	case err := <-r.ended:
		if err != nil {
			t.Errorf("the server ended with %v", err)
		}
		r.ended <- nil
	case <-time.After(patience):
		t.Error("the server does not end")
	}
}

// get returns the body of a page of the server, and an error for another status than 200.
func get(address, path string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+path, nil)
	if err != nil {
		return "", err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", response.Status, body)
	}
	return string(body), err
}

func (r *running) ready() error {
	_, err := get(r.options.HealthAddress, "/readyz")
	return err
}

// manifests are those that ship. Only the time that the API server waits is longer: a machine that tests does other things too.
func manifests(t testing.TB) []byte {
	t.Helper()
	text, err := config.Manifests(config.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return bytes.ReplaceAll(text, []byte("timeoutSeconds: 3\n"), []byte("timeoutSeconds: 30\n"))
}

// configure has the API server ask at a port of 127.0.0.1, and returns once it trusts who answers there.
func configure(t testing.TB, cluster *testcluster.Cluster, port int) {
	t.Helper()
	cluster.Webhooks(t, manifests(t), fmt.Sprintf("https://127.0.0.1:%d", port), nil)
	eventually(t, "the API server trusts the webhook", func() error { return answered(ask(t.Context(), cluster)) })
}

// startCluster starts an API server with all that ships, of which nothing runs.
func startCluster(t testing.TB) *testcluster.Cluster {
	t.Helper()
	cluster := testcluster.Start(t)
	cluster.Install(t, manifests(t))
	return cluster
}

// account is a client that may do what the server may do in a cluster.
func account(cluster *testcluster.Cluster) *rest.Config {
	config := rest.CopyConfig(cluster.Config)
	config.Impersonate = rest.ImpersonationConfig{
		UserName: "system:serviceaccount:apl-webhook:apl-webhook",
		Groups:   []string{"system:serviceaccounts", "system:serviceaccounts:apl-webhook", "system:authenticated"},
	}
	return config
}

// ask has the API server ask the webhook, without changing anything. The error is nil when the webhook was asked and has allowed it.
func ask(ctx context.Context, cluster *testcluster.Cluster) error {
	object := &corev1.ConfigMap{
		Name: "asked", Namespace: submission.Namespace, Labels: map[string]string{submission.Label: submission.LabelCustom},
	}
	_, err := cluster.Client.CoreV1().ConfigMaps(submission.Namespace).Create(ctx, object, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	return err
}

// answered is nil when the webhook has answered, whatever it said.
func answered(err error) error {
	if apierrors.IsForbidden(err) {
		return nil
	}
	return err
}

func secretOf(cluster *testcluster.Cluster) (*corev1.Secret, error) {
	return cluster.Client.CoreV1().Secrets(DefaultOptions().Namespace).Get(context.Background(), certificateSecret, metav1.GetOptions{})
}

// serves tells whether servers show the certificate of the Secret, and another one than before.
func serves(cluster *testcluster.Cluster, before []byte, servers ...*running) error {
	secret, err := secretOf(cluster)
	if err != nil {
		return err
	}
	block, _ := pem.Decode(secret.Data[corev1.TLSCertKey])
	if block == nil || bytes.Equal(secret.Data[corev1.TLSCertKey], before) {
		return errors.New("the Secret has no new certificate")
	}
	for i, server := range servers {
		dialer := &tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}}
		connection, err := dialer.DialContext(context.Background(), "tcp", fmt.Sprintf("localhost:%d", server.options.Port))
		if err != nil {
			return err
		}
		shown := connection.(*tls.Conn).ConnectionState().PeerCertificates[0].Raw
		closed(connection)
		if !bytes.Equal(shown, block.Bytes) {
			return fmt.Errorf("server %d shows another certificate than the Secret has", i)
		}
	}
	return nil
}
