package takeover

import (
	"context"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// Command refreshes all apps, and does the takeovers that the controller would do.
const Command = "kubectl apl reconcile --push --wait"

// maxNamed limits the fields that an explanation names.
const maxNamed = 3

// For returns the takeover of only the objects that have kept fields.
func (t Takeover) For(kept []livefields.Kept) Takeover {
	var ids []manifest.ID
	for _, k := range kept {
		ids = append(ids, k.Object)
	}
	t.Removals = t.Only(ids)
	return t
}

// Explain returns a clause that names the kept fields and any obstacle, and a command that removes them without a takeover.
// Both are masked.
func (t Takeover) Explain(ctx context.Context, kept []livefields.Kept) (cause, command string) {
	isRefused := new(synced.Judge).Of(ctx, t.Application).State == synced.Refused
	detector := secret.New()
	var fields, commands []string
	for _, k := range kept {
		for _, path := range k.Fields() {
			fields = append(fields, itempath.String(itempath.Mask(path, detector.MaskPath))+" of "+k.Object.String())
		}
		if isRefused {
			commands = append(commands, k.ReleaseCommand())
		} else {
			commands = append(commands, k.Command())
		}
	}
	if isRefused { // Argo CD has cached its failed diff.
		commands = append(commands, Command)
	}
	cause = "the installer's field manager helm keeps what git has removed: " + phrase.List(fields, maxNamed)
	cause = phrase.Join(", and ", cause, t.For(kept).Obstacle())
	return mask.HideInName(t.Secrets, cause), mask.HideInName(t.Secrets, strings.Join(commands, " && "))
}

// Describe says what Start does. It is masked.
func (t Takeover) Describe() string {
	objects := phrase.List(phrase.Strings(t.objects()), maxNamed)
	return mask.HideInName(t.Secrets, "syncs "+objects+", so that a removed field leaves even if Helm has installed it")
}
