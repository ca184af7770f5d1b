//go:build apiserver || e2e

package testcluster

import (
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
)

// AccountKubeconfig returns the path of a kubeconfig with a token of a service account.
func (c *Cluster) AccountKubeconfig(t testing.TB, namespace, account string) string {
	t.Helper()
	token, err := c.Client.CoreV1().ServiceAccounts(namespace).CreateToken(t.Context(), account, &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	config, err := clientcmd.LoadFromFile(c.Kubeconfig(t))
	if err != nil {
		t.Fatal(err)
	}
	config.AuthInfos[config.Contexts[config.CurrentContext].AuthInfo] = &api.AuthInfo{Token: token.Status.Token}
	file := filepath.Join(t.TempDir(), account+".kubeconfig")
	if err := clientcmd.WriteToFile(*config, file); err != nil {
		t.Fatal(err)
	}
	return file
}

// WebhookCommand returns a command that runs the apl-webhook of the PATH as a pod of the installed Deployment would: with
// its arguments and its service account. The webhook serves at https://127.0.0.1:port.
func (c *Cluster) WebhookCommand(t testing.TB, port string) []string {
	t.Helper()
	const name = "apl-webhook"
	deployment, err := c.Client.AppsV1().Deployments(name).Get(t.Context(), name, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	pod := deployment.Spec.Template.Spec
	command := []string{"env", "KUBECONFIG=" + c.AccountKubeconfig(t, name, pod.ServiceAccountName), name}
	for _, argument := range pod.Containers[0].Args {
		for _, variable := range pod.Containers[0].Env {
			argument = strings.ReplaceAll(argument, "$("+variable.Name+")", variable.Value)
		}
		command = append(command, argument)
	}
	freeAddress := func() string { return "127.0.0.1:" + strconv.Itoa(FreePort(t)) }
	return append(command, "--namespace="+name, "--host=127.0.0.1", "--trust-delay=1s", "--webhook-bind-address=127.0.0.1", "--webhook-port="+port,
		"--health-address="+freeAddress(), "--metrics-address="+freeAddress())
}
