// Package jsonnum decodes JSON numbers as json.Number, because float64 loses the digits of large integers.
package jsonnum

import (
	"bytes"
	"encoding/json"
	"io"
)

// NewDecoder returns a decoder for callers that read a stream or check for trailing data.
func NewDecoder(r io.Reader) *json.Decoder {
	decoder := json.NewDecoder(r)
	decoder.UseNumber()
	return decoder
}

// Decode stores the first JSON value of data in out. It ignores trailing data.
func Decode(data []byte, out any) error { return NewDecoder(bytes.NewReader(data)).Decode(out) }
