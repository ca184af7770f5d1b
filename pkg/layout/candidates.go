package layout

// Files returns the files that ObjectFiles may choose for the object. The first is in a folder named "kind". For an
// object outside the core group, a second is in a folder named "kind.group".
func (id ObjectID) Files() []Object {
	plain := objectFile(id, false)
	if id.Group == "" {
		return []Object{plain}
	}
	return []Object{plain, objectFile(id, true)}
}
