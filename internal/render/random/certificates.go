package random

import (
	"bytes"
	"encoding/base64"
	"encoding/pem"
	"reflect"
	"slices"
	"sync"
	"text/template"
)

// Generating a key can take a second, so pinned keys and certificates are only PEM blocks of the usual size. Sprig
// still checks the arguments: it is called with a cheap real key in place of each pinned one.

// pinnedMark starts the content of a pinned block.
const pinnedMark = "pinned"

// The usual sizes of the blocks, in bytes.
const (
	certificateSize = 800
	keySize         = 1190
)

// pair is the content of sprig's unexported type for a certificate with its key.
type pair struct{ Cert, Key string }

func pairOf(v reflect.Value) pair { return v.Convert(reflect.TypeFor[pair]()).Interface().(pair) }

// standIn returns a real certificate authority. Nothing that it signs is kept.
//
//nolint:gochecknoglobals // constant
var standIn = sync.OnceValue(func() pair {
	key := sprigFunctions()["genPrivateKey"].(func(string) string)("ed25519")
	args := []reflect.Value{reflect.ValueOf("stand-in"), reflect.ValueOf(1), reflect.ValueOf(key)}
	return pairOf(reflect.ValueOf(sprigFunctions()["genCAWithKey"]).Call(args)[0])
})

func isPinned(text string) bool {
	block, _ := pem.Decode([]byte(text))
	return block != nil && bytes.HasPrefix(block.Bytes, []byte(pinnedMark))
}

func (p *pins) block(kind string, size int, inputs ...any) string {
	content := append([]byte(pinnedMark), p.bytes(size, p.source(inputs...))...)
	return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: content}))
}

func (p *pins) certificateFunctions() template.FuncMap {
	functions := template.FuncMap{"genPrivateKey": p.privateKey, "buildCustomCert": around("buildCustomCert", buildCustomCert)}
	for _, name := range []string{"genCA", "genSelfSignedCert", "genSignedCert"} {
		withKey := reflect.ValueOf(sprigFunctions()[name+"WithKey"]).Call
		functions[name+"WithKey"] = around(name+"WithKey", func(args []reflect.Value, _ caller) []reflect.Value {
			return p.certificate(name, args, withKey)
		})
		functions[name] = around(name, func(args []reflect.Value, _ caller) []reflect.Value {
			key := p.block("RSA PRIVATE KEY", keySize, name)
			return p.certificate(name, append(slices.Clone(args), reflect.ValueOf(key)), withKey)
		})
	}
	return functions
}

func (p *pins) privateKey(kind string) string {
	switch kind {
	case "", "rsa":
		return p.block("RSA PRIVATE KEY", 2*keySize, "rsa")
	case "dsa":
		return p.block("DSA PRIVATE KEY", 850, kind)
	case "ecdsa":
		return p.block("EC PRIVATE KEY", 115, kind)
	case "ed25519":
		return p.block("PRIVATE KEY", 42, kind)
	}
	return sprigFunctions()["genPrivateKey"].(func(string) string)(kind) // the text of an error
}

// certificate returns a pinned certificate that depends on all arguments, of which the last is its key.
func (p *pins) certificate(name string, args []reflect.Value, withKey caller) []reflect.Value {
	inputs := []any{name}
	checked := slices.Clone(args)
	for i, arg := range args {
		inputs = append(inputs, arg.Interface())
		if arg.Kind() == reflect.Struct && (isPinned(pairOf(arg).Cert) || isPinned(pairOf(arg).Key)) {
			checked[i] = reflect.ValueOf(standIn()).Convert(arg.Type())
		}
	}
	key := args[len(args)-1].String()
	if isPinned(key) {
		checked[len(args)-1] = reflect.ValueOf(standIn().Key)
	}
	out := withKey(checked)
	if !out[1].IsNil() {
		return out
	}
	if !isPinned(key) {
		key = pairOf(out[0]).Key
	}
	out[0] = reflect.ValueOf(pair{Cert: p.block("CERTIFICATE", certificateSize, inputs...), Key: key}).Convert(out[0].Type())
	return out
}

// buildCustomCert is not random, but must accept pinned blocks. Its arguments are a certificate and a key in base64.
func buildCustomCert(args []reflect.Value, call caller) []reflect.Value {
	var texts [2]string
	for i, real := range []string{standIn().Cert, standIn().Key} {
		decoded, err := base64.StdEncoding.DecodeString(args[i].String())
		texts[i] = string(decoded)
		if err == nil && isPinned(texts[i]) {
			args[i] = reflect.ValueOf(base64.StdEncoding.EncodeToString([]byte(real)))
		}
	}
	out := call(args)
	if out[1].IsNil() {
		out[0] = reflect.ValueOf(pair{Cert: texts[0], Key: texts[1]}).Convert(out[0].Type())
	}
	return out
}
