package layout

// Files returns the locations that ObjectFiles may choose for the object. The first is in the folder <kind>. An object
// outside the core group has a second one, in the folder <kind>.<group>.
func (id ObjectID) Files() []Object {
	plain := objectFile(id, false)
	if id.Group == "" {
		return []Object{plain}
	}
	return []Object{plain, objectFile(id, true)}
}
