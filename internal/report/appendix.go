package report

import (
	"fmt"
	"html"
	"slices"
)

func isAppendix(g Group) bool { return g.Appendix }

// mainGroups returns the groups of a report without its appendix.
func (r *Report) mainGroups() []Group { return slices.DeleteFunc(slices.Clone(r.Groups), isAppendix) }

// roomOfAppendix returns the room that the other groups have to leave, so that the appendix can show its title and count its lines.
func (r *Report) roomOfAppendix() int {
	const frame = 80 // the tags, and the line that counts what does not fit
	i := slices.IndexFunc(r.Groups, isAppendix)
	if i < 0 {
		return 0
	}
	return frame + len(html.EscapeString(oneLine(r.Groups[i].Title)))
}

// appendix returns the appendix of a report as one folded block, or "". Its findings take the room that is left. The title is always
// shown, and stands on the line of the opening tag, by which the scripts of ci/ find the block.
func (m *markdown) appendix(r *Report) string {
	i := slices.IndexFunc(r.Groups, isAppendix)
	if i < 0 {
		return ""
	}
	content := &markdown{cuts: m.cuts, room: m.room}
	content.content(r, r.Groups[i])
	if content.omitted > 0 {
		fmt.Fprintf(&content.out, "\n… and %d more lines.\n", content.omitted)
	}
	return "\n<details><summary>" + html.EscapeString(oneLine(r.Groups[i].Title)) + "</summary>\n" + content.out.String() + "\n</details>\n"
}
