package view

import (
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// promotionOf returns what set image --from does. It is empty for any other edit, and for a refused one.
func promotionOf(edits *appedit.Edits) appedit.Promotion {
	if edits.Objects == nil || edits.Objects.Promotion == nil || edits.Refused() {
		return appedit.Promotion{}
	}
	return *edits.Objects.Promotion
}

func downgradesOf(p appedit.Promotion) []appedit.PromotedImage {
	return group.Where(p.Images, func(image appedit.PromotedImage) bool { return image.Downgrade })
}

// promotionWarning returns a phrase for the first line if a promotion may not be what was meant, or else "".
func promotionWarning(p appedit.Promotion) string {
	if downgrades := len(downgradesOf(p)); downgrades > 0 {
		return "this downgrades " + finding.Count(downgrades, "container") + " to an older version"
	}
	return ""
}

// downgrades lists the containers whose version is newer than that of the source.
func downgrades(p appedit.Promotion) report.Group {
	g := report.Group{Title: "DOWNGRADED: these containers get an older version than they have now"}
	for _, image := range downgradesOf(p) {
		g.Row(image.App, image.Object, image.Container, image.Before+" -> "+image.After)
	}
	return g
}

// promotionGroups lists the containers without a partner, and the images that come from another repository in the source.
func promotionGroups(p appedit.Promotion) []report.Group {
	unpaired := report.Group{Title: "SKIPPED: these containers have no match in the source app"}
	for _, name := range p.Unpaired {
		unpaired.Row(name.App, name.Object, name.Container)
	}
	elsewhere := group.Where(p.Images, func(image appedit.PromotedImage) bool { return image.OtherRepository })
	kept := report.Group{Title: "CHECK THAT THESE IMAGES EXIST: the source app uses another registry or path, so only its tag was copied"}
	for _, same := range group.By(elsewhere, func(image appedit.PromotedImage) string { return image.After }) {
		kept.Row(same[0].After, p.From+" has "+same[0].Source)
	}
	return []report.Group{unpaired, kept}
}

// promotionRemarks says where the tags come from. It never says that the source runs them.
func promotionRemarks(p appedit.Promotion) []string {
	if p.From == "" {
		return nil
	}
	copied := "The images of " + p.From + " were read from git, and not from a cluster."
	if p.Assumed {
		return []string{copied, "The cluster may run other images, if an Application outside git overrides them."}
	}
	return []string{copied}
}
