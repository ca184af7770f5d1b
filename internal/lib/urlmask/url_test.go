package urlmask_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
)

func TestText(t *testing.T) {
	for name, tc := range map[string]struct{ key, value, text, want string }{
		"Plain":     {text: "get https://git.test:3000/a.git: refused", want: "get https://git.test:3000/a.git: refused"},
		"TwoURLs":   {text: "'https://u:a/b@c@git.test/a' or oci://tok@r.test", want: "'https://***@git.test/a' or oci://***@r.test"},
		"Query":     {text: "https://a.test/x?t=1 https://a.test/x#t=1.", want: "https://a.test/x?*** https://a.test/x#***"},
		"Header":    {text: "> Proxy-Authorization: Basic dTpw", want: "> Proxy-Authorization: Basic ***"},
		"Escaped":   {"remote.origin.url", "https://me:hun%40ter@git.test", "hun@ter hun%40ter bWU6aHVuQHRlcg== me", "*** *** *** me"},
		"Slash":     {"remote.origin.url", "https://me:warm/kettle@git.test", "bad port warm", "bad port ***"},
		"NoScheme":  {"remote.origin.pushurl", "me:hunter2@git.test/a", "no host hunter2@git.test", "no host ***@git.test"},
		"InsteadOf": {"url.https://0123456789abcdef@git.test/.insteadof", "x:", "as 0123456789abcdef", "as ***"},
		"Extra":     {"http.https://git.test.extraheader", "X: Basic bWU6aHVuQHRlcg==", "bWU6aHVuQHRlcg== hun@ter", "*** ***"},
		"Short":     {"remote.origin.url", "https://me:a@git.test", "fatal", "fatal"},
	} {
		if got := urlmask.Text(tc.text, urlmask.GitCredentials(tc.key, tc.value)...); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
