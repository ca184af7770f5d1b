package environments

// IdentityValues returns the values that an environment is rendered with besides its files.
func (f *Fleet) IdentityValues(e *Environment) map[string]any {
	return f.rendering(Renderer{}, e, nil).Values
}
