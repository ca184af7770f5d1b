package values

import (
	"crypto/sha256"
	"slices"
	"sync"
	"weak"
)

// Parser lets the steps of one command share the work of parsing. It parses a text again only if no document of that text is in use
// any more, so it keeps no values and no positions in memory by itself. The zero value is ready for use, and a nil pointer shares
// nothing. It is safe for concurrent use.
type Parser struct {
	mutex     sync.Mutex
	documents map[parserInput]weak.Pointer[Document]
}

// parserInput has all that decides a parsed document, apart from its name.
type parserInput struct {
	digest       [sha256.Size]byte
	above, limit int
}

// Parse is like the function Parse. Documents of equal texts share their Values.
func (p *Parser) Parse(name string, text []byte) (*Document, error) {
	return p.parse(name, text, 0, MaxSize)
}

func (p *Parser) parse(name string, text []byte, above, limit int) (*Document, error) {
	if p == nil {
		return parse(name, text, above, limit)
	}
	input := parserInput{digest: sha256.Sum256(text), above: above, limit: limit}
	if shared := p.find(input); shared != nil {
		return shared.copyNamed(name), nil
	}
	shared, err := parse(name, text, above, limit)
	if err != nil {
		return nil, err
	}
	p.remember(input, shared)
	return shared.copyNamed(name), nil
}

func (p *Parser) find(input parserInput) *Document {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.documents[input].Value()
}

func (p *Parser) remember(input parserInput, shared *Document) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.documents == nil {
		p.documents = map[parserInput]weak.Pointer[Document]{}
	}
	p.documents[input] = weak.Make(shared)
}

// copyNamed returns a copy whose fields and warnings the caller may change, and which has its own cache of positions.
func (d *Document) copyNamed(name string) *Document {
	own := *d
	own.Name = name
	own.Warnings = slices.Clone(d.Warnings)
	own.Renamed = slices.Clone(d.Renamed)
	own.keys = nil
	own.shared = d
	return &own
}
