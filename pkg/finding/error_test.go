package finding_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestSplit(t *testing.T) {
	advised := finding.WithNext(errors.New(`the key "a; b" is missing`), "run "+finding.Command("kubectl apl get"))
	for name, tc := range map[string]struct {
		err         error
		cause, next string
	}{
		"a semicolon alone cuts nothing": {errors.New("a; b"), "a; b", ""},
		"the cause keeps its semicolon":  {advised, `the key "a; b" is missing`, "run [kubectl apl get]"},
		"words around the error":         {fmt.Errorf("shop: %w, and retry", advised), `shop: the key "a; b" is missing`, "run [kubectl apl get], and retry"},
		"an error that hides its chain":  {errors.New(advised.Error()), `the key "a; b" is missing; run kubectl apl get`, ""},
	} {
		if cause, next := finding.Split(tc.err); cause != tc.cause || marked(next) != tc.next {
			t.Errorf("%s: got %q and %q, want %q and %q", name, cause, marked(next), tc.cause, tc.next)
		}
	}
}

func TestRemarkReplacesAnEarlierOne(t *testing.T) {
	f := finding.Finding{Message: "it fails (badly)"}.WithRemark("old").WithRemark("older")
	if f.Message != "it fails (badly) (older)" || f.WithRemark("").Message != "it fails (badly)" {
		t.Errorf("got %q, and %q without its remark", f.Message, f.WithRemark("").Message)
	}
}
