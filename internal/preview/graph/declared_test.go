package graph

import (
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

func TestApplicationInUTF16(t *testing.T) {
	const app = "apiVersion: argoproj.io/v1alpha1\r\nkind: Application\r\nmetadata: {name: web}\r\nspec: {destination: {namespace: a}}\r\n"
	text, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes([]byte(app))
	if err != nil {
		t.Fatal(err)
	}
	if got := parse(render.File{Name: "web.yaml", Text: yamltext.AsUTF8(text)}).Declared; len(got) != 1 || got[0].Name != "web" || got[0].Err != nil {
		t.Errorf("got %+v", got)
	}
}
