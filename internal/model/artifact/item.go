package artifact

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Source holds the objects of one release, either rendered from its chart or supplied by the user.
type Source struct {
	// Release identifies the release. If Release.Release is empty, the name is taken from each object's labels.
	Release app.ID
	// Name is the stream's name in findings: a file name or standard input.
	Name   string
	Stream *Stream
}

// Scanner searches the text of an object for secrets. The place argument has the format of Object.Place. In the
// findings, Line and Column are 1-based positions in the text, or 0 if unknown. File is empty unless a finding refers
// to something other than the object. Findings must not quote the object's values.
type Scanner interface {
	Scan(release app.ID, place string, text []byte) []finding.Finding
}

// Rules configures the Items function.
type Rules struct {
	Scopes *Scopes
	// Protect defaults to ProtectData.
	Protect Protection
	// Scanner scans each object for secrets; nil disables scanning. Secrets with data are rejected without a scan.
	Scanner Scanner
	// Live converts objects read from a cluster to their declared form. If Live is nil, the objects are kept unchanged.
	Live Live
}

// Item is an object prepared for git, with the findings about it.
type Item struct {
	// From is the index of the item's Source in the slice passed to the Items function.
	From int
	// Release is the Source's release. A missing release name is taken from the object's labels.
	Release app.ID
	// Source is the name of the stream.
	Source string
	// Object is the object with its namespace and sync options set. Its Text is nil for a Secret with data.
	Object Object
	// Left is the reason why the object is left out of git, or empty if it is included.
	Left string
	// Protected is true if Argo CD keeps the object when its file is removed.
	Protected bool
	// Owner is the release name in the object's labels, if any.
	Owner string
	// Findings are the findings for this object. A finding of severity error blocks the whole plan.
	Findings []finding.Finding
}

// Items prepares the objects of all sources for git, in order. For each object it determines the namespace, decides
// whether the object may be committed, and collects findings. A CustomResourceDefinition in any source applies to the
// objects of all sources. The second result holds the findings for documents that are not valid objects.
//
// Items clears Stream.Objects in each source, so that no text is held twice.
func Items(sources []Source, rules Rules) (items []Item, others []finding.Finding) {
	count := 0
	for _, s := range sources {
		for _, p := range s.Stream.Problems {
			others = append(others, finding.Finding{Rule: ruleDocument, Severity: finding.Error, App: appOf(s.Release), File: s.Name, Line: p.Line, Message: p.Message,
				Next: "fix the document at its source"})
		}
		count += len(s.Stream.Objects)
	}
	items = make([]Item, 0, count)
	for from, s := range sources {
		for _, o := range s.Stream.Objects {
			i := Item{From: from, Release: s.Release, Source: s.Name, Object: o}
			if err := rules.Scopes.Define(o); err != nil {
				i.addFinding(finding.Error, ruleCRD, err.Error(), "fix the CustomResourceDefinition")
			}
			items = append(items, i)
		}
		s.Stream.Objects = nil
	}
	p := &preparer{Rules: rules, dataKinds: holdsData(), seen: map[string]*Item{}}
	for at := range items {
		p.prepare(&items[at])
	}
	return items, others
}

type preparer struct {
	Rules
	dataKinds map[GroupKind]bool
	seen      map[string]*Item
}

// checkDuplicate adds an error if the same object occurred earlier, because both would be written to one file. Kinds
// are compared case-insensitively.
func (p *preparer) checkDuplicate(i *Item) {
	key := foldKind(i.Object.ID)
	first, twice := p.seen[key]
	if !twice {
		p.seen[key] = i
		return
	}
	i.addFinding(finding.Error, ruleTwice, fmt.Sprintf("duplicate resource, first at %s:%d%s", first.Source, first.Object.Line, inRelease(first.Release)),
		"remove one of the two at its source")
}

func inRelease(id app.ID) string {
	if id.Release == "" {
		return ""
	}
	return ", in release " + id.String()
}
