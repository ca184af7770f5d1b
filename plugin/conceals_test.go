package plugin_test

import (
	"encoding/base64"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

// conceals demands that texts, as they are or in base64, stand in none of the files: "stdout", "stderr", or files and
// folders on disk.
func conceals(ts *testscript.TestScript, neg bool, args []string) {
	usage(ts, neg, len(args) >= 2, "conceals TEXT FILE...")
	for _, name := range args[1:] {
		if name == "stdout" || name == "stderr" {
			if holds(ts.ReadFile(name), args[0]) {
				ts.Fatalf("%s holds the text", name)
			}
			continue
		}
		ts.Check(filepath.WalkDir(ts.MkAbs(name), func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			data, err := os.ReadFile(path)
			if err == nil && holds(string(data), args[0]) {
				return fmt.Errorf("%s holds the text", path)
			}
			return err
		}))
	}
}

// holds tells whether text holds a secret, as it is or in base64, wherever in the encoded bytes it begins.
func holds(text, secret string) bool {
	if strings.Contains(text, secret) {
		return true
	}
	for shift := range 3 {
		encoded := base64.StdEncoding.EncodeToString([]byte(strings.Repeat("-", shift) + secret))
		// The characters at both ends hold bits of the neighbours too.
		if part := strings.TrimRight(encoded, "=")[(shift*8+5)/6:]; strings.Contains(text, part[:len(part)-1]) {
			return true
		}
	}
	return false
}

func TestHolds(t *testing.T) {
	const secret = "warm-kettle-19"
	cases := map[string]struct {
		reason string
		text   string
		want   bool
	}{
		"Plain":   {reason: "as it is", text: "login: " + secret + "\n", want: true},
		"Nothing": {reason: "some other text", text: "login: cold-kettle-19"},
		"Base64":  {reason: "alone, as in a Secret", text: base64.StdEncoding.EncodeToString([]byte(secret)), want: true},
		"Inside1": {reason: "one byte into what is encoded", text: base64.StdEncoding.EncodeToString([]byte("x" + secret + "yy")), want: true},
		"Inside2": {reason: "two bytes into what is encoded", text: base64.StdEncoding.EncodeToString([]byte("xx" + secret + "y")), want: true},
		"Inside3": {reason: "three bytes into what is encoded", text: base64.StdEncoding.EncodeToString([]byte("xxx" + secret + "yyy")), want: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := holds(tc.text, secret); got != tc.want {
				t.Errorf("%s: got %v", tc.reason, got)
			}
		})
	}
}
