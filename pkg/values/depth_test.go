package values

import (
	"fmt"
	"strings"
	"testing"
)

// nest returns a flow value of that many levels.
func nest(levels int, open, end string) string {
	return strings.Repeat(open, levels) + "1" + strings.Repeat(end, levels)
}

func TestDepthLimit(t *testing.T) {
	const refusal = ": nested more than 128 levels deep; flatten it, or store the deep part as a string"
	for name, tc := range map[string]struct{ text, want string }{
		"AtTheLimit":      {"x: 1\nd: " + nest(127, "{a: ", "}") + "\n", ""},
		"ListsAtTheLimit": {"d: " + nest(127, "[", "]") + "\n", ""},
		"Maps":            {"x: 1\nd: " + nest(128, "{a: ", "}") + "\n", "v:2:509" + refusal},
		"Lists":           {"d: " + nest(128, "[", "]") + "\n", "v:1:131" + refusal},
		"FirstByKey":      {"z: " + nest(200, "[", "]") + "\na: " + nest(200, "[", "]") + "\n", "v:2:131" + refusal},
		"Aliases":         {"a: &a " + nest(100, "[", "]") + "\nb: " + strings.Replace(nest(100, "[", "]"), "1", "*a", 1) + "\n", "v:1:34" + refusal},
		"NumberKeys":      {"d: " + nest(128, "{1: ", "}") + "\n", "v:1:509" + refusal},
	} {
		t.Run(name, func(t *testing.T) {
			for _, parse := range []func(string, []byte) (*Document, error){Parse, ParseAll} {
				if _, err := parse("v", []byte(tc.text)); (err != nil || tc.want != "") && fmt.Sprint(err) != tc.want {
					t.Errorf("got %v, want %q", err, tc.want)
				}
			}
		})
	}
	object, err := DecodeObject("o", []byte("d: "+nest(511, "[", "]")))
	if err != nil {
		t.Fatalf("an object of 512 levels: %v", err)
	}
	if _, err := FromTree("v", object); fmt.Sprint(err) != "v"+refusal {
		t.Errorf("FromTree(...): got %v, want the refusal", err)
	}
	if _, err := DecodeObject("o", []byte("d: "+nest(512, "[", "]"))); !strings.HasPrefix(fmt.Sprint(err), "o:1:515: nested more than 512") {
		t.Errorf("an object of 513 levels: got %v, want the refusal", err)
	}
	if _, err := (&Document{Name: "v"}).Set([]Assignment{{Name: "a" + strings.Repeat("[0]", 200), Value: "1"}}); err == nil {
		t.Error("Set(...) made values that Parse refuses")
	}
}
