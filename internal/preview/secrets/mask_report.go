package secrets

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// HideInReport masks the secrets of all apps in the names and sentences of a report. The maskers of the apps have
// covered their values and objects.
func HideInReport(report *result.Report, secrets mask.Contents) {
	for i := range report.Apps {
		hideInEntry(&report.Apps[i], secrets)
	}
	for i, note := range report.Notes {
		report.Notes[i] = secrets.HideTokens(note)
	}
}

// hideInEntry masks the secrets of all apps in the names and sentences of an entry.
func hideInEntry(a *result.App, secrets mask.Contents) {
	for _, name := range []*string{&a.Name, &a.LongName, &a.Application, &a.Set, &a.Guess} {
		*name = secrets.HideTokens(*name)
	}
	a.MaskReason(secrets.HideInMessage)
	a.Kept = secrets.HideTokens(a.Kept)
	for _, assumptions := range [][]result.Assumption{a.Assumptions, a.OfOwners} {
		for i, assumption := range assumptions {
			assumptions[i].Detail = secrets.HideTokens(assumption.Detail)
			assumptions[i].Flag = secrets.HideTokens(assumption.Flag)
		}
	}
	for i, file := range a.Unproven {
		a.Unproven[i] = secrets.HideTokens(file)
	}
	for i, file := range a.Files {
		a.Files[i].File = secrets.HideTokens(file.File)
	}
	hideInRisks := func(risks []syncrisk.Risk) {
		for i, r := range risks {
			risks[i].Paths = nil
			risks[i].Detail = secrets.HideTokens(r.Detail)
			if risks[i].Detail != r.Detail {
				risks[i].NewVersion = "" // It is a part of the Detail.
			}
			risks[i].Reason = secrets.HideTokens(r.Reason)
			risks[i].Next = r.Next.Map(secrets.HideTokens)
			risks[i].Condition = secrets.HideTokens(r.Condition)
		}
	}
	hideInRisks(a.Risks)
	// A command with a mask cannot be typed, and the steps of an app work only together.
	dropsSteps := slices.ContainsFunc(a.Steps(), func(step finding.Advice) bool { return secrets.HasToken(step.String()) })
	if dropsSteps {
		a.RetryStep = ""
	}
	for i, o := range a.Objects {
		a.Objects[i].Kept = secrets.HideTokens(o.Kept)
		a.Objects[i].Cost = secrets.HideTokens(o.Cost)
		hideInRisks(o.Risks)
		if dropsSteps {
			a.Objects[i].Steps = nil
		}
	}
	for i := range a.Findings {
		f := &a.Findings[i]
		f.App = secrets.HideTokens(f.App)
		f.Path = secrets.HideTokens(f.Path)
		f.Lost = secrets.HideTokens(f.Lost)
		f.Message = secrets.HideInMessage(f.Message)
		f.Next = f.Next.Map(secrets.HideTokens)
	}
}
