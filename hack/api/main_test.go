package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

const public = `package shop

import "example.test/m/internal/stock"

func Released() stock.Item            { return stock.Item{} }
func Takes(map[string][]*stock.Item)  {}
func Generic[T stock.Counter](T)      {}
func Plain(Order) int                 { return unexported().Count }
func unexported() stock.Item          { return stock.Item{} }

var Inferred = unexported()

const Constant = stock.Large

type Alias = stock.Item
type List []stock.Item
type Source interface{ Next() stock.Item }

type base struct{ Promoted stock.Size }

type Order struct {
	base
	stock.Item
	Field  func(stock.Size)
	hidden stock.Size
}

func (*Order) Method() stock.Size { return 0 }
`

const internal = `package stock

type Item struct{ Count int }
type Size int
type Counter interface{ Len() int }

const Large Size = 1

func Exported() Item { return Item{} }
`

func TestCheckNamesEachNewSignatureWithAnInternalType(t *testing.T) {
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"go.mod":                  {Data: []byte("module example.test/m\n\ngo 1.26\n")},
		"shop/shop.go":            {Data: []byte(public)},
		"internal/stock/stock.go": {Data: []byte(internal)},
		"released.txt":            {Data: []byte("example.test/m/shop.Released\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	err = check(t.Context(), dir, filepath.Join(dir, "released.txt"))
	if err == nil {
		t.Fatal("the check has passed")
	}
	var got []string
	for line := range strings.Lines(err.Error()) {
		got = append(got, strings.TrimPrefix(strings.Fields(line)[0], "example.test/m/shop."))
	}
	want := []string{
		"Alias", "Constant", "Generic", "Inferred", "List", "Order.Promoted", "Order.Item", "Order.Field", "Order.Method", "Source.Next", "Takes",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s\n%v", diff, err)
	}
}
