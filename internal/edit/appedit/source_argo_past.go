package appedit

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
)

// Past implements Source.
func (argoSource) Past(ctx context.Context, r Repo, a App, hide func(string) string) func(*origin.Report) ValuePast {
	return func(listed *origin.Report) ValuePast {
		value := listed.Values[0]
		commit, isUncommitted := r.blameLine(ctx, a, value.Origin, hide)
		return ValuePast{LastChange: commit, Uncommitted: isUncommitted, Hides: value.Overrides}
	}
}

// blameLine returns the commit that git blame names for the line of a value. It returns nil for a line that no file of the
// work tree has, and reports whether the line is not committed.
func (r Repo) blameLine(ctx context.Context, a App, at origin.Origin, hide func(string) string) (_ *valuehistory.Commit, isUncommitted bool) {
	inputs := changeset.Paths{}
	inputs.Add(a.Argo.Inputs()...)
	if at.Line == 0 || !inputs.Covers(at.File) {
		return nil, false
	}
	git := gitcmd.FindReader(r.Tree.Dir)
	output, err := git.Output(ctx, "blame", "--porcelain", "--no-textconv", fmt.Sprintf("-L%d,%[1]d", at.Line), "--", at.File)
	if err != nil { // git does not know the file, or it is a default of a dependency that lies in an archive.
		return nil, slices.Contains(a.Argo.Uncommitted(), at.File)
	}
	id, _, _ := strings.Cut(output, " ")
	if strings.Trim(id, "0") == "" {
		return nil, true
	}
	fields := map[string]string{}
	for line := range strings.SplitSeq(output, "\n") {
		name, value, _ := strings.Cut(line, " ")
		fields[name] = value
	}
	seconds, _ := strconv.ParseInt(fields["author-time"], 10, 64) // git always writes it.
	commit := &valuehistory.Commit{ID: id, Author: fields["author"], Date: time.Unix(seconds, 0).UTC(), Subject: hide(fields["summary"]), Cause: valuehistory.Edit}
	if move.HasSecret(a.Detector, commit.Subject) {
		commit.Subject = urlmask.Mask
	}
	if _, startsHistory := fields["boundary"]; startsHistory {
		if isShallow, _ := git.Line(ctx, "rev-parse", "--is-shallow-repository"); isShallow == "true" {
			commit.Cause = valuehistory.Unknown
		}
	}
	return commit, false
}
