package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// risk is a risk of an app, in the words of its table.
type risk struct {
	app, object, detail, reason string
	// change is the detail without its condition.
	change string
}

// riskKind holds the words for one kind of risk. The table of a severe kind, such as data loss, is never shortened.
type riskKind struct {
	syncrisk.RiskKind
	noun, verb, title string
	isSevere          bool
}

// riskKinds returns the kinds in the order of a report.
func riskKinds() []riskKind {
	return []riskKind{
		{syncrisk.DataLoss, "object", "pruned with data loss", "PRUNED, WITH ITS DATA", true},
		{syncrisk.OlderDatabase, "database", "at an older version", "DATABASES THAT GO BACK TO AN OLDER VERSION", true},
		{syncrisk.NewerDatabase, "database", "too new for its data", "DATABASES THAT CANNOT OPEN THEIR OLD DATA", true},
		{syncrisk.Refused, "object", "rejected during the sync", "THE SYNC WILL FAIL ON AN INVALID OBJECT", true},
		{syncrisk.Immutable, "object", "with a change to an immutable field", "THE SYNC WILL FAIL ON AN IMMUTABLE FIELD", true},
		{syncrisk.BrokenReference, "object", "with a broken reference", "BROKEN REFERENCES", true},
		{syncrisk.PodSecurity, "workload", "with pods forbidden by Pod Security", "POD SECURITY FORBIDS THE NEW PODS", true},
		{syncrisk.LimitRange, "workload", "outside a LimitRange", "A LIMITRANGE REFUSES THE NEW PODS", true},
		{syncrisk.Conflict, "object", "managed by two apps", "TWO APPS OVERWRITE EACH OTHER", true},
		{syncrisk.BreakingCRD, "CRD", "with a breaking change", "BREAKING CRD CHANGES", true},
		{syncrisk.LeavesNodes, "DaemonSet", "on fewer nodes", "DAEMONSETS ON FEWER NODES", true},
		{syncrisk.Prune, "object", "pruned", "PRUNED", false},
		{syncrisk.Restart, "workload", "restarted", "RESTARTED", false},
		{syncrisk.Image, "image", "changed", "IMAGES", false},
	}
}

// isRoutine reports whether most changes have a kind of risk on purpose.
func isRoutine(kind syncrisk.RiskKind) bool {
	return kind == syncrisk.Restart || kind == syncrisk.Image
}

// riskSection is what a report says of the risks of its apps.
type riskSection struct {
	// summary is a sentence that counts them, or "".
	summary  string
	isSevere bool
	// routineTables has the tables of the restarts and the images, and tables has one for each other kind of risk.
	tables, routineTables []report.Group
}

func (s riskSection) allTables() []report.Group { return slices.Concat(s.tables, s.routineTables) }

func (v View) risks(apps []result.App) (section riskSection) {
	found := v.risksByKind(apps)
	var parts []string
	for _, kind := range riskKinds() {
		list := found[kind.RiskKind]
		if len(list) == 0 {
			continue
		}
		counted := kind
		if kind.RiskKind == syncrisk.Prune && found[syncrisk.DataLoss] != nil {
			counted.noun = "other object"
		}
		parts = append(parts, counted.counts(list)...)
		section.isSevere = section.isSevere || kind.isSevere
		if table := v.riskTable(kind, list); isRoutine(kind.RiskKind) {
			section.routineTables = append(section.routineTables, table)
		} else {
			section.tables = append(section.tables, table)
		}
	}
	if len(parts) > 0 {
		section.summary = "Risks: " + strings.Join(parts, ", ") + "."
	}
	return section
}

func (v View) risksByKind(apps []result.App) map[syncrisk.RiskKind][]risk {
	found := map[syncrisk.RiskKind][]risk{}
	for _, a := range apps {
		for _, r := range a.Risks {
			name := ""
			if r.Reason != "" {
				name = declaredKind(a) + " " + cmp.Or(a.Application, a.Name)
			}
			found[r.Kind] = append(found[r.Kind], risk{a.Name, name, phrase.Join(", ", r.Detail, r.Condition), phrase.Join("; ", r.Reason, r.Next.String()), r.Detail})
		}
		for _, o := range a.Objects {
			for _, r := range o.Risks {
				if v.Page && isRoutine(r.Kind) { // A page states its assumptions once.
					r.Condition = strings.TrimLeft(strings.TrimPrefix(r.Condition, result.IfDeployed), ", ")
				}
				detail := phrase.Join("; ", r.Detail, r.Condition)
				found[r.Kind] = append(found[r.Kind], risk{a.Name, shortName(o, r.Kind), detail, phrase.Join("; ", r.Reason, r.Next.String()), r.Detail})
			}
		}
	}
	return found
}

