package phrase

import "strings"

const (
	maxKeyLength = 100 // longer keys are not compared
	maxKnown     = 2_000
)

// Nearest returns the known name that was most likely meant by a misspelled key. A name is close if it differs only in
// case or by a few edits. Nearest returns the first of equally close names, or "" if none is close.
func Nearest(key string, known []string) string {
	if len(key) > maxKeyLength || len(known) > maxKnown {
		return ""
	}
	best, limit := "", min(max(1, len(key)/3)+1, len(key)) // never allow as many edits as the key has letters
	for _, name := range known {
		if strings.EqualFold(name, key) {
			return name
		}
		if len(name) > maxKeyLength {
			continue
		}
		if d := distance(strings.ToLower(key), strings.ToLower(name)); d < limit {
			best, limit = name, d
		}
	}
	return best
}

// distance returns the edit distance of two strings, counting insertions, deletions, substitutions and adjacent swaps.
func distance(a, b string) int {
	rows := make([]int, 3*(len(b)+1))
	older, last, row := rows[:len(b)+1], rows[len(b)+1:2*len(b)+2], rows[2*len(b)+2:]
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		older, last, row = last, row, older
		row[0] = i + 1
		for j := range len(b) {
			change := last[j]
			if a[i] != b[j] {
				change++
			}
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				change = min(change, older[j-1]+1)
			}
			row[j+1] = min(change, row[j]+1, last[j+1]+1)
		}
	}
	return row[len(b)]
}
