package argocd

// inline reads helm.values and helm.valuesObject. These fields are never merged: valuesObject wins if it is set.
func (l *liveBuilder) inline(s Source) {
	object, hasObject, err := field[map[string]any](s.helm, "valuesObject")
	if err != nil {
		l.block(RuleInline, s.At+".helm.valuesObject", err.Error(), "fix the Application")
	}
	inline, hasText, err := field[string](s.helm, "values")
	if err != nil {
		l.block(RuleInline, s.At+".helm.values", err.Error(), "fix the Application")
	}
	switch {
	case hasObject:
		l.Origin, l.At, l.Object = OriginObject, s.At+".helm.valuesObject", object
		if inline != "" {
			l.warn(RuleDeadValues, s.At+".helm.values", "helm.values is ignored because helm.valuesObject is set",
				"after migrating, copy any values you need to the custom file")
		}
	case hasText:
		l.Origin, l.At, l.Text = OriginText, s.At+".helm.values", inline
	}
}

// inlineFields returns the helm fields that can add to or change the values of the managed and custom files.
func inlineFields() []string {
	return []string{"values", "valuesObject", "parameters", "fileParameters", "ignoreMissingValueFiles"}
}

func (s Source) hasInline() bool { return len(s.Inline()) > 0 }
