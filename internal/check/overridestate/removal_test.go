package overridestate_test

import (
	"bytes"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestManagedFileKeepsItsLineEndings(t *testing.T) {
	withCRLF := func(text []byte) []byte { return bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n")) }
	file, _ := valuefile.Managed([]byte("a: 1\nb: 2\n"), valuefile.Inputs{})
	choices := overridestate.Choices{}.Removing(values.Path{}.Key("a"))
	want, err := choices.ManagedFile(file)
	if err != nil || bytes.Equal(want, file) {
		t.Fatalf("the key stays: %v", err)
	}
	if got, err := choices.ManagedFile(withCRLF(file)); err != nil || !bytes.Equal(got, withCRLF(want)) {
		t.Errorf("got %q, %v; want %q", got, err, withCRLF(want))
	}
}
