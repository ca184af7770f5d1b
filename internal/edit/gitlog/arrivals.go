package gitlog

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Arrivals holds the time at which each commit of HEAD has reached its first parents. For a commit of a merged branch, that is
// the time of the merge.
type Arrivals map[string]time.Time

// ReadArrivals walks all commits of HEAD.
func (r *Repo) ReadArrivals(ctx context.Context) (Arrivals, error) {
	out, err := r.git.Output(ctx, "rev-list", "--timestamp", "--parents", "--ignore-missing", "HEAD", "--")
	if err != nil {
		return nil, err
	}
	committed, parents := map[string]time.Time{}, map[string][]string{}
	var next []string
	for line := range strings.Lines(out) {
		words := strings.Fields(line)
		committed[words[1]] = timeOf(words[0])
		parents[words[1]] = words[2:]
		if next == nil { // The first line is that of HEAD.
			next = words[1:2]
		}
	}
	var firstParents []string
	for ; len(next) > 0; next = parents[next[0]] {
		firstParents = append(firstParents, next[0])
	}
	arrived := Arrivals{}
	for _, id := range slices.Backward(firstParents) {
		for open := []string{id}; len(open) > 0; open = open[1:] {
			if _, isOlder := arrived[open[0]]; !isOlder {
				arrived[open[0]] = committed[id]
				open = append(open, parents[open[0]]...)
			}
		}
	}
	return arrived, nil
}

// timeOf parses the seconds that git prints. Like git, it takes an invalid date for 1970.
func timeOf(seconds string) time.Time {
	number, _ := strconv.ParseInt(seconds, 10, 64)
	return time.Unix(number, 0).UTC()
}
