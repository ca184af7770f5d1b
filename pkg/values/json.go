package values

import (
	"bytes"
	"encoding/json"
	"io"
)

// JSON numbers are decoded as json.Number, because float64 loses the digits of large integers.

// NewJSONDecoder returns a decoder for callers that read a stream or check for trailing data.
func NewJSONDecoder(r io.Reader) *json.Decoder {
	decoder := json.NewDecoder(r)
	decoder.UseNumber()
	return decoder
}

// DecodeJSON stores the first JSON value of data in out. It ignores trailing data.
func DecodeJSON(data []byte, out any) error { return NewJSONDecoder(bytes.NewReader(data)).Decode(out) }
