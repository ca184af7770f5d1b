package run

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

// TestLogResumes has the streams that a kubelet sends for one log. @N is the timestamp of a line.
func TestLogResumes(t *testing.T) {
	for name, tc := range map[string]struct {
		streams       []string
		want, warning string
	}{
		"the same file again":     {[]string{"@1 a\n@2 b\n", "@1 a\n@2 b\n@3 c\n", "@3 c\n"}, "a\nb\nc\n", ""},
		"a new file":              {[]string{"@1 a\n", "@2 b\n@3 \n"}, "a\nb\n\n", ""},
		"behind, the same file":   {[]string{"@1 a\n", "@1 a\n@2 b\n"}, "a\nb\n", ""},
		"behind, a new file":      {[]string{"@1 a\n", "@2 b\n"}, "a\nb\n", "warning: the log of pod a may be incomplete: it was rotated while the copy was behind"},
		"one timestamp":           {[]string{"@1 a\n@1 b\n", "@1 a\n@1 b\n@1 a\n"}, "a\nb\na\n", ""},
		"stderr overtakes stdout": {[]string{"@2 a\n@1 b\n", "@2 a\n@1 b\n@4 c\n@3 d\n"}, "a\nb\nc\nd\n", ""},
		"half a line":             {[]string{"@1 a", "@1 ab", "@2 c\n@3 d"}, "abc\nd", ""},
		"the rest of an old line": {[]string{"@1 ab\n@2 c\n", "b\n@2 c\n@3 d\n"}, "ab\nc\nd\n", ""},
		"the kubelet's error":     {[]string{"@1 a\nfailed to watch", "@1 a\n@2 b\n"}, "a\nb\n", "warning: the log of pod a may be incomplete: failed to watch"},
	} {
		t.Run(name, func(t *testing.T) {
			streams := make(chan string, 1)
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				fmt.Fprint(w, strings.ReplaceAll(<-streams, "@", "2020-01-01T00:00:00.00000000"))
			}))
			defer server.Close()
			var out strings.Builder
			var warning string
			r := &Runner{
				Client: kubernetes.NewForConfigOrDie(&rest.Config{Host: server.URL}), Log: &out, Say: func(text string) { warning += text },
				Now: time.Now, followed: map[string]*position{}, printed: map[string]bool{},
			}
			for _, stream := range tc.streams {
				streams <- strings.NewReplacer("@1", "@1Z", "@2", "@2Z", "@3", "@3Z", "@4", "@4Z").Replace(stream)
				r.followPod(t.Context(), &corev1.Pod{Name: "a", Namespace: "a"}, true)
				if strings.HasPrefix(name, "behind") {
					r.followed["a"].opened = time.Now().Add(-time.Minute)
				}
			}
			if out.String() != tc.want || warning != tc.warning {
				t.Errorf("got %q, %q; want %q, %q", &out, warning, tc.want, tc.warning)
			}
		})
	}
}
