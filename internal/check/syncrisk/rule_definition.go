package syncrisk

// breakingDefinition finds the changes to a CRD that its stored objects do not survive.
func breakingDefinition(c change) (risks []Risk) {
	for _, d := range c.differences {
		if d.Breaking != "" {
			risks = append(risks, newRisk(BreakingCRD, d.Breaking, ""))
		}
	}
	return risks
}
