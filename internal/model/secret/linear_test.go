//go:build long

package secret

import (
	"strings"
	"testing"
	"time"
)

// Sixteen times the text costs a quadratic rule 256 times as much. The slack is for a busy machine.
func TestTimeIsLinear(t *testing.T) {
	const size, slack = 1 << 12, 10 * time.Second
	d := New()
	for _, unit := range []string{
		"://", "a://", "a://b:", "a://b:c#", "-----BEGIN ", "-----BEGIN PRIVATE KEY-----", "password=", "password: ", "=", `":"`,
		`"password":"`, "'", `"`, `x' "`, "--password ", "authorization: ", "bearer ", "{{", "${", "$(", "<", "kind: Secret\n",
		"data:\n", "- ", "\n", "# ", "a: &a [secret]\n", "{secret: ", "[", "A", "secretSecret", "_pw_",
		"password: |\n", "password:\n x\n", "- name: pw\n", "value: x\n", "{password: ", ", pw: x", "</pw>", "<pw>x</pw>", "{{ default \"", "# ", "#",
		"mysql ", "mysql $(; ", "login -p ", "curl -H a:", "secret --from-literal ", "sshpass -v ", "a://b:{{@ ", "pw=$", "--pw=$ ",
		"[ -a,", "<a://a:b@>", "{{$()", "={-a,}[", "identified by ", "machine a login password ", "echo a|chpasswd ", "htpasswd -b ", "eyJ.ey", "curl -u\x01",
		"the password is ", "password -> ", "pw := ", "a b pw:", " is", "\u200b", "pw\u00a0: ", "api_key: x9 ", "key", "curl ", "airtable ", `{{ "x" }}`, `{{ "`, "{{ \"x\" | a",
	} {
		measure := func(size int) time.Duration {
			text, start := strings.Repeat(unit, size/len(unit)), time.Now()
			d.Scan(map[string]any{"password": text, text[:len(text)/4]: []any{text}})
			d.ScanText(text)
			return time.Since(start)
		}
		if small, took := measure(size), measure(16*size); took > 64*small+slack {
			t.Errorf("a text of %q took %v", unit, took)
		}
	}
}
