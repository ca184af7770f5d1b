package scan

import (
	"bytes"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
)

const movesIntro = "# moved exceptions: "

// Moves records where the accepted values of a managed file have moved to. It is kept in the file's header, so that a
// reader without the history can apply the exceptions. Each entry has the digests of two places, because the scan
// would take a comment with a path such as auth.password for a secret. No digest of a value is ever written.
type Moves []string

func move(e config.Exception, place, rule string) string {
	return valuefile.Digest([]byte(e.Path), []byte(e.Rule)) + " to " + valuefile.Digest([]byte(place), []byte(rule))
}

// Has reports whether the value of an exception has moved to a place, where the given rule finds it.
func (m Moves) Has(e config.Exception, place, rule string) bool {
	return len(m) > 0 && slices.Contains(m, move(e, place, rule))
}

func (m *Moves) add(s covered) {
	if !s.namedBy(s.by) && !m.Has(s.by, s.place, s.hit.Rule) {
		*m = append(*m, move(s.by, s.place, s.hit.Rule))
	}
}

// ReadMoves returns the moves in the header of a managed file.
func ReadMoves(file string) Moves {
	if !strings.Contains(file, movesIntro) {
		return nil
	}
	body, _, _ := valuefile.ReadManaged([]byte(file))
	header := strings.Split(file, "\n")[:strings.Count(file, "\n")-bytes.Count(body, []byte("\n"))]
	for _, line := range header {
		if list, found := strings.CutPrefix(strings.TrimSpace(line), movesIntro); found {
			return strings.Split(list, ", ")
		}
	}
	return nil
}

// AddTo returns a managed file with the moves in its header. The file is a result of valuefile.Managed.
func (m Moves) AddTo(file []byte) []byte {
	if len(m) == 0 {
		return file
	}
	first, rest, _ := bytes.Cut(file, []byte("\n"))
	line := "\n" + movesIntro + strings.Join(slices.Sorted(slices.Values(m)), ", ") + "\n"
	return slices.Concat(first, []byte(line), rest)
}
