package argocd

import (
	"encoding/json"
	"errors"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func parse(text []byte) (*Application, error) {
	object, err := values.DecodeObject("", text)
	if err != nil {
		return nil, err
	}
	if object == nil {
		return nil, errors.New("the file is empty")
	}
	return New(object)
}

// maxTries limits the number of candidate lines that setInChart tries to edit.
const maxTries = 32

// setInChart sets a string field of the chart source in an Application file. It edits a single line if it can verify
// that nothing else changes. Otherwise it re-encodes the file, or returns an error if that would lose another document.
func setInChart(text []byte, key, value string) (out []byte, rewritten bool, err error) {
	a, err := parse(text)
	if err != nil {
		return nil, false, err
	}
	chart, err := a.ChartSource()
	if err != nil {
		return nil, false, err
	}
	chart.tree[key] = value // also updates a.object
	quoted, err := json.Marshal(value)
	if err != nil {
		return nil, false, err
	}
	line := regexp.MustCompile(`^([ -]*` + regexp.QuoteMeta(key) + `:[ ]+)("[^"]*"|'[^']*'|[^ #\r\n'"][^ #\r\n]*)([ ]*(?:[ ]#.*)?\r?\n?)$`)
	lines := strings.SplitAfter(string(text), "\n")
	tries := 0
	for i, original := range lines {
		part := line.FindStringSubmatch(original)
		if part == nil || tries == maxTries {
			continue
		}
		tries++
		for _, scalar := range []string{value, string(quoted)} {
			lines[i] = part[1] + scalar + part[3]
			edited := strings.Join(lines, "")
			if again, err := values.DecodeObject("", []byte(edited)); err == nil && values.Equal(again, a.object) {
				return []byte(edited), false, nil
			}
		}
		lines[i] = original
	}
	if doc, err := values.Parse("", text); err != nil || doc.MoreDocuments {
		return nil, false, errors.New("cannot rewrite a file with other content; " +
			"move the Application to its own file, or put " + key + " on its own line")
	}
	out, err = values.Marshal(a.object)
	return out, true, err
}
