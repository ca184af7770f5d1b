package mask

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
)

func TestMessageHidesParameters(t *testing.T) {
	got := Message(secret.New(), "`helm template . --set extra[0].data.login=walnut --set-string args[1]=ferry` failed")
	if strings.Contains(got, "walnut") || strings.Contains(got, "ferry") || !strings.Contains(got, "helm template") {
		t.Errorf("got %q", got)
	}
}
