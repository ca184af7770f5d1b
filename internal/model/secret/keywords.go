package secret

import "strings"

// keywords finds ASCII words of two or more bytes in a text, ignoring case, in one pass. Words are indexed by the low
// five bits of their first two bytes, which are the same in upper and lower case.
type keywords struct {
	third [1 << 10]uint32 // bitmap of the third bytes of each bucket's words
	words [1 << 10][]keyword
}

type keyword struct {
	text string
	id   int
}

func bucket(first, second byte) int { return int(first&31)<<5 | int(second&31) }

func (k *keywords) add(id int, words []string) *keywords {
	for _, word := range words {
		b, third := bucket(word[0], word[1]), ^uint32(0)
		if len(word) > 2 {
			third = 1 << (word[2] & 31)
		}
		k.third[b] |= third
		k.words[b] = append(k.words[b], keyword{word, id})
	}
	return k
}

// find calls found(id, at) for each occurrence of a keyword, in order of position.
func (k *keywords) find(text string, found func(id int, at span)) {
	for i := 0; i+1 < len(text); i++ {
		b := bucket(text[i], text[i+1])
		if i+2 < len(text) && k.third[b]&(1<<(text[i+2]&31)) == 0 {
			continue
		}
		for _, word := range k.words[b] {
			if end := i + len(word.text); end <= len(text) && strings.EqualFold(text[i:end], word.text) {
				found(word.id, span{i, end})
			}
		}
	}
}

func (k *keywords) in(text string) (found bool) {
	k.find(text, func(int, span) { found = true })
	return found
}