// counts returns the phrases that count some risks of the kind, such as "2 objects pruned".
func (kind riskKind) counts(list []risk) (parts []string) {
	count := len(list)
	switch kind.RiskKind {
	case syncrisk.Image:
		count = len(report.Distinct(list, func(r risk) string { return r.change }))
	case syncrisk.Refused, syncrisk.Immutable, syncrisk.BrokenReference, syncrisk.Conflict: // An object has a risk for each reason.
		count = len(report.Distinct(list, func(r risk) string { return r.app + "\n" + r.object }))
	}
	unknown := len(group.Where(list, func(r risk) bool { return r.object == "" }))
	if count > unknown {
		parts = append(parts, finding.Count(count-unknown, kind.noun)+" "+kind.verb)
	}
	if unknown > 0 {
		parts = append(parts, finding.Count(unknown, "app")+" deleted (contents unknown)")
	}
	return parts
}

func (v View) riskTable(kind riskKind, list []risk) report.Group {
	table := report.Table(kind.title)
	if v.Page {
		table.Header = []string{"App", strings.ToUpper(kind.noun[:1]) + kind.noun[1:]}
	}
	key := func(r risk) string { return r.app + "\n" + r.detail + "\n" + r.reason }
	switch kind.RiskKind {
	case syncrisk.Image:
		key = func(r risk) string { return r.detail }
	case syncrisk.Restart:
		key = func(r risk) string { return r.app }
		if !v.Wide { // With these column kinds, a terminal cuts a long row.
			table = table.With(report.Name, report.Prose)
		}
	}
	for _, same := range group.By(list, key) {
		switch where := v.list(report.Distinct(same, func(r risk) string { return r.app })); {
		case kind.RiskKind == syncrisk.Image:
			table.Row(where, shortImages(same[0].detail))
		case kind.isSevere:
			for _, name := range report.Distinct(same, func(r risk) string { return r.object }) {
				table.Row(where, phrase.Join(": ", name, same[0].detail))
			}
			if same[0].reason != "" {
				table.Row("", same[0].reason)
			}
		default:
			table.Row(where, v.objectsByDetail(same))
		}
	}
	if more := len(table.Rows) - v.few(); !kind.isSevere && more > 1 && !v.Wide {
		table.Rows = append(table.Rows[:v.few()], []string{fmt.Sprintf("+%d more", more), "(-o wide)"})
	}
	return table
}

// objectsByDetail names the objects of some risks in one line, with each detail once.
func (v View) objectsByDetail(risks []risk) string {
	var parts []string
	for _, same := range group.By(risks, func(r risk) string { return r.detail }) {
		objects := report.Distinct(same, func(r risk) string { return r.object })
		parts = append(parts, phrase.Join(": ", v.pick(phrase.List(objects, 2), v.list(objects)), same[0].detail))
	}
	return strings.Join(parts, "; ")
}

// shortImages shortens a change of an image whose repository stays the same. For example, "nginx:1.0 → nginx:1.1"
// becomes "nginx:1.0 → 1.1".
func shortImages(change string) string {
	before, after, _ := strings.Cut(change, " → ")
	name, _, _ := strings.Cut(before, "@") // Drop the digest.
	colon := strings.LastIndex(name, ":")
	hasTag := colon > strings.LastIndex(name, "/") // A colon before a slash belongs to a registry's port.
	if hasTag {
		repository := name[:colon+1] // with the colon, as in "nginx:"
		if tag := strings.TrimPrefix(after, repository); !strings.Contains(tag, "/") {
			after = tag
		}
	}
	return phrase.Join(" → ", before, after)
}

// shortName names an object in a table of risks, whose rows must fit a screen. The changes below have its full name.
func shortName(o result.Object, kind syncrisk.RiskKind) string {
	switch {
	case kind == syncrisk.Restart:
		return o.Name
	case o.Kind == "CustomResourceDefinition":
		return "CRD " + o.Name
	case kind == syncrisk.Prune:
		return o.Kind + " " + o.Name
	}
	return objectName(o)
}

func objectName(o result.Object) string { return o.Kind + " " + phrase.Join("/", o.Namespace, o.Name) }
